/** Hides the variables that any part of an output takes for secrets in all changes, and in the results of templates. */
import type { Path } from '../../../ansible/templates/convert-value.js';
import { asSensitive, isRedacted } from '../../../base/secrecy/secrecy.js';
import type { Node } from '../../../formats/yaml/node.js';
import { listParts, mapParts } from '../../../formats/yaml/walk.js';
import { displayNode } from '../inventory/display.js';
import type { Aspect, Change, DerivedValue, Diff, DisplayValue, TemplateResult } from '../model.js';
import { createSecretTest, type SecretPath, type SecretTest } from '../secret-paths.js';

export function hideVariables(
  diff: Diff,
  secrets: readonly SecretPath[] = diff.secrets ?? [],
): Diff {
  if (secrets.length === 0) return diff;
  const isSecret = createSecretTest(secrets);
  const changes = diff.changes.map((change) => ({
    ...change,
    old: change.old && hideAspect(change, change.old, isSecret),
    new: change.new && hideAspect(change, change.new, isSecret),
    derived: change.derived?.map((value) => hideDerived(value, isSecret)),
  }));
  return { ...diff, changes };
}

/** The path of a value from the name of its variable; empty if it is no variable. */
export function variablePathOf(
  { subject, reorders }: Change,
  { origin }: DisplayValue,
): readonly string[] {
  if (origin === undefined || reorders !== undefined) return [];
  return origin().keys.slice(subject === 'group' ? 1 : 0);
}

function hideAspect(change: Change, aspect: Aspect, isSecret: SecretTest): Aspect {
  const { value } = aspect;
  if (value?.origin === undefined) return aspect;
  const { node, keys } = value.origin();
  const hidden = hideNode(node, variablePathOf(change, value), isSecret);
  return hidden === node ? aspect : { ...aspect, value: displayNode(node, keys, hidden) };
}

function hideDerived(value: DerivedValue, isSecret: SecretTest): DerivedValue {
  const hide = (result: TemplateResult): TemplateResult => {
    if (result.kind === 'unknown') return { ...result, publish: () => result.publish(isSecret) };
    if (result.kind !== 'value') return result;
    return { ...result, publish: () => hideNode(result.publish(isSecret), value.keys, isSecret) };
  };
  const results = value.results.map((result) => ({
    ...result,
    old: hide(result.old),
    new: hide(result.new),
  }));
  return { ...value, results };
}

/** Returns the same object if it has nothing to hide. */
function hideNode(node: Node, path: Path, isSecret: SecretTest): Node {
  if (isRedacted(node)) return node;
  const parts = listParts(node);
  if (parts.length === 0) return isSecret(path, node) ? asSensitive(node) : node;
  const keys = node.kind === 'map' ? node.entries.map(({ key }) => key) : [];
  const hidden = mapParts(node, (part, index) =>
    hideNode(part, [...path, keys[index] ?? index], isSecret),
  );
  return listParts(hidden).every((part, index) => part === parts[index]) ? node : hidden;
}
