/**
 * Compares the old and the new side of one inventory, such as `hosts.ini` in `HEAD` and in the working tree. It loads
 * both sides, compares their hosts and variables, and then the plays, tasks and files of their projects. Last it adds
 * the *doubts*, the remarks on what could not be checked. The result holds secrets, and nothing here prints it.
 */
import { basename } from 'node:path';
import {
  listMissingValues,
  isOfEncryptedFile,
} from '../../analysis/answer-model/missing-values.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { ok, type Result } from '../../base/data/result.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { GitFailure } from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import { isNowhere } from '../../base/source/source.js';
import { anyHost } from '../../base/text/stand-in-names.js';
import type { FileCoverage } from './account-for-change.js';
import { listLockedFiles } from '../account/locked-files.js';
import { compareLoneInventory } from '../account/lone-inventory.js';
import { mapBoth, type Both } from '../model/both.js';
import { compareInventories } from './compare.js';
import type { DiffPlayOptions } from './compare-playbooks.js';
import { doubtUncompared, toComparison, type Comparison, type Doubt } from '../model/comparison.js';
import { findUses } from '../inventory/consumers.js';
import { openLoadedSides } from '../plays/open-sides.js';
import type { PlaySide } from '../plays/play-side.js';
import { addUntrackedFiles } from '../plays/untracked-files.js';
import { checkExtraFiles } from '../sides/extra-files.js';
import {
  distinctWarnings,
  listLeftOut,
  listPrivate,
  loadSides,
  type SideOutcome,
} from '../sides/load-sides.js';
import { filesOfOrigins, type Origins } from '../sides/side-environments.js';
import { systemOf, hasUnreadSources, type LoadOptions } from '../sides/side.js';
import { foldStandIns } from '../stand-ins/fold-hosts.js';
import { loadWithStandIns, type StandInSettings } from '../stand-ins/load-with-stand-ins.js';
import type { Machine } from '../sides/snapshots.js';
import { judgeRepair } from './judge-repair.js';
import { listNewMistakes } from '../failures/new-mistakes.js';
import { compareProjects, type ProjectFindings, type ProjectSettings } from './compare-projects.js';

export interface CompareSettings extends LoadOptions, StandInSettings, ProjectSettings {
  /** Folders of inventories that may use the exports; undefined if not requested. */
  readonly consumers: readonly string[] | undefined;
  readonly play: DiffPlayOptions;
  /**
   * Opens the vault passwords. It replaces the keyring of `play` if a side is in Ansible's own formats, so that both
   * sides read the same files.
   */
  readonly openOrdinaryKeyring: DiffPlayOptions['openKeyring'];
}

interface ComparedSides {
  /** Undefined if a side has errors. */
  readonly compared: ComparedInventory | undefined;
  /** The messages of the old side, of the new side, and last those of the comparison itself. */
  readonly sides: readonly SideOutcome[];
}

export interface ComparedInventory extends Findings, Pick<FileCoverage, 'origins'> {
  /** The hosts of the new side. */
  readonly hosts: readonly string[];
}

/** What the comparison of one inventory has found. */
export type Findings = ProjectFindings;

/**
 * Undefined if neither side has the inventory. `origins` says where each side is read from, and `inGit` has the paths
 * that Git shows as changed.
 */
export async function compare(
  machine: Machine,
  origins: Origins,
  requested: CompareSettings,
  inGit: readonly string[],
): Promise<Result<ComparedSides, GitFailure> | undefined> {
  const { system, analysis } = machine;
  const environment = origins.new.environment ?? origins.old.environment;
  if (environment === undefined) return undefined;
  const settings = withoutRunning(origins, chooseKeyring(origins, requested));
  // If a source cannot be read, made-up hosts (*stand-ins*) may take the place of its hosts.
  const withStandIns = await loadWithStandIns(system, origins, settings, inGit);
  const loaded = withStandIns?.loaded ?? (await loadSides(system, origins, settings));
  const { consumers: folders, play } = settings;
  const sides = [loaded.old, loaded.new].map(outcomeOf);
  const change = { origins, loaded, inGit };
  // With errors, there is no comparison. Only a change that repairs the old side may still get a result.
  if (!loaded.old.valid || !loaded.new.valid)
    return ok({ compared: await judgeRepair(system, change, settings), sides });
  // For `--consumers`: the references from other inventories to the exports of this one, which is known to them by the
  // path of its typed source. They are searched on the new side: in its `tree` if it is a revision, and else on disk.
  const tree = origins.new.kind === 'revision' ? origins.new.tree : undefined;
  const exportUses =
    folders &&
    findUses(analysis.files, { folders, tree }, environment.typed[0] ?? origins.new.target);
  if (exportUses?.ok === false) return exportUses;

  const inventoryDiff = compareInventories(loaded.old.side, loaded.new.side, exportUses?.value);
  const names = mapBoth(loaded, ({ name }) => name);
  const projects = openLoadedSides(system, loaded, origins, { ...play, inGit });
  // If the change moves files that plays use into `.gitignore`, the new side gets them, and all starts again.
  const withUntrackedFiles = addUntrackedFiles(system, projects, origins, inGit);
  if (withUntrackedFiles) return await compare(machine, withUntrackedFiles, requested, inGit);
  // There are no projects to compare if only one side has the inventory.
  const { value: findings, diagnostics } = projects
    ? await compareProjects(
        machine,
        projects,
        { ...change, listed: inventoryDiff, names },
        settings,
      )
    : {
        value: compareLoneInventory(
          toComparison(inventoryDiff, names),
          loaded,
          inGit,
          play.asksForTasks,
        ),
        diagnostics: [],
      };
  const warnings = [...diagnostics, ...checkExtraFiles(filesOfOrigins(origins))];
  // The warnings of the comparison itself are reported like those of a third side.
  sides.push({ name: names.new, valid: true, diagnostics: warnings, unreadSources: [] });
  const comparison = {
    ...findings.comparison,
    doubts: [
      ...findings.comparison.doubts,
      ...listUnread(system, origins, projects, sides),
      ...(withStandIns?.doubts ?? []),
    ],
    loadFailures: [...listNewMistakes(loaded), ...findings.comparison.loadFailures],
  };
  return ok({
    compared: { ...findings, origins, ...withHosts(comparison, loaded.new.inventory) },
    sides,
  });
}

/** Adds the hosts of the new side. If made-up hosts stand in for unknown ones, all lists of hosts are shortened. */
function withHosts(
  comparison: Comparison,
  inventory: OpenInventory | undefined,
): Pick<ComparedInventory, 'comparison' | 'hosts'> {
  const hosts = inventory?.listHosts() ?? [];
  const unknownHosts = inventory?.unknownHosts;
  if (unknownHosts === undefined) return { comparison, hosts };
  return { comparison: foldStandIns(comparison, unknownHosts, hosts), hosts: [anyHost] };
}

/** The doubts about what the sides could not read: untracked files, sources, encrypted files and other values. */
function listUnread(
  system: System,
  origins: Origins,
  projects: Both<PlaySide> | undefined,
  outcomes: readonly SideOutcome[],
): readonly Doubt[] {
  const listLocked = (warning: Diagnostic): readonly Doubt[] =>
    listLockedFiles(systemOf(origins.new), warning, projects);
  const aboutSources = new Set(
    outcomes.flatMap(({ unreadSources }) => unreadSources.map(({ message }) => message)),
  );
  const warnings = distinctWarnings(outcomes);
  // The warnings about locked files and about sources get doubts of their own below. All others may be about values.
  const aboutValues = warnings.filter(
    (warning) => listLocked(warning).length === 0 && !aboutSources.has(warning.message),
  );
  return [
    ...doubtUncompared(origins.untracked ?? []),
    ...listLeftOut(system, origins, outcomes),
    ...listPrivate(system, origins.new),
    ...warnings.flatMap(listLocked),
    ...listMissingValues(aboutValues).map(doubtValues),
  ];
}

/**
 * With `--without-hosts`, no script or plugin runs, in spite of `--run-sources`. The settings only change if a side has
 * such a source.
 */
export function withoutRunning(origins: Origins, settings: CompareSettings): CompareSettings {
  if (settings.standIns !== 'accepted' || !settings.open.runsSources) return settings;
  const open = { ...settings.open, runsSources: false };
  const wouldRun = [origins.old, origins.new].some((origin) => hasUnreadSources(origin, open));
  return wouldRun ? { ...settings, open } : settings;
}

function chooseKeyring(origins: Origins, settings: CompareSettings): CompareSettings {
  // An ordinary inventory is one in Ansible's own formats, without any typed source.
  const isOrdinary = [origins.old, origins.new].some(
    ({ environment }) => environment?.typed.length === 0,
  );
  if (!isOrdinary) return settings;
  return { ...settings, play: { ...settings.play, openKeyring: settings.openOrdinaryKeyring } };
}

/** Copies the messages of a side, so that its content need not stay in memory. */
function outcomeOf({ name, valid, diagnostics, unreadSources }: SideOutcome): SideOutcome {
  return { name, valid, diagnostics, unreadSources };
}

/** The doubt for a warning about values that could not be read. Its text always names the file. */
function doubtValues(warning: Diagnostic): Doubt {
  const { span, help, message } = warning;
  const needsName = !isNowhere(span) && !message.includes(basename(span.source.path));
  const text = needsName ? `${span.source.name}: ${message}` : message;
  return { kind: 'unread-values', warning: text, help, isEncrypted: isOfEncryptedFile(warning) };
}
