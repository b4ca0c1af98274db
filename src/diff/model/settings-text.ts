/** Compares two versions of a file of settings, such as `ansible.cfg`. */
import type { Files } from '../../ansible/files/files.js';
import { mapBoth, type Both } from './both.js';

/**
 * Says whether a line is left out. It gets the line without trailing spaces, and the heading of its section, such as
 * `[defaults]`.
 */
export type IgnoredLine = (line: string, section: string) => boolean;

/** True if both sides have the file, and only its comments, its blank lines and the ignored lines differ. */
export function haveSameSettings(
  files: Both<Files>,
  paths: Both<string>,
  isIgnored: IgnoredLine = () => false,
): boolean {
  const texts = mapBoth(paths, (path, key) => {
    const source = files[key].read(path);
    // The names of the sides differ, so two missing files do not count as equal.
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
