/**
 * The types of a project, its playbooks, plays and roles, as far as they can be read without running them and without
 * knowing any host. The functions here name and compare the places in its files.
 */
import { positionAt } from '../../base/source/position.js';
import type { Span } from '../../base/source/source.js';
import type { AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { stringsAt } from './fields.js';
import type { ProjectFiles, Gap } from './project-files.js';

export interface Project {
  /** The real path of the folder that is searched. */
  readonly root: string;
  readonly files: ProjectFiles;
  /** The folders of the sources of the inventory in use. */
  readonly inventoryFolders: readonly string[];
  readonly playbooks: readonly Playbook[];
  /** The plays of all playbooks, each once, and those that stand for services. */
  readonly plays: readonly Play[];
  /** Gives a folder of playbooks with its settings. Equal paths give the same object. */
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
  /** For each item of `plays`, the `when` and `tags` of the imports that lead to it, outermost first. */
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
  /**
   * Set if the playbooks that import this one change where its roles are found. The same path then has one
   * `PlaybookFolder` for each value of `run`.
   */
  readonly run?: RunCollections;
}

/**
 * What the other playbooks of a run change about the search for roles. Ansible first looks for a short name in its
 * *default collection*. Reading a playbook of a collection makes that collection the default, for all plays that
 * follow.
 */
export interface RunCollections {
  /** The default collection when the play is read. */
  readonly atLoad: string | undefined;
  /** The default collection when all plays have been read. */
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

/** A play that stands for a service of a typed inventory. Its roles are in `roles/` of the path `folder`. */
export type ServicePlay = Omit<Play, 'folder'> & { readonly folder: string };

export interface Role {
  readonly name: string;
  readonly path: string;
  /** Such as `acme.web`, for a role of a collection. */
  readonly collection?: string | undefined;
  /** Ansible's default collection when it reads the role. */
  readonly defaultCollection?: string | undefined;
  /** Set if the role is a guess, because Ansible's search path lacks it. */
  readonly needs?: NeededSetting;
}

/** The entry that a search path in `ansible.cfg` needs for Ansible to find a role. */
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
  /** The keys of an entry that are no keywords, such as `port` in `{role: web, port: 80}`. */
  readonly params?: MapNode | undefined;
  readonly vars: readonly MapNode[];
  /** The arguments of the task, such as `public` and `vars_from`. */
  readonly args?: MapNode | undefined;
  /** Set for a role of a service. It is private, but its `vars` rank like those of an entry. */
  readonly isOfService?: true;
}

/**
 * A *scope* is a set of tasks that see the same roles: those of a play outside its roles, or those of one use of a
 * role.
 */
export interface TaskScope {
  readonly play: Play;
  /** Undefined for the tasks outside roles. */
  readonly use: RoleUse | undefined;
  /** The uses through which the play reaches `use`, outermost first. */
  readonly parents: readonly RoleUse[];
  /** The task files that it includes from outside its role. */
  readonly taskFiles: readonly string[];
}

/** Such as `site.yml:1`. */
export function lineOf(span: Span): string {
  return `${span.source.name}:${lineNumberOf(span)}`;
}

export function lineNumberOf({ source, start }: Span): number {
  return positionAt(source, start).line;
}

/** A key that is equal for two spans if they start at the same offset of the same path. */
export function keyOfSpan({ source, start }: Span): string {
  return `${source.path}:${start}`;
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
  return stringsAt(node, 'hosts').join();
}

/** The folders of the playbooks, each once. */
export function listPlayFolders({ plays }: Project): readonly PlaybookFolder[] {
  return [...new Set(plays.map(({ folder }) => folder))];
}

/** The folders of the inventory and of the playbooks, beside which Ansible reads `group_vars` and `host_vars`. */
export function listLoadedParents({ inventoryFolders, plays }: Project): readonly string[] {
  return [...new Set([...inventoryFolders, ...plays.map(({ folder }) => folder.path)])];
}

/** The paths of the playbook that has a play, and of those that import it with `vars`. A service has none. */
export function listPlaybookFiles({ node, importVars, service }: Play): readonly string[] {
  return service ? [] : [node, ...importVars].map(({ source }) => source.path);
}

/** Whether the whole of `inner` is written inside `outer`. An entry that a map has from a merge key is not. */
export function liesWithin(inner: Span, outer: Span): boolean {
  return inner.source === outer.source && inner.start >= outer.start && inner.end <= outer.end;
}

/** The path of the file that has a span, with its symbolic links resolved. */
export function realFileOf({ files }: Project, { source }: Span): string {
  return files.realPath(source.path);
}

/** Like `keyOfSpan`, but a file that is also reached through a symbolic link counts once. */
export function keyOfRealSpan(project: Project, span: Span): string {
  return `${realFileOf(project, span)}:${span.start}`;
}
