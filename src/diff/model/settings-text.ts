/** Compares two versions of a file of settings, such as `ansible.cfg`. */
import type { Files } from '../../ansible/files/files.js';
import { mapBoth, type Both } from './both.js';

/** True if both sides have the file, and only its comments, its blank lines and the lines that match `ignored` differ. */
export function haveSameSettings(
  files: Both<Files>,
  paths: Both<string>,
  ignored?: RegExp,
): boolean {
  const texts = mapBoth(paths, (path, key) => {
    const source = files[key].read(path);
    if (!source.ok) return key;
    const lines = source.value.text.split('\n');
    return lines.filter((line) => !/^(?:[#;]|\s*$)/.test(line) && !ignored?.test(line)).join('\n');
  });
  return texts.old === texts.new;
}
