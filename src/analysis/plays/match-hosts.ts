/**
 * Decides whether the `hosts` pattern of a play selects a host. The `Verdict` is `yes`, `no`, or `may` if only a run
 * decides. A pattern has *parts*, as `web:&eu:!old` has three. For the host `web1` of the group `web`:
 *
 *     hosts: web                  # yes
 *     hosts: "web{{ number }}"    # may, if the template cannot be evaluated, since the fixed text fits
 *     hosts: os_debian            # may, if an earlier `group_by` may have put the host into that group
 *
 * A `Join` is such a group, into which `group_by` or `add_host` puts a host.
 */
import { once, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { nowhere } from '../../base/source/source.js';
import { isStandInName } from '../../base/text/stand-in-names.js';
import {
  findUnorderedHosts,
  hasFixedOrder,
  isPickedByChance,
  withoutSubscript,
} from '../../ansible/output/group-order.js';
import { matchHosts } from '../../ansible/output/host-pattern.js';
import type { ReadInventory } from '../../ansible/output/read-back.js';
import { splitPattern } from '../../inventory/patterns/split-pattern.js';
import { itemsAt, stringsIn, stringsOf } from '../playbooks/fields.js';
import type { Play } from '../playbooks/model.js';
import { isTemplated, replaceTemplates, wildcard } from '../jinja/name-pattern.js';
import { resolveOne } from '../playbooks/resolve-name.js';
import { lowest, negate, nodeOf, type Verdict } from '../playbooks/value.js';
import type { Variables } from '../playbooks/variables.js';
import type { Join } from './joins.js';
import { type JoinTests, isPlainName, openJoinTests } from './match-joins.js';
import { holdsForAny } from './verdicts.js';

/** The pattern of one play. `joins` gives the joins of the host in earlier plays. */
export interface Match {
  readonly appliesTo: (host: string, joins: () => readonly Join[]) => Verdict;
  /**
   * The hosts that the parts of the pattern may select. Plays with the same part share its set. Undefined if a part may
   * select any host.
   */
  readonly listSelections: () => readonly ReadonlySet<string>[] | undefined;
  /** Whether these joins may bring a host into the play although none of the selections has it. */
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
  /** Whether a join, whose name may be computed, can put a host into `group`. */
  readonly fits: (join: Join, group: string) => boolean;
}

export function openMatcher(inventory: ReadInventory): Matcher {
  const select = hostSelector(inventory);
  const { fits, leadsTo } = openJoinTests(inventory);
  const matchJoins = joinMatcher(leadsTo);
  const matchPart = (part: string, host: string, joins: () => readonly Join[]): Verdict => {
    // A part differs from its glob only if it has a template that is not known.
    const glob = toGlob(part);
    const { hosts, isUnsupported } = select(glob);
    if (isUnsupported) return 'may';
    if (!hosts.has(host)) return matchJoins(part, joins());
    // A host leaves `ungrouped` when it joins any group.
    if (glob === 'ungrouped' && joins().length > 0)
      return joins().some(({ isCertain }) => isCertain) ? 'no' : 'may';
    return glob === part ? 'yes' : 'may';
  };
  const match: Matcher['match'] = (play, variables) => {
    const { added, required, excluded, isGuess } = readPattern(play, variables);
    return {
      appliesTo(host, joins) {
        const selectsHost = (part: string): Verdict =>
          mayPickByIndex(part, host, select, variables) ? 'may' : matchPart(part, host, joins);
        const isAdded = holdsForAny(added.map(selectsHost));
        if (isAdded === 'no') return 'no';
        // The host must also be in each part with `&` and in none with `!`. `lowest` is the verdict for "both hold".
        const limits = [...required.map(selectsHost), ...excluded.map(selectsHost).map(negate)];
        return limits.reduce(lowest, isGuess ? 'may' : isAdded);
      },
      listSelections: once(() => {
        const globs = added.map(toGlob);
        if (globs.some((glob) => select(glob).isUnsupported)) return undefined;
        // In a run, `web[0]` may pick another host of `web`, so the whole group is listed too.
        return [...new Set([...globs, ...added.map(toTerm)])].map((glob) => select(glob).hosts);
      }),
      admits: (joins) => added.some((part) => matchJoins(part, joins) !== 'no'),
      listRequired(host, joins) {
        // If a `group_by` may put the host into `a`, then `hosts: a` and `hosts: web:&a` require that group. But
        // `hosts: a:b` does not if the host may be in `b`, so a part without a sign counts only if it alone matches.
        const matching = added.filter((part) => matchPart(part, host, joins) !== 'no');
        return (
          [...(matching.length === 1 ? matching : []), ...required]
            .map(withoutSubscript)
            // A host need not join a group that the inventory gives it already.
            .filter((group) => isPlainName(group) && !select(group).hosts.has(host))
            .filter((group) => joins().some((join) => fits(join, group)))
        );
      },
      listFirst() {
        const hosts = new Set<string>();
        for (const part of added) {
          // If the order within a part is not known, neither is the position of any later host.
          if (!isPlainName(part) || !hasFixedOrder(inventory, part)) break;
          for (const host of select(part).hosts) hosts.add(host);
          // A group that may have gained hosts has them before those of the next part.
          if (variables.members?.mayHaveGained(part)) break;
        }
        return [...hosts];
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

/** What one part of a pattern selects in the inventory. */
interface Selection {
  readonly hosts: ReadonlySet<string>;
  /** True for a regular expression that is too slow, or has syntax that only Python knows. */
  readonly isUnsupported: boolean;
}

function hostSelector(inventory: ReadInventory): (part: string) => Selection {
  return oncePerKey((part) => {
    const { value, diagnostics } = matchHosts(inventory, [{ value: part, span: nowhere }]);
    const isUnsupported =
      part.startsWith('~') && diagnostics.some(({ code }) => code === 'ansible/host-pattern');
    return { hosts: new Set(value), isUnsupported };
  });
}

/** Returns a function that says whether joins make a host one of those that a part of a pattern names. */
function joinMatcher(
  leadsTo: JoinTests['leadsTo'],
): (part: string, joins: readonly Join[]) => Verdict {
  const verdictsOf = oncePerObject((joins: readonly Join[]) =>
    oncePerKey((part): Verdict => {
      const name = toTerm(part);
      const leading =
        name === 'all' || name === 'localhost' ? [] : joins.filter((join) => leadsTo(join, name));
      if (leading.length === 0) return 'no';
      // A part with a subscript or an unknown template may miss the host even after a certain join.
      return name === part && leading.some(({ isCertain }) => isCertain) ? 'yes' : 'may';
    }),
  );
  return (part, joins) => verdictsOf(joins)(part);
}

/**
 * Whether only a run knows if a part with an index, such as `web[0]`, picks this host of the group. `members` has the
 * hosts of each group at the start of the play.
 */
function mayPickByIndex(
  part: string,
  host: string,
  select: (part: string) => Selection,
  { members }: Variables,
): boolean {
  const group = withoutSubscript(part);
  if (group === part || !select(group).hosts.has(host)) return false;
  // A made-up host, which stands in for those of an unreadable inventory, has no known position.
  if (isStandInName(host)) return true;
  if (members === undefined) return false;
  // An index from the end, as in `web[-1]`, picks another host once a task has added some.
  if (/\[-\d+\]$/.test(part) && members.mayHaveGained(group)) return true;
  // Ansible's order is chance for some hosts of a group. That matters if this host is among them, and the index picks
  // some but not all of them.
  return (
    findUnorderedHosts(members.read(), group).has(host) &&
    isPickedByChance(members.read(), group, select(part).hosts)
  );
}

/** Puts a star in the place of each template that is not known. */
function toGlob(part: string): string {
  return part.replaceAll(wildcard, '*');
}

/** The name in a part, without a subscript such as `[0]`, and with a star for each template that is not known. */
function toTerm(part: string): string {
  return withoutSubscript(toGlob(part));
}

/** Ansible first adds the parts without a sign, and then applies those with `&` and `!`. */
export type PatternTerms = Readonly<Record<'added' | 'required' | 'excluded', readonly string[]>>;

interface Pattern extends PatternTerms {
  /** True if a template in it could not be evaluated. */
  readonly isGuess: boolean;
}

function readPattern(play: Play, variables: Variables): Pattern {
  const texts = itemsAt(play.node, 'hosts').flatMap((node) => {
    const [text = ''] = stringsIn([node]);
    if (!isTemplated(text)) return text;
    const value = nodeOf(variables.evaluate(node));
    return value ? stringsOf(value) : resolveOne(variables, text, node).text;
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

/**
 * The pattern that takes the place of a template which cannot be evaluated. An expression that reads nothing but
 * `groups['name']` gives hosts of that group. Any other may give any host.
 */
function guessPattern(code: string): string {
  // Matches `groups['web']` and `groups.web`.
  const pattern = /\bgroups *(?:\[ *(["'])([^"']*)\1 *\]|\.(\w+))/g;
  const names = Array.from(code.matchAll(pattern), ([, , quoted, plain]) => quoted ?? plain);
  // What is left without these reads and the names of filters. A letter in it may be another variable.
  const rest = code.replaceAll(pattern, '').replaceAll(/\| *\w+/g, '');
  return names.length === 0 || /[A-Za-z_]/.test(rest) ? wildcard : names.join(':');
}
