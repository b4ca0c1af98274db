/**
 * Lists the folders from which Ansible loads modules and plugins for a playbook, such as `library/` or
 * `filter_plugins/`. A change in one of them can affect any play that runs with it.
 */
import { basename, dirname, join } from 'node:path';
import type { PlaybookFolder, Project } from '../playbooks/model.js';
import { listCollections } from '../playbooks/collections.js';
import { walkProject } from '../playbooks/project-walk.js';

/** Each is the name of a folder beside a playbook, and also of a setting with further folders. */
const pluginSettings = [
  'library',
  'module_utils',
  ...'action become cache callback cliconf connection filter httpapi inventory lookup netconf shell strategy terminal test vars'
    .split(' ')
    .map((kind) => `${kind}_plugins`),
];

export function listPluginsBeside({ files }: Project, folder: string): readonly string[] {
  return files
    .listNames(folder)
    .flatMap((name) => (pluginSettings.includes(name) ? join(folder, name) : []));
}

/** The folders of plugins: those that the settings name, those beside the playbook, and those of collections. */
export function listPluginFolders(project: Project, folder: PlaybookFolder): readonly string[] {
  const { files, root } = project;
  const { path, config } = folder;
  const configured = pluginSettings.flatMap(
    (name) => config.get({ type: 'pathspec', env: [], ini: [`defaults.${name}`] })?.value ?? [],
  );
  const inSearchPath = listCollections(files.system, folder).map((collection) => collection.path);
  const inProject = files.all.keep(listPluginFolders, root, () =>
    walkProject(files.all, root).files.flatMap((file) => {
      // Matches `…/ansible_collections/acme/web` at the start of the path.
      const [installed] =
        /^.*[/\\]ansible_collections(?:[/\\][^/\\]+){2}(?=[/\\])/.exec(file) ?? [];
      return installed ?? (basename(file) === 'galaxy.yml' ? dirname(file) : []);
    }),
  );
  return [
    ...configured,
    ...listPluginsBeside(project, path),
    ...[...new Set([...inProject, ...inSearchPath])].flatMap((collection) => [
      join(collection, 'plugins'),
      join(collection, 'meta', 'runtime.yml'),
    ]),
  ];
}
