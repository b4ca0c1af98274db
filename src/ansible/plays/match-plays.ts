/**
 * Decides which plays apply to which hosts. A play only may apply if its pattern cannot be evaluated and
 * its fixed text fits, or if it names a group that an earlier task may have put the host into.
 */
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { reachableFrom } from '../../base/data/reachable.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { nowhere } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { compileGlob } from '../output/glob.js';
import { matchHosts } from '../output/host-pattern.js';
import type { ReadInventory } from '../output/read-back.js';
import { splitPattern } from '../output/split-pattern.js';
import { itemsOf, stringsIn } from '../playbooks/fields.js';
import { mayBeFact } from '../playbooks/locate-files.js';
import type { Play } from '../playbooks/model.js';
import { isTemplated, replaceTemplates, wildcard } from '../playbooks/name-pattern.js';
import { undecided, type NameScope, type Resolver } from '../playbooks/resolve-name.js';
import { canCreate, type Created } from '../playbooks/run-time.js';
import { findParents } from '../vars-files/precedence.js';
import type { Join } from './joined-groups.js';
import { lowest } from './rounds.js';
import type { Reach } from './run.js';

export interface PlayMatches {
  appliesTo(play: Play, host: string): Reach;
  /** The task that can have added the host to the group before or during the play. */
  mayJoin(play: Play, host: string, group: string): Created | undefined;
  /** The groups that the host has joined in earlier plays, or must have joined if the play applies to it. */
  listJoined(play: Play, host: string): readonly string[];
}

export interface PlayMatcher {
  /** `joins` are those of the earlier plays. */
  appliesTo(play: Play, host: string, joins: () => readonly Join[]): Reach;
  /** The groups that the host must have joined if the play applies to it. */
  listRequired(play: Play, host: string, joins: () => readonly Join[]): readonly string[];
  /** The first host that the inventory alone gives the play. */
  findFirst(play: Play): string | undefined;
  namesLocalhost(play: Play): boolean;
  /** Whether a task that adds a host to a group can mean this one. */
  fits(join: Join, group: string): boolean;
}

/** `scopeOf` gives what the pattern of a play reads. */
export function matchPlays(
  inventory: ReadInventory,
  resolver: Resolver,
  scopeOf: (play: Play) => NameScope,
): PlayMatcher {
  const select = hostSelector(inventory);
  const patternOf = oncePerObject((play: Play) => readPattern(play, resolver, scopeOf));
  const { fits, leadsTo } = openJoins(inventory);
  const matchPart = (part: string, host: string, joins: () => readonly Join[]): Reach => {
    const glob = part.replaceAll(wildcard, '*');
    const { value: hosts, diagnostics } = select(glob);
    // A regular expression may be too slow, or have syntax that only Python knows.
    if (glob.startsWith('~') && diagnostics.some(({ code }) => code === 'ansible/host-pattern'))
      return 'may';
    if (glob === 'ungrouped' && hosts.has(host) && joins().length > 0)
      return joins().some(({ isCertain }) => isCertain) ? 'no' : 'may';
    if (hosts.has(host)) return glob === part ? 'yes' : 'may';
    const name = withoutSubscript(glob);
    const ways = name === 'all' || name === 'localhost' ? [] : joins().filter(leadsTo(name));
    if (ways.length === 0) return 'no';
    return name === part && ways.some(({ isCertain }) => isCertain) ? 'yes' : 'may';
  };
  const appliesTo: PlayMatcher['appliesTo'] = (play, host, joins) => {
    if (play.service) return play.service.hosts.has(host) ? 'yes' : 'no';
    const { added, required, excluded, isGuess } = patternOf(play);
    const match = (part: string): Reach =>
      mayShift(part, host, select, () => scopeOf(play)) ? 'may' : matchPart(part, host, joins);
    const isAdded = negate(lowest(...added.map((part) => negate(match(part)))));
    if (isAdded === 'no') return 'no';
    const limits = [...required.map(match), ...excluded.map((part) => negate(match(part)))];
    return limits.reduce(
      (reach, limit) => lowest(reach, limit),
      lowest(isAdded, isGuess ? 'may' : 'yes'),
    );
  };
  return {
    appliesTo,
    fits,
    listRequired(play, host, joins) {
      if (play.service || appliesTo(play, host, joins) !== 'may') return [];
      const { added, required } = patternOf(play);
      const ways = added.filter((part) => matchPart(part, host, joins) !== 'no');
      return [...(ways.length === 1 ? ways : []), ...required]
        .map(withoutSubscript)
        .filter((group) => isPlain(group) && !select(group).value.has(host))
        .filter((group) => joins().some((join) => fits(join, group)));
    },
    findFirst(play) {
      const [first = ''] = play.service ? [] : patternOf(play).added;
      const hosts = first === '' || first.includes(wildcard) ? [] : select(first).value;
      for (const host of hosts) if (appliesTo(play, host, () => []) === 'yes') return host;
      return undefined;
    },
    namesLocalhost: (play) =>
      !play.service &&
      patternOf(play).added.some((part) => /^(?:localhost|127\.0\.0\.1)$/.test(part)),
  };
}

function hostSelector(inventory: ReadInventory): (part: string) => Outcome<ReadonlySet<string>> {
  const selections = new Map<string, Outcome<ReadonlySet<string>>>();
  return (value) =>
    memo(selections, value, () => {
      const outcome = matchHosts(inventory, [{ value, span: nowhere }]);
      return { ...outcome, value: new Set(outcome.value) };
    });
}

/** An index from the end names another host once a task has added one to the group. */
function mayShift(
  part: string,
  host: string,
  select: ReturnType<typeof hostSelector>,
  scope: () => NameScope,
): boolean {
  if (!/\[-\d+\]$/.test(part)) return false;
  const group = withoutSubscript(part);
  return select(group).value.has(host) && scope().getGroup?.(group) === undecided;
}

function negate(reach: Reach): Reach {
  return ({ yes: 'no', may: 'may', no: 'yes' } as const)[reach];
}

function isPlain(part: string): boolean {
  return /^[\w.-]+$/.test(part);
}

function withoutSubscript(part: string): string {
  return part.replace(/\[[-\d:]+\]$/, '');
}

function openJoins(inventory: ReadInventory): Pick<PlayMatcher, 'fits'> & {
  /** Whether a join can make a host one of those that a part of a pattern names. */
  leadsTo: (part: string) => (join: Join) => boolean;
} {
  const parents = once(() => findParents([...inventory.groups.values()]));
  const ancestors = new Map<string, ReadonlySet<string>>();
  const listAbove = (names: readonly string[]): ReadonlySet<string> =>
    memo(ancestors, names.join('\n'), () => reachableFrom(names, (name) => parents().get(name)));
  const fits: PlayMatcher['fits'] = (join, group) => {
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
interface Pattern extends Readonly<Record<'added' | 'required' | 'excluded', readonly string[]>> {
  readonly isGuess: boolean;
}

function readPattern(play: Play, resolver: Resolver, scopeOf: (play: Play) => NameScope): Pattern {
  const texts = itemsOf(nodeAt(play.node, 'hosts')).flatMap((node) => {
    const [text = ''] = stringsIn([node]);
    if (!isTemplated(text)) return text;
    const value = resolver.evaluate(scopeOf(play), node);
    return value ? stringsIn(itemsOf(value)) : resolver.resolve(scopeOf(play), text, node).text;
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
