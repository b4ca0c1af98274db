/** The different values that a variable has for one host: in the inventory, and in the tasks that read it. */
import type { Step } from '../../../ansible/analysis/plays/steps.js';
import type { Leaf } from '../../../ansible/layers/fold.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { redacted } from '../../../base/secrecy/secrecy.js';
import { counted } from '../../../base/text/counted.js';
import type { PlaysReport } from './explain-plays-text.js';
import {
  haveSameValue,
  keyOfWinners,
  type PlayResult,
  type VariableRead,
} from './explain-plays.js';
import { valueText, type BriefResult, type ExplainContext } from './explain-text.js';

/** A value, with the places that give it and the tasks that see it. */
export interface Sight {
  readonly leaves: readonly Leaf[];
  /** Set if it is a single value with templates. */
  readonly result: BriefResult | undefined;
  /** Undefined for the answer of the inventory, or of the named playbooks outside their roles. */
  readonly inPlays: PlayResult | undefined;
  readonly scopes: readonly Step[];
  readonly reads: readonly VariableRead[];
}

/** Sights of one value. The first stands for all. */
export type SeenValue = readonly [Sight, ...Sight[]];

/** The answer without plays comes first, then what most plays are certain to see. */
export function listSeenValues(
  leaves: readonly Leaf[],
  keys: readonly string[],
  { additions }: ExplainContext,
  report: PlaysReport | undefined,
): readonly SeenValue[] {
  const single = findSingle(leaves, keys);
  const weigh = ({ leaves: own, scopes }: Sight): number =>
    (hasValue(own) ? 2e6 : 0) +
    (scopes.some(({ play }) => report?.isCertain(play)) ? 1e6 : 0) +
    scopes.length;
  const inPlays = (report?.results ?? [])
    .flatMap((result) => splitByResult(result, keys))
    .sort((a, b) => weigh(b) - weigh(a));
  const results = (single && additions?.get(single)?.results) ?? [undefined];
  // A template that needs the variables of a play has its result only there.
  const isCompleted = (result: BriefResult | undefined): boolean =>
    result?.isKnown === false &&
    inPlays.some((one) => one.result?.isKnown && keyOfWinners(one.leaves) === keyOfWinners(leaves));
  const own = (leaves.length === 0 ? [] : results)
    .filter((result) => !isCompleted(result))
    .map((result): Sight => {
      const scopes = result?.play ? [result.play] : [];
      return { leaves, result, inPlays: undefined, scopes, reads: [] };
    });
  const values: [Sight, ...Sight[]][] = [];
  for (const sight of [...own, ...inPlays]) {
    const same = values.find(([other]) => isSame(other, sight, keys));
    if (same === undefined) values.push([sight]);
    else same.push(sight);
  }
  return values;
}

/** A role or a task may replace what a template reads. */
function splitByResult(inPlays: PlayResult, keys: readonly string[]): readonly Sight[] {
  const { leaves, scopes, reads } = inPlays;
  const evaluated = findSingle(leaves, keys) ? reads.filter(({ result }) => result) : [];
  const byText = [...groupedBy(evaluated, ({ result }) => result?.brief.text).values()];
  if (byText.length < 2)
    return [{ leaves, result: evaluated[0]?.result?.brief, inPlays, scopes, reads }];
  return byText.map((own) => ({
    leaves,
    result: own[0].result?.brief,
    inPlays,
    scopes: own.map(({ step }) => step),
    reads: own,
  }));
}

function isSame(left: Sight, right: Sight, keys: readonly string[]): boolean {
  const isAlike = haveSameValue(left.leaves, right.leaves);
  if (isAlike && !(left.result?.isKnown && right.result?.isKnown))
    return !left.result || !right.result || left.result.isKnown === right.result.isKnown;
  const text = describeValue(left, keys);
  const isShown = [left, right].every(({ leaves }) => findSingle(leaves, keys));
  const isHidden = text.includes(redacted) || text.includes('(encrypted)');
  return text === describeValue(right, keys) && (isAlike || (isShown && !isHidden));
}

export function hasValue(leaves: readonly Leaf[]): boolean {
  return leaves.some(({ outcome }) => outcome !== 'nothing');
}

/** The leaf of a value that is no map, or has no keys that can be shown. */
export function findSingle(leaves: readonly Leaf[], keys: readonly string[]): Leaf | undefined {
  const [first, second] = leaves;
  return first && second === undefined && first.keys.length <= keys.length ? first : undefined;
}

/** The result of its templates, if that is known. */
export function describeValue(
  { leaves, result }: Pick<Sight, 'leaves'> & Partial<Sight>,
  keys: readonly string[],
): string {
  const single = findSingle(leaves, keys);
  if (!hasValue(leaves)) return 'no value';
  if (single?.outcome === 'value') return result?.isKnown ? result.text : valueText(single, true);
  // The keys of a secret map are not known.
  if (leaves[0]?.outcome === 'value' && leaves[0].keys.length === keys.length) return 'a map';
  return `a map of ${counted(leaves.filter(({ outcome }) => outcome === 'value').length, 'value')}`;
}
