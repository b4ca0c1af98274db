/** Ansible answers in JSON, where a date or a key is text. The value as it is written in YAML has its real type. */
import type { Span } from '../../base/source/source.js';
import { findEntry, withKeyType, type Node } from '../../formats/yaml/node.js';

export function withPythonTypes(value: Node, written: Span | Node | undefined): Node {
  if (written === undefined || !('kind' in written) || written === value) return value;
  if (value.kind === 'unset' || written.kind === 'unset') return value;
  if (written.pythonType !== undefined) return { ...value, pythonType: written.pythonType };
  if (value.kind === 'list' && written.kind === 'list') {
    const items = value.items.map((item, index) => withPythonTypes(item, written.items[index]));
    return { ...value, items };
  }
  if (value.kind !== 'map' || written.kind !== 'map') return value;
  const entries = value.entries.map((entry) => {
    const { value: inner, keyType } = findEntry(written, entry.key) ?? {};
    return withKeyType({ ...entry, value: withPythonTypes(entry.value, inner) }, keyType);
  });
  return { ...value, entries };
}
