/** Finds the loops that give the same text for every host, such as that of `/etc/hosts`. Rendering them for each is quadratic. */
import type { Node, Statement } from '../nodes.js';
import { expressionsOf, partsOf } from '../parts.js';
import { isMutation } from './mutations.js';

const answers = new WeakMap<Statement, boolean>();

/** Whether a loop reads nothing but `groups`, `hostvars` and its own names, and changes nothing. */
export function readsOnlyHosts(loop: Statement): boolean {
  const answer = answers.get(loop) ?? areClosed([loop], ['groups', 'hostvars']);
  answers.set(loop, answer);
  return answer;
}

function areClosed(statements: readonly Statement[], outer: readonly string[]): boolean {
  const names = [...outer];
  return statements.every((statement) => {
    if (statement.type === 'of file' || statement.type === 'set block') return false;
    if (statement.type === 'for') {
      const { iterable, condition, targets, body, otherwise } = statement;
      const inner = [...names, ...targets.names];
      return (
        !otherwise &&
        isClosed(iterable, names) &&
        (!condition || isClosed(condition, inner)) &&
        areClosed(body, [...inner, 'loop'])
      );
    }
    if (!expressionsOf(statement).every((node) => isClosed(node, names))) return false;
    if (statement.type === 'set') for (const name of statement.targets.names) names.push(name);
    return (
      statement.type !== 'if' || statement.branches.every(({ body }) => areClosed(body, names))
    );
  });
}

function isClosed(node: Node, names: readonly string[]): boolean {
  if (node.type === 'name') return names.includes(node.name);
  return !isMutation(node) && partsOf(node).every((part) => isClosed(part, names));
}
