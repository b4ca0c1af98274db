/**
 * Decides how much of a path may be shown. The keys of a sensitive map are secret, unless its type
 * declares them.
 */
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import { plainType, type Type } from './type.js';

type ValuePath = readonly (string | number)[];

/** Truncates `steps` before the first key that must stay hidden. */
export function visibleSteps(
  root: Node,
  type: Type,
  steps: ValuePath,
  isSecret: boolean,
): ValuePath {
  let node: Node | undefined = root;
  let declared: Type | undefined = type;
  let isHidden = isSecret;
  for (const [index, step] of steps.entries()) {
    isHidden ||= node !== undefined && isSensitive(node);
    const field = fieldType(declared, step);
    if (isHidden && typeof step === 'string' && field === undefined) return steps.slice(0, index);
    node = childOf(node, step);
    declared = field ?? itemType(declared);
  }
  return steps;
}

function fieldType(type: Type | undefined, step: string | number): Type | undefined {
  const plain = type && plainType(type);
  return plain?.kind === 'object'
    ? plain.fields.find((field) => field.name === step)?.type
    : undefined;
}

function itemType(type: Type | undefined): Type | undefined {
  const plain = type && plainType(type);
  if (plain?.kind === 'map') return plain.value;
  return plain?.kind === 'list' ? plain.item : undefined;
}

function childOf(node: Node | undefined, step: string | number): Node | undefined {
  if (node?.kind === 'map') return findEntry(node, String(step))?.value;
  return node?.kind === 'list' ? node.items[Number(step)] : undefined;
}
