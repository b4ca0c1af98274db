/**
 * Opens the ordinary ones among several inventories, and decides how much their findings count.
 * Loads late: most projects with typed inventories have no such environment.
 */
import type { OpenOptions } from '../../analysis/analysis.js';
import { findPlaybookFolder } from '../../ansible/environments/configured-sources.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Inventories } from '../../analysis/discover/choose-inventories.js';
import { limitRunning, type Member } from '../../analysis/discover/member.js';
import {
  canReadNamed,
  findSkipReason,
  isAlwaysSkippable,
  wasRead,
} from '../../analysis/discover/skip-unread.js';
import type { InventoryReport } from '../terminal/check-result.js';

export interface Opened extends Outcome<OpenInventory> {
  /** Set if it is encrypted or dynamic, wholly or in part, and that does not fail the check. */
  readonly skipReason?: string;
}

/** Each start of Ansible is a process that takes up to a few hundred megabytes. */
const maxProcesses = 4;

/** Has no entry for a typed inventory. */
export async function openOrdinary(
  { analysis, members, allMembers }: Inventories,
  options: OpenOptions,
): Promise<ReadonlyMap<Member, Opened>> {
  const waiting = members.filter(({ path }) => path === undefined).values();
  const opened = new Map<Member, Opened>();
  const open = (member: Member): Promise<Opened> => {
    const { environment } = member;
    const playbookDir = options.playbookDir ?? findPlaybookFolder(analysis.files, environment);
    return analysis.open(environment, { ...limitRunning(member, options), playbookDir });
  };
  const work = async (): Promise<void> => {
    for (const member of waiting) opened.set(member, await open(member));
  };
  // Prompts for passwords must not overlap, and neither may scripts that were written to run alone.
  const isSerial = options.runsSources || options.vault.length > 0;
  await Promise.all(Array.from({ length: isSerial ? 1 : maxProcesses }, work));
  const skipped = [...opened].flatMap(([member, { value, diagnostics }]) => {
    const skipReason = findSkipReason(member, [...value.unreadSources, ...diagnostics]);
    return skipReason === undefined ? [] : [[member, { value, diagnostics, skipReason }] as const];
  });
  const maySkip =
    skipped.length > 0 &&
    (await canReadNamed(
      allMembers.map((member) => ({ member })),
      async ({ member }) => (opened.get(member) ?? (await open(member))).value,
    ));
  return new Map([
    ...opened,
    ...skipped.filter(([member]) => maySkip || isAlwaysSkippable(member)),
  ]);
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

/** Whether the findings about an environment are only warnings. */
export function isAdvisory(member: Member, opened: Opened): boolean {
  return isWhollySkipped(opened) || member.isOptional === true;
}

export function isWhollySkipped({ value, skipReason }: Opened): boolean {
  return skipReason !== undefined && !wasRead(value);
}

/** Gives the findings of an environment their final severity. `isStrict` makes warnings errors. */
export function weighFindings(
  member: Member,
  opened: Opened,
  findings: readonly Diagnostic[],
  isStrict: boolean,
): readonly Diagnostic[] {
  const { unreadSources, isSound } = opened.value;
  const isUnreadSource = ({ code, span }: Diagnostic): boolean =>
    unreadSources.some((gap) => gap.code === code && gap.span.source.path === span.source.path);
  const counted =
    opened.skipReason === undefined
      ? findings
      : findings.filter((finding) => isSound && !isUnreadSource(finding));
  return counted.map((finding): Diagnostic => {
    if (finding.severity === 'hint') return finding;
    // Ansible cannot read a broken variables file, whatever hosts the sources have.
    if (finding.code === 'ansible/unread-vars-file' && finding.severity === 'error') return finding;
    if (isAdvisory(member, opened)) return { ...finding, severity: 'warning' };
    if (isStrict) return { ...finding, severity: 'error' };
    return member.isBesideTyped && isUnreadSource(finding)
      ? { ...finding, severity: 'warning' }
      : finding;
  });
}

/** The line of an environment. `summary` says what was found in it. */
export function describeResult(
  member: Member,
  opened: Opened,
  findings: readonly Diagnostic[],
  summary: string,
): string {
  const { name } = member;
  const { skipReason } = opened;
  if (skipReason !== undefined)
    return isWhollySkipped(opened)
      ? `${name}: skipped: ${skipReason}`
      : `${name}: ${summary}; skipped in part: ${skipReason}`;
  return isAdvisory(member, opened) && findings.some(({ severity }) => severity === 'warning')
    ? `${name}: ${summary}; this does not fail the check, because neither -i nor ansible.cfg names it`
    : `${name}: ${summary}`;
}
