/**
 * Says what a file is to Ansible, from the folders that it lies in. Only the folders within the project
 * count, so a checkout below `/builds/tasks/` gives the same answers as any other. For a file outside the
 * project, the folders that the two paths share do not count. `file-kind.ts` judges by the text instead.
 */
import { basename, dirname, join, sep } from 'node:path';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { workTreeOf } from '../../base/git/work-tree.js';
import type { System } from '../../base/platform/system.js';
import { runFolder } from '../../base/source/display-name.js';

const parts = ['tasks', 'handlers', 'meta', 'defaults', 'vars', 'templates', 'files'] as const;

/** The folder of Ansible that has the file. `plugins` stands for `library`, `filter_plugins` and the like. */
type FolderKind = (typeof parts)[number] | 'plugins' | 'group_vars' | 'host_vars' | 'other';

export interface PathKind {
  readonly kind: FolderKind;
  /** The folder that has that folder: a role, or the folder of a playbook or inventory. Undefined for `other`. */
  readonly home: string | undefined;
  /** The same as `home`, if that is a role. The README and the tests of a role are not in one of its parts. */
  readonly role: string | undefined;
  /** The path below the folder of `kind`, such as `main.yml`. Empty for `other`. */
  readonly inner: string;
  /** Whether it is below a folder named `roles`. */
  readonly isInRoles: boolean;
  /** Whether it is below `tests`, `molecule`, or a `test` that is not an environment. */
  readonly isTest: boolean;
  /** Whether it is below `ansible_collections`. */
  readonly isInCollections: boolean;
}

/** A `Project` is one. Without `root`, the repository or folder in which Ansible runs counts. */
export interface ProjectPlace {
  readonly files: { readonly system: System };
  readonly root?: string | undefined;
}

/** `path` is absolute, and need not exist. */
export function classifyPath({ files: { system }, root }: ProjectPlace, path: string): PathKind {
  const top = root ?? findDefaultRoot(system);
  const classify = memo(classifiersOf(system), top, () => createClassifier(system, top));
  const folder = classify(dirname(path));
  if (folder.start === 0) return folder;
  return { ...folder, inner: path.slice(folder.start) };
}

/** Whether `classifyPath` gives one of these kinds. */
export function liesIn(place: ProjectPlace, path: string, ...kinds: FolderKind[]): boolean {
  return kinds.includes(classifyPath(place, path).kind);
}

/** For a file in `group_vars` or `host_vars`, the folder that has these. */
export function findVarsParent(place: ProjectPlace, path: string): string | undefined {
  const { kind, home } = classifyPath(place, path);
  return kind === 'group_vars' || kind === 'host_vars' ? home : undefined;
}

/** Whether a file is read as text with Jinja in it, and not as YAML. */
export function isTemplateFile(place: ProjectPlace, path: string): boolean {
  return (
    !/\.(?:ya?ml|json)(?:\.sample)?$|[/\\][^./\\]+$/.test(path) || liesIn(place, path, 'templates')
  );
}

/** What makes a folder a role wherever it lies. A folder of playbooks may have `tasks/` too, but no `main.yml` in it. */
export function hasMainFiles(system: System, folder: string): boolean {
  return ['tasks', 'defaults', 'meta'].some((part) =>
    system.listFolder(join(folder, part))?.some((name) => /^main(?:\.ya?ml|\.json)?$/.test(name)),
  );
}

/** What the files of one folder share. */
interface Folder extends PathKind {
  /** The index in a path at which `inner` starts, or 0. */
  readonly start: number;
}

const plain: Folder = {
  kind: 'other',
  home: undefined,
  role: undefined,
  inner: '',
  isInRoles: false,
  isTest: false,
  isInCollections: false,
  start: 0,
};

const classifiersOf = /* @__PURE__ */ oncePerObject(
  (_system: System) => new Map<string, (folder: string) => Folder>(),
);

const findDefaultRoot = /* @__PURE__ */ oncePerObject(
  (system: System) => workTreeOf(system, runFolder(system)) ?? runFolder(system),
);

function createClassifier(system: System, root: string): (folder: string) => Folder {
  const folders = new Map<string, Folder>();
  const roots = [root, system.realPath(root)];
  // A repository may keep the project in any subfolder, which then has the `ansible.cfg` in use.
  const isTop = (folder: string): boolean =>
    folder === dirname(folder) ||
    roots.some((top) => holds(folder, top)) ||
    (holds(folder, runFolder(system)) &&
      findKindOfName(basename(folder)) === 'other' &&
      system.kindOf(join(folder, 'ansible.cfg')) === 'file');
  const classify = (folder: string): Folder =>
    memo(folders, folder, () =>
      isTop(folder) ? plain : enter(system, classify(dirname(folder)), folder),
    );
  return classify;
}

function holds(folder: string, path: string): boolean {
  return path === folder || path.startsWith(folder + sep);
}

function findKindOfName(name: string): FolderKind {
  if (name === 'group_vars' || name === 'host_vars') return name;
  if (/^(?:library|module_utils|(?:\w+_)?plugins)$/.test(name)) return 'plugins';
  return parts.find((part) => part === name) ?? 'other';
}

/** The outer folder decides: `templates/tasks/a.yml` is a template, and `tasks/files/a.yml` has tasks. */
function enter(system: System, outer: Folder, folder: string): Folder {
  if (outer.role !== undefined && (outer.kind === 'templates' || outer.kind === 'files'))
    return outer;
  const [name, home] = [basename(folder), dirname(folder)];
  const kind = findKindOfName(name);
  const entered = { ...outer, kind, home, role: undefined, start: folder.length + 1 };
  if (kind === 'group_vars' || kind === 'host_vars') return entered;
  if (outer.role !== undefined || /^(?:templates|files|group_vars|host_vars)$/.test(outer.kind))
    return outer;
  if (kind === 'other') return withFlags(system, outer, folder);
  // A role may be called `files`.
  const isInFolderOfRoles = outer.isInRoles && basename(home) === 'roles';
  if (isInFolderOfRoles) return outer;
  if (hasMainFiles(system, home)) return { ...entered, role: home };
  if (outer.isInRoles && hasMainFiles(system, folder)) return outer;
  if (outer.isInRoles && basename(dirname(home)) === 'roles') return { ...entered, role: home };
  return outer.kind === 'tasks' || outer.kind === 'handlers' ? outer : entered;
}

function withFlags(system: System, outer: Folder, folder: string): Folder {
  const name = basename(folder);
  if (name === 'roles') return { ...outer, isInRoles: true };
  if (name === 'ansible_collections') return { ...outer, isInCollections: true };
  const isTest =
    name === 'tests' ||
    name === 'molecule' ||
    (name === 'test' && system.kindOf(join(folder, 'group_vars')) === undefined);
  return isTest ? { ...outer, isTest } : outer;
}

/** Whether a name such as `web1.yml.example` or `all.yml.bak` is that of a spare copy, after which no host or group is named. */
export function isSpareYaml(path: string): boolean {
  return /\.ya?ml\.\w+$/.test(path);
}
