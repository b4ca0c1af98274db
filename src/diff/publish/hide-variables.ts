/** Hides the variables that any part of an output takes for secrets in all changes. */
import type { Path } from '../../analysis/templates/convert-value.js';
import { asSensitive, isRedacted } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { listParts, mapParts } from '../../formats/yaml/walk.js';
import type { Aspect } from '../model/model.js';
import { variablePathOf, type SecretTest } from '../model/secret-paths.js';
import { displayNode, type DisplayedChange, type DisplayValue } from './display.js';

export function hideVariables(
  changes: readonly DisplayedChange[],
  isSecret: SecretTest,
): readonly DisplayedChange[] {
  return changes.map((change) => ({
    ...change,
    old: change.old && hideAspect(change, change.old, isSecret),
    new: change.new && hideAspect(change, change.new, isSecret),
  }));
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
  if (parts.length === 0) return isSecret(path, node) ? asSensitive(node) : node;
  const keys = node.kind === 'map' ? node.entries.map(({ key }) => key) : [];
  const hidden = mapParts(node, (part, index) =>
    hideNode(part, [...path, keys[index] ?? index], isSecret),
  );
  return listParts(hidden).every((part, index) => part === parts[index]) ? node : hidden;
}
