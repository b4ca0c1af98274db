/**
 * `validate` for ordinary inventories: whether Ansible can read their sources and variables files.
 * Loads late: most projects with typed inventories have no such environment.
 */
import type { OpenOptions } from '../../analysis/analysis.js';
import { hasErrors } from '../../base/diagnostics/diagnostic.js';
import { counted } from '../../base/text/counted.js';
import type { Inventories } from '../../analysis/discover/choose-inventories.js';
import type { Member } from '../../analysis/discover/member.js';
import { levelUnreadSource, readConfiguredLevels } from '../../lint/settings.js';
import { resolveOrdinary } from '../inventory/with-inventory.js';
import {
  describeResult,
  openOrdinary,
  skipWithoutAnsible,
  weighFindings,
  type Opened,
} from '../several/check-ordinary.js';
import { withSeverity, type InventoryReport } from '../terminal/check-result.js';

export async function validateEnvironments(
  inventories: Inventories,
  reading: OpenOptions,
  isStrict: boolean,
): Promise<readonly InventoryReport[]> {
  const opened = await openOrdinary(inventories, reading);
  return [...opened].map(
    ([member, outcome]) =>
      skipWithoutAnsible(member, outcome) ?? validateEnvironment(member, outcome, isStrict),
  );
}

export function validateEnvironment(
  member: Member,
  opened: Opened,
  isStrict: boolean,
): InventoryReport {
  const { inventory, diagnostics: read } = resolveOrdinary(opened);
  const { unreadSources, warnings, isSound, files } = inventory;
  // A project that lets `lint` pass without a source has decided that for this check too.
  const levels = readConfiguredLevels(files.system);
  const levelled = read
    .flatMap((finding) =>
      unreadSources.includes(finding) ? levelUnreadSource(finding, levels) : finding,
    )
    .filter(({ severity }) => severity !== 'hint');
  const skippedParts = warnings.filter(({ code }) => code === 'import/skipped-part');
  const diagnostics = weighFindings(member, opened, [...levelled, ...skippedParts], isStrict);
  const counts = (['error', 'warning'] as const).map((severity) =>
    counted(withSeverity(diagnostics, severity).length, severity),
  );
  const groups = inventory.listGroups().filter(({ name }) => !/^(?:all|ungrouped)$/.test(name));
  const size = [
    counted(inventory.listHosts().length, 'host'),
    counted(groups.length, 'group'),
    ...(unreadSources.length > 0 ? [`${counted(unreadSources.length, 'source')} not read`] : []),
  ];
  const verdict = isSound
    ? `${size.join(', ')}: ${hasErrors(diagnostics) ? 'NOT valid' : 'valid'}`
    : 'NOT valid, cannot be read';
  const line = describeResult(member, opened, diagnostics, `${verdict} (${counts.join(', ')})`);
  return {
    file: member.name,
    diagnostics,
    lines: [line],
    isSkipped: opened.skipReason !== undefined,
  };
}
