/** The names by which the tasks of a play can notify its handlers. It may find too many, but never too few. */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { itemsOf, stringsIn } from './fields.js';
import { resolveInPlay } from './loading-names.js';
import type { Play, Project, TaskScope } from './model.js';
import { isTemplated, mayBe } from './name-pattern.js';
import { listPart } from './roles.js';
import { keyOfFiles, listDistinctScopes } from './scope-files.js';
import { contentsOf, isTaskFile, locateTasks } from './scopes.js';
import { includesTasks, readTasks, type Task } from './tasks.js';

export interface Handlers {
  /** Their names and the topics that they listen to, as they are written. */
  readonly names: ReadonlySet<string>;
  readonly mayHave: (name: string) => boolean;
}

/** Stands for the handlers in a file that cannot be read. */
const anyName = '{{ any }}';

/** With those of all roles that the play may lead to. */
export function handlersOfPlay(project: Project, play: Play): Handlers {
  const scopes = listDistinctScopes(project, [play]);
  const names = scopes.flatMap((scope) => [...handlersOfScope(project, scope).names]);
  return toHandlers(contentsOf(project, play).gaps.length > 0 ? [anyName] : names);
}

const ofScopes = oncePerObject((_project: Project) => new Map<unknown, Handlers>());

/** Those of one role, or those that the play has itself. */
export function handlersOfScope(project: Project, scope: TaskScope): Handlers {
  return memo(ofScopes(project), keyOfFiles(scope), () => toHandlers(listNames(project, scope)));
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
  const own = role ? undefined : nodeAt(play.node, 'handlers');
  const paths = new Set(role ? listPart(project.files, role, 'handlers').filter(isTaskFile) : []);
  const names: string[] = [];
  const add = (tasks: readonly Task[]): void => {
    for (const task of tasks) {
      for (const owner of [...task.blocks, task.node])
        for (const name of stringsIn(
          ['name', 'listen'].flatMap((key) => itemsOf(nodeAt(owner, key))),
        ))
          names.push(name, ...(role ? [withShortRole(`${role.name} : ${name}`)] : []));
      if (!includesTasks(task)) continue;
      const place = { project, folder: play.folder, role, file: task.node.source.path };
      const located = locateTasks(place, task, (name, span) =>
        resolveInPlay(project, play, name, span),
      );
      if (located.gap !== undefined) names.push(anyName);
      for (const path of located.paths) paths.add(project.files.system.realPath(path));
    }
  };
  if (own !== undefined) add(readTasks(own));
  for (const path of paths) {
    const { root, gap } = project.files.parseIf(path);
    if (gap !== undefined) names.push(anyName);
    if (root !== undefined) add(readTasks(root));
  }
  return names;
}
