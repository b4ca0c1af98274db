/** Finds the files and roles that Ansible can no longer load, because they cannot be parsed or are gone. */
import { dirname, resolve } from 'node:path';
import { mayExistElsewhere } from '../../analysis/catalog/faults/missing-parts.js';
import type { Call } from '../../analysis/catalog/model.js';
import { otherHost } from '../../analysis/traces/steps.js';
import { listMissing } from '../../analysis/search/project-gaps.js';
import { listRoleUses } from '../../analysis/search/role-uses.js';
import { findVarsParent } from '../../ansible/files/path-kind.js';
import { mayBeIgnored } from '../../analysis/playbooks/ignore-files.js';
import { listNamedFiles } from '../../analysis/playbooks/loaded-files.js';
import { isSlip } from '../../analysis/playbooks/near-paths.js';
import type { Gap } from '../../analysis/playbooks/project-files.js';
import {
  findLoadFault,
  type Expected,
  type LoadFault,
} from '../../analysis/playbooks/refusals/load-faults.js';
import { loadPlaybook } from '../../analysis/playbooks/refusals/loaded-refusals.js';
import { findRequirements } from '../../analysis/playbooks/requirements.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { relativePath } from '../../base/source/relative-path.js';
import type { Both } from '../model/both.js';
import { inHostOrder, type PlaySide } from '../plays/play-side.js';
import { listReachedHosts } from '../plays/side-users.js';
import { listUncommittedRoles } from './uncommitted-roles.js';
import { listRemovedSubmodules } from './removed-submodules.js';
import type { LoadFailure } from '../model/comparison.js';
import type { Difference } from '../tasks/differences.js';
import type { EditedFile, Edits } from '../tasks/reach/edits.js';
import { checkEntryPoint } from '../../analysis/catalog/unknown.js';
import { textOf } from '../../analysis/playbooks/fields.js';
import { isTemplated } from '../../analysis/jinja/name-pattern.js';
import { findRoleFiles } from '../../analysis/playbooks/roles.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Project } from '../../analysis/playbooks/model.js';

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

interface ParsedFile extends Pick<EditedFile, 'paths' | 'listHosts'> {
  readonly expected: Expected;
}

function listUnparsed(
  sides: Both<PlaySide>,
  edited: readonly EditedFile[],
): readonly LoadFailure[] {
  const plays = sides.new.plays();
  const { project } = plays;
  const { system } = project.files;
  // No play uses a playbook that cannot be read, so it need not be among the edited files.
  const playbooks = project.gaps.flatMap(({ kind, span }): ParsedFile | [] => {
    if (kind !== 'invalid') return [];
    const path = system.realPath(span.source.path);
    const paths = { old: resolve(sides.old.root, sides.new.identify(path)), new: path };
    return { expected: 'yaml', paths, listHosts: () => [] };
  });
  // Neither need a file to which a link in `group_vars` or `host_vars` leads.
  const ofInventory = [...sides.new.inventory.varsFiles].flatMap(
    ([path, file]): ParsedFile | [] => {
      if (file.unread === undefined || file.isEncrypted) return [];
      const old = resolve(sides.old.root, relativePath(sides.new.root, path));
      const paths = { old, new: system.realPath(path) };
      return { expected: 'map', paths, listHosts: () => listReachedHosts(sides.new, plays, file) };
    },
  );
  const ofOwners = new Set(ofInventory.map(({ paths }) => paths.new));
  const ofEdits = edited
    .filter((file) => isParsed(file) && project.files.admits(file.paths.new))
    .map((file): ParsedFile => {
      const isOfOwner = ofOwners.has(file.paths.new) || findVarsParent(project, file.paths.new);
      const ofVariables = isOfOwner ? 'map' : 'data';
      return { ...file, expected: file.kind === 'variables' ? ofVariables : 'yaml' };
    });
  const byPath = new Map(
    [...playbooks, ...ofInventory, ...ofEdits].map((file) => [file.paths.new, file]),
  );
  return [...byPath.values()].flatMap(({ expected, paths, listHosts }) => {
    const fault = findFault(sides.new, paths.new, expected);
    if (fault === undefined || findFault(sides.old, paths.old, expected) !== undefined) return [];
    if (expected === 'data' && isRefusedWithPlaybook(sides.new, fault)) return [];
    const { span } = fault;
    const reason = { kind: 'message', message: fault.reason } as const;
    return { name: span.source.name, span, reason, hosts: inHostOrder(sides.new, listHosts()) };
  });
}

function isParsed({ kind, paths, role }: EditedFile): boolean {
  if (kind === 'content' || kind === 'settings' || paths.new === '') return false;
  // The folders of a role may also hold notes and backups.
  return role === undefined || /\.(?:ya?ml|json)$|[/\\]main$/.test(paths.new);
}

function findFault(
  { inventory }: PlaySide,
  path: string,
  expected: Expected,
): LoadFault | undefined {
  return path === '' ? undefined : findLoadFault(inventory.files, path, expected);
}

/** Whether Ansible refuses a playbook for this file, which has its own entry. */
function isRefusedWithPlaybook(side: PlaySide, { kind, span }: LoadFault): boolean {
  const { project } = side.plays();
  return (
    kind === 'no map' &&
    project.playbooks.some((playbook) =>
      loadPlaybook(project, playbook).refusals.some(
        (refusal) => refusal.span.source.path === span.source.path,
      ),
    )
  );
}

/** A name without an extension is that of a playbook in a collection, which may only not be installed. */
function listLostPlaybooks(sides: Both<PlaySide>): readonly LoadFailure[] {
  const before = new Set(sides.old.plays().project.gaps.map(({ name }) => name));
  return sides.new
    .plays()
    .project.gaps.filter(
      ({ kind, name, submodule }) =>
        kind === 'missing-playbook' && /\.ya?ml$/.test(name) && !submodule && !before.has(name),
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
  const needs = differences.flatMap(({ host, calls: { old, new: call }, switches }) => {
    if (call?.gap === undefined || old?.gap || switches || host === otherHost) return [];
    const { fault } = call;
    return fault && !fault.isConditional && !fault.isCaught ? { host, call, gap: call.gap } : [];
  });
  return [...groupedBy(needs, ({ gap }) => `${gap.kind} ${gap.name}`).values()].flatMap((group) => {
    const [{ call, gap }] = group;
    if (!isLost(sides, call, gap)) return [];
    const { name, span, message, kind } = gap;
    const isRole = kind === 'missing-role';
    const wasFound = isRole && !isMisspelledRole(sides, name);
    return {
      name,
      isRole,
      span,
      reason: wasFound ? { kind: 'lost-role', role: name } : { kind: 'message', message },
      hosts: inHostOrder(
        sides.new,
        group.map(({ host }) => host),
      ),
    };
  });
}

/** Nothing can supply it, and the project has a role of nearly that name. */
function isMisspelledRole(sides: Both<PlaySide>, name: string): boolean {
  return listUncommittedRoles(sides).some(
    ({ subject, suggestion }) =>
      subject === name && suggestion !== undefined && isSlip(name, suggestion),
  );
}

/** A new role may only not be installed, and a new file of `vars_files` may be kept out of Git. */
function isLost(sides: Both<PlaySide>, { step }: Call, gap: Gap): boolean {
  const old = sides.old.plays().project;
  if (gap.submodule !== undefined) return false;
  if (gap.kind === 'missing-role' && isMisspelledRole(sides, gap.name)) return true;
  if (gap.kind === 'missing-role')
    return (
      listRoleUses(old).some(({ role }) => role.name === gap.name) &&
      !listMissing(old).some(({ name }) => name === gap.name) &&
      findRequirements(sides.new.plays().project, gap) === undefined
    );
  if (gap.kind !== 'missing-file') return false;
  if (step.use && checkEntryPoint(step).length > 0) {
    const { name, path } = step.use.role;
    // Another version of an installed role may have the file.
    const isInGit = sides.new.plays().project.files.isOwn(path) && !sides.new.isInstalled(path);
    return isInGit && !isTemplated(gap.name) && !lacksEntryPoint(old, name, gap.name);
  }
  const isOfVars = step.task?.action === 'include_vars';
  const mayBeKeptOut = isOfVars
    ? mayExistElsewhere(step, gap)
    : mayBeIgnored(sides.new.plays().project, [dirname(gap.span.source.path)], gap.name);
  if ((isOfVars || step.task?.action.endsWith('_tasks') === true) && !mayBeKeptOut)
    return !listMissing(old).some(({ name }) => name === gap.name);
  return listNamedFiles(old).some(({ text, paths }) => text === gap.name && paths.length > 0);
}

/** Whether a project names a file in `tasks_from` that the role does not have. */
function lacksEntryPoint(project: Project, roleName: string, file: string): boolean {
  return listRoleUses(project).some(
    ({ role, args }) =>
      role.name === roleName &&
      textOf(nodeAt(args, 'tasks_from')) === file &&
      findRoleFiles(project.files, role, 'tasks', args).length === 0,
  );
}
