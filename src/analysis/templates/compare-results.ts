/** Compares the results of the templates in two values: of one host on both sides of `diff`, or of two hosts. */
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { sameValue } from '../../inventory/resolve/node-differences.js';
import { containsTemplate, type Path } from './convert-value.js';
import type { Evaluation } from './template-inventory.js';
import { nodeAt } from '../../formats/yaml/look-up.js';

/**
 * Walks two values side by side, and visits each pair of parts in which either has a template. Two maps are split into
 * the keys that both have, unless one of them is a secret.
 */
export function visitTemplatePairs(
  path: Path,
  left: Node | undefined,
  right: Node | undefined,
  visit: (path: Path, left: Node, right: Node) => void,
): void {
  if (left === undefined || right === undefined) return;
  if (!containsTemplate(right) && !containsTemplate(left)) return;
  const isPublic = !isSensitive(left) && !isSensitive(right);
  if (left.kind !== 'map' || right.kind !== 'map' || !isPublic) visit(path, left, right);
  else
    for (const { key, value } of right.entries)
      visitTemplatePairs([...path, key], nodeAt(left, key), value, visit);
}

/** A secret result is never compared, since that would reveal something about the secret. */
export function compareResults(
  left: Evaluation,
  right: Evaluation,
): 'same' | 'different' | 'unknown' {
  if (!isPublicResult(left) || !isPublicResult(right)) return 'unknown';
  const isSame =
    left.kind === 'value' && right.kind === 'value'
      ? sameValue(left.value, right.value)
      : left.kind === right.kind;
  return isSame ? 'same' : 'different';
}

function isPublicResult({ kind, isSecret }: Evaluation): boolean {
  return kind !== 'unknown' && !isSecret;
}
