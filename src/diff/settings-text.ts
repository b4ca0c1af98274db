/** Compares two versions of a file of settings, such as `ansible.cfg`. */
import type { Files } from '../ansible/files/files.js';
import { mapBoth, type Both } from './both.js';

/** True if both sides have the file, and only its comments and blank lines differ. */
export function haveSameSettings(files: Both<Files>, paths: Both<string>): boolean {
  const texts = mapBoth(paths, (path, key) => {
    const source = files[key].read(path);
    return source.ok ? source.value.text.replaceAll(/^(?:[#;].*|[ \t\r]*)(?:\n|$)/gm, '') : key;
  });
  return texts.old === texts.new;
}
