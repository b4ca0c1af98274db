/**
 * Finds the hosts that the `match` of each tag selects, among all hosts, disabled or not. A pattern with an error
 * selects none, and neither does one that depends on it, so that no further errors follow from a wrong choice.
 * Loads late: only inventories in which a tag has `match` need it.
 */
import { memo } from '../../../base/data/memo.js';
import type { Diagnostic, Outcome } from '../../../base/diagnostics/diagnostic.js';
import { inDependencyOrder } from '../../check/cycles.js';
import type { Inventory, Tag, TagPattern } from '../../model/inventory.js';
import type { ListOptions, Member } from '../members.js';
import { compileWildcard, isWildcard, readMatch } from '../../patterns/read-match.js';
import { findMatchCycles, indexDependencies, type Dependencies } from './tag-dependencies.js';
import { combineTerms, type Term } from '../../patterns/terms.js';
import { reportUnknownTerm } from '../../patterns/unknown-term.js';

type Members = ReadonlySet<Member>;

/** The hosts that one pattern selects. */
export interface Match {
  readonly tag: Tag;
  readonly pattern: TagPattern;
  readonly members: Members;
}

interface ReadPattern {
  readonly pattern: TagPattern;
  /** Undefined if the pattern has an error. */
  readonly terms: readonly Term[] | undefined;
}

/**
 * Lists the hosts that each pattern selects. `members` maps the name of each host to that host and the tags that list
 * it.
 */
export function matchTags(
  inventory: Inventory,
  members: ReadonlyMap<string, Member>,
  options: ListOptions,
): Outcome<readonly Match[]> {
  const { tags } = inventory;
  const { value: patterns, diagnostics } = readPatterns(inventory, members, options);
  const index = indexDependencies(
    tags,
    new Map([...patterns].map(([tag, read]) => [tag, read.flatMap(({ terms }) => terms ?? [])])),
  );
  return {
    value: evaluatePatterns(tags, members, patterns, index),
    diagnostics: [...diagnostics, ...findMatchCycles([...patterns.keys()], index.dependenciesOf)],
  };
}

/** Maps each tag with `match` to its patterns, and checks the names in them. */
function readPatterns(
  inventory: Inventory,
  members: ReadonlyMap<string, Member>,
  { hasAllHosts, hasSources }: ListOptions,
): Outcome<ReadonlyMap<string, readonly ReadPattern[]>> {
  const { tags } = inventory;
  const diagnostics: Diagnostic[] = [];
  let names: ReadonlyMap<string, unknown> | undefined;
  const isUnknown = (term: Term): boolean =>
    term.value !== 'all' && !tags.has(term.value) && !members.has(term.value) && !isWildcard(term);
  const readPattern = (tag: Tag, pattern: TagPattern): ReadPattern => {
    const read = readMatch(pattern);
    if (!read.ok) {
      diagnostics.push(read.error);
      return { pattern, terms: undefined };
    }
    let isBroken = false;
    for (const term of hasAllHosts ? read.value.filter(isUnknown) : []) {
      names ??= new Map<string, unknown>([...tags, ...members]);
      const report = reportUnknownTerm(`\`match\` of tag \`${tag.name}\``, term, {
        inventory,
        names,
        hasSources,
      });
      diagnostics.push(report);
      isBroken ||= report.severity === 'error';
    }
    return { pattern, terms: isBroken ? undefined : read.value };
  };
  const patterns = new Map<string, readonly ReadPattern[]>();
  for (const tag of tags.values())
    if (tag.patterns !== undefined)
      patterns.set(
        tag.name,
        tag.patterns.map((pattern) => readPattern(tag, pattern)),
      );
  return { value: patterns, diagnostics };
}

function evaluatePatterns(
  tags: Inventory['tags'],
  members: ReadonlyMap<string, Member>,
  patterns: ReadonlyMap<string, readonly ReadPattern[]>,
  { dependenciesOf, partsOf }: Dependencies,
): readonly Match[] {
  const order = inDependencyOrder(patterns.keys(), dependenciesOf);
  const direct = indexDirectMembers(order, members);
  /** The tags whose hosts are all known. Those in a cycle or with a broken pattern never enter it. */
  const finished = new Map<string, Members>();
  const findHosts = hostFinder(members);
  const hostsOf = (term: Term): Members => finished.get(term.value) ?? findHosts(term);
  const matches: Match[] = [];
  for (const name of order) {
    const tag = tags.get(name);
    const hosts = direct.get(name);
    const dependencies = dependenciesOf(name);
    const read = patterns.get(name) ?? [];
    const isReady = dependencies.every((dependency) => finished.has(dependency.name));
    if (tag === undefined || hosts === undefined || !isReady) continue;
    for (const { name: includer, field } of dependencies)
      if (field === 'includes') for (const host of finished.get(includer) ?? []) hosts.add(host);
    for (const part of partsOf(name)) for (const host of direct.get(part) ?? []) hosts.add(host);
    for (const { pattern, terms = [] } of read) {
      if (terms.length === 0) continue;
      const selected = combineTerms(terms, hostsOf, () => members.values());
      for (const host of selected) hosts.add(host);
      matches.push({ tag, pattern, members: selected });
    }
    if (read.every(({ terms }) => terms !== undefined)) finished.set(name, hosts);
  }
  return matches;
}

/** Maps each of the tags to the hosts that name it, or that it lists. */
function indexDirectMembers(
  tags: readonly string[],
  members: ReadonlyMap<string, Member>,
): ReadonlyMap<string, Set<Member>> {
  const index = new Map(tags.map((name) => [name, new Set<Member>()]));
  for (const member of members.values()) {
    for (const name of member.host.definition.tags.names) index.get(name)?.add(member);
    for (const { tag } of member.choices) index.get(tag.name)?.add(member);
  }
  return index;
}

/** Returns a function that finds the hosts of a term which is no tag. Each wildcard is tried once. */
function hostFinder(members: ReadonlyMap<string, Member>): (term: Term) => Members {
  const all = [...members.values()];
  const hostsByTerm = new Map<string, Members>();
  const find = (term: Term): readonly Member[] => {
    if (term.value === 'all') return all;
    if (isWildcard(term)) {
      const matches = compileWildcard(term);
      return all.filter(({ host }) => matches(host.name));
    }
    const member = members.get(term.value);
    return member === undefined ? [] : [member];
  };
  return (term) => memo(hostsByTerm, term.value, () => new Set(find(term)));
}
