/** The host lines and group variables of an INI or YAML inventory, as they are written. */
import type { Item } from '../../../formats/inventory-text/item.js';
import type { LintedFile } from './scanned-file.js';

export interface Section {
  readonly group: string;
  readonly role: string;
  readonly lines: readonly Item[];
}

/** The sections with one role, in reading order. */
export function listSections(
  files: readonly LintedFile[],
  role: 'hosts' | 'vars',
): readonly Section[] {
  return files
    .flatMap(({ root, content }) => {
      if (content === 'vars') return [];
      return root.children.flatMap(content === 'ini' ? readIniSection : readYamlGroup);
    })
    .filter((section) => section.role === role);
}

function readIniSection({ key = '', children: lines }: Item): readonly Section[] {
  const [group = '', role = 'hosts'] = key.split(':');
  return [{ group, role, lines }];
}

function readYamlGroup({ key: group = '', children }: Item): readonly Section[] {
  return children.flatMap(({ key: role = '', children: lines }) =>
    role === 'children' ? lines.flatMap(readYamlGroup) : [{ group, role, lines }],
  );
}
