/**
 * `lint` for an environment that Ansible reads, and for a project without any.
 * Loads late: `lint` of a typed inventory does not need it.
 */
import { sortDiagnostics } from '../../ansible/layers/open-inventory.js';
import { findMissingSource } from '../../ansible/environments/configured-sources.js';
import type { Environment } from '../../ansible/environments/environment.js';
import type { Files } from '../../ansible/files/files.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { settings as ansibleSettings } from '../../formats/ansible-config/settings.js';
import { findTypedInventory } from '../../tools/discover/find-environment.js';
import type { FindRequest } from '../../tools/discover/find-inventory.js';
import type { Member } from '../../tools/discover/member.js';
import { lintUnconverted, lintWithoutHosts } from '../../tools/lint/lint-project.js';
import { openLintedProject, type PlaybookChoice } from '../../tools/lint/plays/open-project.js';
import { readConfiguredLevels } from '../../tools/lint/settings.js';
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
  const { value: inventory } = opened;
  const findings = listFindings(opened, member.environment.sources, settings);
  return {
    file: member.name,
    diagnostics: weighFindings(member, inventory, findings, settings.strict),
    describe: (left) => [
      `${member.name}: ${summarize(inventory.isSound, left)}${explainAdvisory(member, left)}`,
    ],
    varsFiles: [...inventory.varsFiles.keys()],
  };
}

/** The findings about all hosts of `sources`, with the diagnostics of reading them. */
export function listFindings(
  opened: Opened,
  sources: readonly string[],
  choice: PlaybookChoice,
): readonly Diagnostic[] {
  const { inventory, resolved, diagnostics: read } = resolveUnconverted(opened);
  if (!inventory.isSound) return sortDiagnostics(inventory, read);
  const project = openLintedProject(inventory.files, sources, choice);
  return sortDiagnostics(inventory, lintUnconverted(inventory, resolved, project, read));
}

/**
 * The environment of Ansible's `inventory` setting, if none of its sources exists and the project has
 * given that finding a level. Otherwise, this is the error that there is no inventory.
 */
export function findExcusedEnvironment(
  files: Files,
  request: FindRequest,
): Environment | undefined {
  const { system } = files;
  if (readConfiguredLevels(system).levelOf('import/ansible-failed') === undefined) return undefined;
  const located = findTypedInventory(system, request);
  const sources = files.config().get(ansibleSettings.DEFAULT_HOST_LIST)?.value ?? [];
  return 'cause' in located && located.cause === 'nothing-named' && findMissingSource(system)
    ? { sources, typed: [], origin: 'configured', config: undefined }
    : undefined;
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
