/**
 * Makes sure that the review of `diff` passes over no part of a change in silence. This last step runs once for all
 * inventories, and returns *doubts*: lines that say what was not checked. For example:
 * - A changed file that no inventory or play is known to use is listed by its name, or only counted.
 * - If tasks are compared, an edited argument that no entry shows, and that is not known to be harmless, is reported as
 *   unexplained.
 */
import { listMissing } from '../../analysis/search/project-gaps.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { once, memo } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { accountForRest } from '../account/other-files.js';
import type { Claims } from '../account/unclaimed-files.js';
import { listUnfoundFiles } from '../account/unfound-roles.js';
import { listUnseenEdits } from '../account/unseen-edits.js';
import type { Both } from '../model/both.js';
import {
  doubtUncompared,
  type Comparison,
  type Doubt,
  type Edit,
  type Remainder,
  type WordedComparison,
} from '../model/comparison.js';
import type { Evidence } from '../model/evidence.js';
import { accountForEdits } from '../ledger/account-for-edits.js';
import type { ChangedFile } from '../plays/changed-files.js';
import { filesOfOrigins, locateProject } from '../sides/side-environments.js';
import type { SideOrigin } from '../sides/side.js';
import { hasUnclaimedContent, areHostsKnown } from '../model/verdict.js';
import { explainOpenName } from '../account/open-names.js';
import { explainUnnamedRole } from '../account/unnamed-role.js';
import { explainUnreadProject } from '../account/unread-projects.js';
import type { Files } from '../../ansible/files/files.js';
import type { FileReason } from '../model/reasons.js';
import { lastOfEach } from '../../base/data/distinct.js';

/** What one inventory has made of the changed files. */
export interface FileCoverage<Result = Comparison> {
  readonly origins: Both<SideOrigin>;
  /** Which changed files the inventory *claims*: those that it or one of its plays is known to use. */
  readonly claims: Claims;
  /** Undefined if the inventory was not compared. */
  readonly comparison?: Result | undefined;
  /** What the comparison of its tasks has seen of each edit. Undefined if tasks were not compared. */
  readonly evidence?: Evidence | undefined;
}

/**
 * Returns what none of the inventories has said about the change. `hosts` are those that a file without a known use may
 * reach. To *name* a file is to list it in the review as a whole. There are three steps, and each skips the files that
 * an earlier step has named:
 * 1. Name the files whose effect no comparison can see, such as those of a role that is not found.
 * 2. Name or count the other files that no inventory claims.
 * 3. If tasks are compared, check each single edit in the remaining files.
 */
export function accountForChange(
  system: System,
  coverages: readonly FileCoverage<WordedComparison>[],
  comparesTasks: boolean,
  hosts: readonly string[],
): Remainder {
  const [first] = coverages;
  if (first === undefined) return { comparesTasks, doubts: [] };
  // `files` reads the old and the new version of the project, which are the same for all inventories.
  const files = filesOfOrigins(first.origins);
  const listProjects = once(() => openProjects(system, coverages));
  const claimed = listClaimed(coverages);
  // The changed files that no inventory is known to use.
  const unclaimed = distinctFiles(coverages.flatMap(({ claims }) => claims.unclaimed)).filter(
    (file) => !claimed.has(file.new),
  );
  const withComparedTasks = coverages.filter(({ evidence }) => evidence !== undefined);
  const allEvidence = coverages.flatMap(({ evidence }) => evidence ?? []);
  // Steps 1 and 3 check the unclaimed files, and all changed files of the inventories whose tasks were compared.
  const changed = distinctFiles([
    ...withComparedTasks.flatMap(({ claims }) => claims.all),
    ...unclaimed,
  ]);
  // Opening a project is slow, so the open ones are reused if the tasks of every inventory were compared.
  const reuseOrListProjects = (): readonly Project[] =>
    withComparedTasks.length === coverages.length
      ? allEvidence.map(({ projects }) => projects.new)
      : listProjects();
  // The part of the review for each inventory has named some files already. Steps 1 and 3 skip these.
  const namedByInventories = new Set(
    coverages.flatMap(({ comparison }) => (comparison ? listWholeFiles(comparison) : [])),
  );

  // Step 1. `listUnfoundFiles` gives the files of roles that are not found. `listUnseenEdits` gives the files that
  // `ansible.cfg` refers to, and those whose executable bit changes.
  const ofSettingsAndModes = listUnseenEdits({ files, coverages, unclaimed, listProjects, hosts });
  const search = { files, hosts, claimed, listProjects: reuseOrListProjects };
  const filesOfStepOne = [...listUnfoundFiles(changed, search), ...ofSettingsAndModes].filter(
    ({ file }) => !namedByInventories.has(file),
  );

  // Step 2. An unclaimed file is named if it may matter, as when `findDoubt` gives a reason. The others are counted.
  const namedInStepOne = new Set(filesOfStepOne.map(({ file }) => file));
  const otherUnclaimed = unclaimed.filter(
    (file) => !namedInStepOne.has(displayName(files.new.system, file.new)),
  );
  const findDoubt = createReasonFinder(files.new, coverages, listProjects);
  const comparisons = coverages.map(({ comparison }) => comparison);
  const surroundings = { files, hosts, findDoubt, comparisons, listProjects };
  const doubtsOfUnclaimed = accountForRest(otherUnclaimed, surroundings);
  const doubts = [...doubtUncompared(filesOfStepOne), ...doubtsOfUnclaimed];
  // A role or collection that is not installed may read a file that nothing else uses.
  const missing = hasUnclaimedContent(doubtsOfUnclaimed) ? listProjects().flatMap(listMissing) : [];
  for (const { name } of missing) doubts.push({ kind: 'missing-code', name });
  if (!comparesTasks) return { comparesTasks, doubts };

  // Step 3. An edit is `idle` if it reaches no host for a known reason, and `unexplained` if nothing accounts for it.
  const { unexplained, idle } = accountForEdits({
    files,
    changed,
    evidence: allEvidence,
    printedWords: new Set(
      withComparedTasks.flatMap(({ comparison }) => [...(comparison?.printedWords ?? [])]),
    ),
    // The edits in a file that is named so far need no check.
    listed: new Set([...listNamedFiles(doubts), ...namedByInventories]),
    // If the tasks of an inventory were not compared, the review says so, and that covers its files.
    claimed: listClaimed(coverages.filter(({ evidence }) => evidence === undefined)),
    listProjects: reuseOrListProjects,
  });
  for (const edit of unexplained) doubts.push({ ...edit, kind: 'unexplained-edit' });
  return { comparesTasks, doubts, idleEdits: withoutEditsInNotices(idle, coverages) };
}

/** The paths of the changed files that any of these inventories is known to use. */
export function listClaimed(coverages: readonly FileCoverage[]): ReadonlySet<string> {
  return new Set(coverages.flatMap(({ claims }) => [...claims.claimed]));
}

/**
 * Returns a function that gives the reason why an unclaimed file may still change a task, or undefined. It tries three:
 * - The hosts are not known, and a task reads a file whose name only the inventory knows, as in `src: "{{ site_cert }}"`.
 * - The file belongs to another project, which has no inventory and was not compared.
 * - The file is in a role that holds a playbook, and may be the role which that playbook lacks.
 */
function createReasonFinder(
  files: Files,
  coverages: readonly FileCoverage[],
  listProjects: () => readonly Project[],
): (file: ChangedFile) => FileReason | undefined {
  const lacksHosts = coverages.some(({ comparison }) => comparison && !areHostsKnown(comparison));
  return ({ new: path }) => {
    // The first reason is not tried for templates, which are left to the check of the single edits.
    const projects = lacksHosts && !path.endsWith('.j2') ? listProjects() : [];
    const [ofUnknownName] = projects.flatMap((project) => explainOpenName(project, path) ?? []);
    return (
      ofUnknownName ??
      explainUnreadProject(files, path, listProjects) ??
      explainUnnamedRole(files, path, listProjects)
    );
  };
}

/** Leaves out the edits inside the tasks that have a notice in the review, such as "only the name changes". */
function withoutEditsInNotices(
  edits: readonly Edit[],
  coverages: readonly FileCoverage<WordedComparison>[],
): readonly Edit[] {
  const notices = groupedBy(
    coverages.flatMap(({ comparison }) => comparison?.taskNotices ?? []),
    ({ span }) => span.source.path,
  );
  return edits.filter(
    ({ span: { source, start } }) =>
      !notices.get(source.path)?.some(({ span }) => span.start <= start && start < span.end),
  );
}

function distinctFiles(files: readonly ChangedFile[]): readonly ChangedFile[] {
  return lastOfEach(files, (file) => file.new);
}

/** The changed files that a review names as a whole, because they are not compared or cannot be read. */
function listWholeFiles({ doubts, changes, tasks }: WordedComparison): readonly string[] {
  return [
    ...listNamedFiles(doubts),
    ...doubts.flatMap((doubt) => (doubt.kind === 'version-change' ? doubt.file : [])),
    ...changes.flatMap(({ subject, name }) => (subject === 'file' ? name : [])),
    ...tasks.flatMap(({ kind, name }) =>
      kind === 'unread' || kind === 'vault' ? (name ?? []) : [],
    ),
  ];
}

function listNamedFiles(doubts: readonly Doubt[]): readonly string[] {
  return doubts.flatMap((doubt) => (doubt.kind === 'uncompared-file' ? doubt.uncompared.file : []));
}

/** Opens the project around each inventory, and each project only once. */
function openProjects(system: System, coverages: readonly FileCoverage[]): readonly Project[] {
  const byFolder = new Map<string, Project>();
  for (const { origins } of coverages) {
    // An inventory that the change removes is only on the old side.
    const { environment, analysis } = origins.new.environment ? origins.new : origins.old;
    if (environment === undefined) continue;
    const { root, open } = locateProject(system, analysis.files, environment);
    // A `borrower` is a nested project that uses the inventory of an outer one. It counts as a project of its own.
    memo(byFolder, environment.borrower ?? root, open);
  }
  return [...byFolder.values()];
}
