/**
 * `lint` for an environment that Ansible reads, and for a project without any.
 * Loads late: `lint` of a typed inventory does not need it.
 */
import type { Files } from '../../ansible/files/files.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { inReadingOrder } from '../../pipeline.js';
import type { Member } from '../../tools/discover/member.js';
import { lintUnconverted, lintWithoutHosts } from '../../tools/lint/lint-project.js';
import { openLintedProject, type PlaybookChoice } from '../../tools/lint/plays/open-project.js';
import { resolveUnconverted } from '../inventory/with-inventory.js';
import {
  explainAdvisory,
  skipWithoutAnsible,
  weighFindings,
  type Opened,
} from '../several/check-unconverted.js';
import type { CheckReport } from '../terminal/check-result.js';
import { applyStrict, summarize, type LintReport } from './lint-report.js';

interface Settings extends PlaybookChoice {
  readonly strict: boolean;
}

export function lintEnvironment(member: Member, opened: Opened, settings: Settings): LintReport {
  const skipped = skipWithoutAnsible(member, opened);
  if (skipped !== undefined) return { ...skipped, describe: () => skipped.lines };
  const { inventory, loaded, resolved, diagnostics: read } = resolveUnconverted(opened);
  const { files, isSound } = inventory;
  const lint = (): readonly Diagnostic[] => {
    const project = openLintedProject(files, member.environment.sources, settings);
    return lintUnconverted(inventory, resolved, project, read);
  };
  const findings = inReadingOrder(loaded, isSound ? lint() : read);
  return {
    file: member.name,
    diagnostics: weighFindings(member, inventory, findings, settings.strict),
    describe: (left) => [
      `${member.name}: ${summarize(isSound, left)}${explainAdvisory(member, left)}`,
    ],
    varsFiles: [...inventory.varsFiles.keys()],
  };
}

/** Adds what the rules that need no hosts find in `folders` to a report that there is no inventory. */
export function addFindingsWithoutHosts(
  files: Files,
  folders: readonly string[],
  report: CheckReport,
  settings: Settings,
): CheckReport {
  const findings = applyStrict(
    folders.flatMap((folder) => lintWithoutHosts(files, folder, settings)),
    settings.strict,
  );
  if (findings.length === 0) return report;
  return {
    ...report,
    diagnostics: [...report.diagnostics, ...findings],
    lines: [...report.lines, `the rules that need no hosts found ${summarize(true, findings)}`],
  };
}
