/** The host lines and group variables of an INI or YAML inventory, as they are written. */
import type { Item } from '../../formats/inventory-text/item.js';
import type { LintedFile } from './scanned-file.js';

export interface Section {
  readonly group: string;
  readonly role: string;
  /** The heading in INI, or the key `hosts`, `children` or `vars` in YAML. */
  readonly item: Item;
  readonly lines: readonly Item[];
}

/** The sections with one role, in reading order. */
export function listSections(
  files: readonly LintedFile[],
  role: 'hosts' | 'children' | 'vars',
): readonly Section[] {
  return files
    .flatMap(({ root, content }) => {
      if (content === 'vars') return [];
      return root.children.flatMap(content === 'ini' ? readIniSection : readYamlGroup);
    })
    .filter((section) => section.role === role);
}

function readIniSection(item: Item): readonly Section[] {
  const { key = '', children: lines } = item;
  const [group = '', role = 'hosts'] = key.split(':');
  return [{ group, role, item, lines }];
}

function readYamlGroup({ key: group = '', children }: Item): readonly Section[] {
  return children.flatMap((item) => {
    const { key: role = '', children: lines } = item;
    const section = { group, role, item, lines };
    return role === 'children' ? [section, ...lines.flatMap(readYamlGroup)] : [section];
  });
}
