/**
 * Warns of a variable that a task needs, and that some hosts lose while others keep it:
 *
 *     port: 80      # in group_vars/all.yml, which the change deletes
 *     port: 81      # in host_vars/web1.yml, so all hosts but `web1` lose `port`
 *
 * A task that reads the lost variable is normally reported as a failure. The warning is for the remaining case, in
 * which a missing role or an unread file may still set the name.
 */
import { listOpenInputs } from '../../analysis/catalog/compared-calls.js';
import type { Call } from '../../analysis/catalog/model.js';
import { isGiven } from '../../analysis/search/given-names.js';
import type { Inputs } from '../../analysis/host-files/model.js';
import { listVaultsAt } from '../../analysis/host-files/unread.js';
import { findReads } from '../../analysis/names/reads.js';
import { listSetters } from '../../analysis/names/setters.js';
import { findGivenValue } from '../../analysis/traces/given-value.js';
import { isGuest } from '../../analysis/traces/steps.js';
import { liesIn } from '../../ansible/files/path-kind.js';
import { oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { listInputs } from '../../formats/jinja/template-files.js';
import type { Both } from '../model/both.js';
import { hasNeverTag } from '../files/call-parts.js';
import type { GateWarning } from '../model/gate-warning.js';
import type { PlaySide } from '../plays/play-side.js';
import { toNameScope } from '../plays/side-users.js';
import type { Difference } from '../tasks/differences.js';
import { isIntended, listUnseenOnSide, toNameWarning } from './name-warning.js';
import { encloses } from '../../base/source/ranges.js';

/** One warning for each lost name. `differences` are the calls of modules that differ, each on one host. */
export function listLostValues(
  sides: Both<PlaySide>,
  differences: readonly Difference[],
): readonly GateWarning[] {
  const callsByName = new Map<string, Call>();
  // A name that has lost all its definitions is left to `undefined-names.ts`.
  const hasSetter = oncePerKey((name) => listSetters(toNameScope(sides.new), name).length > 0);
  for (const difference of differences) {
    const call = difference.calls.new;
    // A failure has its own report. A call may never run if its host is made up (`standIn`), or if it needs a variable
    // from `-e` (`switches`).
    if (call === undefined || difference.failure || difference.standIn || difference.switches)
      continue;
    for (const name of listNeededNames(call))
      if (!callsByName.has(name) && hasSetter(name) && isLostOnHost(difference, call, name))
        callsByName.set(name, call);
  }
  return [...callsByName].flatMap(([name, call]) => toWarning(sides, name, call) ?? []);
}

/**
 * The names without a visible value that a call needs. A name does not count if a condition that only a run decides may
 * skip the call, unless that condition reads the name itself.
 */
export const listNeededNames = oncePerObject((call: Call): readonly string[] => {
  if (hasNeverTag(call)) return [];
  // `listOpenInputs` gives what the unevaluated parts of the call read. `isGiven` is true for Ansible's own names.
  return listUnset(listOpenInputs(call)).filter(
    (name) =>
      !isGiven(name) && call.conditions.every(({ inputs }) => listUnset(inputs).includes(name)),
  );
});

/** The names among the inputs that nothing visible sets. */
function listUnset(inputs: Inputs): readonly string[] {
  return listInputs(inputs).flatMap(({ kind, name }) => (kind === 'unset' ? name : []));
}

/**
 * Whether the host had a value for the name on the old side, and has none on the new side. A host with encrypted
 * `host_vars` does not count: it may well set the name there, as other hosts do in plain text.
 */
function isLostOnHost({ host, findOldStep }: Difference, { step }: Call, name: string): boolean {
  // The variables of the old side are looked up at `oldStep`, the matching place in its playbook. A made-up host
  // (`isGuest`) is not judged.
  const oldStep = isGuest(step, host) ? undefined : findOldStep?.();
  const { project } = step.run.interpreter;
  return (
    oldStep !== undefined &&
    findGivenValue(oldStep, host, name) !== undefined &&
    findGivenValue(step, host, name) === undefined &&
    !listVaultsAt({ step, host }).some((path) => liesIn(project, path, 'host_vars'))
  );
}

/** The warning points to the read of the name within the task, or else to the whole task. */
function toWarning(sides: Both<PlaySide>, name: string, { span }: Call): GateWarning | undefined {
  // The name may be undefined on purpose, as when the project passes it with `-e`.
  if (isIntended(sides, name, span)) return undefined;
  const unseenSetters = listUnseenOnSide(sides.new, name, span);
  // There is no warning if something that cannot be read, such as a vault, probably sets the name.
  if (unseenSetters.some(({ isLikely }) => isLikely)) return undefined;
  const { project, sources } = toNameScope(sides.new);
  const read = findReads(project, name, sources).find((candidate) =>
    encloses(span, candidate.span),
  );
  return toNameWarning(name, read?.span ?? span, unseenSetters, true);
}
