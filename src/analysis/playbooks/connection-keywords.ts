/**
 * Finds the keywords of a play that a connection variable overrides. The variable wins wherever the keyword is written:
 *
 *     - command: psql
 *       become_user: postgres    # has no effect on a host with `ansible_become_user`
 */
import { oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { shortConnectionName } from '../../inventory/model/connection.js';
import { flagOf, mapsOf, textOf } from './fields.js';
import type { Play, Project } from './model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { listDistinctScopes, taskLister } from './scope-files.js';

export const keywordOfVariable: ReadonlyMap<string, string> = new Map([
  ['ansible_connection', 'connection'],
  ['ansible_user', 'remote_user'],
  ['ansible_ssh_user', 'remote_user'],
  ['ansible_port', 'port'],
  ['ansible_become', 'become'],
  ['ansible_become_user', 'become_user'],
  ['ansible_become_method', 'become_method'],
]);

/** Gives, for a keyword, a function that lists the tasks of the files that have this keyword. */
const listers = oncePerObject((project: Project) =>
  oncePerKey((keyword) => taskLister(project, (text) => text.includes(`${keyword}:`))),
);

/**
 * The keywords that `variable` overrides in a play, its roles and its tasks. A task does not count if it is delegated,
 * or sets the variable in its own `vars`.
 */
export function listKeywords(project: Project, play: Play, variable: string): readonly Entry[] {
  const keyword = keywordOfVariable.get(variable);
  const isExempt = (owner: Node): boolean =>
    (nodeAt(owner, 'vars', variable) ??
      nodeAt(owner, 'delegate_to') ??
      nodeAt(owner, 'local_action')) !== undefined;
  if (keyword === undefined || isExempt(play.node)) return [];
  const listTasks = listers(project)(keyword);
  // A chain is a play, an entry of a role, or a task with the blocks around it.
  const chains = listDistinctScopes(project, [play]).flatMap((scope): (readonly MapNode[])[] => [
    mapsOf(scope.use?.node ?? play.node),
    ...listTasks(scope).map(({ blocks, node }) => [...blocks, node]),
  ]);
  const owners = new Set(chains.filter((chain) => !chain.some(isExempt)).flat());
  return [...owners].flatMap((owner) => findEntry(owner, keyword) ?? []);
}

/** Whether a keyword and the variable that overrides it have different values. False if either is a template. */
export function contradicts({ key, value }: Entry, ofVariable: Node): boolean {
  const [keywordValue, variableValue] = [value, ofVariable].map((node) => {
    const text = textOf(node);
    if (isTemplated(text ?? '')) return undefined;
    return key === 'become' ? flagOf(node) : text && shortConnectionName(text);
  });
  return (
    keywordValue !== undefined && variableValue !== undefined && keywordValue !== variableValue
  );
}
