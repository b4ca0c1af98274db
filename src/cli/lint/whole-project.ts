/**
 * Widens `lint` from the default inventory to all environments of its project, and to its nested projects.
 * Loads late: `lint -i` does not need it.
 */
import { dirname } from 'node:path';
import type { Inventories } from '../../analysis/discover/choose-inventories.js';
import { limitRunning, markUnasked, type Member } from '../../analysis/discover/member.js';
import { listNestedProjects, type NestedProject } from '../../analysis/discover/nested-projects.js';
import { adaptTrustHelp } from '../../analysis/discover/trust-help.js';
import { findPlaybookFolder } from '../../ansible/environments/configured-sources.js';
import type { Environment } from '../../ansible/environments/environment.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { lintOrdinary, lintWithoutHosts } from '../../lint/lint-project.js';
import { resolveOrdinary } from '../inventory/with-inventory.js';
import type { CheckReport } from '../terminal/check-result.js';
import { applyStrict, distinctFindings, summarize, type LintReport } from './lint-report.js';
import { lintTyped, type TypedSettings } from './lint-typed.js';

/** Makes the default inventory as binding as it is alone, and the only one that may run. Undefined if the search has not found it. */
export function requireDefault(
  inventories: Inventories,
  { sources, typed }: Environment,
): Inventories | undefined {
  const { system } = inventories.files;
  const ofDefault = [...sources, ...typed];
  const sharesSource = ({ environment }: Member): boolean =>
    environment.sources.some((source) =>
      ofDefault.some((outer) => isWithin(system.realPath(outer), system.realPath(source))),
    );
  const marked = inventories.members.map((member) => markUnasked(member, ofDefault));
  const sharing = marked.filter(sharesSource);
  // Another `ansible.cfg` may name a source of the default inventory beside its own.
  const asked = sharing.filter(({ isUnasked }) => isUnasked !== true);
  const defaults = asked.length > 0 ? asked : sharing;
  const members = marked.map((member) =>
    defaults.includes(member) ? { ...member, isRequired: true, isBesideTyped: false } : member,
  );
  return defaults.length > 0 ? { ...inventories, members, allMembers: members } : undefined;
}

/** Makes the advice on a script or plugin fit an environment that the command has added. */
export function adviseOnUnasked(system: System, member: Member, report: LintReport): LintReport {
  if (member.isUnasked !== true) return report;
  const diagnostics = report.diagnostics.map((finding) =>
    finding.span.source.path !== '' && finding.help !== undefined
      ? { ...finding, help: adaptTrustHelp(system, member, finding.help) }
      : finding,
  );
  return { ...report, diagnostics };
}

/** `folders` are those that were searched. With `--affected`, a change that reaches no inventory reaches none of these either. */
export function findNestedProjects(
  { files, members, allMembers }: Inventories,
  folders: readonly string[],
): readonly NestedProject[] {
  if (members.length === 0 && allMembers.length > 0) return [];
  return folders.flatMap((folder) => listNestedProjects(files, folder, allMembers));
}

/** Each nested project gets a line after those of the inventories. */
export async function addNestedFindings(
  report: CheckReport,
  {
    inventories,
    nested,
  }: { readonly inventories: Inventories; readonly nested: readonly NestedProject[] },
  settings: TypedSettings,
): Promise<CheckReport> {
  if (nested.length === 0) return report;
  const reports = [report];
  for (const project of nested)
    reports.push(await lintNestedProject(inventories, project, settings));
  return {
    ...report,
    diagnostics: distinctFindings(reports.flatMap(({ diagnostics }) => diagnostics)),
    lines: reports.flatMap(({ lines }) => lines),
  };
}

/** Has only the findings in the project's folder. The other files are linted with their own settings. */
async function lintNestedProject(
  inventories: Inventories,
  { config, members }: NestedProject,
  general: TypedSettings,
): Promise<CheckReport> {
  const files = inventories.files.withConfig(config);
  const folder = dirname(config);
  const settings = { ...general, shownFolder: folder };
  const ofMembers: (readonly Diagnostic[])[] = [];
  for (const member of members) {
    const reading = limitRunning(member, settings.reading);
    const findings = await lintBorrowed(inventories, member, { ...settings, reading });
    if (findings !== undefined) ofMembers.push(findings);
  }
  const all = ofMembers.length > 0 ? ofMembers.flat() : lintWithoutHosts(files, folder, settings);
  const inFolder = distinctFindings(all.filter(({ span }) => isWithin(folder, span.source.path)));
  const diagnostics = applyStrict(inFolder, settings.strict);
  const name = displayName(files.system, folder);
  return { diagnostics, lines: [`the project in ${name}: ${summarize(true, diagnostics)}`] };
}

/** Undefined if the inventory cannot be read, which its own report says. */
async function lintBorrowed(
  { analysis, files }: Inventories,
  { path, environment }: Member,
  settings: TypedSettings,
): Promise<readonly Diagnostic[] | undefined> {
  if (path !== undefined) {
    const configured = files.withConfig(environment.config);
    return (await lintTyped(files.system, configured, path, { ...settings, environment }))
      .diagnostics;
  }
  const playbookDir = settings.reading.playbookDir ?? findPlaybookFolder(files, environment);
  const opened = await analysis.open(environment, { ...settings.reading, playbookDir });
  if (!opened.value.isSound) return undefined;
  return lintOrdinary(resolveOrdinary(opened), environment.sources, settings);
}
