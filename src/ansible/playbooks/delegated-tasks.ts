/** The tasks that have `delegate_facts`, themselves or from a block, an include or a role around them. */
import { memo } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { flagOf } from './fields.js';
import type { Play, Project, TaskScope } from './model.js';
import { listDistinctScopes, listTasks, type PlacedTask } from './scope-files.js';
import { contentsOf, locateTasks } from './scopes.js';
import { includesTasks } from './tasks.js';

const byPlay = new WeakMap<Play, ReadonlyMap<Span, PlacedTask>>();

/** By their nodes. A task that the play reaches in several ways counts if one of them has the keyword. */
export function findDelegated(project: Project, play: Play): ReadonlyMap<Span, PlacedTask> {
  return memo(byPlay, play, () => {
    const { scopes } = contentsOf(project, play);
    const listAll = (scope: TaskScope): readonly PlacedTask[] =>
      listTasks(project, scope, () => true);
    const listInRoles = (isUse: (node: Node) => boolean): readonly PlacedTask[] =>
      scopes
        .filter(({ parents, use }) => use && [...parents, use].some(({ node }) => isUse(node)))
        .flatMap(listAll);
    const listIncluded = (task: PlacedTask): readonly PlacedTask[] => {
      if (task.action.endsWith('_role')) return listInRoles((node) => node === task.node);
      if (!includesTasks(task)) return [];
      const { paths } = locateTasks(task.place, task);
      return scopes.flatMap(listAll).filter(({ place }) => paths.includes(place.file));
    };
    const written = listDistinctScopes(project, [play])
      .flatMap((scope) => listTasks(project, scope, (text) => text.includes('delegate_facts')))
      .filter(({ blocks, node, args }) => [...blocks, node, nodeAt(args, 'apply')].some(delegates));
    const delegated = new Map<Span, PlacedTask>(
      [...written, ...listInRoles(delegates)].map((task) => [task.node, task]),
    );
    // Iterating over a map includes the entries that are added meanwhile.
    for (const task of delegated.values())
      for (const included of listIncluded(task)) delegated.set(included.node, included);
    return delegated;
  });
}

function delegates(node: Node | undefined): boolean {
  return flagOf(nodeAt(node, 'delegate_facts')) === true;
}
