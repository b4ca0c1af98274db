/** Parses JSON into nodes with spans. */
import { readJson } from '../../../src/formats/yaml/read/json.js';
import type { Node } from '../../../src/formats/yaml/node.js';
import type { Source } from '../../../src/base/source/source.js';

export const sourceOf = (text: string): Source => ({
  path: '/state.json',
  name: 'state.json',
  text,
});

export function read(text: string): Node {
  const result = readJson(sourceOf(text));
  if (!result.ok) throw new Error(`${result.error.message} at ${result.error.span.start}`);
  return result.value;
}
