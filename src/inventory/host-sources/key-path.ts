/** Expressions that only follow keys, such as `tags.Name`. They are read without the Jinja engine. */
import { findEntry, type Node } from '../../formats/yaml/node.js';

/** Keys of maps and indexes of lists, starting with a key of the record. */
export type KeyPath = readonly [string, ...(string | number)[]];

/** The name by which an expression reads the whole record. */
export const wholeRecord = 'record';

const constants = /^(?:[Nn]one|[Tt]rue|[Ff]alse)$/;
const step = /\.([A-Za-z_]\w*)|\[(\d{1,9})\]|\['([^'\\]*)'\]|\["([^"\\]*)"\]/y;

/** Returns undefined for any other expression. */
export function parseKeyPath(text: string): KeyPath | undefined {
  const [name] = /^[A-Za-z_]\w*/.exec(text) ?? [];
  if (name === undefined || constants.test(name)) return undefined;
  const steps: (string | number)[] = name === wholeRecord ? [] : [name];
  for (step.lastIndex = name.length; step.lastIndex < text.length;) {
    const match = step.exec(text);
    if (match === null) return undefined;
    steps.push(match[1] ?? match[3] ?? match[4] ?? Number(match[2]));
  }
  const [first, ...rest] = steps;
  return typeof first === 'string' ? [first, ...rest] : undefined;
}

/** The expression that reads a path. */
export function writeKeyPath([first, ...rest]: KeyPath): string {
  const isName = (key: string): boolean => /^[A-Za-z_]\w*$/.test(key);
  const writeStep = (key: string | number): string =>
    typeof key === 'string' && isName(key) ? `.${key}` : `[${JSON.stringify(key)}]`;
  const isBare = isName(first) && first !== wholeRecord && !constants.test(first);
  return (isBare ? first : wholeRecord + writeStep(first)) + rest.map(writeStep).join('');
}

/** The part of a value at these steps; undefined if it is missing. */
export function followKeys(
  value: Node | undefined,
  steps: readonly (string | number)[],
): Node | undefined {
  let node = value;
  for (const key of steps) {
    if (node?.kind === 'map') node = findEntry(node, String(key))?.value;
    else if (node?.kind === 'list') node = node.items[Number(key)];
    else return undefined;
  }
  return node;
}
