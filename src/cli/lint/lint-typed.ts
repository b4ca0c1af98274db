/** `lint` and `lint --fix` for typed inventories. */
import type { OpenOptions } from '../../analysis/analysis.js';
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
import { validatePath, type Resolution } from '../../inventory/pipeline.js';
import type { Inventories } from '../../analysis/discover/choose-inventories.js';
import { limitRunning } from '../../analysis/discover/member.js';
import { editedFiles, type EditedFiles } from '../../inventory/fix/edited-files.js';
import { adaptRules } from '../../lint/adapt-rules.js';
import { fixInventory, type Fixed } from '../../lint/fix.js';
import { findingsWithAdopted, withAllWarnings } from '../../lint/lint.js';
import type { Neighbours, ProjectRules } from '../../lint/linted.js';
import { cutShortNote, lintOptionsFor, type RelatedInventories } from '../../lint/neighbours.js';
import {
  openProjectRules,
  openProjectsOf,
  type PlaybookChoice,
} from '../../lint/plays/open-project.js';
import { acceptUnreadSources } from './lint-without-hosts.js';
import { mergeOtherSources } from '../../lint/other-sources.js';
import { readConfiguredLevels } from '../../lint/settings.js';
import { writeFixed } from '../files/write-fixed.js';
import { applyStrict, summarize, type LintReport } from './lint-report.js';

export interface TypedSettings extends PlaybookChoice {
  /** True for `--without-hosts`. */
  readonly acceptsNoHosts: boolean;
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
  const [report] = await lintMembers(system, { system }, [{ path, open: () => options }], settings);
  if (report === undefined) throw new Error('an inventory has no report');
  return report;
}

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
  return await lintMembers(system, { system: store.system, peers }, members, settings);
}

interface TypedMember {
  readonly path: string;
  readonly open: () => TypedOptions;
}

/** The files before or after some fixes. `peers` is set if several inventories are linted. */
interface Version {
  readonly system: System;
  readonly peers?: RelatedInventories | undefined;
}

/**
 * With `--fix`, each inventory sees the fixes of the previous ones, and the result is then linted as without
 * the flag. At the end, either all files are written to `disk` or none.
 */
async function lintMembers(
  disk: System,
  original: Version,
  members: readonly TypedMember[],
  settings: TypedSettings,
): Promise<readonly LintReport[]> {
  let version = original;
  let edited = editedFiles(original.system);
  const removals = new Map<string, Fixed['done']>();
  for (const { path, open } of settings.fix ? members : []) {
    const { system, peers } = version;
    const run = peers && { peers, edited };
    const fixed = fixInventory(system, path, settings.consumers, { run, project: open().project });
    removals.set(path, fixed.done);
    if (fixed.done.length === 0) continue;
    edited = fixed.edited;
    version = {
      system: edited.system,
      peers: peers && peersOf(createFileStore(edited.system), peers.paths),
    };
  }
  const reports: LintReport[] = [];
  for (const { path, open } of members)
    reports.push(await check(version, path, open(), removals.get(path)));
  const failure = await write(disk, edited, settings);
  return failure === undefined ? reports : reports.map(({ file }) => notFixed(file, failure));
}

/** Each is read with its own `ansible.cfg`, but the levels are those of the working directory. */
function listTypedMembers(
  { files: general, members }: Inventories,
  settings: TypedSettings,
): readonly TypedMember[] {
  const typed = members.flatMap((member) => {
    const { path, environment } = member;
    const reading = limitRunning(member, settings.reading);
    const { config } = environment;
    const isGeneral = config === undefined || config === general.config().file?.path;
    return path
      ? { path, environment, reading, files: isGeneral ? general : general.withConfig(config) }
      : [];
  });
  const alike = groupedBy(typed, ({ files }) => files);
  const projects = oncePerObject((files: Files) =>
    openProjectsOf(files, alike.get(files)?.map(({ path }) => path) ?? [], settings),
  );
  const levels = once(() => readConfiguredLevels(general.system));
  return typed.map(({ path, environment, reading, files }) => ({
    path,
    open: () => ({
      ...settings,
      environment,
      reading,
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

/** `removed` is undefined without `--fix`. */
async function check(
  { system, peers }: Version,
  path: string,
  { consumers, strict, dryRun, project, files, environment, reading, acceptsNoHosts }: TypedOptions,
  removed: Fixed['done'] | undefined,
): Promise<LintReport> {
  const resolution = peers?.resolve(path) ?? validatePath(system, path);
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
    (removable === 0 || removed ? '' : `; --fix may remove ${removable}`) +
    describeSkipped(system, options.neighbours);
  const file = displayName(system, loaded.workspace.path);
  const name = [
    file,
    ...(others?.merged?.merged?.sourceFiles ?? []).map((source) => source.name),
  ].join(', ');
  const gaps = others?.gaps ?? [];
  const diagnostics = [
    ...withAllWarnings(findings, resolution, project.levels),
    ...(environment && acceptsNoHosts ? acceptUnreadSources(system, environment, gaps) : gaps),
  ];
  const verb = dryRun ? 'would remove' : 'removed';
  const head = removed?.length ? `${verb} ${removed.length}; remaining: ` : 'nothing to remove; ';
  return {
    file,
    diagnostics: applyStrict(diagnostics, strict),
    describe: (left) => [
      ...(removed ?? []).map(
        ({ span, title }) => `${formatLocation(span)}: ${title.replace(/^Remove/, verb)}`,
      ),
      `${name}: ${valid && removed ? head : ''}${summarize(valid, left)}${valid ? hint : ''}`,
    ],
    ...(removed && { fixed: removed.length }),
    varsFiles: adapted.list(),
  };
}

/** Says why parts of the inventory were not judged; empty if all were. */
function describeSkipped(system: System, { broken, isCutShort = false }: Neighbours): string {
  const names = broken.map((path) => displayName(system, path)).join(', ');
  return (
    (names === '' ? '' : `; skipped anything that ${names} may use, because it has errors`) +
    (isCutShort ? `; ${cutShortNote}` : '')
  );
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
