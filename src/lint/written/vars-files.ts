/** Finds the variables files that `lint` could not read. */
import { findLoadFault } from '../../analysis/playbooks/refusals/load-faults.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { counted } from '../../base/text/counted.js';
import { someNames } from '../../base/text/some-names.js';
import type { RuleFinding } from '../finding.js';
import type { LintedFiles } from '../inputs.js';
import { asHint } from '../seriousness.js';

/** An encrypted file and a plugin that was not run are limits of this check, and not faults of the project. */
export function findUnreadFiles({ use, listUnread }: LintedFiles): readonly RuleFinding[] {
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
    if (diagnostic.code === 'import/needs-running') return { diagnostic: asHint(diagnostic) };
    const isCertainFailure =
      diagnostic.code === 'ansible/unread-vars-file' &&
      findLoadFault(use.project.files.all, path, 'map') !== undefined;
    return { diagnostic, isCertainFailure };
  });
}
