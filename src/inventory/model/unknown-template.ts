/**
 * What Ansible receives for a value that is not known yet: a template that fails, and names the export. A plain `undef()`
 * would let `default()` and `is defined` carry on with a wrong value. The services role recognises the text (`definitions.py`).
 */
import type { UnknownNode } from '../../formats/yaml/node.js';

export function unknownTemplate(node: UnknownNode): string {
  const names = listExports([node]).replace(/['\\]|\p{Cc}/gu, '_');
  return `{{ undef() | mandatory('known after upstream apply: ${names}') }}`;
}

/** The exports that these values wait for, separated by commas. */
export function listExports(nodes: readonly UnknownNode[]): string {
  const names = nodes.flatMap(({ references }) => references.map(({ name }) => name));
  return [...new Set(names)].join(', ');
}
