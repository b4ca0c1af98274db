/**
 * The sections of an INI or YAML inventory as they are written, in one form for both formats. `[web:vars]` in INI and
 * the key `vars` below `web` in YAML are both a section with the group `web` and the role `vars`.
 */
import type { Item } from '../../formats/inventory-text/item.js';
import type { LintedFile } from './scanned-file.js';
import { patternOf } from '../../ansible/ask/outline/outline.js';

type Role = 'hosts' | 'children' | 'vars';

export interface Section {
  readonly group: string;
  readonly role: string;
  /** The heading in INI, or the key `hosts`, `children` or `vars` in YAML. */
  readonly item: Item;
  readonly lines: readonly Item[];
}

/** The sections with one role, in reading order. */
export function listSections(files: readonly LintedFile[], role: Role): readonly Section[] {
  return files
    .flatMap(({ root, content }) => {
      if (content === 'vars') return [];
      return root.children.flatMap(content === 'ini' ? readIniSection : readYamlGroup);
    })
    .filter((section) => section.role === role);
}

/** The lines of all sections with one role, such as all lines that name a host. */
export function listLines(files: readonly LintedFile[], role: Role): readonly Item[] {
  return listSections(files, role).flatMap(({ lines }) => lines);
}

/** The value of an item as it is written, without the white space around it. */
export function writtenValue({ source, valueStart, valueEnd }: Item): string {
  return source.text.slice(valueStart, valueEnd).trim();
}

/** The port in a host's line, such as `2222` in `web1:2222`. */
export function portOf(line: Item): string | undefined {
  return patternOf(line) === line.key ? undefined : /\d+$/.exec(line.key ?? '')?.[0];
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
