/** Finds the variables files that `lint` could not read. */
import { findLoadFault } from '../../analysis/playbooks/refusals/load-faults.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { counted } from '../../base/text/counted.js';
import { someNames } from '../../base/text/some-names.js';
import type { RuleFinding } from '../finding.js';
import type { LintedFiles } from '../inputs.js';
import { asHint } from '../seriousness.js';
import { firstOfEach } from '../../base/data/distinct.js';

/** An encrypted file, or a plugin that was not run, gets only a hint, because that is no fault of the project. */
export function findUnreadFiles({ project, listUnread }: LintedFiles): readonly RuleFinding[] {
  const isEncrypted = (path: string): boolean => {
    const read = project.files.all.read(path);
    return read.ok && isVaultText(read.value.text);
  };
  const describe = (names: readonly string[]): string =>
    `${counted(names.length, 'encrypted file')} were not checked: ${someNames(names)}`;
  return firstOfEach(listUnread(), ({ message }) => message).map((diagnostic) => {
    const { path, name } = diagnostic.span.source;
    if (diagnostic.code === 'import/needs-running') return { diagnostic: asHint(diagnostic) };
    if (diagnostic.code !== 'ansible/unread-vars-file') return { diagnostic };
    if (isEncrypted(path))
      return { diagnostic: asHint(diagnostic), fold: { key: '', name, describe } };
    return {
      diagnostic,
      isCertainFailure: findLoadFault(project.files.all, path, 'map') !== undefined,
    };
  });
}
