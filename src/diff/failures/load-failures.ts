/**
 * Finds what Ansible can load on the old side, but not on the new one: files that can no longer be parsed, and
 * playbooks, roles and included files that are gone. Each stops a run, and so fails `diff --fail-on`. An example is a
 * change that deletes `tasks/tls.yml`, but keeps this task:
 *
 *     - include_tasks: tls.yml
 *
 * A `Gap` stands for such a role or file, which a play names and which could not be read.
 */
import { dirname } from 'node:path';
import { mayExistElsewhere } from '../../analysis/catalog/faults/missing-parts.js';
import type { Call } from '../../analysis/catalog/model.js';
import { otherHost } from '../../analysis/traces/steps.js';
import { listMissing } from '../../analysis/search/project-gaps.js';
import { listRoleUses } from '../../analysis/search/role-uses.js';
import { mayBeIgnored } from '../../analysis/playbooks/ignore-files.js';
import { listNamedFiles } from '../../analysis/playbooks/loaded-files.js';
import { isSlip } from '../../analysis/playbooks/near-paths.js';
import type { Gap } from '../../analysis/playbooks/project-files.js';
import { findRequirements } from '../../analysis/playbooks/requirements.js';
import { type Both, mapBoth } from '../model/both.js';
import { inHostOrder, type PlaySide } from '../plays/play-side.js';
import { listUncommittedRoles } from './uncommitted-roles.js';
import { listRemovedSubmodules } from './removed-submodules.js';
import type { LoadFailure } from '../model/comparison.js';
import type { Difference } from '../tasks/differences.js';
import type { Edits } from '../tasks/reach/edits.js';
import { checkEntryPoint } from '../../analysis/catalog/unknown.js';
import { textOf } from '../../analysis/playbooks/fields.js';
import { isTemplated } from '../../analysis/jinja/name-pattern.js';
import { findRoleFiles } from '../../analysis/playbooks/roles.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { RoleUse } from '../../analysis/playbooks/model.js';
import { listUnparsed } from './unparsed-files.js';
import { namesOf, splitBy } from '../model/lists.js';

export function listLoadFailures(
  sides: Both<PlaySide>,
  { files }: Edits,
  differences: readonly Difference[],
): readonly LoadFailure[] {
  return [
    ...listUnparsed(sides, files),
    ...listLostPlaybooks(sides),
    ...listLostParts(sides, differences),
    ...listRemovedSubmodules(sides),
  ];
}

/**
 * The imported playbooks that are missing on the new side alone. A name without an extension is left out: it is that of
 * a playbook in a collection, which may only not be installed.
 */
function listLostPlaybooks(sides: Both<PlaySide>): readonly LoadFailure[] {
  const missingBefore = new Set(namesOf(sides.old.project().gaps));
  return sides.new
    .project()
    .gaps.filter(
      ({ kind, name, submodule }) =>
        kind === 'missing-playbook' &&
        /\.ya?ml$/.test(name) &&
        !submodule &&
        !missingBefore.has(name),
    )
    .map(({ name, span, message }) => ({
      name,
      span,
      reason: { kind: 'message', message },
      hosts: [],
    }));
}

/** The roles and files that a host certainly needs, and that are missing on the new side alone. */
function listLostParts(
  sides: Both<PlaySide>,
  differences: readonly Difference[],
): readonly LoadFailure[] {
  // A missing role or file shows as a made-up module call with a `gap`, where a host would have entered it.
  const neededGaps = differences.flatMap(({ host, calls: { old, new: call }, switches }) => {
    // The gap does not count if the old side had one too, if only `-e` leads there (`switches`), or if the host is the
    // made-up one of a play without hosts (`otherHost`).
    if (call?.gap === undefined || old?.gap || switches || host === otherHost) return [];
    const { fault } = call;
    // The failure must not depend on the run, and no `rescue` or `ignore_errors` may catch it.
    return fault && !fault.isConditional && !fault.isCaught ? { host, call, gap: call.gap } : [];
  });
  return splitBy(neededGaps, ({ gap }) => `${gap.kind} ${gap.name}`).flatMap((group) => {
    const [{ call, gap }] = group;
    const { name, span, message, kind, submodule } = gap;
    // A submodule that is not checked out is no fault of the change.
    if (submodule !== undefined) return [];
    const isRole = kind === 'missing-role';
    const isMisspelled = isRole && isMisspelledRole(sides, name);
    if (!isMisspelled && !isCausedByChange(sides, call, gap)) return [];
    return {
      name,
      isRole,
      span,
      reason:
        isRole && !isMisspelled ? { kind: 'lost-role', role: name } : { kind: 'message', message },
      hosts: inHostOrder(
        sides.new,
        group.map(({ host }) => host),
      ),
    };
  });
}

/** Whether nothing can supply a missing role, and its name looks like a typo for that of a role in the project. */
function isMisspelledRole(sides: Both<PlaySide>, name: string): boolean {
  return listUncommittedRoles(sides).some(
    ({ subject, suggestion }) =>
      subject === name && suggestion !== undefined && isSlip(name, suggestion),
  );
}

/**
 * Whether the change is to blame for a missing role or file. A role may only not be installed, and a file may be kept
 * out of Git, so being missing is not enough.
 */
function isCausedByChange(sides: Both<PlaySide>, { step }: Call, gap: Gap): boolean {
  const { old, new: current } = mapBoth(sides, (side) => side.project());
  const wasMissing = (): boolean => namesOf(listMissing(old)).includes(gap.name);
  // A role counts if the old side used and found it, and no `requirements.yml` offers to install it.
  if (gap.kind === 'missing-role')
    return (
      listRoleUses(old).some(({ role }) => role.name === gap.name) &&
      !wasMissing() &&
      findRequirements(current, gap) === undefined
    );
  if (gap.kind !== 'missing-file') return false;
  // `step` is the place of the call in its play, and `step.use` the use of the role around it. `checkEntryPoint` gives
  // a gap if that role exists, but lacks the file that `tasks_from` names.
  if (step.use && checkEntryPoint(step).length > 0) {
    const { name, path } = step.use.role;
    // Another version of an installed role may have the file.
    const isInGit = current.files.isOwn(path) && !sides.new.isInstalled(path);
    // It counts unless the old side asked the same role for the same file, and lacked it too.
    const lackedFile = ({ role, args }: RoleUse): boolean =>
      role.name === name &&
      textOf(nodeAt(args, 'tasks_from')) === gap.name &&
      findRoleFiles(old.files, role, 'tasks', args).length === 0;
    return isInGit && !isTemplated(gap.name) && !listRoleUses(old).some(lackedFile);
  }
  // A file of `include_vars`, `include_tasks` or `import_tasks` counts even if the include is new, provided that it
  // is meant to be in Git. A file that Git ignores is not, and `include_vars` may compute the name of an optional one.
  const action = step.task?.action ?? '';
  const isMeantForGit =
    action === 'include_vars'
      ? !mayExistElsewhere(step, gap)
      : action.endsWith('_tasks') &&
        !mayBeIgnored(current, [dirname(gap.span.source.path)], gap.name);
  if (isMeantForGit) return !wasMissing();
  // Any other file counts only if the old side had a file for the same written name.
  return listNamedFiles(old).some(({ text, paths }) => text === gap.name && paths.length > 0);
}
