/** What is hidden in a changed variable is hidden in the tasks and files that read it. */
import { memo } from '../../base/data/memo.js';
import { textsIn } from '../../base/secrecy/redact-text.js';
import { isRedacted } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { listParts } from '../../formats/yaml/walk.js';
import type { Input } from '../../formats/jinja/template-files.js';
import type { Change } from '../model/model.js';
import { variablePathOf } from '../model/secret-paths.js';
import type { DisplayedChange, DisplayValue } from './display.js';

/**
 * Returns a function that says whether an input is a text which a change has, and which neither of its sides shows.
 * `displayed` has the same changes in the same order.
 */
export function createWithheldTest(
  changes: readonly Change[],
  displayed: readonly DisplayedChange[],
): (input: Input) => boolean {
  const variablesByText = new Map<string, Set<string>>();
  for (const [index, change] of changes.entries()) {
    const { old, new: current } = displayed[index] ?? {};
    if (old?.value?.isSecret !== true && current?.value?.isSecret !== true) continue;
    const shown = new Set([old?.value, current?.value].flatMap(listShownTexts));
    for (const value of [change.old?.value, change.new?.value]) {
      if (value?.kind !== 'node') continue;
      const [variable = ''] = variablePathOf(change, value.keys);
      for (const text of textsIn(value.node))
        if (!shown.has(text)) memo(variablesByText, text, () => new Set()).add(variable);
    }
  }
  return ({ kind, name, text }) => {
    const variables =
      kind === 'string' || kind === 'scalar' ? variablesByText.get(text) : undefined;
    if (variables === undefined) return false;
    // Another variable may have the same value. A result of a task has no name.
    return name === '' || name.split(/\W+/).some((word) => variables.has(word));
  };
}

function listShownTexts(value: DisplayValue | undefined): readonly string[] {
  const list = (node: Node): readonly string[] => {
    if (isRedacted(node)) return [];
    const parts = listParts(node);
    return parts.length === 0 ? textsIn(node) : parts.flatMap(list);
  };
  return value?.nodes ? list(value.nodes.compared) : [];
}
