/**
 * Finds unencrypted secrets, and versions that YAML reads as numbers, in Ansible's own inventories and variables files:
 *
 *     db_password: hunter2    # not encrypted
 *     php_version: 8.10       # the number 8.1
 *
 * `checkEntries` finds both. This file adapts its findings to INI files, and joins the secrets of one file.
 */
import { someNames, agreeing } from '../../base/text/some-names.js';
import type { Node } from '../../formats/yaml/node.js';
import { textAt } from '../../base/source/source.js';
import { checkEntries } from '../doubtful-values.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { LintedFiles } from '../inputs.js';
import { asWarning } from '../seriousness.js';
import { firstOfEach } from '../../base/data/distinct.js';

/** What follows the name in an INI line such as `password=!vault …`. */
const vaultStart = /^\s*=\s*["']*(?:!vault\b|\$ANSIBLE_VAULT;)/;

export function findDoubtfulSettings({ scanned, listLayers }: LintedFiles): readonly Foldable[] {
  const iniPaths = new Set(
    scanned.flatMap(({ content, root }) => (content === 'ini' ? root.source.path : [])),
  );
  const visited = new Set<Node>();
  // A layer is one map of variables, such as those of a group.
  const findings = listLayers().flatMap(({ vars }) => checkEntries(vars, visited));
  // The hosts of a range such as `web[1:3]` share one line, which is reported once.
  const distinct = firstOfEach(
    findings,
    ({ span, message }) => `${span.source.path} ${span.start} ${message}`,
  );
  return distinct.flatMap((finding): Foldable | [] => {
    const { path } = finding.span.source;
    const isIni = iniPaths.has(path);
    // Any finding but a secret is a version. In INI, `ini-values.ts` reports it, and knows how to quote it there.
    if (finding.code !== 'lint/plain-secret')
      return isIni ? [] : { diagnostic: asWarning(finding) };
    // `ini-values.ts` also reports a value that was meant to be encrypted.
    if (isIni && vaultStart.test(finding.span.source.text.slice(finding.span.end))) return [];
    const help = isIni
      ? `INI cannot hold an encrypted value: move it to a YAML file in \`group_vars\` or \`host_vars\`, then ${finding.help ?? ''}`
      : finding.help;
    const name = textAt(finding.span);
    const describe = (names: readonly string[]): string =>
      `${someNames(names)} ${agreeing(names, 'looks like a secret but is', 'look like secrets but are')} not encrypted`;
    // Findings with the same `fold.key` are printed as one, with the message from `describe`.
    return {
      diagnostic: { ...finding, ...(help && { help }) },
      ...(name !== '' && { fold: { key: path, name, describe } }),
    };
  });
}
