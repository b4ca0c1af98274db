/**
 * `lint`: reports unused, redundant and questionable configuration in a valid inventory, and the errors
 * of an invalid one. The output is like that of `validate`: diagnostics on standard error, one
 * summary line on standard output. `--fix` also lists what was removed.
 * Loads late: only `lint` needs it.
 */
import { isAbsolute } from 'node:path';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { editedFiles, type EditedFiles } from '../../tools/fix/edited-files.js';
import { fixInventory, type FixRun } from '../../tools/lint/fix.js';
import type { Neighbours, ProjectRules } from '../../tools/lint/linted.js';
import {
  lintOptionsFor,
  type RelatedInventories,
  cutShortNote,
} from '../../tools/lint/neighbours.js';
import { findingsWithAdopted } from '../../tools/lint/lint.js';
import { createFileStore, type FileStore } from '../../inventory/load/file-store.js';
import { inReadingOrder, validatePath, type Resolution } from '../../pipeline.js';
import { everything } from '../../inventory/resolve/select.js';
import type { System } from '../../base/platform/system.js';
import { counted } from '../../base/text/counted.js';
import { displayName } from '../../base/source/display-name.js';
import { memo } from '../../base/data/memo.js';
import { formatLocation } from '../../base/source/position.js';
import type { CommandRequest } from '../arguments/context.js';
import { writeFixed } from '../files/write-fixed.js';
import { locateInventory } from '../inventory/locate.js';
import { chooseInventories } from '../several/choose-inventories.js';
import type { Targets } from '../../tools/discover/targets.js';
import {
  checkResult,
  combineReports,
  withSeverity,
  type CheckReport,
  type InventoryReport,
} from '../terminal/check-result.js';
import type { CommandResult } from '../terminal/output.js';
import type { UnconvertedRequest } from '../../ansible/unconverted/ask-ansible.js';
import { lintUnconverted } from '../../tools/lint/lint-project.js';
import { loadUnconverted } from '../../ansible/unconverted/load-unconverted.js';
import { resolveUnconverted } from '../inventory/with-inventory.js';
import {
  type PlaybookChoice,
  openProjectRules,
  openLintedProject,
  openProjectsOf,
} from '../../tools/lint/plays/open-project.js';
import { mostSeriousFirst } from '../../tools/lint/seriousness.js';
import { openFiles } from '../../ansible/files/files.js';

/** The request of `lint`. */
export interface LintRequest extends CommandRequest {
  readonly strict: boolean;
  readonly format: 'text' | 'json' | 'sarif' | 'github';
}

/** The options of `lint` in addition to the inventory. */
export interface LintOptions extends PlaybookChoice {
  /** Undefined for a single inventory. */
  readonly targets: Targets | undefined;
  readonly fix: boolean;
  readonly dryRun: boolean;
  /** Absolute paths of folders with inventories that use exports or files of this one. */
  readonly consumers: readonly string[];
}

/** The maximum number of findings printed in one run. */
const maxDiagnostics = 1000;

type LintRunOptions = LintRequest & LintOptions;

type TypedOptions = LintRunOptions & { readonly project: ProjectRules };

interface LintReport extends InventoryReport {
  /** `fixed` is undefined without `--fix`. */
  readonly fields: { readonly fixed: number | undefined };
}

export async function runLint(
  system: System,
  request: LintRequest,
  options: LintOptions,
): Promise<CommandResult> {
  const settings = { ...request, ...options };
  const { targets } = options;
  const report =
    targets === undefined || request.unconverted !== undefined
      ? await lintOne(system, settings)
      : await lintSeveral(system, targets, settings);
  const sorted = mostSeriousFirst(report.diagnostics);
  const fields = { hints: withSeverity(report.diagnostics, 'hint').length, ...report.fields };
  return checkResult(
    system,
    { ...request, maxDiagnostics },
    { ...report, diagnostics: sorted, fields },
  );
}

async function lintOne(system: System, settings: LintRunOptions): Promise<CheckReport> {
  if (settings.unconverted !== undefined)
    return await lintSources(system, settings.unconverted, settings);
  const located = locateInventory(system, settings);
  if (!located.ok) return { diagnostics: [located.error], lines: ['no inventory'] };
  const path = located.value;
  const project = openProjectRules(openFiles(system), [path], settings);
  if (!settings.fix) return check(system, validatePath(system, path), { ...settings, project });
  const { report, edited } = planFixes(system, path, { ...settings, project });
  const failure = await write(system, edited, settings);
  return failure === undefined ? report : notFixed(report.file, failure);
}

async function lintSources(
  system: System,
  request: UnconvertedRequest,
  settings: LintRunOptions,
): Promise<CheckReport> {
  const files = openFiles(system);
  const {
    inventory,
    loaded,
    resolved,
    diagnostics: read,
  } = resolveUnconverted(await loadUnconverted(files, request));
  const valid = inventory.isSound;
  const findings = inReadingOrder(
    loaded,
    valid
      ? lintUnconverted(
          inventory,
          resolved,
          openLintedProject(files, request.sources, settings),
          read,
        )
      : read,
  );
  const diagnostics = settings.strict ? findings.map(asStrict) : findings;
  const names = request.sources.map((source) =>
    isAbsolute(source) ? displayName(system.cwd, source) : source,
  );
  return { diagnostics, lines: [`${names.join(', ')}: ${summary(valid, diagnostics)}`] };
}

/**
 * With `--fix`, each inventory sees the fixes of the previous ones. At the end, either all files
 * are written or none.
 */
async function lintSeveral(
  system: System,
  targets: Targets,
  settings: LintRunOptions,
): Promise<CheckReport> {
  const inventories = await chooseInventories(system, targets);
  const { store, paths, allPaths } = inventories;
  const peers = peersOf(store, allPaths);
  const projects = openProjectsOf(inventories.files, paths, settings);
  const settingsOf = (path: string): TypedOptions => ({ ...settings, project: projects(path) });
  if (!settings.fix)
    return combineReports(
      inventories,
      paths.map((path) => check(store.system, peers.resolve(path), settingsOf(path), peers)),
    );
  let run: FixRun = { peers, edited: editedFiles(store.system) };
  const reports = paths.map((path) => {
    const { report, edited } = planFixes(run.peers.system, path, settingsOf(path), run);
    if (edited !== run.edited)
      run = { peers: peersOf(createFileStore(edited.system), allPaths), edited };
    return report;
  });
  const failure = await write(system, run.edited, settings);
  const outcomes =
    failure === undefined ? reports : reports.map(({ file }) => notFixed(file, failure));
  const combined = combineReports(inventories, outcomes);
  const fixed = outcomes.reduce((sum, { fields }) => sum + (fields.fixed ?? 0), 0);
  return { ...combined, fields: { fixed, ...combined.fields } };
}

function peersOf(store: FileStore, paths: readonly string[]): RelatedInventories {
  const resolutions = new Map<string, Resolution>();
  return {
    paths,
    system: store.system,
    resolve: (path) =>
      memo(resolutions, path, () => validatePath(store.system, path, everything, { store })),
  };
}

function check(
  system: System,
  resolution: Resolution,
  { consumers, strict, project }: TypedOptions,
  peers?: RelatedInventories,
): LintReport {
  const options = lintOptionsFor(system, resolution, consumers, peers);
  const findings = findingsWithAdopted(resolution, { ...options, project });
  const removable = findings.filter(({ fix }) => fix !== undefined).length;
  const hint =
    (removable === 0 ? '' : `; --fix may remove ${removable}`) +
    describeSkipped(system, options.neighbours);
  const { valid, loaded } = resolution;
  const file = displayName(system.cwd, loaded.workspace.path);
  const diagnostics = findings.map(({ diagnostic }) =>
    strict ? asStrict(diagnostic) : diagnostic,
  );
  const line = `${file}: ${summary(valid, diagnostics)}${valid ? hint : ''}`;
  return { file, diagnostics, lines: [line], fields: { fixed: undefined } };
}

/** Says why parts of the inventory were not judged; empty if all were. */
function describeSkipped(system: System, { broken, isCutShort = false }: Neighbours): string {
  const names = broken.map((path) => displayName(system.cwd, path)).join(', ');
  return (
    (names === '' ? '' : `; skipped anything that ${names} may use, because it has errors`) +
    (isCutShort ? `; ${cutShortNote}` : '')
  );
}

/** Computes the fixed files, and the report to print once they are written. */
function planFixes(
  system: System,
  path: string,
  { consumers, strict, dryRun, project }: TypedOptions,
  run?: FixRun,
): { readonly report: LintReport; readonly edited: EditedFiles } {
  const {
    edited,
    done,
    resolution: { valid },
    left,
    neighbours,
  } = fixInventory(system, path, consumers, { run, project });
  const file = displayName(system.cwd, path);
  const diagnostics = left.map(({ diagnostic }) => (strict ? asStrict(diagnostic) : diagnostic));
  const verb = dryRun ? 'would remove' : 'removed';
  const head = done.length === 0 ? 'nothing to remove; ' : `${verb} ${done.length}; remaining: `;
  const lines = [
    ...done.map(({ span, title }) => `${formatLocation(span)}: ${title.replace(/^Remove/, verb)}`),
    `${file}: ${valid ? head : ''}${summary(valid, diagnostics)}${valid ? describeSkipped(system, neighbours) : ''}`,
  ];
  return { report: { file, diagnostics, lines, fields: { fixed: done.length } }, edited };
}

async function write(
  system: System,
  edited: EditedFiles,
  { dryRun }: LintRunOptions,
): Promise<Diagnostic | undefined> {
  const files = edited.changed();
  return dryRun || files.length === 0 ? undefined : await writeFixed(system, files);
}

function notFixed(file: string, failure: Diagnostic): LintReport {
  return {
    file,
    diagnostics: [failure],
    lines: [`${file}: nothing removed`],
    fields: { fixed: 0 },
  };
}

function summary(valid: boolean, diagnostics: readonly Diagnostic[]): string {
  const count = (severity: Diagnostic['severity']): number =>
    diagnostics.filter((diagnostic) => diagnostic.severity === severity).length;
  const parts = (['error', 'warning', 'hint'] as const).flatMap((severity) =>
    count(severity) === 0 ? [] : [counted(count(severity), severity)],
  );
  if (!valid) return `${parts.join(', ')}; fix the errors before linting`;
  return parts.length === 0 ? 'no findings' : parts.join(', ');
}

/** Hints stay hints; to fail on one, set its level in `ansible.lint`. */
function asStrict(diagnostic: Diagnostic): Diagnostic {
  return diagnostic.severity === 'warning' ? { ...diagnostic, severity: 'error' } : diagnostic;
}
