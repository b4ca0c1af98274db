/** Decides whether two versions of a file of settings, such as `ansible.cfg`, say the same. */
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
  // The lines that count, each after the heading of its section, as in `[defaults]forks = 5`.
  const texts = mapBoth(paths, (path, key) => {
    const source = files[key].read(path);
    if (!source.ok) return undefined;
    const lines: string[] = [];
    let section = '';
    for (const line of source.value.text.split('\n')) {
      if (line.startsWith('[')) section = line.trimEnd();
      const isCommentOrBlank = /^(?:[#;]|\s*$)/.test(line);
      if (!isCommentOrBlank && !isIgnored(line.trimEnd(), section)) lines.push(section + line);
    }
    return lines.join('\n');
  });
  return texts.old !== undefined && texts.old === texts.new;
}
