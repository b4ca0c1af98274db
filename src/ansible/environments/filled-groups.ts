/** Finds the groups in which a static inventory lists hosts, without asking Ansible. */
import type { Source } from '../../base/source/source.js';
import { scanIni } from '../../formats/inventory-text/scan-ini.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { hasIniForm } from '../files/file-kind.js';
import type { Files } from '../files/files.js';

/** Empty for a file without hosts, for a template of an inventory, and for data that only resembles one. */
export function listFilledGroups(files: Files, source: Source): ReadonlySet<string> {
  const { path, text } = source;
  if (path.endsWith('.toml'))
    return new Set(Array.from(text.matchAll(/^\[([\w-]+)\.hosts\b/gm), ([, name = '']) => name));
  if (hasIniForm(path, text)) return listIniGroups(source);
  const parsed = files.parse(source);
  const groups = parsed.ok ? entriesOf(parsed.value) : [];
  return groups.every(({ value }) => isGroup(value)) ? listYamlGroups(groups) : new Set();
}

function listIniGroups(source: Source): ReadonlySet<string> {
  const filled = scanIni(source).root.children.filter(
    ({ key = '', children }) => children.length > 0 && !key.includes(':'),
  );
  const isTemplate = filled.some(({ children }) =>
    children.some(({ key = '' }) => /[{}$%]/.test(key)),
  );
  // Any list of words is a valid INI inventory, so without a heading the name has to suggest one.
  const isPlausible =
    /^\[/m.test(source.text) || /(?:hosts|inventory)[^/]*$|\.ini$/.test(source.path);
  return new Set(isTemplate || !isPlausible ? [] : filled.map(({ key = '' }) => key));
}

function isGroup(node: Node): boolean {
  const isPart = ({ key, value }: Entry): boolean =>
    /^(?:hosts|children|vars)$/.test(key) && value.kind !== 'list';
  return node.kind === 'null' || (node.kind === 'map' && node.entries.every(isPart));
}

function listYamlGroups(top: readonly Entry[]): ReadonlySet<string> {
  const filled = new Set<string>();
  const groups = new Set(top);
  for (const { key, value } of groups) {
    const hosts = nodeAt(value, 'hosts');
    if (hosts?.kind === 'string' || entriesOf(hosts).length > 0) filled.add(key);
    for (const child of entriesOf(nodeAt(value, 'children'))) groups.add(child);
  }
  return filled;
}
