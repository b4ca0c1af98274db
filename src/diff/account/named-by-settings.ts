/** Finds the files that `ansible.cfg` hands to other programs, such as the configuration of ssh or a password script. */
import { dirname } from 'node:path';
import type { Files } from '../../ansible/files/files.js';
import { workTreeOf } from '../../base/git/work-tree.js';
import { isWithin } from '../../base/source/relative-path.js';
import { expandPath } from '../../formats/ansible-config/expand-path.js';

const maxBytes = 64 * 1024;

/**
 * The lines of `ansible.cfg` that are skipped. The inventory is compared or deliberately left out, Ansible only writes
 * to `log_path`, and it only prints `ansible_managed`.
 */
const otherSettings = /^[ \t]*(?:inventory|log_path|ansible_managed)[ \t]*[=:].*$/gim;

/**
 * Returns the paths of the files that the settings name, and of those that these files name in turn, such as
 * the script of a `ProxyCommand`. Each is there as written and with its links resolved. It may find too many.
 */
export function listNamedBySettings(files: Files): ReadonlySet<string> {
  const { system } = files;
  const config = files.config().file?.path;
  if (config === undefined) return new Set();
  const root = workTreeOf(files.machine, dirname(config)) ?? dirname(config);
  const named = new Set([config]);
  // Iterating over a set includes the paths that are added meanwhile.
  for (const path of named) {
    const source = files.read(path, maxBytes);
    if (!source.ok || system.kindOf(path) !== 'file') continue;
    const folders = new Set([dirname(config), dirname(path)]);
    for (const word of listWords(source.value.text.replace(otherSettings, '')))
      for (const folder of folders) {
        const file = expandPath(system, folder, word);
        const isFile = isWithin(root, file) && system.kindOf(file) === 'file';
        if (isFile) named.add(file).add(system.realPath(file));
      }
  }
  named.delete(config);
  return named;
}

/** A word may follow a flag as in `-Fssh_config`, or a folder as in `$(dirname "$0")/key`. Comments are left out. */
function listWords(text: string): ReadonlySet<string> {
  const words = text.replace(/^[ \t]*[#;].*/gm, '').split(/[\s"'`=,:;@()<>|&\0]+/);
  return new Set(
    words.flatMap((word) => [word, word.replace(/^(?:-\w|\$[^/]*\/|\{\{CWD\}\}\/|\/)/, '')]),
  );
}
