/** Loads the two sides of one inventory, and finds their differences. The result holds secrets, and nothing here prints it. */
import { basename } from 'node:path';
import {
  listMissingValues,
  isOfEncryptedFile,
} from '../../analysis/answer-model/missing-values.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { ok, type Result } from '../../base/data/result.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import type { GitFailure } from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import { isNowhere } from '../../base/source/source.js';
import { anyHost } from '../../base/text/stand-in-names.js';
import { mayReachCreatedHosts } from '../account/created-hosts.js';
import { withoutUnpicked, listClaimedOwners } from '../account/unclaimed-files.js';
import type { FileCoverage } from './account-for-change.js';
import { listLockedFiles } from '../account/locked-files.js';
import { compareLoneInventory } from '../account/lone-inventory.js';
import { listOwnLookups } from '../account/own-lookups.js';
import { compareSearchPaths } from '../account/search-paths.js';
import { mapBoth, type Both } from '../model/both.js';
import { compareCalls, type CallFindings, type ComparedCalls } from './compare-calls.js';
import { compareInventories } from './compare.js';
import { comparePlaybooks, decryptVariables, type DiffPlayOptions } from './compare-playbooks.js';
import { doubtUncompared, toComparison, type Comparison, type Doubt } from '../model/comparison.js';
import { findUses } from '../inventory/consumers.js';
import type { Diff, SideName } from '../model/model.js';
import { openLoadedSides } from '../plays/open-sides.js';
import type { PlaySide } from '../plays/play-side.js';
import { addUntrackedFiles } from '../plays/untracked-files.js';
import { anyOf, type SecretTest } from '../model/secret-paths.js';
import { createLabelTest } from '../secrets/find-labelled.js';
import { createOriginTest } from '../secrets/unreadable-origins.js';
import { listTemplates } from '../secrets/list-templates.js';
import { checkExtraFiles } from '../sides/extra-files.js';
import {
  distinctWarnings,
  listLeftOut,
  listPrivate,
  loadSides,
  type SideOutcome,
} from '../sides/load-sides.js';
import type { Origins } from '../sides/side-environments.js';
import { hasUnreadSources, type LoadOptions } from '../sides/side.js';
import { foldStandIns } from '../stand-ins/fold-hosts.js';
import { loadWithStandIns, type StandInSettings } from '../stand-ins/load-with-stand-ins.js';
import type { Machine } from '../sides/snapshots.js';
import { startReviewWork, type ReviewWork } from '../tasks/reach/work-limit.js';
import { findBumps } from '../versions/find-bumps.js';
import { mayStopGate } from '../warnings/may-stop-gate.js';
import { isRepair, judgeRepair } from './judge-repair.js';
import { listWarnings, type WarningRequest, type FoundWarnings } from '../lint/list-warnings.js';
import type { OpenLinter } from '../lint/side-linter.js';
import { listNewMistakes } from '../failures/new-mistakes.js';

export interface CompareSettings extends LoadOptions, StandInSettings {
  /** Folders of inventories that may use the exports; undefined if not requested. */
  readonly consumers: readonly string[] | undefined;
  readonly play: DiffPlayOptions;
  /** Replaces the keyring of `play` if a side is an ordinary inventory, so that both sides read the same files. */
  readonly openOrdinaryKeyring: DiffPlayOptions['openKeyring'];
  /** Set for the gate, which may need the findings of `lint`. */
  readonly openLinter?: OpenLinter | undefined;
  /** Set if several inventories share the limit on the work. */
  readonly work?: ReviewWork;
}

interface ComparedSides {
  /** Undefined if a side has errors. */
  readonly compared: ComparedInventory | undefined;
  /** The old side comes first. */
  readonly sides: readonly SideOutcome[];
}

export interface ComparedInventory extends Findings, Pick<FileCoverage, 'origins'> {
  /** Those of the new side. */
  readonly hosts: readonly string[];
}

export interface Findings extends Pick<FileCoverage, 'claims' | 'evidence'> {
  readonly comparison: Comparison;
  /** Set if tasks were compared. */
  readonly calls?: ComparedCalls | undefined;
  /** Only `--fail-on warning` looks for them. */
  readonly warnings?: FoundWarnings | undefined;
}

/** Undefined if the inventory does not exist on either side. `inGit` has the paths that Git shows as changed. */
export async function compare(
  { system, analysis }: Machine,
  origins: Origins,
  given: CompareSettings,
  inGit: readonly string[],
): Promise<Result<ComparedSides, GitFailure> | undefined> {
  const environment = origins.new.environment ?? origins.old.environment;
  if (environment === undefined) return undefined;
  const settings = withoutRunning(origins, chooseKeyring(origins, given));
  const withStandIns = await loadWithStandIns(system, origins, settings, inGit);
  const loaded = withStandIns?.loaded ?? (await loadSides(system, origins, settings));
  if (!loaded.old.valid || !loaded.new.valid)
    return ok(await judgeInvalid(system, { origins, loaded }, settings, inGit));
  const { consumers: folders } = settings;
  const tree = origins.new.kind === 'revision' ? origins.new.tree : undefined;
  const uses =
    folders &&
    findUses(analysis.files, { folders, tree }, environment.typed[0] ?? origins.new.target);
  if (uses?.ok === false) return uses;

  const diff = compareInventories(loaded.old.side, loaded.new.side, uses?.value);
  const names = mapBoth(loaded, ({ name }) => name);
  const { play, work = startReviewWork(play.asksForTasks) } = settings;
  const playOptions = { ...play, inGit };
  const projects = openLoadedSides(system, loaded, origins, playOptions);
  const completed = addUntrackedFiles(system, projects, origins, inGit);
  if (completed) return await compare({ system, analysis }, completed, given, inGit);
  const openLinter = chooseLinterOfWarnings(settings);
  const forWarnings = openLinter && { openLinter, machine: analysis.files, origins, loaded };
  const isUnreadable = createOriginTest(system, origins, { loaded, projects }, play.isPublished);
  const change = { listed: diff, names, inGit, forWarnings, work, isUnreadable };
  const compareAlone = (): Findings =>
    compareLoneInventory(toComparison(diff, names), loaded, inGit, play.asksForTasks);
  const { value, diagnostics } = projects
    ? await compareProjects(system, projects, change, play)
    : { value: compareAlone(), diagnostics: [] };
  const warnings = [
    ...diagnostics,
    ...checkExtraFiles(mapBoth(origins, (origin) => origin.analysis.files)),
  ];
  const sides = [
    outcomeOf(loaded.old),
    outcomeOf(loaded.new),
    { name: loaded.new.name, valid: true, diagnostics: warnings, unreadSources: [] },
  ];
  const unread = listUnread(system, { origins, projects }, sides);
  const doubts = [...value.comparison.doubts, ...unread, ...(withStandIns?.doubts ?? [])];
  const loadFailures = [...listNewMistakes(loaded), ...value.comparison.loadFailures];
  const { comparison, hosts } = listHosts(
    { ...value.comparison, doubts, loadFailures },
    loaded.new.inventory,
  );
  return ok({ compared: { ...value, comparison, origins, hosts }, sides });
}

function chooseLinterOfWarnings({ openLinter, play }: CompareSettings): OpenLinter | undefined {
  return play.failOn === 'warning' ? openLinter : undefined;
}

/** If a side has errors, only the gate on a repair has a result. */
async function judgeInvalid(
  system: System,
  given: Pick<WarningRequest, 'origins' | 'loaded'>,
  { openLinter, play: { playbooks } }: CompareSettings,
  inGit: readonly string[],
): Promise<ComparedSides> {
  const sides = [given.loaded.old, given.loaded.new].map(outcomeOf);
  if (!openLinter || !isRepair(given.loaded)) return { compared: undefined, sides };

  const judged = await judgeRepair(system, { ...given, inGit, playbooks, openLinter });
  return { compared: { ...judged, hosts: [] }, sides };
}

/** Adds the hosts of the new side. Stand-ins are shortened to what they say about the unknown ones. */
function listHosts(
  comparison: Comparison,
  inventory: OpenInventory | undefined,
): { readonly comparison: Comparison; readonly hosts: readonly string[] } {
  const hosts = inventory?.listHosts() ?? [];
  const unknownHosts = inventory?.unknownHosts;
  if (unknownHosts === undefined) return { comparison, hosts };
  return { comparison: foldStandIns(comparison, unknownHosts, hosts), hosts: [anyHost] };
}

/** The warnings of the sides as doubts. A locked vault is an assumption. */
function listUnread(
  system: System,
  {
    origins,
    projects,
  }: { readonly origins: Origins; readonly projects: Both<PlaySide> | undefined },
  all: readonly SideOutcome[],
): readonly Doubt[] {
  const listLocked = (warning: Diagnostic): readonly Doubt[] =>
    listLockedFiles(origins.new.analysis.files.system, warning, projects);
  const ofSources = new Set(
    all.flatMap(({ unreadSources }) => unreadSources.map(({ message }) => message)),
  );
  const others = distinctWarnings(all).filter(
    (warning) => listLocked(warning).length === 0 && !ofSources.has(warning.message),
  );
  return [
    ...doubtUncompared(origins.untracked ?? []),
    ...listLeftOut(system, origins, all),
    ...listPrivate(system, origins.new),
    ...distinctWarnings(all).flatMap(listLocked),
    ...listMissingValues(others).map(doubtValues),
  ];
}

const noCalls = { calls: undefined, evidence: undefined, loadFailures: [], warnings: [] };

interface ProjectChange {
  /** The diff of the inventories. */
  readonly listed: Diff;
  readonly names: Both<SideName>;
  /** The paths that Git shows as changed. */
  readonly inGit: readonly string[];
  /** Set for `--fail-on warning`. */
  readonly forWarnings: WarningRequest | undefined;
  readonly work: ReviewWork;
  readonly isUnreadable: SecretTest;
}

/** The steps after the inventories: the variables of plays, and then the files and tasks of hosts. */
async function compareProjects(
  system: System,
  sides: Both<PlaySide>,
  { listed, names, inGit, forWarnings, work, isUnreadable }: ProjectChange,
  options: DiffPlayOptions,
): Promise<Outcome<Findings>> {
  const isOneInventory =
    names.old.kind === 'path'
      ? sides.old.root !== sides.new.root
      : names.old.path === names.new.path;
  const change = { listed, inGit, isOneInventory };
  const { value, diagnostics } = await comparePlaybooks(system, sides, change, options);
  const { diff, notices, changed, claims } = value;
  const { bumps, uncompared } = findBumps(sides, changed.differing, value.uncompared);
  const { comparesTasks, omitsTasks } = value;
  const isForPeople = options.audience === 'people';
  const isLabelled = createLabelTest(() => listTemplates(sides, changed.all));
  const isSecret = isForPeople ? anyOf([isUnreadable, isLabelled]) : isUnreadable;
  if (comparesTasks) await decryptVariables(sides, options.openKeyring);
  const { calls, evidence, doubts, unpicked, ...ofHosts }: CallFindings = comparesTasks
    ? compareCalls(sides, {
        ...changed,
        files: changed.reachable,
        owners: listClaimedOwners(changed, claims),
        changes: [...listed.changes, ...listed.reordered],
        skips: system.env.INVENTORY_SCRIPT_COMPARE_ALL !== '1',
        work,
        mayStopGate: options.failOn && mayStopGate,
        findsWarnings: forWarnings !== undefined,
        diff,
        uncompared,
        bumps,
        isOneInventory,
        isForPeople,
      })
    : { ...noCalls, doubts: doubtUncompared(uncompared) };
  const lookups = diff.changes.length === 0 ? [] : listOwnLookups(sides.new.plays().project);
  const comparison: Comparison = {
    ...diff,
    loadFailures: ofHosts.loadFailures,
    isSecret,
    names,
    comparesTasks,
    omitsTasks,
    notices,
    mayReachCreatedHosts: comparesTasks && mayReachCreatedHosts(sides.new, diff.changes),
    doubts: [
      ...doubts,
      ...(comparesTasks || changed.reachable.length > 0 ? compareSearchPaths(sides) : []),
      ...bumps.map(({ change }): Doubt => ({ kind: 'version-change', ...change })),
      ...lookups.map((name): Doubt => ({ kind: 'own-lookup', name })),
    ],
    idleEdits: [],
  };
  const ofCalls = ofHosts.warnings;
  const warnings =
    forWarnings && (await listWarnings(sides, forWarnings, { comparison, changed, ofCalls }));
  const uses = withoutUnpicked(sides, { claims, evidence }, unpicked);
  return { value: { comparison, calls, warnings, ...uses }, diagnostics };
}

/** With `--without-hosts`, no source runs, even if it gets no stand-ins. Without such a source, nothing changes. */
export function withoutRunning(origins: Origins, settings: CompareSettings): CompareSettings {
  if (settings.standIns !== 'accepted' || !settings.open.runsSources) return settings;
  const open = { ...settings.open, runsSources: false };
  const wouldRun = [origins.old, origins.new].some((origin) => hasUnreadSources(origin, open));
  return wouldRun ? { ...settings, open } : settings;
}

function chooseKeyring(origins: Origins, settings: CompareSettings): CompareSettings {
  const isOrdinary = [origins.old, origins.new].some(
    ({ environment }) => environment?.typed.length === 0,
  );
  const openKeyring = isOrdinary ? settings.openOrdinaryKeyring : settings.play.openKeyring;
  return { ...settings, play: { ...settings.play, openKeyring } };
}

function outcomeOf({ name, valid, diagnostics, unreadSources }: SideOutcome): SideOutcome {
  return { name, valid, diagnostics, unreadSources };
}

function doubtValues(warning: Diagnostic): Doubt {
  const { span, help, message } = warning;
  return {
    kind: 'unread-values',
    warning:
      isNowhere(span) || message.includes(basename(span.source.path))
        ? message
        : `${span.source.name}: ${message}`,
    help,
    isEncrypted: isOfEncryptedFile(warning),
  };
}
