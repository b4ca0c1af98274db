/**
 * Finds where a variable is set in the whole project: in the inventory, in `group_vars` and `host_vars`, in roles,
 * plays and tasks, and in any other YAML file with such a key. It does not ask which plays and hosts reach a place, or
 * which value wins. For `port`, it may find:
 *
 *     group_vars/web.yml               kind `group_vars`, owner `web`
 *     roles/nginx/defaults/main.yml    kind `role_defaults`, owner `nginx`
 *     old/settings.yml                 kind `file`, since nothing is known to load it
 */
import { basename, dirname, join, sep } from 'node:path';
import { mayHaveName } from '../playbooks/word-search.js';
import { memo, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import { findKind, hasIniForm } from '../../ansible/files/file-kind.js';
import { hasVariablesName, listRoles, listVarsFolders } from '../playbooks/all-files.js';
import {
  computesDefinitions,
  definitionsIn,
  definitionsInIni,
  definitionsInInventory,
  definitionsInMeta,
  type Definition,
  type Definitions,
} from '../playbooks/file-definitions.js';
import { listNamedFiles } from '../playbooks/loaded-files.js';
import type { Project } from '../playbooks/model.js';
import {
  distinctGaps,
  hasYamlName,
  isPlainText,
  noteUnfound,
  passes,
  type Gap,
} from '../playbooks/project-files.js';
import { walkOutsideRoles } from '../playbooks/project-walk.js';
import { indexNames } from './name-index.js';
import { listMissing } from './project-gaps.js';
import { classifyPath, isTemplateFile } from '../../ansible/files/path-kind.js';

export type { Definition };

interface ProjectDefinitions {
  /** In the order of the files. A file with several names counts once. */
  readonly definitions: readonly Definition[];
  /** The files and roles that could not be read, and may set the variable. */
  readonly gaps: readonly Gap[];
}

/**
 * Finds the definitions of a variable. Without a name, it parses all files and lists every variable. `inventory` has
 * the files of the inventory, which count even if they are outside the project.
 */
export function findDefinitions(
  project: Project,
  name: string | undefined,
  inventory: readonly Source[] = [],
): ProjectDefinitions {
  const { realPath } = project.files;
  const loaded = listLoaded(project);
  // Maps each real path to the path under which the file is searched. A file beats the links to it.
  const paths = new Map<string, string>();
  const index = indexNames(project);
  // The index gives the files that have the name, and those that may compute it in a `set_fact`.
  for (const path of name === undefined ? index.paths : index.list(name, computesDefinitions))
    if (!paths.has(realPath(path)) || realPath(path) === path) paths.set(realPath(path), path);
  for (const path of listUnindexed(project)) memo(paths, path, () => path);
  // The files of the inventory are read as inventories below, and must not count twice.
  for (const { path } of inventory) paths.delete(realPath(path));
  const inFiles = [...paths.values()].map((path) => searchFile(project, path, name));
  return {
    definitions: [
      ...inventory.flatMap((source) => readInventory(project, source)(name)),
      ...inFiles.flatMap(({ definitions }) => definitions),
    ],
    gaps: distinctGaps([
      ...listMissing(project),
      ...loaded.gaps,
      ...inFiles.flatMap(({ gaps }) => gaps),
    ]),
  };
}

/**
 * The top-level keys with this name in the YAML files that may be meant for a host, whether or not anything loads them.
 * Roles and the `host_vars` of other hosts, of which there may be thousands, are not read.
 */
export function findSetFor({ files, root }: Project, name: string, host: string): readonly Span[] {
  const { files: walked, varsParents } = walkOutsideRoles(files.all, root);
  const inVarsFolders = listVarsFolders(files, varsParents)
    .filter(files.isFolder)
    .flatMap((folder) =>
      files
        .listFiles(folder)
        .filter((path) => basename(folder) === 'group_vars' || path.startsWith(join(folder, host))),
    );
  const setsName = (text: string): boolean =>
    text.startsWith(`${name}:`) || text.includes(`\n${name}:`);
  const otherYamlFiles = walked.filter(
    (path) => /\.ya?ml$/.test(path) && !isTemplateFile({ files, root }, path),
  );
  return [...inVarsFolders, ...otherYamlFiles].flatMap((path) => {
    const map = files.readIf(path, setsName) && files.parseIf(path).root;
    return map?.kind === 'map' ? definitionsIn(map)(name).flatMap(({ key }) => key ?? []) : [];
  });
}

/** The files that a play loads and that the index of names lacks. */
const listUnindexed = oncePerObject((project: Project): readonly string[] => {
  const indexed = new Set(indexNames(project).paths.map(project.files.realPath));
  return [...listLoaded(project).kinds.keys()].filter((path) => !indexed.has(path));
});

const nothing: ProjectDefinitions = { definitions: [], gaps: [] };

/** The cache of `findPurpose`. */
const purposes = oncePerObject((project: Project) =>
  oncePerKey((path) => findPurpose(project, path)),
);

/** The definitions in one file. The kind `file` marks a file, or a map of variables, whose purpose is not known. */
function searchFile(project: Project, path: string, name: string | undefined): ProjectDefinitions {
  const { files } = project;
  const purpose = purposes(project)(path);
  if (purpose === undefined) return nothing;
  const source = files.readIf(path, isPlainText);
  // A text without the name is not parsed, unless a `set_fact` in it may compute the name.
  const lacksName =
    source &&
    name !== undefined &&
    !passes(source, computesDefinitions) &&
    !mayHaveName(source, name);
  if (lacksName) return nothing;
  // A file of no known purpose may be another inventory.
  const inInventory = source && purpose.kind === 'file' && searchInventory(project, source, name);
  if (inInventory) return { definitions: inInventory, gaps: [] };
  // Otherwise, such a file counts only if it is named like YAML.
  if (purpose.kind === 'file' && !/\.ya?ml(?:\.sample)?$/.test(path)) return nothing;
  const { root, gap } = files.parseIf(path);
  if (root === undefined) return { definitions: [], gaps: gap ? [gap] : [] };
  // The purpose `role_params` marks the `meta/` of a role. In any other file, top-level keys get the file's purpose.
  const lookUp = purpose.kind === 'role_params' ? definitionsInMeta(root) : definitionsIn(root);
  return {
    definitions: lookUp(name).map((definition) =>
      definition.kind === 'file' ? { ...definition, ...purpose } : definition,
    ),
    gaps: [],
  };
}

/**
 * The definitions in a file that is an inventory: a `typed` one, a `static` one in INI or YAML, or a `dynamic` script
 * or plugin. Undefined for any other file.
 */
function searchInventory(
  project: Project,
  source: Source,
  name: string | undefined,
): readonly Definition[] | undefined {
  const kind = findKind(source);
  if (kind !== 'typed' && kind !== 'static' && kind !== 'dynamic') return undefined;
  const definitions = readInventory(project, source)(name);
  // A map of variables looks like a static inventory if one of its values has the key `hosts`. So a static one that
  // does not set the name is left to be searched as plain YAML.
  return definitions.length > 0 || kind !== 'static' ? definitions : undefined;
}

function readInventory({ files }: Project, source: Source): Definitions {
  if (findKind(source) === 'static' && hasIniForm(source.path, source.text))
    return definitionsInIni(source);
  const { root } = files.all.texts.parseTyped(source).value;
  return root === undefined ? () => [] : definitionsInInventory(root);
}

/** What the top-level keys of a file are, such as the `role_defaults` of `web`. */
type Purpose = Pick<Definition, 'kind' | 'owner'>;

/**
 * What a map of variables is in each folder of a role. `role_params` marks `meta/`, whose dependencies have parameters.
 */
const partsOfRoles: Readonly<Record<string, Definition['kind']>> = {
  defaults: 'role_defaults',
  vars: 'role_vars',
  meta: 'role_params',
  tasks: 'file',
  handlers: 'file',
};

/** What the keys of a map in this file are. Undefined if the file cannot set variables. */
function findPurpose(project: Project, path: string): Purpose | undefined {
  const loadedAs = listLoaded(project).kinds.get(project.files.realPath(path));
  const { kind: folderKind, inner } = classifyPath(project, path);
  // For `group_vars/web/db.yml`, these are `web` and `db.yml`.
  const innerNames = inner.split(sep);
  const isYaml = hasVariablesName(path);
  const isInVarsFolder = folderKind === 'group_vars' || folderKind === 'host_vars';
  // A file directly in the folder counts with any ending, since `host_vars/db.example.org` seems to have one.
  if (isInVarsFolder && (isYaml || innerNames.length === 1) && !path.endsWith('~')) {
    return { kind: folderKind, owner: innerNames[0]?.replace(/\.(?:ya?ml|json)$/, '') };
  }
  const [role, part = ''] = findRolePart(project, path) ?? [];
  const kind = partsOfRoles[part];
  if (isYaml && (kind === 'role_defaults' || kind === 'role_vars')) return { kind, owner: role };
  // Any other file that a play loads by its path gets the kind `vars_files` or `include_vars`.
  if (loadedAs !== undefined) return { kind: loadedAs };
  if (role !== undefined) return isYaml && kind !== undefined ? { kind } : undefined;
  return path.endsWith('.j2') || folderKind === 'templates' ? undefined : { kind: 'file' };
}

const rolesByPath = oncePerObject(
  (project: Project) => new Map(listRoles(project).installed.map(({ path, name }) => [path, name])),
);

/**
 * The innermost role around a file, and the folder of that role which has the file: `['web', 'defaults']` for
 * `roles/web/defaults/main.yml`. The role need not be in use.
 */
function findRolePart(project: Project, path: string): readonly [string, string] | undefined {
  const { role: apparentRole, isInRoles } = classifyPath(project, path);
  // Climbs from the folder of the file, until the `home` above a `part` such as `defaults` is a role.
  for (let part = dirname(path); part !== dirname(part); part = dirname(part)) {
    if (part === project.root) break;
    const home = dirname(part);
    const name =
      rolesByPath(project).get(home) ?? rolesByPath(project).get(project.files.realPath(home));
    if (name !== undefined) return [name, basename(part)];
    // A folder that only looks like a role counts too, unless it has playbooks and lies outside `roles/`.
    if (
      home === apparentRole &&
      (isInRoles || !project.plays.some((play) => play.folder.path === apparentRole))
    )
      return [basename(apparentRole), basename(part)];
  }
  return undefined;
}

/**
 * Maps the real path of each file of `vars_files` and `include_vars` to that keyword, and lists the gaps for the names
 * that lead to no file.
 */
const listLoaded = oncePerObject((project: Project) => {
  const { files } = project;
  const kinds = new Map<string, Definition['kind']>();
  const gaps: Gap[] = [];
  const references = listNamedFiles(project);
  // Of several names, as with `first_found` or a list in `vars_files`, only one is needed.
  const spansWithFile = new Set(
    references.flatMap(({ paths, span }) => (paths.length > 0 ? span : [])),
  );
  for (const { how, paths, span, text, isTemplated } of references) {
    // Only the paths in the project or in installed content may be read.
    const readablePaths = paths.filter(files.admits);
    // A name with a template may fit files of any kind, of which only those in YAML or JSON count.
    for (const path of readablePaths)
      if (!isTemplated || hasYamlName(path))
        memo(kinds, path, () => (how === 'vars_files' ? how : 'include_vars'));
    // There is no gap if a file can be read, or if this name leads to no file but another of the same list does.
    if (readablePaths.length > 0 || (paths.length === 0 && spansWithFile.has(span))) continue;
    const kindIfAbsent = isTemplated ? 'templated' : 'missing-file';
    gaps.push(
      noteUnfound(files, paths.length > 0 ? 'outside' : kindIfAbsent, { name: text, span }),
    );
  }
  return { kinds, gaps };
});
