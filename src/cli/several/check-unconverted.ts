/**
 * Opens the environments in Ansible's own formats among several inventories, and decides how much
 * their findings count. Beside a typed inventory, a check must not start to fail because of files that
 * nobody has named.
 * Loads late: most projects with typed inventories have no such environment.
 */
import type { Analysis, OpenOptions } from '../../ansible/analysis/analysis.js';
import { findPlaybookFolder } from '../../ansible/environments/playbook-folder.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Member } from '../../tools/discover/member.js';
import type { InventoryReport } from '../terminal/check-result.js';

export type Opened = Outcome<OpenInventory>;

/** Each start of Ansible is a process that takes up to a few hundred megabytes. */
const maxProcesses = 4;

/** Has no entry for a typed inventory. */
export async function openUnconverted(
  analysis: Analysis,
  members: readonly Member[],
  options: OpenOptions,
): Promise<ReadonlyMap<Member, Opened>> {
  const waiting = members.filter(({ path }) => path === undefined).values();
  const opened = new Map<Member, Opened>();
  const work = async (): Promise<void> => {
    for (const member of waiting) {
      const playbookDir =
        options.playbookDir ?? findPlaybookFolder(analysis.files, member.environment);
      opened.set(member, await analysis.open(member.environment, { ...options, playbookDir }));
    }
  };
  // Prompts for passwords must not overlap, and neither may scripts that were written to run alone.
  const isSerial = options.runsSources || options.vault.length > 0;
  await Promise.all(Array.from({ length: isSerial ? 1 : maxProcesses }, work));
  return opened;
}

/** Undefined unless Ansible is missing, and the check does not depend on it. */
export function skipWithoutAnsible(
  { name, isBesideTyped }: Member,
  { diagnostics }: Opened,
): InventoryReport | undefined {
  const cause = diagnostics.find(({ code }) => code === 'import/no-ansible');
  if (cause === undefined || !isBesideTyped) return undefined;
  const line = `${name}: skipped: ${cause.message}`;
  return { file: name, diagnostics: [], lines: [line], isSkipped: true };
}

/** Whether nothing that is found in an environment may change the exit code. */
export function isAdvisory({ isBesideTyped, isOptional, environment }: Member): boolean {
  return isOptional === true || (isBesideTyped && environment.origin === 'found');
}

/** Gives the findings of an environment their final severity. `isStrict` makes warnings errors. */
export function weighFindings(
  member: Member,
  { unreadSources }: OpenInventory,
  findings: readonly Diagnostic[],
  isStrict: boolean,
): readonly Diagnostic[] {
  const isUnreadSource = ({ code, span }: Diagnostic): boolean =>
    unreadSources.some((gap) => gap.code === code && gap.span.source.path === span.source.path);
  return findings.map((finding): Diagnostic => {
    if (finding.severity === 'hint') return finding;
    if (isAdvisory(member)) return { ...finding, severity: 'warning' };
    if (isStrict) return { ...finding, severity: 'error' };
    return member.isBesideTyped && isUnreadSource(finding)
      ? { ...finding, severity: 'warning' }
      : finding;
  });
}

/** The end of the summary line of an environment. */
export function explainAdvisory(member: Member, findings: readonly Diagnostic[]): string {
  return isAdvisory(member) && findings.some(({ severity }) => severity === 'warning')
    ? '; this does not fail the check, because neither -i nor ansible.cfg names it'
    : '';
}
