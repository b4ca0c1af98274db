/**
 * The catalog lists what a play does on a host. This file makes its `Unknown` entries, which mark the places where that
 * list is incomplete:
 *
 *     - include_role: {name: vendor.firewall}    # Unknown: the role `vendor.firewall` is not installed
 *
 * Each entry holds a `Gap`, the note on a role or file that could not be read or on a limit that was exceeded. It is
 * placed at the *step* that needs it: a task, the start of a play, role or file, or the end of a play. Some gaps were
 * already noted by the *interpreter*, which has followed the plays before, and the others are found here.
 * An encrypted file of variables gets no entry, since it is assumed to override nothing.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { anything } from '../../formats/jinja/template-files.js';
import { isEncrypted, noteWrongKind, type Gap } from '../playbooks/project-files.js';
import { findRoleFiles, fileArgument } from '../playbooks/roles.js';
import { findLoop } from '../playbooks/tasks.js';
import { notSet, unknownValue } from '../playbooks/value.js';
import { listIterations, type Pass } from '../plays/loops.js';
import { listVarsFiles } from '../plays/play-vars.js';
import { findWriteOf } from '../plays/state.js';
import { type PlayLayer, allNames } from '../plays/written-layers.js';
import type { Node } from '../../formats/yaml/node.js';
import { variablesAt } from '../plays/read.js';
import type { GapWrite, PlayRun, Step, TaskStep } from '../plays/trace.js';
import { nameOf } from '../host-files/contents.js';
import type { Call, Unknown } from './model.js';
import { isAbsentOption } from './optional-includes.js';
import { liesIn } from '../../ansible/files/path-kind.js';
import { indexAt, maxSteps } from '../plays/list-steps.js';
import { listWhens } from './refused-conditions.js';
import { listUnreadInInventory } from '../host-files/unread.js';
import { mayReach } from '../plays/conditions.js';

export function toUnknown(gap: Gap, step: Step | undefined): Unknown {
  return { kind: 'unknown', gap, step, span: gap.span, role: step?.use?.role.name };
}

export function exceededLimit(step: Step, message: string): Unknown {
  return toUnknown({ kind: 'limit', name: message, span: step.node, message }, step);
}

/**
 * At the end of a play: the entry for the tasks beyond our limit. `steps` are those that were followed: all of
 * `run.steps`, and those of the files that are parsed only on demand. No such file is entered once they have added
 * `maxSteps` steps.
 */
export function listLongPlay(step: Step, steps: readonly Step[]): readonly Unknown[] {
  const isCutOff = step.kind === 'end' && steps.length >= step.run.steps.length + maxSteps;
  return isCutOff ? [exceededLimit(step, 'a play has too many tasks to follow')] : [];
}

/**
 * The entry for a loop with more items than we follow. `passes` are its iterations, of which the first has a `limit` in
 * that case. Without `passes`, the iterations are listed as the interpreter does it, whose limit is lower.
 */
export function listLongLoop(
  step: TaskStep,
  host: string,
  passes: readonly Pick<Pass<unknown>, 'limit'>[] | undefined,
): readonly Unknown[] {
  if (findLoop(step.task) === undefined) return [];
  const limit = (passes ?? listIterations(step, variablesAt({ step, host })))[0]?.limit;
  if (limit === undefined) return [];
  return [exceededLimit(step, `a loop has more than ${limit} items, which is the limit`)];
}

/**
 * Whether a role or playbook is from our own collection. Its tasks are not listed, since services have entries of their
 * own.
 */
export function isOurs(name: string | undefined): boolean {
  return name?.startsWith('inventory_script.core') === true;
}

/** The templates of a call that were not rendered, and its sources that were not found. */
export function listUnrendered({ step, span, files }: Call): readonly Unknown[] {
  return files.flatMap(({ content, path }): Unknown | [] => {
    const note = (kind: Gap['kind'], reason: string): Unknown =>
      toUnknown(
        { kind, name: path, span, message: `the content of \`${path}\` is unknown: ${reason}` },
        step,
      );
    if (content.kind === 'missing') return note('missing-file', content.message);
    // The template fails. That makes the content unknown only if our own limits are the reason.
    if (!('segments' in content))
      return content.isLimited === true ? note('limit', content.message) : [];
    if (content.kind === 'not rendered') return note('templated', nameOf(content.segments, String));
    // A copied file that could not be read is one hole, which may depend on anything.
    const [hole] = content.kind === 'copy' ? content.segments : [];
    return hole?.kind === 'hole' && hole.inputs.includes(anything)
      ? note('invalid', `\`${hole.written}\` is not read, since ${hole.unknown.reason}`)
      : [];
  });
}

/** The roles and files that the interpreter has missed at a step, or just before it. */
export function listMissed(step: Step, host: string): readonly Unknown[] {
  const { steps, interpreter } = step.run;
  // Gaps are filed under the `time` of a step, which is its position in the playbook. The steps of a file that is
  // parsed only on demand are not in `run.steps`, and repeat the time of a step that is. Only the latter gets the gaps.
  const isInRunSteps = steps[indexAt(step.run, step.time)] === step;
  if (!isInRunSteps) return [];
  // `keep` caches the index for this run. The function `listMissed` only serves as a unique key.
  const gapsByTime = interpreter.keep(step.run, listMissed, () => indexGaps(step.run));
  return (gapsByTime.get(step.time) ?? []).flatMap((noted) =>
    mayMeetGap(noted, host) ? toUnknown(noted.gap, noted.step) : [],
  );
}

/**
 * The gaps of a run, by the time of the step that needs them. When a role is loaded, the interpreter also notes its
 * broken files of tasks. Those are left out here, and become entries only where they run.
 */
export function indexGaps({ gaps, project }: PlayRun): ReadonlyMap<number, readonly GapWrite[]> {
  const isNotedAtLoad = ({ step, gap }: GapWrite): boolean =>
    (step.kind === 'role' || step.kind === 'play') &&
    /^(?:invalid|encrypted)$/.test(gap.kind) &&
    !liesIn(project, gap.span.source.path, 'meta');
  return groupedBy(
    gaps.filter((noted) => !isNotedAtLoad(noted) && !isOurs(noted.gap.name)),
    ({ time, step }) => time ?? step.time,
  );
}

/**
 * Whether a host may need the role or file of a gap. A missing role may set the variables of its own `when`, so only a
 * condition on variables that are set rules it out.
 */
export function mayMeetGap({ gap, step, isMetBy }: GapWrite, host: string): boolean {
  if (!isMetBy(host) || step.hasEnded?.(host) === 'yes' || isAbsentOption(gap, step, host))
    return false;
  // For an include, `isMetBy` has already judged the `when`.
  if (step.task?.action.startsWith('include') === true) return true;
  const variables = variablesAt({ step, host });
  const withUnsetAsUnknown = variables.overlay((name) =>
    variables.read(name) === notSet ? unknownValue('input', gap.span) : undefined,
  );
  // The span of a missing role may be its entry in `roles` or `dependencies`, which can have a `when`. A span
  // with a `kind` is such a node of YAML, so the cast is safe.
  const roleEntry = gap.isRole === true && 'kind' in gap.span ? (gap.span as Node) : undefined;
  return !listWhens({ scope: step.scope, node: roleEntry }).some(
    (node) => withUnsetAsUnknown.decide(node) === 'no',
  );
}

/**
 * The files that a step loads, and that Ansible would refuse or we cannot find. The interpreter has not noted these,
 * since it parses a file only if it needs it.
 */
export function listBroken(step: Step, host: string): readonly Unknown[] {
  // Files are loaded at the start of a play, role or file, and by the task `include_vars`.
  if (step.kind === 'end' || (step.kind === 'task' && step.task?.action !== 'include_vars'))
    return [];
  if (!mayReach(step, host)) return [];
  // `isAbsentOption` is true for a missing file that an earlier `stat` guards.
  const isReported = (gap: Gap): boolean =>
    gap.kind !== 'encrypted' && !isAbsentOption(gap, step, host);
  const gaps =
    step.kind === 'file'
      ? checkTasks(step)
      : [...listVarsGaps(step, host).filter(isReported), ...checkEntryPoint(step)];
  return gaps.map((gap) => toUnknown(gap, step));
}

/** The gap of a file of tasks that cannot be parsed, or that is no list of maps. */
export function checkTasks({ run, path = '', postponed }: Step): readonly Gap[] {
  const { files } = run.project;
  if (isEncrypted(files, path) || files.readIf(path) === undefined) return [];
  const { root, gap } = files.parseIf(path);
  // The interpreter has noted the gap itself, unless it has put off parsing the file.
  if (root === undefined) return gap && postponed ? [gap] : [];
  const isList =
    root.kind === 'null' ||
    (root.kind === 'list' && root.items.every(({ kind }) => kind === 'map'));
  return isList ? [] : [noteWrongKind(files, root, 'a list of tasks')];
}

/** The gap of a role that lacks the file which `tasks_from` names. `use` has the role and the arguments of its call. */
export function checkEntryPoint({ run, use, kind, node }: Step): readonly Gap[] {
  if (kind !== 'role' || use === undefined) return [];
  const { files } = run.project;
  const from = fileArgument(use.args, 'tasks');
  if (from === undefined || findRoleFiles(files, use.role, 'tasks', use.args).length > 0) return [];
  const message = `the role \`${use.role.name}\` has no task file \`${from}\``;
  return [files.note('missing-file', from, node, message)];
}

/** The files of variables that a play, a role or `include_vars` loads, and that were not read. */
export function listVarsGaps(step: Step, host: string): readonly Gap[] {
  const { state, project } = step.run;
  const { files } = project;
  const gapsOf = (layers: readonly PlayLayer[]): readonly Gap[] =>
    layers.flatMap(({ gap }) => gap ?? []);
  if (step.kind === 'role') return gapsOf(listRoleLayers(step));
  if (step.kind === 'play') {
    const ofInventory = listUnreadInInventory({ step, host }).flatMap((path) => {
      const { root, gap } = files.parseIf(path);
      return (
        gap ?? (root && root.kind !== 'map' ? noteWrongKind(files, root, 'a map of variables') : [])
      );
    });
    return [...ofInventory, ...gapsOf(listVarsFiles({ step, host }, allNames))];
  }
  if (step.task?.action !== 'include_vars') return [];
  // The interpreter keeps two lists of records for `include_vars`: of the files that were found, and of those that were
  // not. This task may be in both. `findWriteOf` gives its record, whose `effects` are what it loads on the host.
  return [state.loaded.find(allNames), state.unread].flatMap((records) => {
    const effects = findWriteOf(step, records)?.effects(host) ?? [];
    // A set of files with `giveUp` has the many candidates of a computed name, and is not parsed. Any other set is a
    // function that gives the maps of variables in its files.
    return effects.flatMap(({ change: fileSet }) =>
      fileSet.giveUp ? [] : gapsOf(fileSet(allNames)),
    );
  });
}

/** The `defaults/` and `vars/` that the tasks of a role see. */
export function listRoleLayers({ scope }: Step): readonly PlayLayer[] {
  const { defaults, vars } = scope.role();
  return [...defaults(allNames), ...vars(allNames)];
}
