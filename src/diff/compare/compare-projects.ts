/**
 * Continues `diff` after two inventories have been compared, and finds out what the change means for the playbooks:
 *
 * 1. `comparePlaybooks` compares the variables as plays see them, and finds the changed files that plays use.
 * 2. `compareCalls` compares the tasks and files of each host.
 * 3. `listWarnings` looks for new warnings, only with `--fail-on warning`.
 *
 * The result also has the *doubts*, which say what could not be checked, such as a new version of a collection.
 */
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { mayReachCreatedHosts } from '../account/created-hosts.js';
import { withoutUnpicked, listClaimedOwners } from '../account/unclaimed-files.js';
import type { FileCoverage } from './account-for-change.js';
import { listOwnLookups } from '../account/own-lookups.js';
import { compareSearchPaths } from '../account/search-paths.js';
import type { Both } from '../model/both.js';
import { compareCalls, type CallFindings, type ComparedCalls } from './compare-calls.js';
import {
  comparePlaybooks,
  decryptVariables,
  type DiffPlayOptions,
  type ComparedPlaybooks,
} from './compare-playbooks.js';
import { doubtUncompared, type Comparison, type Doubt } from '../model/comparison.js';
import type { Diff, SideName } from '../model/model.js';
import type { PlaySide } from '../plays/play-side.js';
import { anyOf } from '../model/secret-paths.js';
import { createLabelTest } from '../secrets/find-labelled.js';
import { createOriginTest } from '../secrets/unreadable-origins.js';
import { listTemplates } from '../secrets/list-templates.js';
import type { Machine } from '../sides/snapshots.js';
import { startReviewWork, type ReviewWork } from '../tasks/reach/work-limit.js';
import { findBumps, type Bump } from '../versions/find-bumps.js';
import { mayStopGate } from '../warnings/may-stop-gate.js';
import type { LoadedChange } from './judge-repair.js';
import { listWarnings, type FoundWarnings } from '../lint/list-warnings.js';
import type { OpenLinter } from '../lint/side-linter.js';

export interface ProjectSettings {
  readonly play: DiffPlayOptions;
  /** Set for the gate, `--fail-on`, which may need the findings of `lint`. */
  readonly openLinter?: OpenLinter | undefined;
  /** Set if several inventories share the limit on the work. */
  readonly work?: ReviewWork;
}

/** `claims` and `evidence` say which changed files and which edits the comparison covers. */
export interface ProjectFindings extends Pick<FileCoverage, 'claims' | 'evidence'> {
  readonly comparison: Comparison;
  /** Set if tasks were compared. */
  readonly calls?: ComparedCalls | undefined;
  /** Only `--fail-on warning` looks for them. */
  readonly warnings?: FoundWarnings | undefined;
}

interface ProjectChange extends LoadedChange {
  /** The diff of the inventories. */
  readonly listed: Diff;
  readonly names: Both<SideName>;
}

export async function compareProjects(
  { system, analysis }: Machine,
  sides: Both<PlaySide>,
  { origins, loaded, inGit, listed: inventoryDiff, names }: ProjectChange,
  { play, openLinter, work = startReviewWork(play.asksForTasks) }: ProjectSettings,
): Promise<Outcome<ProjectFindings>> {
  // A value is secret if it comes from a file that a reader of the repository cannot read.
  const isUnreadable = createOriginTest(system, { origins, loaded }, sides.new, play.isPublished);
  const isOneInventory = isSameInventory(sides, names);
  const change = { listed: inventoryDiff, inGit, isOneInventory };
  const { value: playbooks, diagnostics } = await comparePlaybooks(system, sides, change, play);
  const { diff, notices, changed, claims, comparesTasks, omitsTasks } = playbooks;
  // A *bump* is a changed version of a role or collection in a file of requirements.
  const { bumps, uncompared } = findBumps(sides, changed.differing, playbooks.uncompared);
  const isForPeople = play.audience === 'people';
  const findsWarnings = play.failOn === 'warning' && openLinter !== undefined;
  // For people, a value is also hidden if a template uses it as a password.
  const isLabelledAsSecret = createLabelTest(() => listTemplates(sides, changed.all));
  if (comparesTasks) await decryptVariables(sides, play.openKeyring);
  const ofTasks: CallFindings = comparesTasks
    ? compareCalls(sides, {
        ...changed,
        files: changed.reachable,
        // The changed `group_vars` and `host_vars` that this inventory or its plays use.
        owners: listClaimedOwners(sides, changed, claims),
        changes: [...inventoryDiff.changes, ...inventoryDiff.reordered],
        // The tasks that no edit can reach are not evaluated, unless this switch for the tests says so.
        skips: system.env.INVENTORY_SCRIPT_COMPARE_ALL !== '1',
        work,
        mayStopGate: play.failOn && mayStopGate,
        findsWarnings,
        diff,
        uncompared,
        bumps,
        isOneInventory,
        isForPeople,
      })
    : { loadFailures: [], warnings: [], doubts: doubtUncompared(uncompared) };
  const { calls, evidence, unpicked, loadFailures, warnings: ofCalls } = ofTasks;
  const comparison: Comparison = {
    ...diff,
    loadFailures,
    isSecret: isForPeople ? anyOf([isUnreadable, isLabelledAsSecret]) : isUnreadable,
    names,
    comparesTasks,
    omitsTasks,
    notices,
    mayReachCreatedHosts: comparesTasks && mayReachCreatedHosts(sides.new, diff.changes),
    doubts: [...ofTasks.doubts, ...listProjectDoubts(sides, playbooks, bumps)],
  };
  const warnings = findsWarnings
    ? await listWarnings(
        sides,
        { openLinter, machine: analysis.files, origins, loaded },
        { comparison, changed, ofCalls },
      )
    : undefined;
  // A file is `unpicked` if it only fits a computed name such as `{{ os }}.conf`, and no host gets it. It then does not
  // count as used after all.
  const coverage = withoutUnpicked(sides, { claims, evidence }, unpicked);
  return { value: { comparison, calls, warnings, ...coverage }, diagnostics };
}

/** False if two inventories of one project are compared, such as staging and production. */
function isSameInventory(sides: Both<PlaySide>, names: Both<SideName>): boolean {
  // Two paths are versions of one inventory if they lie in two copies of a project. In Git, they must be the same path.
  return names.old.kind === 'path'
    ? sides.old.root !== sides.new.root
    : names.old.path === names.new.path;
}

/**
 * What may affect the plays unseen: other search paths, other versions of roles and collections, and lookup plugins.
 */
function listProjectDoubts(
  sides: Both<PlaySide>,
  { diff, changed, comparesTasks }: ComparedPlaybooks,
  bumps: readonly Bump[],
): readonly Doubt[] {
  const lookups = diff.changes.length === 0 ? [] : listOwnLookups(sides.new.project());
  return [
    ...(comparesTasks || changed.reachable.length > 0 ? compareSearchPaths(sides) : []),
    ...bumps.map(({ change }): Doubt => ({ kind: 'version-change', ...change })),
    ...lookups.map((name): Doubt => ({ kind: 'own-lookup', name })),
  ];
}
