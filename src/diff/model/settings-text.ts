/** Compares two versions of a file of settings, such as `ansible.cfg`. */
import type { Files } from '../../ansible/files/files.js';
import { mapBoth, type Both } from './both.js';

/** Gets a line without the spaces at its end, and the heading above it. A heading stands in its own section. */
export type IgnoredLine = (line: string, section: string) => boolean;

/** True if both sides have the file, and only its comments, its blank lines and the ignored lines differ. */
export function haveSameSettings(
  files: Both<Files>,
  paths: Both<string>,
  isIgnored: IgnoredLine = () => false,
): boolean {
  const texts = mapBoth(paths, (path, key) => {
    const source = files[key].read(path);
    if (!source.ok) return key;
    let section = '';
    const lines = source.value.text.split('\n').flatMap((line) => {
      if (line.startsWith('[')) section = line.trimEnd();
      return /^(?:[#;]|\s*$)/.test(line) || isIgnored(line.trimEnd(), section)
        ? []
        : section + line;
    });
    return lines.join('\n');
  });
  return texts.old === texts.new;
}
