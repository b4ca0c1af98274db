/**
 * Reads Ansible's JSON output without loss: integers keep every digit, `1.0` stays a float. All
 * values get the same location, because they do not come from a file.
 */
import { readPythonJson, type JsonFault } from '../../formats/yaml/read/json.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Source, Span } from '../../base/source/source.js';
import type { Result } from '../../base/data/result.js';

/** The placeholder location for values that do not come from a file. */
export const nowhere: Span = {
  source: { path: '', name: 'ansible-inventory', text: '' },
  start: 0,
  end: 0,
};

/** Wraps Ansible's output in a `Source`. */
export function printed(text: string): Source {
  return { ...nowhere.source, text };
}

/** Parses JSON, or returns the reason why it cannot be parsed. */
export function readExactJson(source: Source): Result<Node, JsonFault> {
  return readPythonJson(source, nowhere);
}

/** Whether the node is NaN or infinite, which JSON cannot represent. */
export function isNotFinite(node: Node): boolean {
  return node.kind === 'float' && !Number.isFinite(node.value);
}

/** The strings of a list; other items are skipped. */
export function textsOf(node: Node | undefined): readonly string[] {
  return node?.kind === 'list'
    ? node.items.flatMap((item) => (item.kind === 'string' ? [item.value] : []))
    : [];
}
