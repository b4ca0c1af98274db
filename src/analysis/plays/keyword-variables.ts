/**
 * The variables that a task gets from its keywords, or from those that it inherits, if nothing sets them:
 *
 *     - command: chown {{ ansible_user }} /srv    # deploy
 *       remote_user: deploy
 *
 * `port`, `timeout` and the keywords of `become` set no variable. `hostvars` and the items of a loop have none of them.
 */
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Step } from './trace.js';

interface KeywordVariable {
  readonly keyword: string;
  /** Another name of the variable. If that is set, it beats the keyword. */
  readonly alias?: string;
}

export const keywordVariables: ReadonlyMap<string, KeywordVariable> = new Map([
  ['ansible_user', { keyword: 'remote_user', alias: 'ansible_ssh_user' }],
  ['ansible_ssh_user', { keyword: 'remote_user', alias: 'ansible_user' }],
  ['ansible_connection', { keyword: 'connection' }],
]);

/** The nearest value of a keyword. Null takes back an inherited one. A play may spell `remote_user` as `user`. */
export function findKeyword(step: Step, keyword: string): Node | undefined {
  if (step.isLoading) return undefined;
  const nearest = [...step.scope.keywords, step.node]
    .map((node) => nodeAt(node, keyword))
    .findLast(Boolean);
  const value = nearest ?? (keyword === 'remote_user' ? nodeAt(step.play.node, 'user') : undefined);
  return value?.kind === 'null' ? undefined : value;
}

export function hasKeywordVariables(step: Step): boolean {
  return [...keywordVariables.values()].some(({ keyword }) => findKeyword(step, keyword));
}
