/**
 * The modules, filters and tests that a project, its roles and its settings add to those of ansible-core. Their code
 * is never run, so this may find too many names.
 */
import { basename, join, sep } from 'node:path';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { listRoles } from '../playbooks/all-files.js';
import { findCollection, isBuiltinCollection, listVisible } from '../playbooks/collections.js';
import type { PlaybookFolder, Project } from '../playbooks/model.js';
import { walkProject } from '../playbooks/project-walk.js';
import type { NameKind } from './model.js';
import { findAnsibleHome } from '../../ansible/plugin-setup/locations.js';

/** The kinds of plugins that provide each kind of name. */
const pluginTypes = {
  module: ['modules', 'action'],
  filter: ['filter'],
  test: ['test'],
} as const satisfies Record<NameKind, readonly string[]>;

type PluginType = (typeof pluginTypes)[NameKind][number];

/** The name of a folder of such plugins beside a playbook or in a role, which is also that of its setting. */
function nameFolder(type: PluginType): string {
  return type === 'modules' ? 'library' : `${type}_plugins`;
}

const namesByProject = oncePerObject(
  (_project: Project) => new Map<NameKind, ReadonlySet<string> | undefined>(),
);

/** Whether a plugin outside ansible-core and collections may provide this short name. It counts in the whole project. */
export function mayBeAdded(project: Project, kind: NameKind, name: string): boolean {
  return memo(namesByProject(project), kind, () => listAdded(project, kind))?.has(name) ?? true;
}

/** Undefined if a plugin may provide any name, because it cannot be read. */
function listAdded(project: Project, kind: NameKind): ReadonlySet<string> | undefined {
  const paths = pluginTypes[kind].flatMap((type) => listPluginFiles(project, type));
  if (kind === 'module') return new Set(paths.map(nameModule));
  const sources = paths
    .filter((path) => path.endsWith('.py'))
    .map((path) => project.files.readIf(path));
  if (sources.includes(undefined)) return undefined;
  // Matches `to_ini` in each way in which a plugin may name a filter: `'to_ini'`, `def to_ini` and `dict(to_ini=…)`.
  const definitions = /(?<=["'])\w+(?=["'])|(?<=def )\w+|\b\w+(?==)/g;
  return new Set(sources.flatMap((source) => source?.text.match(definitions) ?? []));
}

/** Ansible also loads `_old.py` for the name `old`. */
function nameModule(path: string): string {
  return basename(path).replaceAll(/^_|\.\w+$/g, '');
}

function listPluginFiles(project: Project, type: PluginType): readonly string[] {
  const { files, root } = project;
  const name = nameFolder(type);
  // Ansible looks for plugins in each role and beside each playbook.
  const homes = [
    ...listRoles(project).installed.map(({ path }) => path),
    ...project.plays.map(({ folder }) => folder.path),
  ];
  const folders = new Set([
    ...homes.map((home) => join(home, name)),
    ...listConfigured(project, type),
  ]);
  // A script may set the search path before it starts Ansible, so each folder of the project with such a name counts.
  // For filters, these are `/filter_plugins/`, `/plugins/filter/` and `/plugins/filters/`.
  const folderNames = [name, join('plugins', type), join('plugins', `${type}s`)].map(
    (folder) => sep + folder + sep,
  );
  const inProject = walkProject(files.all, root).files.filter((path) => {
    const inner = path.slice(root.length);
    return (
      folderNames.some((folder) => inner.includes(folder)) && !inner.includes('ansible_collections')
    );
  });
  const inFolders = [...folders].flatMap((folder) =>
    files.admits(folder) ? files.listFiles(folder) : listVisible(files.system, folder),
  );
  return [...inProject, ...inFolders];
}

/** The folders of the setting, or else Ansible's own. */
function listConfigured({ files, plays }: Project, type: PluginType): readonly string[] {
  const key = nameFolder(type);
  const setting = {
    type: 'pathspec',
    env: [`ANSIBLE_${key.toUpperCase()}`],
    ini: [`defaults.${key}`],
  } as const;
  const configs = new Set([files.all.config(), ...plays.map(({ folder }) => folder.config)]);
  return [...configs].flatMap(
    (config) =>
      config.get(setting)?.value ??
      [findAnsibleHome(files.system, config), '/usr/share/ansible'].map((folder) =>
        join(folder, 'plugins', type),
      ),
  );
}

/** Whether a collection has a module. Undefined if the collection is not installed. */
export function hasModule(
  { files }: Project,
  folder: PlaybookFolder,
  collection: string,
  name: string,
): boolean | undefined {
  if (isBuiltinCollection(collection)) return false;
  const home = findCollection(files.system, folder, collection);
  if (home === undefined) return undefined;
  // `meta/runtime.yml` has a module as a key if the collection redirects that name.
  const isRouted = (text: string): boolean => text.includes(` ${name}:`);
  return (
    pluginTypes.module.some((type) =>
      files.listNames(join(home, 'plugins', type)).some((file) => nameModule(file) === name),
    ) || files.readIf(join(home, 'meta', 'runtime.yml'), isRouted) !== undefined
  );
}
