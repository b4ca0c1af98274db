/**
 * The last step of a comparison, which all its inventories share: every changed file is compared, listed as not
 * compared, or counted, and if tasks are compared, every edit gets a fate.
 */
import { listMissing } from '../../analysis/search/project-gaps.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { once } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { accountForRest } from '../account/other-files.js';
import type { Claims } from '../account/unclaimed-files.js';
import { listUnfoundFiles } from '../account/unfound-roles.js';
import { listUnseenEdits } from '../account/unseen-edits.js';
import { mapBoth, type Both } from '../model/both.js';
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
import { locateProject } from '../sides/side-environments.js';
import type { SideOrigin } from '../sides/side.js';
import { hasUnclaimedContent } from '../model/verdict.js';
import { explainOpenName } from '../account/open-names.js';
import { explainUnnamedRole } from '../account/unnamed-role.js';
import { explainUnreadProject } from '../account/unread-projects.js';
import type { Files } from '../../ansible/files/files.js';
import type { FileReason } from '../model/reasons.js';

/** What one inventory has made of the changed files. */
export interface FileCoverage<Result = Comparison> {
  readonly origins: Both<SideOrigin>;
  readonly claims: Claims;
  /** Undefined if the inventory was not compared. */
  readonly comparison: Result | undefined;
  /** Set if its tasks were compared. */
  readonly evidence: Evidence | undefined;
}

/** Returns what none of the inventories has said. They all have the same two sets of files. `hosts` are those that a stray file may reach. */
export function accountForChange(
  system: System,
  coverages: readonly FileCoverage<WordedComparison>[],
  comparesTasks: boolean,
  hosts: readonly string[],
): Remainder {
  const [first] = coverages;
  if (first === undefined) return { comparesTasks, doubts: [], idleEdits: [] };
  const files = mapBoth(first.origins, ({ analysis }) => analysis.files);
  const listProjects = once(() => openProjects(system, coverages));
  const claimed = new Set(coverages.flatMap(({ claims }) => [...claims.claimed]));
  const unclaimed = distinct(coverages.flatMap(({ claims }) => claims.unclaimed)).filter(
    (file) => !claimed.has(file.new),
  );
  const followed = coverages.filter(({ evidence }) => evidence !== undefined);
  const changed = distinct([...followed.flatMap(({ claims }) => claims.all), ...unclaimed]);
  const listFollowed = (): readonly Project[] =>
    followed.length === coverages.length
      ? followed.flatMap(({ evidence }) => evidence?.projects.new ?? [])
      : listProjects();
  const named = new Set(
    coverages.flatMap(({ comparison }) => (comparison ? listWholeFiles(comparison) : [])),
  );
  const search = { files, hosts, claimed, listProjects: listFollowed };
  const unseen = listUnseenEdits({ coverages, unclaimed, listProjects, hosts });
  const uncompared = [...listUnfoundFiles(changed, search), ...unseen].filter(
    ({ file }) => !named.has(file),
  );
  const names = new Set(uncompared.map(({ file }) => file));
  const rest = unclaimed.filter((file) => !names.has(displayName(files.new.system, file.new)));
  const findDoubt = openDoubts(files.new, coverages, listProjects);
  const comparisons = coverages.map(({ comparison }) => comparison);
  const around = { files, hosts, findDoubt, comparisons, openProjects: listProjects };
  const ofRest = accountForRest(rest, around);
  const ofFiles = [...doubtUncompared(uncompared), ...ofRest];
  // What the projects lack may read a file that nothing else uses.
  const missing = hasUnclaimedContent(ofRest) ? listProjects().flatMap(listMissing) : [];
  const doubts = [...ofFiles, ...missing.map(doubtMissing)];
  if (!comparesTasks) return { comparesTasks, doubts, idleEdits: [] };
  const ledger = accountForEdits({
    files,
    changed,
    evidence: followed.flatMap(({ evidence }) => evidence ?? []),
    printedWords: new Set(
      followed.flatMap(({ comparison }) => [...(comparison?.printedWords ?? [])]),
    ),
    listed: new Set([...listNamedFiles(ofFiles), ...named]),
    // An inventory without evidence answers for its files with a line or an entry of its own.
    claimed: new Set(
      coverages.flatMap(({ claims, evidence }) => (evidence ? [] : [...claims.claimed])),
    ),
    listProjects: listFollowed,
  });
  return {
    comparesTasks,
    doubts: [...doubts, ...ledger.unexplained.map(doubtEdit)],
    idleEdits: withoutNoticed(ledger.idle, coverages),
  };
}

/** Returns a function that says why a file which nothing is known to use may still change a task. */
function openDoubts(
  files: Files,
  coverages: readonly FileCoverage[],
  listProjects: () => readonly Project[],
): (file: ChangedFile) => FileReason | undefined {
  const lacksHosts = coverages.some(({ comparison }) =>
    comparison?.doubts.some(({ kind }) => kind === 'unknown-hosts'),
  );
  return ({ new: path }) => {
    // The ledger speaks for a template, which the unseen inventory may name in any project.
    const projects = lacksHosts && !path.endsWith('.j2') ? listProjects() : [];
    const [ofInventory] = projects.flatMap((project) => explainOpenName(project, path) ?? []);
    return (
      ofInventory ??
      explainUnreadProject(files, path, listProjects) ??
      explainUnnamedRole(files, path, listProjects)
    );
  };
}

function doubtMissing({ name }: { readonly name: string }): Doubt {
  return { kind: 'missing-code', name };
}

function doubtEdit(edit: Edit): Doubt {
  return { ...edit, kind: 'unexplained-edit' };
}

/** Leaves out the edits inside the tasks that have a notice. */
function withoutNoticed(
  edits: readonly Edit[],
  coverages: readonly FileCoverage<WordedComparison>[],
): readonly Edit[] {
  const notices = groupedBy(
    coverages.flatMap(({ comparison }) => comparison?.taskNotices ?? []),
    ({ span }) => span.source.path,
  );
  const isNoticed = ({ span: { source, start } }: Edit): boolean =>
    notices.get(source.path)?.some(({ span }) => span.start <= start && start < span.end) === true;
  return edits.filter((edit) => !isNoticed(edit));
}

function distinct(files: readonly ChangedFile[]): readonly ChangedFile[] {
  return [...new Map(files.map((file) => [file.new, file])).values()];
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

function openProjects(system: System, coverages: readonly FileCoverage[]): readonly Project[] {
  const places = coverages.flatMap(({ origins }) => {
    const { environment, analysis } = origins.new.environment ? origins.new : origins.old;
    return environment
      ? { ...locateProject(system, analysis.files, environment), environment }
      : [];
  });
  const byHome = groupedBy(places, ({ root, environment }) => environment.borrower ?? root);
  return [...byHome.values()].map(([{ open }]) => open());
}
