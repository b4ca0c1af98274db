/** The roles, files, handlers, groups and hosts that a name in a playbook, task or template stands for. */
import { basename, dirname } from 'node:path';
import { textOf } from '../../analysis/playbooks/fields.js';
import { locate, locateForTask, type SearchStart } from '../../analysis/playbooks/locate-files.js';
import { listNamesakes } from '../../analysis/playbooks/tracked-roles.js';
import type { RoleSearch } from '../../analysis/playbooks/locations.js';
import type { Play, Project, Role, RoleUse } from '../../analysis/playbooks/model.js';
import { listNamedTargets } from '../../analysis/playbooks/named-targets.js';
import type { Gap } from '../../analysis/playbooks/project-files.js';
import { locatePlaybook } from '../../analysis/playbooks/read-playbooks.js';
import {
  findRoleFiles,
  nameOfRoleEntry,
  readRoleEntries,
  readRoleTask,
} from '../../analysis/playbooks/roles.js';
import { canCreate, listCreated } from '../../analysis/playbooks/run-time.js';
import { contentsOf, linksOf, locateTasks } from '../../analysis/playbooks/scopes.js';
import { includesTasks, nameOfFile, readTasks, type Task } from '../../analysis/playbooks/tasks.js';
import { spanOf, startOf, textAt, type Source, type Span } from '../../base/source/source.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { pathAt, type PathStep } from '../../formats/yaml/path-at.js';
import { safeName } from '../../inventory/model/safe-name.js';
import { outlineInventories, scanInventories } from '../../lint/written/scanned-file.js';
import { findHandlers } from './handlers.js';
import type { OpenEnvironment, ProjectView } from './open-environment.js';
import { parseDocument, readDocument, wordAt, type Cursor } from './variable-at.js';
import { listPlaysAt, findUse } from '../../analysis/answers/in-file.js';
import { classifyPath, findVarsParent } from '../../ansible/files/path-kind.js';

/** One way in which Ansible reads the file. */
interface Reading extends SearchStart {
  readonly search: RoleSearch;
  readonly play?: Play;
}

/** Where the group or host at the cursor is defined. */
export function findGroupAt(view: ProjectView, cursor: Cursor): readonly Span[] {
  const source = readDocument(view, cursor.path);
  return source && view.opened
    ? findGroup(view.opened, wordAt(source, cursor.offsetIn(source), /[\p{L}\w.-]/u))
    : [];
}

/** The file, role or handler that is named at the cursor. */
export function findFileAt(view: ProjectView, cursor: Cursor): readonly Span[] {
  const source = readDocument(view, cursor.path);
  if (source === undefined) return [];
  const offset = cursor.offsetIn(source);
  const root = parseDocument(view, source);
  const steps = root ? pathAt(root, offset) : [];
  const { project } = view;
  const readings = listReadings(project, source, offset);
  const value = steps.at(-1)?.node;
  if (value && steps.slice(-2).some(({ key }) => key === 'notify'))
    return findHandlers(project, readings, textOf(value) ?? '');
  return readings
    .flatMap((reading) =>
      root ? locateInYaml(reading, root, steps) : locateInTemplate(reading, source, offset),
    )
    .filter((path) => project.files.admits(path) && project.files.system.kindOf(path) === 'file')
    .map((path) => startOf({ path, name: basename(path), text: '' }));
}

function findGroup({ project, inventory }: OpenEnvironment, word: Span): readonly Span[] {
  const isHere = ({ source, start, end }: Span): boolean =>
    source.path === word.source.path && word.start <= start && end <= word.end;
  const text = textAt(word);
  const { name } =
    listNamedTargets(
      project(),
      [word.source],
      (other) => text === other || text === `groups.${other}`,
    ).find(({ span }) => isHere(span)) ?? {};
  if (name === undefined) return [];
  const groups = new Set(inventory.listGroups().map((group) => group.name));
  const { tags, hosts = [] } = inventory.loaded?.inventory ?? {};
  const typed = [
    ...[...(tags?.values() ?? [])].map((tag) => ({ name: tag.name, span: tag })),
    ...hosts.map(({ name: host, definition }) => ({ name: host, span: definition.name })),
  ].filter((own) => own.name === name || safeName(own.name) === name);
  const { mentions } = outlineInventories(scanInventories(inventory), groups).of({
    kind: groups.has(name) ? 'group' : 'host',
    name,
  });
  const headings = mentions.filter(
    ({ role, item }) => role === 'definition' || (role !== 'member' && item.form === 'ini'),
  );
  return [
    ...typed.map(({ span }) => span),
    ...(headings.length > 0 ? headings : mentions).map(({ item }) => spanOf(item)),
    ...listCreated(project()).flatMap((created) =>
      canCreate(created, name) ? spanOf(created.span) : [],
    ),
  ];
}

/** A file that no play reaches is read as if a playbook at the root did. */
function listReadings(project: Project, source: Source, offset: number): readonly Reading[] {
  const fileUse = findUse(project, source.path);
  const file = source.path;
  const path =
    findVarsParent(project, file) === undefined ? classifyPath(project, file).home : undefined;
  const role =
    path === undefined ? undefined : { name: basename(path), path, collection: undefined };
  const readings = listPlaysAt(fileUse, source, offset).map((play): Reading => {
    const use = contentsOf(project, play).scopes.find(
      (scope) => scope.use?.role.path === fileUse?.role,
    )?.use;
    return {
      project,
      folder: play.folder,
      role: use?.role ?? (fileUse?.role === undefined ? undefined : role),
      file,
      play,
      search: linksOf(project, play, use).search,
    };
  });
  if (readings.length > 0) return readings;
  const folder = project.openFolder(role ? project.root : dirname(file));
  return [{ project, folder, role, file, search: { folder, collections: [] } }];
}

function locateInTemplate(place: SearchStart, { text }: Source, offset: number): readonly string[] {
  const start = text.lastIndexOf('{%', offset);
  const [all = '', name] =
    /^\{%[-+]?\s*(?:include|import|from|extends)\s+["']([^"'\n]+)["']/.exec(
      text.slice(start, start + 500),
    ) ?? [];
  return name === undefined || offset > start + all.length
    ? []
    : locate(place, 'templates', name).paths;
}

function locateInYaml(reading: Reading, root: Node, steps: readonly PathStep[]): readonly string[] {
  const { project, folder, role, search } = reading;
  const { key, node } = steps.at(-1) ?? {};
  if (node?.kind !== 'string') return [];
  const isRoleName = (list: PathStep | undefined, entry: PathStep | undefined): entry is PathStep =>
    /^(?:roles|dependencies)$/.test(String(list?.key)) &&
    entry !== undefined &&
    nameOfRoleEntry(entry.node) === node.value;
  const [list, entry] = steps.slice(root.kind === 'list' ? 1 : 0);
  if (isRoleName(list, entry)) {
    const own = list?.key === 'roles' ? search : { ...search, parent: role };
    return listEntrances(reading, readRoleEntries(project.files, entry.node, own));
  }
  if (list?.key === 'vars_files') return locate(reading, 'vars', node.value).paths;
  if (shortPluginName(String(key)) === 'import_playbook')
    return [locatePlaybook(project.files, node, folder, []) ?? []].flat();
  const task = [root, ...steps.map((step) => step.node)]
    .flatMap((own) => readTasks(own))
    .findLast((own) => own.action !== '' && steps.some((step) => step.node === own.node));
  return task && namesTarget(task, steps) ? locateOfTask(reading, task) : [];
}

/** The name of a task and its condition lead nowhere. */
function namesTarget({ node, action }: Task, steps: readonly PathStep[]): boolean {
  const [keyword, argument] = steps
    .slice(steps.findIndex((step) => step.node === node) + 1)
    .map(({ key }) => String(key));
  if (/^(?:loop|with_\w+)$/.test(keyword ?? '')) return true;
  return (
    [action, 'args', 'action', 'local_action'].includes(shortPluginName(keyword ?? '')) &&
    (argument === undefined ||
      /^(?:file|src|role|\w+_from)$/.test(argument) ||
      (argument === 'name' && action.endsWith('_role')))
  );
}

function locateOfTask(reading: Reading, task: Task): readonly string[] {
  const { project, search } = reading;
  const { action, args } = task;
  if (action.endsWith('_role'))
    return listEntrances(reading, readRoleTask(project.files, task, search));
  if (includesTasks(task)) return locateTasks(reading, task, search.resolve).paths;
  if (action === 'include_vars')
    return locateForTask(reading, 'vars', nameOfFile(task), task).paths;
  const name = textOf(nodeAt(args, 'src'));
  return name === undefined
    ? []
    : locateForTask(reading, action === 'template' ? 'templates' : 'files', name, task).paths;
}

/** The file with which each role starts. A missing role leads to its namesakes in the project. */
function listEntrances(
  { project, play }: Reading,
  uses: readonly (RoleUse | Gap)[],
): readonly string[] {
  const listFirst = (role: Role, args?: MapNode): readonly string[] =>
    (['tasks', 'meta', 'defaults', 'vars', 'handlers'] as const)
      .flatMap((part) => findRoleFiles(project.files, role, part, args))
      .slice(0, 1);
  return uses.flatMap((use) => {
    if ('role' in use) return listFirst(use.role, use.args);
    const namesakes = play ? listNamesakes(project.files, use, play.folder) : [];
    return namesakes.flatMap((role) => listFirst(role));
  });
}
