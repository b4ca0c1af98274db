/**
 * Finds the deprecated uses of `{{ }}` in a condition that still works:
 *
 *     when: "{{ port > 80 }}"
 *     when: name == '{{ prefix }}-1'
 *
 * A template that gives the text of an expression stays valid, and so does a list of such texts in `assert`.
 */
import type { Foldable } from '../../base/diagnostics/folding.js';
import { counted } from '../../base/text/counted.js';
import type { Node } from '../../formats/yaml/node.js';
import { countedHint } from '../retired/counted-hint.js';
import { retired } from '../retired/retired-table.js';
import type { LookUp } from './infer-type.js';
import { ofValue } from './variable-types.js';

/**
 * Gives a hint for a condition with `{{ }}`. If the template is the whole condition, it does so only if that gives a
 * boolean.
 */
export function checkTemplatedCondition(node: Node, lookUp: LookUp): Foldable | undefined {
  if (node.kind !== 'string' || !node.value.includes('{{') || !node.value.includes('}}'))
    return undefined;
  const isWhole = /^\s*\{[{%]/.test(node.value);
  if (isWhole && !givesBoolean(node, lookUp)) return undefined;
  const { droppedBy, help } = retired.templatedConditions;
  const describe = (count: number): string =>
    `${counted(count, 'condition has', 'conditions have')} \`{{ }}\`, which ${droppedBy} stops supporting`;
  return countedHint('lint/deprecated', node, { kind: '{{ }}', describe, help });
}

function givesBoolean(node: Node, lookUp: LookUp): boolean {
  const types = new Set(ofValue(node, lookUp).map(({ type }) => type));
  return types.has('boolean') && !types.has('text');
}
