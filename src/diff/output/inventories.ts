/** What a review of several inventories says about each of them, and about all together. */
import { counted } from '../../base/text/counted.js';
import type {
  InventoryEntry,
  Review,
  SeveralReviews,
  ShownRemainder,
  Verdict,
} from '../model/review.js';
import { withoutEchoes } from './echoes.js';
import { describeVerdict } from './first-line.js';
import { aside, nameSome, remark, row, section, type Entry, type Section } from './page.js';
import { openPool, selectDoubts } from './pool.js';
import { listUnknowns } from './unknowns.js';

type Inventory = InventoryEntry<Review>;

export function reviewOf<Result>({ outcome }: InventoryEntry<Result>): Result | undefined {
  return outcome.status === 'unaffected' ? undefined : outcome.result;
}

type Status = 'unaffected' | 'errors' | 'not_compared' | 'equal' | 'changed';

export function statusOf({ outcome }: InventoryEntry<ShownRemainder>): Status {
  if (outcome.status !== 'compared') return outcome.status;
  return outcome.result.verdict.exitCode === 0 ? 'equal' : 'changed';
}

/** The verdict on the whole change. It says no more than holds for each inventory. */
export function joinVerdicts(several: SeveralReviews): Verdict {
  const { inventories, rest, exitCode, gate, failOn } = several;
  const verdicts = [...inventories.flatMap((inventory) => reviewOf(inventory) ?? []), rest].map(
    ({ verdict }) => verdict,
  );
  const lacksOne = listUncomparedInventories(several).names.length > 0;
  const isDifferent = exitCode === 1 || verdicts.some(({ outcome }) => outcome === 'different');
  const isEqual = !lacksOne && verdicts.every(({ outcome }) => outcome === 'equal');
  const quiet = isEqual ? 'equal' : 'noteworthy';
  return {
    outcome: isDifferent ? 'different' : quiet,
    exitCode,
    gate,
    failOn,
    areHostsKnown: verdicts.every(({ areHostsKnown }) => areHostsKnown),
    restsOnAssumption: verdicts.some(({ restsOnAssumption }) => restsOnAssumption),
    isExhaustive: !lacksOne && verdicts.every(({ isExhaustive }) => isExhaustive),
  };
}

/** The inventories without a review that the change affects, or that make the command fail. */
export function listUncomparedInventories({ inventories }: SeveralReviews): {
  readonly names: readonly string[];
  readonly entries: readonly Entry[];
} {
  const lacking = inventories.filter(isLacking);
  return {
    names: lacking.map(({ file }) => file),
    entries: lacking.map((inventory) => [
      row('?', [
        `${inventory.file}: ${describeResult(inventory)}`,
        aside(describeCauses(inventory)),
      ]),
    ]),
  };
}

function isLacking(inventory: Inventory): boolean {
  const status = statusOf(inventory);
  if (reviewOf(inventory) !== undefined) return false;
  return status === 'errors' || (status === 'not_compared' && isAffected(inventory));
}

function isAffected({ causes, isReached }: Inventory): boolean {
  return causes.length > 0 || isReached;
}

/** Whether the edited inventory has another name in Git, which only the list of inventories would show. */
export function isEditedLink({ file, causes }: Inventory): boolean {
  return causes.some(
    (cause) =>
      cause.role === 'inventory' &&
      !file.includes(cause.file) &&
      !cause.file.startsWith(`${file}/`),
  );
}

/** Whether its row says more than the rest of the page: it is not compared, or only one side has it. */
function hasNews(inventory: Inventory): boolean {
  const { old, new: current } = reviewOf(inventory)?.names ?? {};
  return (
    statusOf(inventory) === 'not_compared' ||
    old?.exists !== current?.exists ||
    isEditedLink(inventory)
  );
}

/** A row for each inventory, with its own verdict and the changed files that it depends on. Unless `isWhole`, only for those with news. */
export function describeInventories(several: SeveralReviews, isWhole: boolean): readonly Section[] {
  const listed = several.inventories.filter(
    (inventory) => !isLacking(inventory) && (isWhole || hasNews(inventory)),
  );
  const unaffected = listed.filter((inventory) => statusOf(inventory) === 'unaffected');
  const entries = listed
    .filter((inventory) => statusOf(inventory) !== 'unaffected')
    .map((inventory) => [
      row(reviewOf(inventory)?.verdict.outcome === 'different' ? '~' : ' ', [
        `${inventory.file}: ${describeResult(inventory)}`,
      ]),
      ...[describeCauses(inventory)].filter(Boolean).map(remark),
    ]);
  const ofUnaffected = row(' ', [
    `${nameSome(
      unaffected.map(({ file }) => file),
      12,
    )}: not affected`,
  ]);
  return section(
    countInventories(several),
    unaffected.length > 0 ? [...entries, [ofUnaffected]] : entries,
  );
}

function describeCauses({ file, causes, filesOfOtherHosts }: Inventory): string {
  const irrelevant = new Set(filesOfOtherHosts);
  const names = causes
    .filter((cause) => !irrelevant.has(cause.file))
    .map((cause) => (cause.file === file ? 'the file itself' : `${cause.file} (${cause.role})`));
  return names.length === 0 ? '' : `affected by ${nameSome(names)}`;
}

function describeResult(inventory: Inventory): string {
  const review = reviewOf(inventory);
  if (review === undefined) {
    const reason = 'reason' in inventory.outcome ? inventory.outcome.reason : undefined;
    return reason === undefined ? 'has errors, not compared' : `not compared: ${reason}`;
  }
  const { names, hosts, verdict } = review;
  if (verdict.areHostsKnown && !names.old.exists) return `added with ${counted(hosts.new, 'host')}`;
  if (verdict.areHostsKnown && !names.new.exists)
    return `removed with ${counted(hosts.old, 'host')}`;
  const pool = withoutEchoes(openPool([{ ...review, inventories: [] }], undefined, false));
  return describeVerdict(pool, { ...verdict, gate: undefined }, listUnknowns(pool).length);
}

/** Whether the change reaches an inventory without differences, and not all of its effect is known. */
function mayChange(inventory: Inventory): boolean {
  const verdict = reviewOf(inventory)?.verdict;
  if (verdict === undefined) return false;
  return (isAffected(inventory) || verdict.outcome !== 'equal') && !verdict.isExhaustive;
}

function countInventories({ inventories, rest }: SeveralReviews): string {
  const count = (status: Status): number =>
    inventories.filter((inventory) => statusOf(inventory) === status).length;
  const others = inventories.filter((inventory) =>
    ['equal', 'unaffected'].includes(statusOf(inventory)),
  );
  // A file that no inventory is known to use may be meant for any of them.
  const open = (rest.verdict.outcome === 'equal' ? others.filter(mayChange) : others).length;
  const unchanged = others.length - open;
  const withStandIns = inventories.filter(
    (inventory) => statusOf(inventory) === 'errors' && reviewOf(inventory),
  ).length;
  const counts = [
    `${count('changed')} changed`,
    ...(open === 0 ? [] : [`${open} may change`]),
    ...(open > 0 && unchanged === 0 ? [] : [`${unchanged} unchanged`]),
    ...(withStandIns === 0 ? [] : [`${withStandIns} without hosts`]),
    ...(count('errors') === withStandIns ? [] : [`${count('errors') - withStandIns} with errors`]),
    ...(count('not_compared') === 0 ? [] : [`${count('not_compared')} not compared`]),
  ];
  return `${counted(inventories.length, 'inventory', 'inventories')}: ${counts.join(', ')}`;
}

/**
 * The markers that end a review comment, so that the action posts it although the exit code is 0. `notices`: it has more
 * to say than "no differences". `incomplete`: it lacks an inventory or a source that the change affects.
 */
export function listMarkers({
  inventories,
  rest,
}: SeveralReviews): readonly ('notices' | 'incomplete')[] {
  const verdicts = inventories.flatMap((inventory) => reviewOf(inventory)?.verdict ?? []);
  const hasNotices =
    rest.verdict.outcome !== 'equal' ||
    verdicts.some(({ outcome, exitCode }) => outcome !== 'equal' && exitCode === 0);
  return [
    ...(hasNotices ? ['notices' as const] : []),
    ...(inventories.some(isIncomplete) ? ['incomplete' as const] : []),
  ];
}

function isIncomplete(inventory: Inventory): boolean {
  const { outcome, causes } = inventory;
  if (outcome.status !== 'compared') return isAffected(inventory);
  const leftOut = selectDoubts(outcome.result, 'left-out-source');
  return causes.some(({ file, role }) =>
    leftOut.some((source) => source.file === file || role === 'variables'),
  );
}
