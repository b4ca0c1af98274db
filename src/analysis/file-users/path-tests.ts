/**
 * Turns the name of a file, as a task or variable writes it, into a test for the paths that it may lead to. In the role
 * `web`, the test for `src: "{{ site }}.conf"` passes `roles/web/templates/shop.conf` and `roles/web/files/blog.conf`.
 * Names arrive with the character `wildcard` in place of each template, and `inRole` in place of `{{ role_path }}`.
 */
import { basename, dirname, isAbsolute, join, resolve, sep } from 'node:path';
import type { Files } from '../../ansible/files/files.js';
import { relativePath } from '../../base/source/relative-path.js';
import { fitsPattern, hasFixedText, wildcard } from '../jinja/name-pattern.js';
import { inRole, searchedFolders, type FileName } from './file-names.js';

export interface WrittenName extends FileName {
  /** The file that has the name. */
  readonly file: string;
}

/** The folders in which the relative names of one file may start. */
export interface Origins {
  /** The folder of the role that has the file. */
  readonly role: string | undefined;
  /** The roles that depend on that role or call it, also through others. */
  readonly outerRoles: readonly string[];
  /** The folders of playbooks and inventories. */
  readonly folders: readonly string[];
}

type PathTest = (target: string) => boolean;

const partOfRole = /^(?:files|templates|vars|defaults|tasks|handlers)$/;

/**
 * `root` is the folder of the project. `name.folders` are the subfolders in which Ansible looks for the name, such as
 * `templates`. If they are not known, all usual ones are tried.
 */
export function testForName(name: WrittenName, root: string, origins: Origins): PathTest {
  const { file, folders = searchedFolders } = name;
  // `keys/` means the same as `keys`.
  const path = name.path.replace(/(?<=.)\/$/, '');
  if (isAbsolute(path)) return (target) => path === target || endsAlike(path, root, target);
  if (path.startsWith(inRole))
    return testForPattern(join(origins.role ?? dirname(file), path.slice(1)));
  // A vague name, such as `{{ folder }}/{{ name }}.conf`, has no fixed text but its extension. In the subfolders, only
  // its last part is compared.
  const isVague = path.startsWith(wildcard) && !isSpecific(path);
  if (path.startsWith(`${wildcard}/`) && !isVague) return belowAnyFolder(path);
  // Any other name is relative. It is tried in the subfolders of these folders, directly in them, and in the outer
  // roles.
  const baseFolders = [...new Set([origins.role ?? [], origins.folders, dirname(file)].flat())];
  const inSubfolders = baseFolders.flatMap((base) =>
    folders.map((folder) => testForPattern(resolve(base, folder, isVague ? basename(path) : path))),
  );
  // A name without fixed text is tried only in the subfolders. Directly beside a playbook, it would fit every file.
  if (!hasFixedText(path.split(wildcard))) return anyOf(inSubfolders);
  // A name that starts with a template must not cross folders, or it would fit all that lies below.
  const keepsDepth = path.replace(/^(?:\.\.?\/)+/, '').startsWith(wildcard);
  const inBaseFolders = baseFolders.map((base): PathTest => {
    const pattern = resolve(base, path);
    const fits = testForPattern(pattern);
    const depth = pattern.split(sep).length;
    return (target) => fits(target) && (!keepsDepth || target.split(sep).length === depth);
  });
  const inOuterRoles = origins.outerRoles.map((role) => inOuterRole(name, root, role));
  return anyOf([...inSubfolders, ...inBaseFolders, ...inOuterRoles]);
}

/**
 * The test for a source such as `src: scripts/`, if `files/scripts` exists. Ansible looks there first, so the name
 * means no other folder. Undefined for any other name.
 */
export function testForCopiedFolder(
  { system }: Files,
  { path, folders, file }: WrittenName,
  { role }: Origins,
): PathTest | undefined {
  if (folders?.includes('files') !== true || !/^\w[\w./-]*$/.test(path)) return undefined;
  const folder = resolve(role ?? dirname(file), 'files', path);
  return system.kindOf(folder) === 'folder' ? testForPattern(folder) : undefined;
}

/** Whether a path has fixed text apart from its extension. */
export function isSpecific(path: string): boolean {
  return hasFixedText(path.replace(/(?:\.\w+)+$/, '').split(wildcard));
}

function testForPattern(pattern: string): PathTest {
  const parts = pattern.split(wildcard);
  return (target) => fitsPattern(parts, target);
}

function anyOf(tests: readonly PathTest[]): PathTest {
  return (target) => tests.some((fits) => fits(target));
}

/**
 * Ansible also looks for a name in the roles that call the one which has it. Their folders such as `templates` are left
 * out here, since those files count for the plays of the calling role anyway.
 */
function inOuterRole(name: WrittenName, root: string, role: string): PathTest {
  const fits = testForName(name, root, { role, outerRoles: [], folders: [] });
  return (target) =>
    fits(target) && !partOfRole.test(relativePath(role, target).split('/')[0] ?? '');
}

/**
 * Whether an absolute name ends in the path that `target` has within the project. `/srv/ansible/keys/a.pub` may mean
 * `keys/a.pub`, since the project may lie in another folder on the machine that runs it.
 */
function endsAlike(path: string, root: string, target: string): boolean {
  const depth = target.slice(root.length + 1).split(sep).length;
  const tail = path.split('/').slice(-depth);
  // A file name alone is too weak a match, and so is a path whose first folder is only a template.
  return depth > 1 && isSpecific(tail[0] ?? '') && testForPattern(join(root, ...tail))(target);
}

/**
 * The test for a name that starts in an unknown folder, and so may be anywhere. A role is the exception:
 * `{{ settings }}/nginx/{{ name }}` does not mean files of the role `nginx`, but `{{ roles }}/nginx/files` does, since
 * it names a part of a role.
 */
function belowAnyFolder(path: string): PathTest {
  const downwards = path.replaceAll('../', '');
  const [, folder = '', subfolder = ''] = downwards.split('/');
  const fits = testForPattern(downwards.replaceAll('/', sep));
  if (partOfRole.test(subfolder)) return fits;
  // For the `folder` `nginx`, `roles/nginx` in the target is masked with a wildcard, so that the name does not fit it.
  return (target) =>
    fits(target.replace(`${sep}roles${sep}${folder}`, `${sep}roles${sep}${wildcard}`));
}
