/** Hides the parts of a variable that are secrets because of their use or their origin. */
import type { Path } from '../../analysis/templates/convert-value.js';
import { asSensitive, isRedacted } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { listParts, mapParts } from '../../formats/yaml/walk.js';
import type { Aspect } from '../model/model.js';
import { variablePathOf, type SecretTest } from '../model/secret-paths.js';
import { displayNode, type DisplayedChange, type DisplayValue } from './display.js';

export function hideVariable(change: DisplayedChange, isSecret: SecretTest): DisplayedChange {
  return {
    ...change,
    old: change.old && hideAspect(change, change.old, isSecret),
    new: change.new && hideAspect(change, change.new, isSecret),
  };
}

function hideAspect(
  change: DisplayedChange,
  aspect: Aspect<DisplayValue>,
  isSecret: SecretTest,
): Aspect<DisplayValue> {
  const { compared, keys } = aspect.value?.nodes ?? {};
  if (compared === undefined || keys === undefined) return aspect;
  const hidden = hideNode(compared, variablePathOf(change, keys), isSecret);
  return hidden === compared ? aspect : { ...aspect, value: displayNode(compared, keys, hidden) };
}

/** Returns the same object if it has nothing to hide. */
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
