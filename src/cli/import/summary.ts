/** The summary that `import` prints at the end: its result, and the commands to run next. */
import type { ImportResult } from '../../import/import.js';
import { countOmissions } from '../../import/omission.js';
import { counted } from '../../text/counted.js';
import { commandFor } from '../../text/own-command.js';
import { fileWord, shellWord } from '../../text/shell-word.js';
import { escapeControls } from '../../text/terminal.js';
import type { ImportOptions } from './request.js';

/** Returns one line for the result, one for encrypted values and one for omissions. */
export function summaryOf(
  { output, check, report }: ImportOptions,
  result: ImportResult,
): readonly string[] {
  const { inventory, isEqual, hosts, tags, encrypted, diagnostics } = result;
  const name = escapeControls(output ?? '');
  const counts = `${counted(hosts, 'host')}, ${counted(tags, 'tag')}`;
  const verdict = isEqual
    ? 'verified: every host and group matches the sources'
    : 'NOT verified: the result differs from the sources';
  if (check) {
    if (isEqual) return [`${name}: ${counts}; ${verdict}`];
    const differences = diagnostics.filter(({ code }) => code === 'import/mismatch').length;
    return [
      differences === 0
        ? `cannot compare ${name} with the sources`
        : `${counted(differences, 'difference')} between ${name} and the sources`,
    ];
  }
  if (inventory === undefined) return ['nothing written'];
  const { size } = inventory.included;
  const files = size === 0 ? name : `${name} and ${counted(size, 'included file')}`;
  const omitted = countOmissions(result.omissions);
  return [
    `${output === undefined ? '' : `wrote ${files}: `}${counts}; ${verdict}`,
    ...(encrypted === 0
      ? []
      : [`encrypted again as inline vault text: ${counted(encrypted, 'string')}`]),
    ...(omitted === ''
      ? []
      : [
          `not imported: ${omitted}${report === undefined ? ' (for a list, use --report FILE)' : ''}`,
        ]),
  ];
}

/**
 * Returns the shell commands to run next, each with a comment above it. Empty unless a verified
 * inventory was written.
 */
export function nextSteps(
  options: ImportOptions,
  { inventory, plan, isEqual }: ImportResult,
): readonly string[] {
  const { output, json, playbookDir } = options;
  if (output === undefined || inventory === undefined || !isEqual) return [];
  const command = commandFor(output);
  const host = plan?.hosts[0]?.name;
  const playbookFlag = playbookDir === undefined ? [] : ['--playbook-dir', fileWord(playbookDir)];
  const sourceFlags = [
    ...options.sources.flatMap((source) => ['-i', fileWord(source)]),
    ...(json === undefined ? [] : ['--json', fileWord(json)]),
    ...playbookFlag,
    ...options.vault.map(shellWord),
    ...(options.renameVariables ? ['--rename-variables'] : []),
    ...(options.force ? ['--force'] : []),
  ];
  return [
    ...(host === undefined
      ? ['# check the new file', command('validate')]
      : ['# see where the values of a host come from', command(`explain ${shellWord(host)}`)]),
    "# check Ansible's settings, and find old variables files that still apply",
    command(['doctor', ...playbookFlag].join(' ')),
    '# in CI, until you remove the sources: report drift',
    `inventory-script import --check ${sourceFlags.join(' ')} -o ${fileWord(output)}`,
  ];
}
