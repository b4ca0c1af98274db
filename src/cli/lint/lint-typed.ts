/** `lint` and `lint --fix` for inventories in our format. */
import type { Files } from '../../ansible/files/files.js';
import { memo } from '../../base/data/memo.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { formatLocation } from '../../base/source/position.js';
import { createFileStore, type FileStore } from '../../inventory/load/file-store.js';
import { everything } from '../../inventory/resolve/select.js';
import { validatePath, type Resolution } from '../../pipeline.js';
import type { Inventories } from '../../tools/discover/choose-inventories.js';
import { editedFiles, type EditedFiles } from '../../tools/fix/edited-files.js';
import { fixInventory, type FixRun } from '../../tools/lint/fix.js';
import { findingsWithAdopted } from '../../tools/lint/lint.js';
import type { Neighbours, ProjectRules } from '../../tools/lint/linted.js';
import {
  cutShortNote,
  lintOptionsFor,
  type RelatedInventories,
} from '../../tools/lint/neighbours.js';
import {
  openProjectRules,
  openProjectsOf,
  type PlaybookChoice,
} from '../../tools/lint/plays/open-project.js';
import { writeFixed } from '../files/write-fixed.js';
import { applyStrict, summarize, type LintReport } from './lint-report.js';

export interface TypedSettings extends PlaybookChoice {
  readonly strict: boolean;
  readonly fix: boolean;
  readonly dryRun: boolean;
  /** Absolute paths of folders with inventories that use exports or files of this one. */
  readonly consumers: readonly string[];
}

type TypedOptions = TypedSettings & { readonly project: ProjectRules };

/** Fixes are written through `system`. */
export async function lintTyped(
  system: System,
  files: Files,
  path: string,
  settings: TypedSettings,
): Promise<LintReport> {
  const project = openProjectRules(files, [path], settings);
  if (!settings.fix) return check(system, validatePath(system, path), { ...settings, project });
  const { report, edited } = planFixes(system, path, { ...settings, project });
  const failure = await write(system, edited, settings);
  return failure === undefined ? report : notFixed(report.file, failure);
}

/**
 * With `--fix`, each inventory sees the fixes of the previous ones. At the end, either all files
 * are written or none.
 */
export async function lintAllTyped(
  system: System,
  { files, store, paths, allPaths }: Inventories,
  settings: TypedSettings,
): Promise<readonly LintReport[]> {
  const peers = peersOf(store, allPaths);
  const projects = openProjectsOf(files, paths, settings);
  const settingsOf = (path: string): TypedOptions => ({ ...settings, project: projects(path) });
  if (!settings.fix)
    return paths.map((path) => check(store.system, peers.resolve(path), settingsOf(path), peers));
  let run: FixRun = { peers, edited: editedFiles(store.system) };
  const reports = paths.map((path) => {
    const { report, edited } = planFixes(run.peers.system, path, settingsOf(path), run);
    if (edited !== run.edited)
      run = { peers: peersOf(createFileStore(edited.system), allPaths), edited };
    return report;
  });
  const failure = await write(system, run.edited, settings);
  return failure === undefined ? reports : reports.map(({ file }) => notFixed(file, failure));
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
  const watched = watchVarsFiles(project);
  const findings = findingsWithAdopted(resolution, { ...options, project: watched.project });
  const removable = findings.filter(({ fix }) => fix !== undefined).length;
  const hint =
    (removable === 0 ? '' : `; --fix may remove ${removable}`) +
    describeSkipped(system, options.neighbours);
  const { valid, loaded } = resolution;
  const file = displayName(system.cwd, loaded.workspace.path);
  const diagnostics = findings.map(({ diagnostic }) => diagnostic);
  return {
    file,
    diagnostics: applyStrict(diagnostics, strict),
    describe: (left) => [`${file}: ${summarize(valid, left)}${valid ? hint : ''}`],
    varsFiles: watched.list(),
  };
}

/** Notes which variables files the rules read for the hosts of an inventory. */
function watchVarsFiles(original: ProjectRules): {
  readonly project: ProjectRules;
  readonly list: () => readonly string[];
} {
  let read: ReadonlyMap<string, unknown> | undefined;
  const openInputs: ProjectRules['openInputs'] = (resolution) => {
    const inputs = original.openInputs(resolution);
    read = inputs.hosts?.inventory.varsFiles;
    return inputs;
  };
  return { project: { ...original, openInputs }, list: () => [...(read?.keys() ?? [])] };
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
  const watched = watchVarsFiles(project);
  const {
    edited,
    done,
    resolution: { valid },
    left,
    neighbours,
  } = fixInventory(system, path, consumers, { run, project: watched.project });
  const file = displayName(system.cwd, path);
  const findings = left.map(({ diagnostic }) => diagnostic);
  const verb = dryRun ? 'would remove' : 'removed';
  const head = done.length === 0 ? 'nothing to remove; ' : `${verb} ${done.length}; remaining: `;
  const describe: LintReport['describe'] = (diagnostics) => [
    ...done.map(({ span, title }) => `${formatLocation(span)}: ${title.replace(/^Remove/, verb)}`),
    `${file}: ${valid ? head : ''}${summarize(valid, diagnostics)}${valid ? describeSkipped(system, neighbours) : ''}`,
  ];
  const diagnostics = applyStrict(findings, strict);
  const report = { file, diagnostics, describe, fixed: done.length, varsFiles: watched.list() };
  return { report, edited };
}

async function write(
  system: System,
  edited: EditedFiles,
  { dryRun }: TypedSettings,
): Promise<Diagnostic | undefined> {
  const files = edited.changed();
  return dryRun || files.length === 0 ? undefined : await writeFixed(system, files);
}

function notFixed(file: string, failure: Diagnostic): LintReport {
  return { file, diagnostics: [failure], describe: () => [`${file}: nothing removed`], fixed: 0 };
}
