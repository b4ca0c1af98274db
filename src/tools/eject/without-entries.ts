/** Cuts variables out of a file of `group_vars`, and leaves the text of the others as it is. */
import { attachComments } from '../../ansible/ask/outline/attach-comments.js';
import { edited, type TextEdit } from '../../base/source/edits.js';
import type { Source } from '../../base/source/source.js';
import type { Item } from '../../formats/inventory-text/item.js';
import { scanYaml } from '../../formats/inventory-text/scan-yaml.js';
import { entriesOf } from '../../formats/yaml/look-up.js';
import type { Entry } from '../../formats/yaml/node.js';
import { parseAnsibleYaml } from '../../formats/yaml/read/ansible-yaml.js';
import { isSameInOrder } from '../../inventory/resolve/key-order.js';

/** Undefined if another variable would change too, as it does if it has an alias of a removed value. */
export function withoutEntries(source: Source, keys: ReadonlySet<string>): string | undefined {
  const scanned = scanYaml(source);
  if (scanned === undefined) return undefined;
  const root = attachComments(scanned);
  const isRemoved = ({ key }: Item): boolean => key !== undefined && keys.has(key);
  const text =
    root.form === 'flow'
      ? joinAsFlowMap(root.children.filter((item) => !isRemoved(item)))
      : edited(source.text, root.children.filter(isRemoved).map(removeLines));
  const expected = readEntries(source)?.filter(({ key }) => !keys.has(key));
  const actual = readEntries({ ...source, text });
  if (expected === undefined || actual?.length !== expected.length) return undefined;
  const isIntact = expected.every(
    ({ key, value }, index) =>
      actual[index]?.key === key && isSameInOrder(value, actual[index].value),
  );
  return isIntact ? text : undefined;
}

function readEntries(source: Source): readonly Entry[] | undefined {
  const root = parseAnsibleYaml(source);
  return root.ok ? entriesOf(root.value) : undefined;
}

/** For a file in JSON. */
function joinAsFlowMap(items: readonly Item[]): string {
  const entries = items.map(({ source, start, valueEnd }) => source.text.slice(start, valueEnd));
  return `{\n  ${entries.join(',\n  ')}\n}\n`;
}

/** Removes the lines of an entry, with the comments directly above it. Those above the first entry may be about the whole file. */
function removeLines({ source, start, valueEnd, above, parent }: Item): TextEdit {
  const [firstComment] = parent?.children[0]?.start === start ? [] : above;
  const { text } = source;
  const lineEnd = text.indexOf('\n', valueEnd);
  return {
    source,
    start: text.lastIndexOf('\n', firstComment?.offset ?? start) + 1,
    end: lineEnd < 0 ? text.length : lineEnd + 1,
    text: '',
  };
}
