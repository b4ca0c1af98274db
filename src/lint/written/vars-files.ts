/** Finds the variables files that `lint` could not read. */
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { counted } from '../../base/text/counted.js';
import { someNames } from '../../base/text/some-names.js';
import type { LintedFiles } from '../inputs.js';
import { asHint } from '../seriousness.js';

/** An encrypted file and a plugin that was not run are limits of this check, and not faults of the project. */
export function findUnreadFiles({ use, listUnread }: LintedFiles): readonly Foldable[] {
  const isEncrypted = (path: string): boolean => {
    const read = use.project.files.all.read(path);
    return read.ok && isVaultText(read.value.text);
  };
  const describe = (names: readonly string[]): string =>
    `${counted(names.length, 'encrypted file')} were not checked: ${someNames(names)}`;
  return [...groupedBy(listUnread(), ({ message }) => message).values()].map(([diagnostic]) => {
    const { path, name } = diagnostic.span.source;
    if (diagnostic.code === 'ansible/unread-vars-file' && isEncrypted(path))
      return { diagnostic: asHint(diagnostic), fold: { key: '', name, describe } };
    return {
      diagnostic: diagnostic.code === 'import/needs-running' ? asHint(diagnostic) : diagnostic,
    };
  });
}
