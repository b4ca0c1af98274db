/** Projects, playbooks, plays and roles, as far as they can be read without running them. */
import { positionAt } from '../../base/source/position.js';
import type { Span } from '../../base/source/source.js';
import type { AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { itemsOf, stringsIn } from './fields.js';
import type { ProjectFiles, Gap } from './project-files.js';

export interface Project {
  /** The real path of the folder that is searched. */
  readonly root: string;
  readonly files: ProjectFiles;
  readonly inventoryFolders: readonly string[];
  readonly playbooks: readonly Playbook[];
  /** The plays of all playbooks, each once, and those that stand for services. */
  readonly plays: readonly Play[];
  /** Equal folders give the same object. */
  readonly openFolder: (path: string) => PlaybookFolder;
  /** The playbooks that could not be read. */
  readonly gaps: readonly Gap[];
  /** True if the user has named the playbooks. */
  readonly isNamed: boolean;
}

export interface Playbook {
  readonly path: string;
  /** Its own path, and those of all playbooks that it imports. */
  readonly paths: readonly string[];
  /** In the order in which they run, with those of imported playbooks. */
  readonly plays: readonly Play[];
  /** For each of these, the `when` and `tags` of the imports that lead to it, outermost first. */
  readonly imports: readonly (readonly MapNode[])[];
}

/** The folder of a playbook, with the settings that decide where its roles are. */
export interface PlaybookFolder {
  /** The real path. Its `group_vars` and `host_vars` apply to the plays. */
  readonly path: string;
  readonly config: AnsibleConfig;
  /** The root of its project, and the folders of the inventory in use. */
  readonly root: string;
  readonly inventoryFolders: readonly string[];
  /** The `ansible_collections` among Ansible's Python packages. They are looked for on the first call. */
  readonly listPackaged: () => readonly string[];
  /** Set if the playbooks that lead here change where roles are found. Each such way is a folder of its own. */
  readonly run?: RunCollections;
}

/**
 * Ansible first looks for a short name in its default collection. That is the collection of the last
 * playbook that it has read from one, and stays so for all that follow.
 */
export interface RunCollections {
  /** The default collection when the play is read, and when all plays have been. */
  readonly atLoad: string | undefined;
  readonly atEnd: string | undefined;
  /** The folder of the playbook that is run, if it has `collections/`. */
  readonly start: string | undefined;
}

/** A play that is imported with different `vars` is a different play each time. */
export interface Play {
  readonly name: string | undefined;
  readonly node: MapNode;
  readonly folder: PlaybookFolder;
  /** The `vars` of the imports that lead to the play, innermost first. */
  readonly importVars: readonly MapNode[];
  /** Set if the play stands for the roles and task files of a service. */
  readonly service?: { readonly hosts: ReadonlySet<string> };
}

/** Its roles are in `roles/` of the folder. */
export type ServicePlay = Omit<Play, 'folder'> & { readonly folder: string };

export interface Role {
  readonly name: string;
  readonly path: string;
  /** Such as `acme.web`, for a role of a collection. */
  readonly collection: string | undefined;
  /** Ansible's default collection when it reads the role. */
  readonly defaultCollection?: string | undefined;
  /** Set if the role is a guess, because Ansible's search path lacks it. */
  readonly needs?: NeededSetting;
}

/** What makes Ansible find a role. */
export interface NeededSetting {
  readonly setting: 'roles_path' | 'collections_path';
  /** The absolute path of the folder that the setting lacks. */
  readonly folder: string;
  /** The same folder, as it would be written in `file`. */
  readonly entry: string;
  /** The display name of the `ansible.cfg`, which need not exist. */
  readonly file: string;
  readonly collection?: string;
  /** Set if the folder has the sources of `collection`, which Ansible finds only through a link. */
  readonly needsLink?: true;
  /** Set if the folder is the role itself, which Ansible finds only through a link with this name. */
  readonly linkName?: string;
}

/** One place that names a role. */
export interface RoleUse {
  readonly role: Role;
  readonly how: 'roles' | 'dependency' | 'import_role' | 'include_role';
  /** The entry or the task. */
  readonly node: Node;
  readonly params: MapNode | undefined;
  readonly vars: readonly MapNode[];
  /** The arguments of the task, such as `public` and `vars_from`. */
  readonly args: MapNode | undefined;
  /** Set for a role of a service. It is private, but its `vars` rank like those of an entry. */
  readonly isOfService?: true;
}

/** The tasks of a play outside its roles, or those of one use of a role. */
export interface TaskScope {
  readonly play: Play;
  readonly use: RoleUse | undefined;
  /** The uses through which the play reaches `use`, outermost first. */
  readonly parents: readonly RoleUse[];
  /** The task files that it includes from outside its role. */
  readonly taskFiles: readonly string[];
}

/** Such as `site.yml:1`. */
export function lineOf({ source, start }: Span): string {
  return `${source.name}:${positionAt(source, start).line}`;
}

/** Such as `the play "Deploy" (site.yml:1)`. */
export function describePlay({ name, node, service }: Play): string {
  if (service !== undefined) return `the service ${name ?? ''} (${lineOf(node)})`;
  return name === undefined
    ? `the play at ${lineOf(node)}`
    : `the play ${JSON.stringify(name)} (${lineOf(node)})`;
}

/** The value of `hosts`, as it is written. */
export function patternOf({ node }: Play): string {
  return stringsIn(itemsOf(nodeAt(node, 'hosts'))).join();
}

/** The folders of the inventory and of the playbooks, beside which Ansible reads `group_vars` and `host_vars`. */
export function listLoadedParents({ inventoryFolders, plays }: Project): readonly string[] {
  return [...new Set([...inventoryFolders, ...plays.map(({ folder }) => folder.path)])];
}
