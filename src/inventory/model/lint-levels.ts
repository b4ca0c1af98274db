/** Reads `ansible.lint` directly from the syntax tree of the entry file, so that only the runs that need a level pay for it. */
import type { Severity } from '../../base/diagnostics/codes.js';
import type { Document, Entry, Node } from '../../formats/yaml/node.js';
import { childMap, entriesOf } from './read.js';

export type LintLevel = Severity | 'off';

/** `level` is undefined if the value is none, which the schema reports. */
export function listLevels(
  entryFile: Document | undefined,
): readonly { readonly entry: Entry; readonly level: LintLevel | undefined }[] {
  const root = entryFile?.root;
  const ansible = root?.kind === 'map' ? childMap(root, 'ansible') : undefined;
  const entries = ansible === undefined ? [] : entriesOf(ansible, 'lint');
  return entries.map((entry) => ({ entry, level: readLevel(entry.value) }));
}

/** Accepts `false` too, because Ansible's YAML loader reads an unquoted `off` as a boolean. */
function readLevel(node: Node): LintLevel | undefined {
  if (node.kind === 'bool') return node.value ? undefined : 'off';
  return node.kind === 'string' ? parseLevel(node.value) : undefined;
}

export function parseLevel(text: string): LintLevel | undefined {
  return text === 'off' || text === 'hint' || text === 'warning' || text === 'error'
    ? text
    : undefined;
}
