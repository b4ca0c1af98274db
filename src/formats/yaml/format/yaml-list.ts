/** Adds an item to a list in another program's YAML settings, preserving comments and style. */
import { loadYaml } from '../lazy-yaml.js';

type ListChange = { readonly text: string } | 'present' | 'invalid';

/**
 * Adds `item` to the top-level list `key`, creating the list if needed. Returns `present` if `has`
 * finds the item already, or `invalid` if the document is not a valid map or `key` is not a list.
 */
export function addToYamlList(
  text: string,
  key: string,
  item: string,
  has: (items: readonly unknown[]) => boolean,
): ListChange {
  const { parseDocument, isMap, stringify } = loadYaml();
  const added = `${endLine(text)}${stringify({ [key]: [item] }, { lineWidth: 0 })}`;
  const document = parseDocument(text);
  if (document.errors.length > 0) return 'invalid';
  if (document.contents === null) return { text: added };
  if (!isMap(document.contents)) return 'invalid';
  const settings = document.toJS() as Readonly<Record<string, unknown>>;
  const items = settings[key] ?? [];
  if (!Array.isArray(items)) return 'invalid';
  if (has(items)) return 'present';
  if (settings[key] === undefined && document.contents.flow !== true && !hasEnd(text))
    return { text: added };
  if (items.length === 0) document.set(key, [item]);
  else document.addIn([key], item);
  const updated = document.toString({
    lineWidth: 0,
    indentSeq: !/^\s*[^\s#-][^\n]*:[^\S\n]*\n(?:[^\S\n]*#[^\n]*\n)*- /m.test(text),
    flowCollectionPadding: /[[{] /.test(text),
  });
  return { text: updated };
}

function endLine(text: string): string {
  return text === '' || text.endsWith('\n') ? text : `${text}\n`;
}

/** Whether the text contains the document end marker `...`. */
function hasEnd(text: string): boolean {
  return /^\.\.\.(?:\s|$)/m.test(text);
}
