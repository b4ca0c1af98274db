/** `lint` and `lint --fix` for typed inventories. */
import type { OpenOptions } from '../../ansible/analysis/analysis.js';
import { isMixed, type Environment } from '../../ansible/environments/environment.js';
import type { Decrypter, Files } from '../../ansible/files/files.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { formatLocation } from '../../base/source/position.js';
import { createFileStore, type FileStore } from '../../inventory/load/file-store.js';
import { everything } from '../../inventory/resolve/select.js';
import { validatePath, type Resolution } from '../../pipeline.js';
import type { Inventories } from '../../tools/discover/choose-inventories.js';
import { editedFiles, type EditedFiles } from '../../tools/fix/edited-files.js';
import { adaptRules } from '../../tools/lint/adapt-rules.js';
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
import { mergeOtherSources } from '../../tools/lint/other-sources.js';
import { readConfiguredLevels } from '../../tools/lint/settings.js';
import { writeFixed } from '../files/write-fixed.js';
import { applyStrict, summarize, type LintReport } from './lint-report.js';

export interface TypedSettings extends PlaybookChoice {
  readonly strict: boolean;
  readonly fix: boolean;
  readonly dryRun: boolean;
  /** How Ansible reads the sources in its own formats. */
  readonly reading: OpenOptions;
  /** Absolute paths of folders with inventories that use exports or files of this one. */
  readonly consumers: readonly string[];
  /** Undefined unless the command line names a vault password. */
  readonly keyring: Decrypter | undefined;
}

interface TypedOptions extends TypedSettings {
  readonly project: ProjectRules;
  /** With the settings of the environment. */
  readonly files: Files;
  readonly environment?: Environment | undefined;
}

/** Fixes are written through `system`. */
export async function lintTyped(
  system: System,
  files: Files,
  path: string,
  settings: TypedSettings & Pick<TypedOptions, 'environment'>,
): Promise<LintReport> {
  const options = { ...settings, files, project: openProjectRules(files, [path], settings) };
  if (settings.keyring) await options.project.decrypt(validatePath(system, path), settings.keyring);
  if (!settings.fix) return await check(system, validatePath(system, path), options);
  const { report, edited } = planFixes(system, path, options);
  const failure = await write(system, edited, settings);
  return failure === undefined ? report : notFixed(report.file, failure);
}

/**
 * With `--fix`, each inventory sees the fixes of the previous ones. At the end, either all files
 * are written or none.
 */
export async function lintAllTyped(
  system: System,
  inventories: Inventories,
  settings: TypedSettings,
): Promise<readonly LintReport[]> {
  const { store, allPaths } = inventories;
  const peers = peersOf(store, allPaths);
  const members = listTypedMembers(inventories, settings);
  if (settings.keyring)
    for (const { path, open } of members)
      await open().project.decrypt(peers.resolve(path), settings.keyring);
  if (!settings.fix) {
    const checked: LintReport[] = [];
    for (const { path, open } of members)
      checked.push(await check(store.system, peers.resolve(path), open(), peers));
    return checked;
  }
  let run: FixRun = { peers, edited: editedFiles(store.system) };
  const reports = members.map(({ path, open }) => {
    const { report, edited } = planFixes(run.peers.system, path, open(), run);
    if (edited !== run.edited)
      run = { peers: peersOf(createFileStore(edited.system), allPaths), edited };
    return report;
  });
  const failure = await write(system, run.edited, settings);
  return failure === undefined ? reports : reports.map(({ file }) => notFixed(file, failure));
}

/** Each is read with its own `ansible.cfg`, but the levels are those of the working directory. */
function listTypedMembers(
  { files: general, members }: Inventories,
  settings: TypedSettings,
): readonly { readonly path: string; readonly open: () => TypedOptions }[] {
  const typed = members.flatMap(({ path, environment }) => {
    const { config } = environment;
    const isGeneral = config === undefined || config === general.config().file?.path;
    return path
      ? { path, environment, files: isGeneral ? general : general.withConfig(config) }
      : [];
  });
  const alike = groupedBy(typed, ({ files }) => files);
  const projects = oncePerObject((files: Files) =>
    openProjectsOf(files, alike.get(files)?.map(({ path }) => path) ?? [], settings),
  );
  const levels = once(() => readConfiguredLevels(general.system));
  return typed.map(({ path, environment, files }) => ({
    path,
    open: () => ({
      ...settings,
      environment,
      files,
      project: { ...projects(files)(path), levels: levels() },
    }),
  }));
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

async function check(
  system: System,
  resolution: Resolution,
  { consumers, strict, project, files, environment, reading }: TypedOptions,
  peers?: RelatedInventories,
): Promise<LintReport> {
  const { valid, loaded } = resolution;
  const others =
    valid && environment && isMixed(environment)
      ? await mergeOtherSources(files, resolution, environment, reading)
      : undefined;
  const options = lintOptionsFor(system, resolution, consumers, peers);
  const adapted = adaptRules(project, others);
  const findings = findingsWithAdopted(resolution, { ...options, project: adapted.project });
  const removable = findings.filter(({ fix }) => fix !== undefined).length;
  const hint =
    (removable === 0 ? '' : `; --fix may remove ${removable}`) +
    describeSkipped(system, options.neighbours);
  const file = displayName(system.cwd, loaded.workspace.path);
  const name = [
    file,
    ...(others?.merged?.merged?.sourceFiles ?? []).map((source) => source.name),
  ].join(', ');
  const diagnostics = [...findings.map(({ diagnostic }) => diagnostic), ...(others?.gaps ?? [])];
  return {
    file,
    diagnostics: applyStrict(diagnostics, strict),
    describe: (left) => [`${name}: ${summarize(valid, left)}${valid ? hint : ''}`],
    varsFiles: adapted.list(),
  };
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
  const adapted = adaptRules(project);
  const {
    edited,
    done,
    resolution: { valid },
    left,
    neighbours,
  } = fixInventory(system, path, consumers, { run, project: adapted.project });
  const file = displayName(system.cwd, path);
  const findings = left.map(({ diagnostic }) => diagnostic);
  const verb = dryRun ? 'would remove' : 'removed';
  const head = done.length === 0 ? 'nothing to remove; ' : `${verb} ${done.length}; remaining: `;
  const describe: LintReport['describe'] = (diagnostics) => [
    ...done.map(({ span, title }) => `${formatLocation(span)}: ${title.replace(/^Remove/, verb)}`),
    `${file}: ${valid ? head : ''}${summarize(valid, diagnostics)}${valid ? describeSkipped(system, neighbours) : ''}`,
  ];
  const diagnostics = applyStrict(findings, strict);
  const report = { file, diagnostics, describe, fixed: done.length, varsFiles: adapted.list() };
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
