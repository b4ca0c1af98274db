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
  // A scope is one use of a role, or the play without its roles. A gap is a role or file that could not be read.
  const { scopes, gaps } = contentsOf(project, play);
  const handlersOfScopes = new Set(scopes.map((scope) => handlersOfScope(project, scope)));
  return toHandlers(
    gaps.length > 0 ? [anyName] : [...handlersOfScopes].flatMap(({ names }) => [...names]),
  );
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
  const plainNames = stringsIn(names);
  const qualified = role ? plainNames.map((name) => withShortRole(`${role.name} : ${name}`)) : [];
  return [...plainNames, ...qualified, ...(isComplete ? [] : [anyName])];
}

interface WrittenHandlers {
  /** The values of `name` and `listen`. */
  readonly names: readonly Node[];
  /** False if a file with more of them cannot be read. */
  readonly isComplete: boolean;
}

/**
 * Reads the names of the handlers in one of these:
 * - the role `place.role`, if there is one. With a `use` of the role, only the file that this use loads counts.
 * - otherwise the `handlers` of `play`.
 * - without a play, the file `place.file`.
 *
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
  // `handlers_from` may be a template, and then any file in `handlers/` counts.
  const hasKnownFile = use !== undefined && !isTemplated(fileArgument(use.args, 'handlers') ?? '');
  const roleFiles = hasKnownFile
    ? findRoleFiles(files, use.role, 'handlers', use.args)
    : role && listPart(files, role, 'handlers').filter(isTaskFile);
  const paths = new Set(roleFiles ?? (play ? [] : [file]));
  const resolve = play && linksOf(project, play).search.resolve;
  const names: Node[] = [];
  let isComplete = true;
  // Collects the names in a list of handlers, and adds the files that it imports to `paths`.
  const readList = (list: Node | undefined): void => {
    for (const task of list ? readTasks(list) : []) {
      if (task.action !== 'import_tasks') pushAll(names, itemsAt(task.node, 'name'));
      for (const owner of [...task.blocks, task.node]) pushAll(names, itemsAt(owner, 'listen'));
      if (!includesTasks(task) || task.action === 'include_tasks') continue;
      const located = locateTasks({ ...place, file: task.node.source.path }, task, resolve);
      isComplete &&= located.gap === undefined;
      for (const path of located.paths) paths.add(files.realPath(path));
    }
  };
  if (role === undefined) readList(nodeAt(play?.node, 'handlers'));
  // The loop also visits the paths that are added while it runs.
  for (const path of paths) {
    const { root, gap } = files.parseIf(path);
    isComplete &&= gap === undefined;
    readList(root);
  }
  return { names: [...new Set(names)], isComplete };
}
