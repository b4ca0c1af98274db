/** A value as one line of JSON for people to read, with `<redacted>` in place of its secrets. */
import type { Node } from '../../formats/yaml/node.js';
import { nodeToJson } from '../../inventory/model/json.js';

/** With `inWords`, unknown and encrypted values are described in prose, so the result may not be valid JSON. */
export function oneLineJson(node: Node, inWords: boolean): string {
  return nodeToJson(node, { unit: '', redact: true, inWords, markTemplates: false }, '');
}
