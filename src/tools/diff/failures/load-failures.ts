/** Finds the files and roles that Ansible can no longer load, because they cannot be parsed or are gone. */
import { resolve } from 'node:path';
import type { Call } from '../../../ansible/analysis/catalog/model.js';
import { otherHost } from '../../../ansible/analysis/plays/steps.js';
import { listMissing } from '../../../ansible/analysis/project-gaps.js';
import { listRoleUses } from '../../../ansible/analysis/role-uses.js';
import { listNamedFiles } from '../../../ansible/playbooks/loaded-files.js';
import type { Gap } from '../../../ansible/playbooks/project-files.js';
import { findRequirements } from '../../../ansible/playbooks/requirements.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import type { Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { startOf } from '../../../base/source/source.js';
import type { Both } from '../both.js';
import { inHostOrder, type PlaySide } from '../plays/play-side.js';
import type { LoadFailure } from '../task-changes.js';
import type { Difference } from '../tasks/differences.js';
import type { EditedFile, Edits } from '../tasks/edits.js';
import { checkEntryPoint } from '../../../ansible/analysis/catalog/unknown.js';
import { textOf } from '../../../ansible/playbooks/fields.js';
import { isTemplated } from '../../../ansible/playbooks/name-pattern.js';
import { findRoleFiles } from '../../../ansible/playbooks/roles.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { Project } from '../../../ansible/playbooks/model.js';

export function listLoadFailures(
  sides: Both<PlaySide>,
  { files }: Edits,
  differences: readonly Difference[],
): readonly LoadFailure[] {
  return [
    ...listUnparsed(sides, files),
    ...listLostPlaybooks(sides),
    ...listLostParts(sides, differences),
  ];
}

type ParsedFile = Pick<EditedFile, 'kind' | 'paths' | 'listHosts'>;

function listUnparsed(
  sides: Both<PlaySide>,
  edited: readonly EditedFile[],
): readonly LoadFailure[] {
  const { gaps, files } = sides.new.plays().project;
  // No play uses a playbook that cannot be read, so it need not be among the edited files.
  const playbooks = gaps.flatMap(({ kind, span }): ParsedFile | [] => {
    if (kind !== 'invalid') return [];
    const path = files.system.realPath(span.source.path);
    const paths = { old: resolve(sides.old.root, sides.new.identify(path)), new: path };
    return { kind: 'playbook', paths, listHosts: () => [] };
  });
  const byPath = new Map(
    [...playbooks, ...edited.filter(isParsed)].map((file) => [file.paths.new, file]),
  );
  return [...byPath.values()].flatMap(({ kind, paths, listHosts }) => {
    const error = findError(sides.new, paths.new, kind);
    if (error === undefined || findError(sides.old, paths.old, kind) !== undefined) return [];
    return { ...error, hosts: inHostOrder(sides.new, listHosts()) };
  });
}

function isParsed({ kind, paths, role }: EditedFile): boolean {
  if (kind === 'content' || kind === 'settings' || paths.new === '') return false;
  // The folders of a role may also hold notes and backups.
  return role === undefined || /\.(?:ya?ml|json)$|[/\\]main$/.test(paths.new);
}

/** Ansible may read a file that exceeds these limits. */
const ourLimits = new Set<Diagnostic['code']>([
  'syntax/too-many-aliases',
  'syntax/too-deep',
  'syntax/number-too-large',
]);

function findError(
  side: PlaySide,
  path: string,
  kind: ParsedFile['kind'],
): Omit<LoadFailure, 'hosts'> | undefined {
  const { files } = side.plays().project;
  const source = path === '' ? undefined : files.readIf(path, () => true);
  if (source === undefined) return undefined;
  const { name } = source;
  const { root, gap } = files.parseIf(path);
  if (kind === 'variables' && root?.kind === 'string')
    return { name, span: startOf(source), reason: `\`${name}\` is not a map of variables` };
  if (gap?.kind !== 'invalid') return undefined;
  const parsed = files.all.parse(source);
  if (parsed.ok || ourLimits.has(parsed.error.code)) return undefined;
  return { name, span: parsed.error.span, reason: gap.message };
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
    .map(({ name, span, message }) => ({ name, span, reason: message, hosts: [] }));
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
    const reason = isRole ? `the role \`${name}\` is no longer found` : message;
    return {
      name,
      isRole,
      span,
      reason,
      hosts: inHostOrder(
        sides.new,
        group.map(({ host }) => host),
      ),
    };
  });
}

/** A new role may only not be installed, and a new file of variables may be kept out of Git. */
function isLost(sides: Both<PlaySide>, { step }: Call, gap: Gap): boolean {
  const old = sides.old.plays().project;
  if (gap.submodule !== undefined) return false;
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
  if (step.task?.action.endsWith('_tasks') === true)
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
