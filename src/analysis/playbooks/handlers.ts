/** The names by which the tasks of a play can notify its handlers. It may find too many, but never too few. */
import { pushAll } from '../../base/data/arrays.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { itemsOf, stringsIn, textOf } from './fields.js';
import type { SearchStart } from './locate-files.js';
import type { Play, Project, TaskScope, RoleUse } from './model.js';
import { isTemplated, mayBe } from '../jinja/name-pattern.js';
import { listPart, findRoleFiles } from './roles.js';
import { keyOfFiles } from './scope-files.js';
import { linksOf, contentsOf, isTaskFile, locateTasks } from './scopes.js';
import { includesTasks, readTasks } from './tasks.js';

interface Handlers {
  /** Their names and the topics that they listen to, as they are written. */
  readonly names: ReadonlySet<string>;
  readonly mayHave: (name: string) => boolean;
}

/** Stands for the handlers in a file that cannot be read. */
const anyName = '{{ any }}';

/** With those of all roles that the play may lead to. */
export function handlersOfPlay(project: Project, play: Play): Handlers {
  const scopes = contentsOf(project, play).scopes;
  const names = [...new Set(scopes.map((scope) => handlersOfScope(project, scope)))].flatMap(
    (handlers) => [...handlers.names],
  );
  return toHandlers(contentsOf(project, play).gaps.length > 0 ? [anyName] : names);
}

const ofScopes = oncePerObject(
  (_project: Project) => new Map<unknown, Map<string | undefined, Handlers>>(),
);

/** Those of one role, or those that the play has itself. */
export function handlersOfScope(project: Project, scope: TaskScope): Handlers {
  const byFile = memo(ofScopes(project), keyOfFiles(scope), () => new Map());
  return memo(byFile, textOf(nodeAt(scope.use?.args, 'handlers_from')), () =>
    toHandlers(listNames(project, scope)),
  );
}

function toHandlers(written: readonly string[]): Handlers {
  const names = new Set(written);
  const templated = [...names].filter(isTemplated);
  const mayHave = (notified: string): boolean =>
    [notified, withShortRole(notified)].some(
      (name) => names.has(name) || templated.some((own) => mayBe(own, name)),
    );
  return { names, mayHave };
}

/** `acme.web.proxy : Reload` gives `proxy : Reload`. */
function withShortRole(name: string): string {
  return name.replace(/^\S*[./](?=[^\s./]+ : )/, '');
}

function listNames(project: Project, { play, use }: TaskScope): readonly string[] {
  const role = use?.role;
  const place = { project, folder: play.folder, role, file: play.node.source.path };
  const { names, isComplete } = readHandlers(place, play, use);
  const own = stringsIn(names);
  const qualified = role ? own.map((name) => withShortRole(`${role.name} : ${name}`)) : [];
  return [...own, ...qualified, ...(isComplete ? [] : [anyName])];
}

interface WrittenHandlers {
  /** Their names and the topics that they listen to. */
  readonly names: readonly Node[];
  /** False if a file with more of them cannot be read. */
  readonly isComplete: boolean;
}

/**
 * Those of the role of the place, or else of the play, or else of the file; with the files that they import.
 * With a `use` of the role, only the file that this use loads counts. Ansible finds no handler by the name of a
 * block or an import, and none behind `include_tasks`, which is a handler itself.
 */
export function readHandlers(
  place: SearchStart,
  play: Play | undefined,
  use?: RoleUse,
): WrittenHandlers {
  const { project, role, file } = place;
  const { files } = project;
  const isChosen =
    use !== undefined && !isTemplated(textOf(nodeAt(use.args, 'handlers_from')) ?? '');
  const inRole = isChosen
    ? findRoleFiles(files, use.role, 'handlers', use.args)
    : role && listPart(files, role, 'handlers').filter(isTaskFile);
  const paths = new Set(inRole ?? (play ? [] : [file]));
  const resolve = play && linksOf(project, play, undefined).search.resolve;
  const names: Node[] = [];
  let isComplete = true;
  const add = (list: Node | undefined): void => {
    for (const task of list ? readTasks(list) : []) {
      if (task.action !== 'import_tasks') pushAll(names, itemsOf(nodeAt(task.node, 'name')));
      for (const owner of [...task.blocks, task.node])
        pushAll(names, itemsOf(nodeAt(owner, 'listen')));
      if (!includesTasks(task) || task.action === 'include_tasks') continue;
      const located = locateTasks({ ...place, file: task.node.source.path }, task, resolve);
      isComplete &&= located.gap === undefined;
      for (const path of located.paths) paths.add(files.system.realPath(path));
    }
  };
  if (role === undefined) add(nodeAt(play?.node, 'handlers'));
  for (const path of paths) {
    const { root, gap } = files.parseIf(path);
    isComplete &&= gap === undefined;
    add(root);
  }
  return { names: [...new Set(names)], isComplete };
}
