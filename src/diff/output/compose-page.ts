/**
 * Makes the page of a review, for one inventory or for several. After the verdict come the failures and warnings, the inventory's own
 * changes, the changes for each set of hosts, and what is not known.
 */
import { counted, plural } from '../../base/text/counted.js';
import { fileWord } from '../../base/text/shell-word.js';
import type { Review, SeveralReviews, Verdict } from '../model/review.js';
import { wordAssumption } from './assumptions.js';
import { withoutEchoes } from './echoes.js';
import { listIdleEdits } from './edit-entries.js';
import { listHostSections } from './effects.js';
import { isFailing, listFailures, titleOfFailures } from './failures.js';
import { listFileEffects } from './file-entries.js';
import { describeVerdict } from './first-line.js';
import {
  describeInventories,
  isEditedLink,
  joinVerdicts,
  listUncomparedInventories,
  reviewOf,
} from './inventories.js';
import { listInventorySections } from './inventory-sections.js';
import { listLastLines } from './last-lines.js';
import { createPlayTest, listTaskNotices } from './notice-entries.js';
import {
  keepFirst,
  nameSome,
  row,
  section,
  toFindOut,
  type Entry,
  type Page,
  type Prose,
  type Section,
} from './page.js';
import { openPool, selectDoubts, type Pool } from './pool.js';
import { listSettingEffects } from './setting-entries.js';
import { listTaskEffects } from './task-entries.js';
import { isUnknown, listAssumptions, listUnknowns } from './unknowns.js';
import { listVariables, toVariableEffect } from './variable-entries.js';
import { listVersionEffects } from './version-entries.js';
import { listWarningEntries } from './warning-entries.js';

export interface PageOptions {
  /** True with `-v`. */
  readonly isUnfolded?: boolean;
  /** True with `-r`, which asks for a row for each inventory. */
  readonly listsInventories?: boolean;
  /** The inventories that the change can affect too, and that were not asked for. */
  readonly otherInventories?: readonly { readonly name: string; readonly isEdited: boolean }[];
  /** The edited files that look like inventories, and that no search finds. */
  readonly unfoundInventories?: readonly string[];
  /** Why the vault password that Ansible's settings name was not used. */
  readonly ignoredPassword?: string | undefined;
}

export function composePage(review: Review, options: PageOptions = {}): Page {
  const { isUnfolded = false, otherInventories: others = [] } = options;
  const pool = openPool([{ ...review, inventories: [] }], undefined, isUnfolded);
  const ofOthers = [
    row('?', [`the change can also affect ${nameSome(others.map(({ name }) => name))}`]),
    ...toFindOut('add --recursive to compare all environments'),
  ];
  const unfound = listUnfound(pool, options);
  const page = compose(pool, review.verdict, {
    ...options,
    unknowns: [...(others.length > 0 ? [ofOthers] : []), ...unfound.map(describeUnfound)],
    overview: [],
  });
  // An all-clear must not seem to speak for any of them.
  const uncompared = [...others, ...unfound.map((name) => ({ name, isEdited: true }))];
  const named = uncompared
    .filter(({ isEdited }) => isEdited || review.verdict.exitCode === 0)
    .map(({ name }) => name);
  const verb = uncompared.some(({ isEdited }) => isEdited) ? 'also edits' : 'can also affect';
  const warning: Prose = (quote) =>
    `The change ${verb} ${nameSome(named.map(quote))}, which ${plural(named.length, 'was', 'were')} not compared.`;
  return named.length === 0 ? page : withWarning(page, warning);
}

export function composeSeveral(several: SeveralReviews, options: PageOptions = {}): Page {
  const { inventories, rest } = several;
  const reviews = inventories.flatMap((inventory) => {
    const review = reviewOf(inventory);
    return review ? { ...review, inventories: inventories.length > 1 ? [inventory.file] : [] } : [];
  });
  const pool = openPool(reviews, rest, options.isUnfolded === true);
  const uncompared = listUncomparedInventories(several);
  const unfound = listUnfound(pool, options);
  const unknowns = [...uncompared.entries, ...unfound.map(describeUnfound)];
  const names = [...uncompared.names, ...unfound];
  const overview =
    inventories.length === 1 && reviews.length === 1 && !inventories.some(isEditedLink)
      ? []
      : describeInventories(several, pool.isUnfolded || options.listsInventories === true);
  const page = compose(pool, joinVerdicts(several), { ...options, unknowns, overview });
  const warning: Prose = (quote) =>
    `${nameSome(names.map(quote))} ${plural(names.length, 'was', 'were')} not compared.`;
  return names.length === 0 ? page : withWarning(page, warning);
}

/** A file that a compared inventory includes or reads is none of the other files, and is left out. */
function listUnfound(pool: Pool, { unfoundInventories = [] }: PageOptions): readonly string[] {
  const unused = new Set(selectDoubts(pool, 'other-file').map(({ file }) => file));
  return unfoundInventories.filter((name) => unused.has(name));
}

function describeUnfound(name: string): Entry {
  return [
    row('?', [`${name} looks like another inventory`]),
    ...toFindOut(`compare it with -i ${fileWord(name)}`),
  ];
}

function withWarning(page: Page, warning: Prose): Page {
  return {
    ...page,
    verdict: (quote) => `${page.verdict(quote).replace(/\.?$/, '.')} ${warning(quote)}`,
  };
}

interface Additions extends PageOptions {
  readonly unknowns: readonly Entry[];
  /** The list of several inventories. */
  readonly overview: readonly Section[];
}

/** Without `-v`, "Not known" has at most this many entries. */
const maxUnknowns = 40;

function compose(whole: Pool, verdict: Verdict, additions: Additions): Page {
  const { isUnfolded } = whole;
  const pool = isUnfolded ? whole : withoutEchoes(whole);
  const unknowns = [...additions.unknowns, ...listUnknowns(pool)];
  const assumptions = listAssumptions(pool);
  const isAllClear = verdict.outcome !== 'different';
  // The closing line names the files that are none of Ansible's.
  const others = new Set(selectDoubts(pool, 'other-file').map(({ file }) => file));
  const idleEdits = pool.idleEdits.filter(({ place }) => !others.has(place.file));
  const folded = [
    !isUnfolded &&
      isAllClear &&
      idleEdits.length > 0 &&
      counted(idleEdits.length, 'edit that reaches no host', 'edits that reach no host'),
    !isUnfolded && assumptions.length > 0 && counted(assumptions.length, 'assumption'),
  ];
  const regained = wordAssumption(pool, 'regained-role');
  const firstLine = describeVerdict(pool, verdict, unknowns.length);
  const sections = [
    ...section(titleOfFailures(pool), listFailures(pool)),
    ...section('Warnings', listWarningEntries(pool)),
    ...additions.overview,
    ...listInventorySections(pool),
    ...section('Roles', regained ? [[row('+', [regained])]] : []),
    ...describeHosts(pool),
    ...section('Edits that change no task', listTaskNotices(pool)),
    ...section('Edits that reach no host', isUnfolded ? listIdleEdits(pool) : []),
    ...section('Not known', [
      ...keepFirst(unknowns, isUnfolded ? Infinity : maxUnknowns),
      ...(isUnfolded ? assumptions : []),
      ...(additions.ignoredPassword && (isUnfolded || showsVault(pool))
        ? [[row('?', [additions.ignoredPassword])]]
        : []),
    ]),
  ];
  return {
    verdict: () => firstLine,
    sections,
    closing: listLastLines(
      pool,
      folded.filter((count) => count !== false),
    ),
  };
}

/** Whether an entry of "Not known" is about a vault, even if the assumptions are only counted. */
function showsVault(pool: Pool): boolean {
  return (
    pool.tasks.some(({ kind }) => kind === 'vault') ||
    selectDoubts(pool, 'unread-values').some(({ encryptedFile }) => encryptedFile)
  );
}

function describeHosts(pool: Pool): readonly Section[] {
  const isUnderPlays = createPlayTest(pool);
  const tasks = pool.tasks.filter(
    (task) => !isFailing(task) && !isUnknown(task) && !isUnderPlays(task),
  );
  const variables = pool.comparesTasks ? listVariables(pool) : [];
  return listHostSections(pool, [
    ...listVersionEffects(pool),
    ...listSettingEffects(pool),
    ...listTaskEffects(pool, tasks),
    ...listFileEffects(
      pool,
      pool.files.filter((file) => !isFailing(file)),
    ),
    ...variables.map((variable) => toVariableEffect(pool, variable)),
  ]);
}
