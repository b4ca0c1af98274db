/** Finds what still leads to a source that an import replaces. */
import { resolve } from 'node:path';
import { listNamesNow } from '../../base/git/run-git.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';

/** The files that Git tracks and that name one of these absolute paths, as a README or a CI job does. Their paths start at the working directory. */
export function listNamers(system: System, files: readonly string[]): readonly string[] {
  const patterns = files.flatMap((path) => {
    const name = displayName(system, path);
    // A name such as `hosts` stands in every playbook.
    const lead = /[./]/.test(name)
      ? '(^|[^[:alnum:]_.-])'
      : `(-i|inventory(-file)?|INVENTORY)[ =:"']+([.]/)?`;
    return ['-e', `${lead}${name.replace(/[^\w/-]/g, '\\$&')}([^[:alnum:]_./-]|[.]?$|[.] )`];
  });
  const names =
    files.length === 0 ? [] : listNamesNow(system, system.cwd, ['grep', '-IlzE', ...patterns]);
  return (names ?? []).filter(
    (name) => name !== 'ansible.cfg' && !files.includes(resolve(system.cwd, name)),
  );
}
