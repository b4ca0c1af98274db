/**
 * Reads the places that name a role (entries of `roles` and `dependencies`, `import_role` and `include_role`), and
 * lists the files that Ansible loads from a role. Each place gives a `RoleUse`, or a `Gap` that says why its role
 * cannot be read.
 */
import { basename, dirname, extname, join, sep } from 'node:path';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { itemsOf, mapsOf, stringAt, stringsAt, textOf } from './fields.js';
import { nodeAt, entriesOf } from '../../formats/yaml/look-up.js';
import { noteRoleInSubmodule } from './absent-submodules.js';
import { findRole, type RoleSearch } from './locations.js';
import type { Role, RoleUse } from './model.js';
import { isTemplated, replaceTemplates } from '../jinja/name-pattern.js';
import { type Gap, type ProjectFiles, noteUnfound, isGap } from './project-files.js';
import { listPossibleRoles } from './role-candidates.js';
import type { Task } from './tasks.js';
import { guessRole } from './tracked-roles.js';
import { memo } from '../../base/data/memo.js';
import { keywordsOf } from './keywords.js';

export function nameOfRoleEntry(node: Node): string | undefined {
  return textOf(nodeAt(node, 'role') ?? nodeAt(node, 'name') ?? nodeAt(node, 'src') ?? node);
}

/** The keys of an entry that are no keywords, such as `port` in `{role: web, port: 80}`. */
export function listParameters(entry: Node): readonly Entry[] {
  return entriesOf(entry).filter(({ key }) => !keywordsOf.roleEntry.has(key));
}

/** Reads the list `roles` of a play, or with `search.parent` the dependencies of a role. */
export function readRoleEntries(
  files: ProjectFiles,
  list: Node | undefined,
  search: RoleSearch,
): readonly (RoleUse | Gap)[] {
  return itemsOf(list).flatMap((node): RoleUse | Gap | [] => {
    const name = nameOfRoleEntry(node);
    if (name === undefined) return [];
    const role = locateRole(files, search.resolve?.(name, node) ?? name, node, search);
    return isGap(role) ? role : useOfEntry(role, node, search.parent ? 'dependency' : 'roles');
  });
}

/** The use of a role by an entry of `roles` or `dependencies`. */
export function useOfEntry(role: Role, node: Node, how: RoleUse['how']): RoleUse {
  const entries = listParameters(node);
  const params = node.kind === 'map' && entries.length > 0 ? { ...node, entries } : undefined;
  return { role, how, node, params, vars: mapsOf(nodeAt(node, 'vars')) };
}

/** Holds the `vars` in the task that stands for a role of a service. No real task has this key. */
export const serviceVarsKey = 'vars of the service';

/** Reads `import_role` or `include_role`. A loop can name several roles. */
export function readRoleTask(
  files: ProjectFiles,
  task: Task,
  outer: RoleSearch,
): readonly (RoleUse | Gap)[] {
  const { node, args, vars } = task;
  const how = task.action === 'import_role' ? 'import_role' : 'include_role';
  const search = {
    ...withCollections(outer, [...task.blocks, node]),
    isIncluded: how === 'include_role',
  };
  const written = textOf(nodeAt(args, 'name') ?? nodeAt(args, 'role')) ?? '';
  // Ansible evaluates the name of an import while it loads the play, as `resolve` does. An include keeps its template.
  const name = (how === 'import_role' ? search.resolve?.(written, node) : undefined) ?? written;
  const serviceVars = mapsOf(nodeAt(node, serviceVarsKey));
  const use = (role: Role): RoleUse => ({
    role,
    how,
    node,
    vars,
    args,
    ...(serviceVars.length > 0 && { vars: serviceVars, isOfService: true }),
  });
  const candidates =
    how === 'include_role' && isTemplated(name) ? listPossibleRoles(files, name, task, search) : [];
  if (candidates.length > 0) return candidates.map(use);
  const role = locateRole(files, name, node, search);
  return [isGap(role) ? role : use(role)];
}

/**
 * Where the tasks in the file of an include or import look for roles. They inherit the keyword `collections` of
 * `import_tasks`, but of `include_tasks` only the one in `apply`.
 */
export function searchBelow(outer: RoleSearch, { action, args, blocks, node }: Task): RoleSearch {
  const owners = action === 'include_tasks' ? mapsOf(nodeAt(args, 'apply')) : [node];
  return withCollections(outer, [...blocks, ...owners]);
}

/** The innermost keyword `collections` replaces the others. */
function withCollections(outer: RoleSearch, nodes: readonly Node[]): RoleSearch {
  const owner = nodes.findLast((node) => nodeAt(node, 'collections'));
  return owner ? { ...outer, collections: stringsAt(owner, 'collections') } : outer;
}

function locateRole(
  files: ProjectFiles,
  written: string,
  node: Node,
  search: RoleSearch,
): Role | Gap {
  // `{{ playbook_dir }}` is filled in. Any other template leaves `{{`, so that the name still counts as templated.
  const name = replaceTemplates(written, (code) =>
    code === 'playbook_dir' ? search.folder.path : '{{',
  );
  const subject = { name: written, span: node, noun: 'role' } as const;
  if (isTemplated(name)) return noteUnfound(files, 'templated', subject);
  // The role is looked for on Ansible's search path, then in a submodule that is not checked out, which gives a gap,
  // and last elsewhere in the project (`guessRole`). An empty name fits no folder.
  const onPath = name === '' ? undefined : findRole(files, name, search);
  const absent = onPath ? undefined : noteRoleInSubmodule(files, search.folder, subject);
  if (absent !== undefined) return absent;
  const role = name === '' ? undefined : (onPath ?? guessRole(files, name, search));
  if (role === undefined) return noteUnfound(files, 'missing-role', subject);
  return files.admits(role.path) ? role : noteUnfound(files, 'outside', subject);
}

/**
 * Whether a `meta/main.yml` has dependencies or collections. Most have neither, which their text shows without parsing
 * it.
 */
function namesOthers(text: string): boolean {
  return /dependencies["']?\s*:(?! *\[\s*\])|collections["']?\s*:/.test(text);
}

interface RoleMeta {
  readonly dependencies: Node | undefined;
  /**
   * The collections in which its tasks look for a role with a short name. A role does not inherit the `collections` of
   * its play, and always searches its default collection or `ansible.legacy`.
   */
  readonly collections: readonly string[];
  readonly gap: Gap | undefined;
}

/** Reads `meta/main.yml`. The gap is set if that cannot be read. */
export function readMeta(files: ProjectFiles, role: Role): RoleMeta {
  const [path] = findRoleFiles(files, role, 'meta');
  const { root, gap } = path === undefined ? {} : files.parseIf(path, namesOthers);
  return {
    dependencies: nodeAt(root, 'dependencies'),
    collections: [
      role.collection ?? role.defaultCollection ?? [],
      stringsAt(root, 'collections'),
      role.defaultCollection ?? 'ansible.legacy',
    ].flat(),
    gap,
  };
}

type RolePart = 'defaults' | 'vars' | 'tasks' | 'handlers' | 'meta' | 'templates';

/** The argument of `import_role` or `include_role` that replaces `main` in a part of the role, such as `tasks_from`. */
export function fileArgument(args: MapNode | undefined, part: RolePart): string | undefined {
  return stringAt(args, `${part}_from`);
}

/** A key that is equal for the uses of a role that load the same files from these parts. */
export function keyOfLoadedFiles({ role, args }: RoleUse, ...parts: RolePart[]): string {
  return [role.path, ...parts.map((part) => fileArgument(args, part))].join('\n');
}

const extensions = ['.yml', '.yaml', '.json'];

/**
 * The files that Ansible loads from a part of a role: `main`, or the one that `args` name, as with
 * `vars_from`. For variables, that may be a folder.
 */
export function findRoleFiles(
  files: ProjectFiles,
  role: Role,
  part: RolePart,
  args?: MapNode,
): readonly string[] {
  const all = listPart(files, role, part);
  const from = fileArgument(args, part);
  const stem =
    from === undefined ? [role.path, part, 'main'].join(sep) : join(role.path, part, from);
  // The first path that exists wins. Ansible tries `main` without an ending last, and a given name first.
  for (const end of from === undefined ? [...extensions, ''] : ['', ...extensions]) {
    if (all.includes(stem + end)) return [stem + end];
    const below = all.filter((path) => path.startsWith(stem + end + sep));
    if (below.length > 0 && (part === 'defaults' || part === 'vars'))
      return inLoadOrder(below, stem + end);
    // A link to a folder outside the project is not listed. It is returned, so that reading it reports the problem.
    if (leadsOutside(files, stem + end)) return [stem + end];
  }
  return [];
}

function leadsOutside(files: ProjectFiles, path: string): boolean {
  return files.listNames(dirname(path)).includes(basename(path)) && !files.admits(path);
}

/**
 * The files that Ansible loads from a folder of variables, in its order. It skips `db.yml~`, `notes.txt`, and all in a
 * folder with an extension, such as `old.d/`. It sorts the names within each folder, so `a/z.yml` comes before `a.yml`.
 * Joining the parts of a path with `\0`, which sorts before any character, gives that order.
 */
function inLoadOrder(paths: readonly string[], folder: string): readonly string[] {
  return paths
    .map((path) => path.slice(folder.length + 1).split(sep))
    .filter((names) =>
      names.every(
        (name, index) =>
          !name.endsWith('~') &&
          (extname(name) === '' ||
            (index === names.length - 1 && extensions.includes(extname(name)))),
      ),
    )
    .map((names) => names.join('\0'))
    .sort()
    .map((names) => [folder, ...names.split('\0')].join(sep));
}

const partsOfRoles = new WeakMap<Role, Map<string, readonly string[]>>();

/** All files in these folders of a role. */
export function listPart(files: ProjectFiles, role: Role, ...parts: RolePart[]): readonly string[] {
  const lists = memo(partsOfRoles, role, () => new Map<string, readonly string[]>());
  return memo(lists, parts.join(), () =>
    parts
      .filter((part) => files.listNames(role.path).includes(part))
      .flatMap((part) => files.listFiles(role.path + sep + part)),
  );
}
