/**
 * Hides the parts of a changed variable that are secrets because of their use or their origin, such as a value that
 * a template writes after `password =`, or one from a file that Git ignores.
 */
import type { Path } from '../../analysis/templates/convert-value.js';
import { asSensitive, isRedacted } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { listParts, mapParts } from '../../formats/yaml/walk.js';
import { variablePathOf, type SecretTest } from '../model/secret-paths.js';
import { displayNode, type DisplayedChange } from './display.js';
import { mapBoth } from '../model/both.js';

/**
 * Formats the old and the new value of a change again, without the parts that `isSecret` recognises. Each *aspect* is
 * one side of the change.
 */
export function hideVariable(change: DisplayedChange, isSecret: SecretTest): DisplayedChange {
  const aspects = mapBoth(change, (aspect) => {
    // Only a variable has `nodes`. `compared` is its real value, and `keys` is the path of that value.
    const { compared, keys } = aspect?.value?.nodes ?? {};
    if (!aspect || !compared || !keys) return aspect;
    const hidden = hideNode(compared, variablePathOf(change, keys), isSecret);
    return hidden === compared ? aspect : { ...aspect, value: displayNode(compared, keys, hidden) };
  });
  return { ...change, ...aspects };
}

/**
 * Marks each scalar that passes the test as sensitive, so that it is not printed. `path` starts with the name of the
 * variable. Returns the same object if nothing is marked.
 */
export function hideNode(node: Node, path: Path, isSecret: SecretTest): Node {
  if (isRedacted(node)) return node;
  const parts = listParts(node);
  if (parts.length === 0) return isSecret(path, node, node.source.path) ? asSensitive(node) : node;
  const keys = node.kind === 'map' ? node.entries.map(({ key }) => key) : [];
  const hidden = mapParts(node, (part, index) =>
    hideNode(part, [...path, keys[index] ?? index], isSecret),
  );
  return listParts(hidden).every((part, index) => part === parts[index]) ? node : hidden;
}
