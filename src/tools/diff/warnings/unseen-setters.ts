/** What may set a variable without our seeing it: vaults, missing roles and files, and an inventory that was not read. */
import { basename, join } from 'node:path';
import { findDefinitions } from '../../../ansible/analysis/definitions.js';
import { isPlay } from '../../../ansible/analysis/file-users.js';
import { listMissing } from '../../../ansible/analysis/project-gaps.js';
import { findKind } from '../../../ansible/files/file-kind.js';
import { listRoles } from '../../../ansible/playbooks/all-files.js';
import { listNamedFiles, type FileReference } from '../../../ansible/playbooks/loaded-files.js';
import type { Project } from '../../../ansible/playbooks/model.js';
import { isEncrypted } from '../../../ansible/playbooks/project-files.js';
import { isRequirements } from '../../../ansible/playbooks/requirements.js';
import { varsKinds } from '../../../ansible/vars-files/vars-folder.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { Span } from '../../../base/source/source.js';
import { mapBoth, type Both } from '../both.js';
import type { ChangedFile } from '../plays/changed-files.js';
import type { PlaySide } from '../plays/play-side.js';
import { findUse, isReached } from '../plays/side-users.js';
import { isEvaluated, isTemplate, listUsers } from './unset-reads.js';

/** Whether the change edits or adds something of that kind. Any name may then have moved into it. */
export function changesUnseenSetters(
  sides: Both<PlaySide>,
  edited: readonly ChangedFile[],
): boolean {
  const isEdited = edited.some(
    (file) => isUnseenSetter(sides.old, file.old) || isUnseenSetter(sides.new, file.new),
  );
  if (isEdited || mayIgnoreVariables(sides, edited)) return true;
  const absent = mapBoth(sides, listAbsent);
  return [...absent.new].some((name) => !absent.old.has(name));
}

/** Whether the change edits a `.gitignore` and deletes a file of variables, which may then stay on the disk. */
function mayIgnoreVariables(sides: Both<PlaySide>, edited: readonly ChangedFile[]): boolean {
  return (
    edited.some((file) => basename(file.new) === '.gitignore') &&
    edited.some(
      (file) =>
        sides.new.inventory.files.system.kindOf(file.new) === undefined &&
        findUse(sides.old.plays(), file.old)?.kind === 'variables',
    )
  );
}

/** Whether a play loads a file of YAML that cannot be parsed. That is a fault of its own. */
function isBroken(side: PlaySide, path: string): boolean {
  const { project } = side.plays();
  if (!/\.ya?ml$/.test(path) || isTemplate(project, path) || !isEvaluated(side, path)) return false;
  return project.files.parseIf(path).gap?.kind === 'invalid';
}

const inventoryCode = /[/\\](?:(?:inventory|vars)_plugins|plugins[/\\](?:inventory|vars))[/\\]/;

function isUnseenSetter(side: PlaySide, path: string): boolean {
  const { files, root } = side.plays().project;
  const source = files.readIf(path, () => true);
  return (
    // Git shows a submodule as a changed folder.
    files.system.kindOf(path) === 'folder' ||
    isEncrypted(files, path) ||
    (source === undefined && files.parseIf(path).gap?.kind === 'encrypted') ||
    isBroken(side, path) ||
    isRequirements(files, root, path) ||
    inventoryCode.test(path) ||
    (source !== undefined && (side.unreadSources.includes(path) || findKind(source) === 'dynamic'))
  );
}

/** The roles and files that plays name, and that the side lacks. */
function listAbsent(side: PlaySide): ReadonlySet<string> {
  const { project } = side.plays();
  return new Set([
    ...listMissing(project).map(({ name }) => name),
    ...listAbsentVariables(project).map(({ text }) => text),
  ]);
}

/** The entries of `vars_files` and `include_vars` that lead to no file of the project, under any of their names. */
const listAbsentVariables = oncePerObject((project: Project): readonly FileReference[] => {
  const named = listNamedFiles(project);
  const served = new Set(
    named.flatMap(({ paths, span }) =>
      paths.some((path) => project.files.admits(path)) ? span : [],
    ),
  );
  return named.filter(({ span }) => !served.has(span));
});

/** Whether a play that reaches a place loads variables which are kept out of Git. No commit shows a new name in those. */
export function loadsAbsentVariables(side: PlaySide, read: Span): boolean {
  const users = new Set(listUsers(side, read));
  const isOfInventory = ![...users].every(isPlay);
  return listAbsentVariables(side.plays().project).some(
    ({ plays }) => isOfInventory || plays.some((play) => users.has(play)),
  );
}

/** Whether a name starts like the variables of a missing role, as `ntp_servers` does for `acme.ansible-role-ntp`. */
export function belongsToMissingRole(side: PlaySide, name: string): boolean {
  const [prefix] = name.toLowerCase().split('_').filter(Boolean);
  return listRoles(side.plays().project).missing.some((role) =>
    role
      .toLowerCase()
      .split(/[^a-z\d]+/)
      .includes(prefix ?? ''),
  );
}

function isInventoryRead({ inventory }: PlaySide): boolean {
  return inventory.unknownHosts === undefined && inventory.unreadSources.length === 0;
}

/** False for a project whose users bring their own inventory: it has neither hosts nor `group_vars` or `host_vars`. */
export const showsInventoryVariables = oncePerObject((side: PlaySide): boolean => {
  if (isInventoryRead(side)) return true;
  const { files, inventoryFolders, plays } = side.plays().project;
  return [...new Set([...inventoryFolders, ...plays.map(({ folder }) => folder.path)])]
    .flatMap((folder) => varsKinds.flatMap((kind) => files.listFiles(join(folder, kind))))
    .some((path) => /^[^.]+$|\.(?:ya?ml|json)$/.test(basename(path)));
});

/** Such as "A vault or `-e` may still set it." */
export function describeUnseenSetters(side: PlaySide, name: string): string {
  const plays = side.plays();
  const { gaps } = findDefinitions(plays.project, name, side.inventory.sourceFiles);
  const kinds = new Set(
    gaps.flatMap(({ kind, span }) => (isReached(plays, span.source.path) ? kind : [])),
  );
  const setters = [
    ...(kinds.has('encrypted') ? ['a vault'] : []),
    ...(kinds.has('missing-role') ? ['a missing role'] : []),
    ...(kinds.has('missing-file') || kinds.has('templated') ? ['a file that was not found'] : []),
    ...(isInventoryRead(side) ? [] : ['the unknown inventory']),
  ].join(', ');
  if (setters === '') return 'Only `-e` may still set it.';
  return `${setters.charAt(0).toUpperCase()}${setters.slice(1)} or \`-e\` may still set it.`;
}
