/**
 * Decides which plays apply to which hosts. A play only may apply if its pattern cannot be evaluated and
 * its fixed text fits, or if it names a group that an earlier task may have put the host into.
 */
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { reachableFrom } from '../../base/data/reachable.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { nowhere } from '../../base/source/source.js';
import { isStandInName } from '../../base/text/stand-in-names.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { compileGlob } from '../../inventory/patterns/glob.js';
import {
  findUnorderedHosts,
  hasFixedOrder,
  isPickedByChance,
  withoutSubscript,
} from '../../ansible/output/group-order.js';
import { matchHosts } from '../../ansible/output/host-pattern.js';
import type { ReadInventory } from '../../ansible/output/read-back.js';
import { splitPattern } from '../../inventory/patterns/split-pattern.js';
import { itemsOf, stringsIn } from '../playbooks/fields.js';
import { mayBeFact } from '../playbooks/locate-files.js';
import type { Play } from '../playbooks/model.js';
import { isTemplated, replaceTemplates, wildcard } from '../jinja/name-pattern.js';
import { resolveOne } from '../playbooks/resolve-name.js';
import { canCreate } from '../playbooks/run-time.js';
import { lowest, negate, nodeOf, type Verdict } from '../playbooks/value.js';
import type { Variables } from '../playbooks/variables.js';
import { findParents } from '../../inventory/vars-files/group-ranks.js';
import type { Join } from './joins.js';

/** The pattern of one play. `joins` gives what a host has joined in earlier plays. */
export interface Match {
  readonly appliesTo: (host: string, joins: () => readonly Join[]) => Verdict;
  /**
   * The hosts that the parts of the pattern may select. Plays with the same part share its set. Undefined if a part may
   * select any host.
   */
  readonly listSelections: () => readonly ReadonlySet<string>[] | undefined;
  /** Whether these joins may bring a host into the play that is in none of the selections. */
  readonly admits: (joins: readonly Join[]) => boolean;
  /** The groups that the host must have joined if the play applies to it. */
  readonly listRequired: (host: string, joins: () => readonly Join[]) => readonly string[];
  /** The hosts that come first, in Ansible's order, unless the pattern excludes them. */
  readonly listFirst: () => readonly string[];
  readonly namesLocalhost: boolean;
  /** The names in its pattern, without subscripts. `*` takes the place of a template that is not known. */
  readonly listTerms: () => PatternTerms;
}

export interface Matcher {
  /** `variables` are those that Ansible has without a host. */
  readonly match: (play: Play, variables: Variables) => Match;
  /** Whether a task that adds a host to a group can mean this one. */
  readonly fits: (join: Join, group: string) => boolean;
}

export function openMatcher(inventory: ReadInventory): Matcher {
  const select = hostSelector(inventory);
  const { fits, leadsTo } = openJoins(inventory);
  const matchJoins = joinMatcher(leadsTo);
  const matchPart = (part: string, host: string, joins: () => readonly Join[]): Verdict => {
    const glob = part.replaceAll(wildcard, '*');
    if (isUnread(glob, select)) return 'may';
    const hosts = select(glob).value;
    if (glob === 'ungrouped' && hosts.has(host) && joins().length > 0)
      return joins().some(({ isCertain }) => isCertain) ? 'no' : 'may';
    if (hosts.has(host)) return glob === part ? 'yes' : 'may';
    return matchJoins(part, joins());
  };
  const match: Matcher['match'] = (play, variables) => {
    const { added, required, excluded, isGuess } = readPattern(play, variables);
    const appliesTo: Match['appliesTo'] = (host, joins) => {
      const has = (part: string): Verdict =>
        mayShift(part, host, select, variables) ? 'may' : matchPart(part, host, joins);
      const isAdded = negate(added.map(has).map(negate).reduce(lowest, 'yes'));
      if (isAdded === 'no') return 'no';
      const limits = [...required.map(has), ...excluded.map(has).map(negate)];
      return limits.reduce(lowest, lowest(isAdded, isGuess ? 'may' : 'yes'));
    };

    return {
      appliesTo,
      listSelections: once(() => listSelections(added, select)),
      admits: (joins) => added.some((part) => matchJoins(part, joins) !== 'no'),
      listRequired(host, joins) {
        const ways = added.filter((part) => matchPart(part, host, joins) !== 'no');
        return [...(ways.length === 1 ? ways : []), ...required]
          .map(withoutSubscript)
          .filter((group) => isPlain(group) && !select(group).value.has(host))
          .filter((group) => joins().some((join) => fits(join, group)));
      },
      listFirst() {
        const end = added.findIndex((part) => !isPlain(part) || !hasFixedOrder(inventory, part));
        // A group that may have gained hosts has them before those of the next part.
        const last = added.findIndex((part) => variables.members?.mayHaveGained(part));
        const parts = added
          .slice(0, end < 0 ? undefined : end)
          .slice(0, last < 0 ? undefined : last + 1);
        return [...new Set(parts.flatMap((part) => [...select(part).value]))];
      },
      namesLocalhost: added.some((part) => /^(?:localhost|127\.0\.0\.1)$/.test(part)),
      listTerms: () => ({
        added: added.map(toTerm),
        required: required.map(toTerm),
        excluded: excluded.map(toTerm),
      }),
    };
  };
  return { match, fits };
}

function hostSelector(inventory: ReadInventory): (part: string) => Outcome<ReadonlySet<string>> {
  const selections = new Map<string, Outcome<ReadonlySet<string>>>();
  return (value) =>
    memo(selections, value, () => {
      const outcome = matchHosts(inventory, [{ value, span: nowhere }]);
      return { ...outcome, value: new Set(outcome.value) };
    });
}

/** A regular expression may be too slow, or have syntax that only Python knows. */
function isUnread(glob: string, select: ReturnType<typeof hostSelector>): boolean {
  return (
    glob.startsWith('~') &&
    select(glob).diagnostics.some(({ code }) => code === 'ansible/host-pattern')
  );
}

/** `web[0]` may shift to any host of `web`. */
function listSelections(
  parts: readonly string[],
  select: ReturnType<typeof hostSelector>,
): readonly ReadonlySet<string>[] | undefined {
  const globs = parts.map((part) => part.replaceAll(wildcard, '*'));
  if (globs.some((glob) => isUnread(glob, select))) return undefined;
  return [...new Set([...globs, ...parts.map(toTerm)])].map((glob) => select(glob).value);
}

/** Returns a function that says whether joins make a host one of those that a part of a pattern names. */
function joinMatcher(
  leadsTo: (part: string) => (join: Join) => boolean,
): (part: string, joins: readonly Join[]) => Verdict {
  const verdictsOf = oncePerObject((_joins: readonly Join[]) => new Map<string, Verdict>());
  return (part, joins) =>
    memo(verdictsOf(joins), part, () => {
      const name = toTerm(part);
      const ways = name === 'all' || name === 'localhost' ? [] : joins.filter(leadsTo(name));
      if (ways.length === 0) return 'no';
      return name === part && ways.some(({ isCertain }) => isCertain) ? 'yes' : 'may';
    });
}

/**
 * An index from the end names another host once a task has added one to the group. Any index may name a stand-in,
 * or a host whose position Ansible does not fix.
 */
function mayShift(
  part: string,
  host: string,
  select: ReturnType<typeof hostSelector>,
  { members }: Variables,
): boolean {
  const group = withoutSubscript(part);
  if (isStandInName(host)) return group !== part && select(group).value.has(host);
  if (members === undefined || group === part || !select(group).value.has(host)) return false;
  if (/\[-\d+\]$/.test(part) && members.mayHaveGained(group)) return true;
  return (
    findUnorderedHosts(members.read(), group).has(host) &&
    isPickedByChance(members.read(), group, select(part).value)
  );
}

function isPlain(part: string): boolean {
  return /^[\w.-]+$/.test(part);
}

function toTerm(part: string): string {
  return withoutSubscript(part.replaceAll(wildcard, '*'));
}

function openJoins(inventory: ReadInventory): Pick<Matcher, 'fits'> & {
  /** Whether a join can make a host one of those that a part of a pattern names. */
  leadsTo: (part: string) => (join: Join) => boolean;
} {
  const parents = once(() => findParents([...inventory.groups.values()]));
  const ancestors = new Map<string, ReadonlySet<string>>();
  const listAbove = (names: readonly string[]): ReadonlySet<string> =>
    memo(ancestors, names.join('\n'), () => reachableFrom(names, (name) => parents().get(name)));
  const fits: Matcher['fits'] = (join, group) => {
    if (join.group === group || join.parents.includes(group)) return true;
    if (join.group !== undefined || group === 'all' || group === 'ungrouped') return false;
    if (!join.isOpen) return canCreate(join, group);
    // A fact is no name that users choose, and `add_host` mostly creates hosts for groups that lack any.
    const isEmpty = inventory.membersOf(group).length === 0 && !inventory.hosts.has(group);
    if (join.isOfFacts) return isEmpty || mayBeFact(group);
    return (
      isEmpty || canCreate(join, group) || (join.how === 'group_by' && !inventory.hosts.has(group))
    );
  };
  const matchesName = (part: string, name: string): boolean => {
    const groups = new Map([[name, { name, hosts: ['\0'], children: [], vars: undefined }]]);
    const one = { groups, hosts: new Set<string>(), membersOf: () => ['\0'] };
    return matchHosts(one, [{ value: part, span: nowhere }]).value.length > 0;
  };
  const descendants = new Map<string, ReadonlySet<string>>();
  const answers = oncePerObject((_join: Join) => new Map<string, boolean>());
  const aboveJoin = oncePerObject(({ group, parents: own }: Join) =>
    listAbove([...(group === undefined ? [] : [group]), ...own]),
  );
  const leadsTo = (part: string): ((join: Join) => boolean) => {
    const isName = /^[^~*?[]*$/.test(part);
    return (join) =>
      join.group !== undefined && isName
        ? aboveJoin(join).has(part)
        : memo(answers(join), part, () => mayLeadTo(join, part));
  };
  const mayLeadTo = (join: Join, part: string): boolean => {
    const above = aboveJoin(join);
    if (isPlain(part) ? above.has(part) : [...above].some((name) => matchesName(part, name)))
      return true;
    if (join.group !== undefined) return false;
    if (!isPlain(part))
      return (
        join.isOpen ||
        part.startsWith('~') ||
        join.patterns.some((own) => compileGlob(part)(own.join('')))
      );
    const below = memo(descendants, part, () =>
      reachableFrom([part], (name) => inventory.groups.get(name)?.children),
    );
    return [...below].some((group) => fits(join, group));
  };
  return { fits, leadsTo };
}

/** Ansible first adds the parts without a sign, and then applies those with `&` and `!`. */
export type PatternTerms = Readonly<Record<'added' | 'required' | 'excluded', readonly string[]>>;

interface Pattern extends PatternTerms {
  readonly isGuess: boolean;
}

function readPattern(play: Play, variables: Variables): Pattern {
  const texts = itemsOf(nodeAt(play.node, 'hosts')).flatMap((node) => {
    const [text = ''] = stringsIn([node]);
    if (!isTemplated(text)) return text;
    const value = nodeOf(variables.evaluate(node));
    return value ? stringsIn(itemsOf(value)) : resolveOne(variables, text, node).text;
  });
  const parts = texts
    .flatMap((text) => splitPattern({ value: replaceTemplates(text, guessPattern), span: nowhere }))
    .map(({ value }) => value);
  const signed = (sign: string): readonly string[] =>
    parts.flatMap((part) => (part.startsWith(sign) ? part.slice(1) : []));
  const plain = parts.filter((part) => !/^[&!]/.test(part));
  return {
    added: plain.length === 0 && parts.length > 0 ? ['all'] : plain,
    required: signed('&'),
    excluded: signed('!'),
    isGuess: texts.some(isTemplated),
  };
}

/** An expression that reads nothing but `groups['name']` gives hosts of that group. Any other may give any. */
function guessPattern(code: string): string {
  const pattern = /\bgroups *(?:\[ *(["'])([^"']*)\1 *\]|\.(\w+))/g;
  const names = Array.from(code.matchAll(pattern), ([, , quoted, plain]) => quoted ?? plain);
  const rest = code.replaceAll(pattern, '').replaceAll(/\| *\w+/g, '');
  return names.length === 0 || /[A-Za-z_]/.test(rest) ? wildcard : names.join(':');
}
