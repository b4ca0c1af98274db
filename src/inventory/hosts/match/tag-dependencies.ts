/**
 * Which tags must have all their hosts before a tag has its own: those that its patterns name, and those that
 * include it. Here, `web_eu` depends on `web` and `eu`, and `eu` on `fra`:
 *
 *     fra: {includes: [eu]}
 *     web_eu: {match: "web:&eu"}
 */
import { memo } from '../../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { spanOf } from '../../../base/source/source.js';
import { nameChain } from '../../../base/text/name-chain.js';
import { groupsOfCycles } from '../../check/cycles.js';
import type { Inventory, Name } from '../../model/inventory.js';
import { listDemandedTags } from './demanded-tags.js';
import type { Term } from '../../patterns/terms.js';

/** The name of the tag that is needed, with the span of the term or of the item of `includes`. */
interface Dependency extends Name {
  readonly dependent: string;
  readonly field: 'match' | 'includes';
}

type DependenciesOf = (tag: string) => readonly Dependency[];

export interface Dependencies {
  readonly dependenciesOf: DependenciesOf;
  /** The tags that include a tag, and that only match hosts which have it already. It waits for none of their patterns. */
  readonly partsOf: (tag: string) => readonly string[];
}

/** `termsByTag` has the terms of all patterns of each tag. */
export function indexDependencies(
  tags: Inventory['tags'],
  termsByTag: ReadonlyMap<string, readonly Term[]>,
): Dependencies {
  const index = new Map<string, Dependency[]>();
  const add = (dependency: Dependency): void => {
    memo(index, dependency.dependent, () => []).push(dependency);
  };
  for (const [dependent, terms] of termsByTag)
    for (const { value: name, span } of terms)
      if (tags.has(name)) add({ ...spanOf(span), name, dependent, field: 'match' });
  const includers = new Map<string, Dependency[]>();
  for (const { name, includes } of tags.values())
    for (const include of includes) {
      const dependent = include.name;
      const dependency: Dependency = { ...spanOf(include), name, dependent, field: 'includes' };
      memo(includers, dependent, () => []).push(dependency);
    }
  const demanded = new Map([...tags].map(([name, tag]) => [name, listDemandedTags(tag, tags)]));
  const parts = new Map<string, readonly string[]>();
  for (const dependent of includers.keys()) {
    // A part may list hosts or be included itself, so the search goes on below it.
    const within = new Set([dependent]);
    for (const name of within)
      for (const includer of includers.get(name) ?? [])
        if (demanded.get(includer.name)?.some((tag) => within.has(tag))) within.add(includer.name);
        else add({ ...includer, dependent });
    parts.set(dependent, [...within].slice(1));
  }
  return { dependenciesOf: (tag) => index.get(tag) ?? [], partsOf: (tag) => parts.get(tag) ?? [] };
}

/** A longer cycle has notes only for its first steps. */
const maxNotes = 8;

/** Reports one cycle for each set of tags that depend on each other. `check/tags.ts` reports those of `includes` alone. */
export function findMatchCycles(
  tags: readonly string[],
  dependenciesOf: DependenciesOf,
): readonly Diagnostic[] {
  const groups = groupsOfCycles(tags, dependenciesOf);
  const reported = new Set<number | string>();
  const groupOf = (tag: string): number | string => groups.get(tag) ?? tag;
  return tags.flatMap((tag) => {
    const group = groupOf(tag);
    const withinGroup = (name: string): readonly Dependency[] =>
      dependenciesOf(name).filter((dependency) => groupOf(dependency.name) === group);
    const first = withinGroup(tag).find(({ field }) => field === 'match');
    if (first === undefined || reported.has(group)) return [];
    reported.add(group);
    return reportCycle(first, findPath(first.name, tag, withinGroup));
  });
}

/** The steps of a shortest way from one tag to another. Empty if both are the same. */
function findPath(
  start: string,
  end: string,
  dependenciesOf: DependenciesOf,
): readonly Dependency[] {
  const arrivals = new Map<string, Dependency | undefined>([[start, undefined]]);
  for (const tag of arrivals.keys())
    for (const step of dependenciesOf(tag))
      if (!arrivals.has(step.name)) arrivals.set(step.name, step);
  const path: Dependency[] = [];
  for (let step = arrivals.get(end); step !== undefined; step = arrivals.get(step.dependent))
    path.push(step);
  return path.reverse();
}

function reportCycle(first: Dependency, rest: readonly Dependency[]): Diagnostic {
  const chain = nameChain([first.dependent, first.name, ...rest.map(({ name }) => name)]);
  return diagnostic(
    'check/match-cycle',
    first,
    `the hosts of tag \`${first.dependent}\` depend on themselves: ${chain}`,
    {
      related: rest.slice(0, maxNotes).map((step) => ({
        span: step,
        message:
          step.field === 'match'
            ? `\`${step.dependent}\` matches \`${step.name}\` here`
            : `\`${step.name}\` includes \`${step.dependent}\` here`,
      })),
      help: rest.some(({ field }) => field === 'includes')
        ? 'remove the term, or the item of `includes`: a tag also has the hosts of the tags that include it'
        : 'remove a term, so that the tag does not lead back to itself',
    },
  );
}
