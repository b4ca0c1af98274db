/**
 * Lists the distinct values that `explain HOST VARIABLE` shows. The inventory gives a host one value, but the plays and
 * roles that read the variable may see others, and one template may give each of them another result.
 */
import { groupByValue } from '../../analysis/answer-model/agree.js';
import { keyOfWinners } from '../../analysis/answers/join-answers.js';
import type { Answer, PlayPlace, Read } from '../../analysis/answer-model/model.js';
import type { Leaf, Contribution } from '../../ansible/layers/fold.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { counted } from '../../base/text/counted.js';
import { type BriefResult, type ExplainContext, valueText } from './explain-text.js';
import type { PlaysReport } from './plays-report.js';
import { toBrief } from './result-text.js';

/** A value, with the places that see it. */
export interface ListedValue {
  readonly leaves: readonly Leaf[];
  /** Set if it is a single value with templates. */
  readonly result: BriefResult | undefined;
  /** Undefined for the answer of the inventory, or of the named playbooks outside their roles. */
  readonly inPlays: Answer | undefined;
  readonly places: readonly PlayPlace[];
  readonly reads: readonly Read[];
}

/** Equal values from different places. The first stands for all. */
export type EqualValues = readonly [ListedValue, ...ListedValue[]];

/** The answer without plays comes first, then what most plays are certain to see. */
export function listValues(
  leaves: readonly Leaf[],
  keys: readonly string[],
  { additions }: ExplainContext,
  report: PlaysReport | undefined,
): readonly EqualValues[] {
  const single = findSingle(leaves, keys);
  const weigh = ({ leaves: seen, places }: ListedValue): number =>
    (hasValue(seen) ? 2e6 : 0) +
    (places.some(({ isAlwaysRun }) => isAlwaysRun) ? 1e6 : 0) +
    places.length;
  const inPlays = (report?.results ?? [])
    .flatMap((answer) => splitByResult(answer, keys))
    .sort((a, b) => weigh(b) - weigh(a));
  const results = (single && additions?.get(single)?.results) ?? [undefined];
  // A template that needs the variables of a play has its result only there.
  const isKnownInPlays = (result: BriefResult | undefined): boolean =>
    result?.isKnown === false &&
    inPlays.some((one) => one.result?.isKnown && keyOfWinners(one.leaves) === keyOfWinners(leaves));
  const withoutPlays = (leaves.length === 0 ? [] : results)
    .filter((result) => !isKnownInPlays(result))
    .map((result): ListedValue => {
      const places = result?.place ? [result.place] : [];
      return { leaves, result, inPlays: undefined, places, reads: [] };
    });
  const compared = [...withoutPlays, ...inPlays].map((listed) => {
    const written = hasValue(listed.leaves) ? (listed.inPlays ?? report?.head)?.written : undefined;
    // Unknown results are compared by their templates, so two reasons for being unknown do not count as two values.
    const value = listed.result?.isKnown === true ? listed.result.value : written;
    return { listed, written, result: listed.result && { value, obstacles: [], notes: [] } };
  });
  return groupByValue(compared).map(([first, ...others]) => [
    first.listed,
    ...others.map(({ listed }) => listed),
  ]);
}

/** Lists an answer once for each result of its template, since a role or a task may replace what the template reads. */
function splitByResult(inPlays: Answer, keys: readonly string[]): readonly ListedValue[] {
  const { leaves, places, reads } = inPlays;
  const evaluated = (findSingle(leaves, keys) ? reads : []).flatMap((read) =>
    read.result ? { read, result: toBrief(read.result) } : [],
  );
  const byText = [...groupedBy(evaluated, ({ result }) => result.text).values()];
  if (byText.length < 2) return [{ leaves, result: evaluated[0]?.result, inPlays, places, reads }];
  return byText.map((alike) => ({
    leaves,
    result: alike[0].result,
    inPlays,
    places: alike.map(({ read }) => read.place),
    reads: alike.map(({ read }) => read),
  }));
}

export function winnersOf(leaves: readonly Leaf[]): readonly Contribution[] {
  return leaves.flatMap(({ winners }) => winners);
}

export function hasValue(leaves: readonly Leaf[]): boolean {
  return leaves.some(({ outcome }) => outcome !== 'nothing');
}

/** The leaf of a value that is no map, or has no keys that can be shown. */
export function findSingle(leaves: readonly Leaf[], keys: readonly string[]): Leaf | undefined {
  const [first, second] = leaves;
  return first && second === undefined && first.keys.length <= keys.length ? first : undefined;
}

/** A value in a few words, such as `80` or `a map of 3 values`. A template is replaced by its result, if that is known. */
export function describeValue(
  { leaves, result }: Pick<ListedValue, 'leaves'> & Partial<ListedValue>,
  keys: readonly string[],
): string {
  const single = findSingle(leaves, keys);
  if (!hasValue(leaves)) return 'no value';
  if (single?.outcome === 'value') return result?.isKnown ? result.text : valueText(single, true);
  // The keys of a secret map are not known.
  if (leaves[0]?.outcome === 'value' && leaves[0].keys.length === keys.length) return 'a map';
  return `a map of ${counted(leaves.filter(({ outcome }) => outcome === 'value').length, 'value')}`;
}
