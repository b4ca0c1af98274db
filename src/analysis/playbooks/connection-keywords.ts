/**
 * The keywords that a connection variable beats, wherever they are written:
 *
 *     - command: psql
 *       become_user: postgres    # has no effect on a host with `ansible_become_user`
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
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

const listers = oncePerObject(
  (_project: Project) => new Map<string, ReturnType<typeof taskLister>>(),
);

/** Those of the play, its roles and its tasks. A task does not count if it is delegated, or has the variable in `vars`. */
export function listKeywords(project: Project, play: Play, variable: string): readonly Entry[] {
  const keyword = keywordOfVariable.get(variable);
  const isExempt = (owner: Node): boolean =>
    (nodeAt(owner, 'vars', variable) ??
      nodeAt(owner, 'delegate_to') ??
      nodeAt(owner, 'local_action')) !== undefined;
  if (keyword === undefined || isExempt(play.node)) return [];
  const listTasks = memo(listers(project), keyword, () =>
    taskLister(project, (text) => text.includes(`${keyword}:`)),
  );
  const chains = listDistinctScopes(project, [play]).flatMap((scope): (readonly MapNode[])[] => [
    mapsOf(scope.use?.node ?? play.node),
    ...listTasks(scope).map(({ blocks, node }) => [...blocks, node]),
  ]);
  const owners = new Set(chains.filter((chain) => !chain.some(isExempt)).flat());
  return [...owners].flatMap((owner) => findEntry(owner, keyword) ?? []);
}

/** False if either is a template. */
export function contradicts({ key, value }: Entry, ofVariable: Node): boolean {
  const [own, other] = [value, ofVariable].map((node) => {
    const text = textOf(node);
    if (isTemplated(text ?? '')) return undefined;
    return key === 'become' ? flagOf(node) : text && shortConnectionName(text);
  });
  return own !== undefined && other !== undefined && own !== other;
}
