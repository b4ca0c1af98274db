/**
 * Decides which plays apply to which hosts. A play may apply if its pattern is a template whose fixed
 * text or `default()` fits, or if it names a group that an earlier task can create.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { nowhere } from '../../base/source/source.js';
import { compileGlob } from '../output/glob.js';
import { matchHosts } from '../output/host-pattern.js';
import type { ReadInventory } from '../output/read-back.js';
import { splitPattern } from '../output/split-pattern.js';
import { itemsOf, stringsIn } from '../playbooks/fields.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Play, Project } from '../playbooks/model.js';
import { isTemplated, replaceTemplates, wildcard } from '../playbooks/name-pattern.js';
import { canCreate, listCreated, runsBefore, type Created } from '../playbooks/run-time.js';

export interface PlayMatches {
  appliesTo(play: Play, host: string): 'yes' | 'may' | 'no';
  /** The task that can have added the host to the group before or during the play. */
  mayJoin(play: Play, host: string, group: string): Created | undefined;
  /** The groups that the host must have joined at run time if the play applies to it. */
  listJoined(play: Play, host: string): readonly string[];
}

interface Matched {
  readonly certain: ReadonlySet<string>;
  /** Includes the certain ones. */
  readonly possible: ReadonlySet<string>;
}

export function matchPlays(project: Project, inventory: ReadInventory): PlayMatches {
  const results = new Map<Play, Matched>();
  const { hostsOf, isUndecided, creatorsOf } = indexGroups(project, inventory);
  const reachOf = oncePerObject((created: Created): ReadonlySet<string> =>
    created.how === 'group_by'
      ? match(created.play).possible
      : listAdded(project, inventory, created),
  );
  const matchPart = (play: Play, part: string): Matched => {
    const glob = part.replaceAll(wildcard, '*');
    if (isUndecided(glob)) return { certain: new Set(), possible: inventory.hosts };
    const creators = creatorsOf(withoutSubscript(glob)).filter((created) =>
      runsBefore(project, created.play, play),
    );
    const possible =
      creators.length === 0
        ? hostsOf(glob)
        : new Set(
            [hostsOf(glob), ...new Set(creators.map(reachOf))].flatMap((hosts) => [...hosts]),
          );
    return { certain: glob === part ? hostsOf(glob) : new Set(), possible };
  };
  const match = (play: Play): Matched =>
    memo(results, play, () => {
      if (play.service) return { certain: play.service.hosts, possible: play.service.hosts };
      // Two playbooks can import the same plays in opposite order.
      results.set(play, { certain: new Set(), possible: inventory.hosts });
      const { parts, isGuess } = readPattern(play);
      const { certain, possible } = combineParts(parts, (part) => matchPart(play, part));
      return { certain: isGuess ? new Set() : certain, possible };
    });
  const mayJoin: PlayMatches['mayJoin'] = (play, host, group) =>
    creatorsOf(group).find(
      (created) =>
        (created.play === play || runsBefore(project, created.play, play)) &&
        reachOf(created).has(host),
    );
  return {
    mayJoin,
    appliesTo(play, host) {
      const { certain, possible } = match(play);
      if (certain.has(host)) return 'yes';
      return possible.has(host) ? 'may' : 'no';
    },
    listJoined(play, host) {
      if (match(play).certain.has(host)) return [];
      const { parts } = readPattern(play);
      const isJoined = (group: string): boolean =>
        /^[\w.-]+$/.test(group) &&
        !hostsOf(group).has(host) &&
        mayJoin(play, host, group) !== undefined;
      const plain = parts.filter((part) => !/^[&!]/.test(part));
      const ways = plain.filter((part) => matchPart(play, part).possible.has(host));
      const required = parts.filter((part) => part.startsWith('&')).map((part) => part.slice(1));
      return [...(ways.length === 1 ? ways : []), ...required]
        .map(withoutSubscript)
        .filter(isJoined);
    },
  };
}

function withoutSubscript(part: string): string {
  return part.replace(/\[[-\d:]+\]$/, '');
}

/** For each part of a pattern: its hosts in the inventory, and the tasks that can add others. */
function indexGroups(
  project: Project,
  inventory: ReadInventory,
): {
  hostsOf: (part: string) => ReadonlySet<string>;
  /** True for a regular expression that is too slow, or has syntax that only Python may know. */
  isUndecided: (part: string) => boolean;
  creatorsOf: (part: string) => readonly Created[];
} {
  const hosts = new Map<string, Outcome<ReadonlySet<string>>>();
  const creators = new Map<string, readonly Created[]>();
  const select = (value: string): Outcome<ReadonlySet<string>> =>
    memo(hosts, value, () => {
      const outcome = matchHosts(inventory, [{ value, span: nowhere }]);
      return { ...outcome, value: new Set(outcome.value) };
    });
  const hostsOf = (part: string): ReadonlySet<string> => select(part).value;
  const findCreators = (glob: string): readonly Created[] => {
    const isLacking = !inventory.groups.has(glob) && hostsOf(glob).size === 0;
    return listCreated(project).filter((created) => fitsGroup(created, glob, isLacking));
  };
  return {
    hostsOf,
    isUndecided: (part) =>
      part.startsWith('~') &&
      select(part).diagnostics.some(({ code }) => code === 'ansible/host-pattern'),
    creatorsOf: (glob) =>
      glob === 'all' || glob === 'localhost' ? [] : memo(creators, glob, findCreators),
  };
}

/** A name about which nothing is known counts only for groups that the inventory lacks. */
function fitsGroup(created: Created, glob: string, isLacking: boolean): boolean {
  const { kind, isOpen, patterns } = created;
  if (kind !== 'group') return false;
  if (patterns.length === 0) return isOpen && isLacking;
  return (
    canCreate(created, glob) ||
    (glob.includes('*') && patterns.some((pattern) => compileGlob(glob)(pattern.join(''))))
  );
}

/** The hosts of the inventory that an `add_host` task can name. */
function listAdded(
  project: Project,
  { hosts }: ReadInventory,
  { play, span }: Created,
): ReadonlySet<string> {
  const names = listCreated(project, [play]).filter(
    (other) => other.kind === 'host' && other.span === span,
  );
  return new Set(
    [...hosts].filter((host) => names.some((name) => name.isOpen || canCreate(name, host))),
  );
}

const readPattern = oncePerObject(({ node }: Play) => {
  const texts = stringsIn(itemsOf(nodeAt(node, 'hosts')));
  const parts = texts.flatMap((text) =>
    splitPattern({ value: replaceTemplates(text, guessPattern), span: nowhere }),
  );
  return { parts: parts.map(({ value }) => value), isGuess: texts.some(isTemplated) };
});

/** The literal `default()` of an expression, or the group in `groups['name']`. */
function guessPattern(code: string): string {
  const literals = code.matchAll(/(?:\b(?:default|d) *\(|\bgroups *\[) *(["'])([^"']*)\1/g);
  const names = Array.from(literals, ([, , name]) => name);
  return names.length === 0 ? wildcard : names.join(':');
}

/** Ansible first adds the parts without a sign, and then applies those with `&` and `!`. */
function combineParts(parts: readonly string[], matchPart: (part: string) => Matched): Matched {
  const plain = parts.filter((part) => !/^[&!]/.test(part));
  const added = (plain.length === 0 && parts.length > 0 ? ['all'] : plain).map(matchPart);
  if (parts.length === 1 && plain.length === 1 && added[0] !== undefined) return added[0];
  let certain = added.flatMap((matched) => [...matched.certain]);
  let possible = added.flatMap((matched) => [...matched.possible]);
  for (const part of parts.filter((signed) => /^[&!]/.test(signed))) {
    const other = matchPart(part.slice(1));
    const isNegated = part.startsWith('!');
    certain = certain.filter((host) =>
      isNegated ? !other.possible.has(host) : other.certain.has(host),
    );
    possible = possible.filter((host) =>
      isNegated ? !other.certain.has(host) : other.possible.has(host),
    );
  }
  return { certain: new Set(certain), possible: new Set(possible) };
}
