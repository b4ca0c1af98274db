/**
 * The door between a comparison and the printers. It hides the secrets that an audience may not see, and leaves only
 * plain data. The other files of this room hold all rules on what `diff` hides.
 */
import { isStandInName } from '../../base/text/stand-in-names.js';
import { createAllowance, type Allowance } from '../derived/allowance.js';
import type { Audience, Comparison, InventoryEntry, Remainder } from '../comparison.js';
import type { Change } from '../model.js';
import { createCopyHiders } from '../replaced-text.js';
import type {
  ChangesForPeople,
  ChangesForPrograms,
  Review,
  SeveralReviews,
  ShownRemainder,
} from '../review.js';
import type { SecretPath } from '../secret-paths.js';
import { judge, judgeRemainder, judgeSeveral, weigh, type Verdict } from '../verdict.js';
import { displayChange, type DisplayedChange } from './display.js';
import { listChanges } from './for-programs.js';
import { showChanges } from './for-people.js';
import { hidePlainText, listSuspectedTexts } from './hide-plain-text.js';
import { withPlace } from './places.js';

export type ChangesFor<Reader extends Audience> = {
  people: ChangesForPeople;
  programs: ChangesForPrograms;
}[Reader];

/** What the reviews in one output have in common. */
interface Shared {
  readonly secrets: readonly SecretPath[];
  readonly allowance: Allowance;
}

type Publisher<Reader extends Audience> = (
  changes: readonly DisplayedChange[],
  notices: readonly DisplayedChange[],
  shared: Shared,
) => ChangesFor<Reader>;

const publishers: { readonly [Reader in Audience]: Publisher<Reader> } = {
  people: (changes, notices, { secrets }) => showChanges(changes, notices, secrets),
  programs: (changes, notices, { allowance }) => listChanges(changes, notices, allowance),
};

export function publish<Reader extends Audience>(
  comparison: Comparison,
  audience: Reader,
  shared: Shared = share([comparison], audience),
): Review<ChangesFor<Reader>> {
  const { names, hosts, isOrdinary, files, tasks, taskNotices } = comparison;
  const { changes, hiddenSides } = hidePlainText(comparison);
  const hideCopies = createCopyHiders(comparison.replacedTexts).new;
  const withoutCopies = <Entry extends Record<'conditions' | 'guards', readonly string[]>>(
    entry: Entry,
  ): Entry => ({
    ...entry,
    conditions: entry.conditions.map(hideCopies),
    guards: entry.guards.map(hideCopies),
  });
  return {
    ...publishRemainder(comparison, judge(comparison)),
    names,
    hosts,
    isOrdinary,
    hiddenSides: (['old', 'new'] as const).filter(
      (key) => hiddenSides.includes(key) || comparison.hiding?.hiddenSides.includes(key),
    ),
    changes: publishers[audience](changes, comparison.notices.map(displayChange), shared),
    files: files
      .map(withoutCopies)
      .map((file) => ({
        ...file,
        path: hideCopies(file.path),
        remarks: file.remarks.map(hideCopies),
      }))
      .map(withPlace),
    tasks: tasks.map(withoutCopies).map(withPlace),
    loadFailures: comparison.loadFailures.map(withPlace),
    warnings: comparison.warnings?.map(withPlace) ?? [],
    taskNotices: taskNotices.map(withPlace),
    omitsLines: false,
    outsideHosts: listOutsideHosts(comparison),
  };
}

function listOutsideHosts({ sides, files, tasks }: Comparison): readonly string[] {
  const hosts = new Set([...tasks, ...files].flatMap((entry) => entry.hosts));
  for (const { resolved } of [sides.old, sides.new])
    for (const { host } of resolved.hosts) hosts.delete(host.name);
  return [...hosts].filter((host) => !isStandInName(host));
}

/** The inventories share one output, so a variable or a text that is hidden in one of them is hidden in all. */
export function publishSeveral<Reader extends Audience>(
  entries: readonly InventoryEntry<Comparison>[],
  rest: Remainder,
  audience: Reader,
): SeveralReviews<ChangesFor<Reader>> {
  const comparisons = entries.flatMap(({ outcome }) =>
    'result' in outcome ? (outcome.result ?? []) : [],
  );
  const shared = share(comparisons, audience);
  const hiddenTexts = new Map(
    comparisons.map((comparison) => [
      comparison,
      [...comparison.replacedTexts, ...listSuspectedTexts(comparison)],
    ]),
  );
  const publishEntry = (comparison: Comparison): Review<ChangesFor<Reader>> => {
    const hidden = new Set(hiddenTexts.get(comparison)?.map(({ text }) => text));
    const ofOthers = [...hiddenTexts].flatMap(([other, texts]) =>
      other === comparison ? [] : texts.filter(({ text }) => !hidden.has(text)),
    );
    return publish(withHidden(comparison, ofOthers), audience, shared);
  };
  const publishOutcome = (
    outcome: InventoryEntry<Comparison>['outcome'],
  ): InventoryEntry<Review<ChangesFor<Reader>>>['outcome'] => {
    if (outcome.status === 'unaffected') return outcome;
    return outcome.status === 'compared'
      ? { ...outcome, result: publishEntry(outcome.result) }
      : { ...outcome, result: outcome.result && publishEntry(outcome.result) };
  };
  return {
    inventories: entries.map(({ outcome, ...entry }) => ({
      ...entry,
      outcome: publishOutcome(outcome),
    })),
    rest: publishRemainder(rest, judgeRemainder(rest)),
    exitCode: judgeSeveral(entries, rest),
  };
}

/** The comparison without the copies of more texts. */
function withHidden(comparison: Comparison, added: Comparison['replacedTexts']): Comparison {
  if (added.length === 0) return comparison;
  const replacedTexts = [...comparison.replacedTexts, ...added];
  return { ...comparison, ...comparison.hiding?.describeWith(added), replacedTexts };
}

/** For changes that belong to no comparison of inventories, such as those of a state. */
export function publishChanges<Reader extends Audience>(
  changes: readonly Change[],
  audience: Reader,
): ChangesFor<Reader> {
  return publishers[audience](changes.map(displayChange), [], share([], audience));
}

function share(comparisons: readonly Comparison[], audience: Audience): Shared {
  if (audience === 'people' && comparisons.some(({ secrets }) => secrets === undefined))
    throw new Error('a comparison for programs cannot be shown to people');
  return {
    secrets: comparisons.flatMap(({ secrets = [] }) => secrets),
    allowance: createAllowance(),
  };
}

function publishRemainder(remainder: Remainder, verdict: Verdict): ShownRemainder {
  const { comparesTasks, doubts, idleEdits } = remainder;
  return {
    comparesTasks,
    verdict,
    doubts: doubts.map((doubt) => ({
      ...('span' in doubt ? withPlace(doubt) : doubt),
      weight: weigh(doubt, remainder),
    })),
    idleEdits: idleEdits.map(withPlace),
  };
}
