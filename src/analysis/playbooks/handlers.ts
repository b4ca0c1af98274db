/**
 * Lists the names by which the tasks of a play can `notify` its handlers, so that a name without a handler can be
 * reported. It may find too many names, but never too few.
 */
import { pushAll } from '../../base/data/arrays.js';
import { memo } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { itemsAt, stringsIn } from './fields.js';
import { type SearchStart, startOfPlay } from './locate-files.js';
import type { Play, Project, TaskScope, RoleUse } from './model.js';
import { isTemplated, mayBe } from '../jinja/name-pattern.js';
import { listPart, findRoleFiles, fileArgument } from './roles.js';
import { linksOf, contentsOf, isTaskFile, locateTasks } from './scopes.js';
import { includesTasks, readTasks } from './tasks.js';
import { oncePerFiles } from './scope-files.js';

interface Handlers {
  /** The names of the handlers and the topics that they listen to, as they are written. */
  readonly names: ReadonlySet<string>;
  /** Whether `notify` with this name may reach one of the handlers. */
  readonly mayHave: (name: string) => boolean;
}

/** A template that fits every name. It stands for the handlers in a file that cannot be read. */
const anyName = '{{ any }}';

/**
 * The handlers of a play and of all roles that it may use. If a part of the play cannot be read, any name may be one.
 */
export function handlersOfPlay(project: Project, play: Play): Handlers {
  const { scopes, gaps } = contentsOf(project, play);
  const parts = new Set(scopes.map((scope) => handlersOfScope(project, scope)));
  return toHandlers(gaps.length > 0 ? [anyName] : [...parts].flatMap(({ names }) => [...names]));
}

const handlersByFile = oncePerFiles(() => new Map<string | undefined, Handlers>());

/** The handlers of one use of a role, or those that the play has itself. */
export function handlersOfScope(project: Project, scope: TaskScope): Handlers {
  return memo(handlersByFile(project, scope), fileArgument(scope.use?.args, 'handlers'), () =>
    toHandlers(listNames(project, scope)),
  );
}

function toHandlers(written: readonly string[]): Handlers {
  const names = new Set(written);
  const templated = [...names].filter(isTemplated);
  const mayHave = (notified: string): boolean =>
    [notified, withShortRole(notified)].some(
      (name) => names.has(name) || templated.some((template) => mayBe(template, name)),
    );
  return { names, mayHave };
}

/** `acme.web.proxy : Reload` gives `proxy : Reload`. */
function withShortRole(name: string): string {
  return name.replace(/^\S*[./](?=[^\s./]+ : )/, '');
}

/** A handler of a role also answers to `ROLE : NAME`. */
function listNames(project: Project, { play, use }: TaskScope): readonly string[] {
  const role = use?.role;
  const place = { ...startOfPlay(project, play), role };
  const { names, isComplete } = readHandlers(place, play, use);
  const plain = stringsIn(names);
  const qualified = role ? plain.map((name) => withShortRole(`${role.name} : ${name}`)) : [];
  return [...plain, ...qualified, ...(isComplete ? [] : [anyName])];
}

interface WrittenHandlers {
  /** The values of `name` and `listen`. */
  readonly names: readonly Node[];
  /** False if a file with more of them cannot be read. */
  readonly isComplete: boolean;
}

/**
 * Reads the handlers of `place.role`. Without a role it reads those of `play`, and without a play those in
 * `place.file`. With a `use` of the role, only the file of handlers that this use loads counts.
 * Imports are followed. Ansible finds no handler by the name of a block or an import, and none behind `include_tasks`,
 * which is a handler itself.
 */
export function readHandlers(
  place: SearchStart,
  play: Play | undefined,
  use?: RoleUse,
): WrittenHandlers {
  const { project, role, file } = place;
  const { files } = project;
  const hasKnownFile = use !== undefined && !isTemplated(fileArgument(use.args, 'handlers') ?? '');
  const inRole = hasKnownFile
    ? findRoleFiles(files, use.role, 'handlers', use.args)
    : role && listPart(files, role, 'handlers').filter(isTaskFile);
  const paths = new Set(inRole ?? (play ? [] : [file]));
  const resolve = play && linksOf(project, play).search.resolve;
  const names: Node[] = [];
  let isComplete = true;
  const add = (list: Node | undefined): void => {
    for (const task of list ? readTasks(list) : []) {
      if (task.action !== 'import_tasks') pushAll(names, itemsAt(task.node, 'name'));
      for (const owner of [...task.blocks, task.node]) pushAll(names, itemsAt(owner, 'listen'));
      if (!includesTasks(task) || task.action === 'include_tasks') continue;
      const located = locateTasks({ ...place, file: task.node.source.path }, task, resolve);
      isComplete &&= located.gap === undefined;
      for (const path of located.paths) paths.add(files.realPath(path));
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
