/**
 * Decides which plays apply to which hosts. A play may apply if its pattern is a template whose fixed
 * text or `default()` fits, or if it names a group that an earlier task can create.
 */
import { memo } from '../../base/data/memo.js';
import { nowhere } from '../../base/source/source.js';
import { compileGlob } from '../output/glob.js';
import { matchHosts } from '../output/host-pattern.js';
import type { ReadInventory } from '../output/read-back.js';
import { splitPattern } from '../output/split-pattern.js';
import { fieldOf, itemsOf, stringsIn } from './fields.js';
import type { Play, Project } from './model.js';
import { isTemplated, replaceTemplates, wildcard } from './name-pattern.js';
import { canCreate, listCreated, listEarlierPlays, type Created } from './run-time.js';

export interface PlayMatches {
  appliesTo(play: Play, host: string): 'yes' | 'may' | 'no';
  /** The task that can have added the host to the group before or during the play. */
  mayJoin(play: Play, host: string, group: string): Created | undefined;
}

interface Matched {
  readonly certain: ReadonlySet<string>;
  /** Includes the certain ones. */
  readonly possible: ReadonlySet<string>;
}

export function matchPlays(project: Project, inventory: ReadInventory): PlayMatches {
  const results = new Map<Play, Matched>();
  const hostsByPart = new Map<string, readonly string[]>();
  const creators = new Map<Play, readonly Created[]>();
  const hostsOf = (value: string): readonly string[] =>
    memo(hostsByPart, value, () => matchHosts(inventory, [{ value, span: nowhere }]).value);
  const createdBefore = (play: Play): readonly Created[] =>
    memo(creators, play, () => listCreated(project, listEarlierPlays(project, play)));
  const fills = (created: Created, part: string): boolean =>
    fitsGroup(created, part, !inventory.groups.has(part) && hostsOf(part).length === 0);
  const reachOf = (created: Created): Iterable<string> => {
    if (created.how === 'group_by') return match(created.play).possible;
    const added = listCreated(project, [created.play]).filter(
      ({ kind, span }) => kind === 'host' && span === created.span,
    );
    return [...inventory.hosts].filter((host) =>
      added.some((name) => name.isOpen || canCreate(name, host)),
    );
  };
  const matchPart = (play: Play, part: string): Matched => {
    const glob = part.replaceAll(wildcard, '*');
    const hosts = new Set(hostsOf(glob));
    const group = glob.replace(/\[[-\d:]+\]$/, '');
    const possible = new Set(hosts);
    if (group !== 'all')
      for (const created of createdBefore(play))
        if (fills(created, group)) for (const host of reachOf(created)) possible.add(host);
    return { certain: glob === part ? hosts : new Set(), possible };
  };
  const match = (play: Play): Matched =>
    memo(results, play, () => {
      // Two playbooks can import the same plays in opposite order.
      results.set(play, { certain: new Set(), possible: inventory.hosts });
      const texts = stringsIn(itemsOf(fieldOf(play.node, 'hosts')));
      const parts = texts.flatMap((text) =>
        splitPattern({ value: replaceTemplates(text, guessPattern), span: nowhere }),
      );
      const { certain, possible } = combineParts(
        parts.map(({ value }) => value),
        (part) => matchPart(play, part),
      );
      return { certain: texts.some(isTemplated) ? new Set() : certain, possible };
    });
  return {
    appliesTo(play, host) {
      const { certain, possible } = match(play);
      if (certain.has(host)) return 'yes';
      return possible.has(host) ? 'may' : 'no';
    },
    mayJoin: (play, host, group) =>
      [...createdBefore(play), ...listCreated(project, [play])].find(
        (created) => fills(created, group) && new Set(reachOf(created)).has(host),
      ),
  };
}

/** A name about which nothing is known counts only for groups that the inventory lacks. */
function fitsGroup(created: Created, glob: string, isLacking: boolean): boolean {
  const { kind, isOpen, patterns } = created;
  if (kind !== 'group' || glob === 'localhost') return false;
  if (patterns.length === 0) return isOpen && isLacking;
  return (
    canCreate(created, glob) ||
    (glob.includes('*') && patterns.some((pattern) => compileGlob(glob)(pattern.join(''))))
  );
}

/** The literal `default()` of an expression, or the group in `groups['name']`. */
function guessPattern(code: string): string {
  const literals = code.matchAll(/(?:\b(?:default|d) *\(|\bgroups *\[) *(["'])([^"']*)\1/g);
  const names = Array.from(literals, ([, , name]) => name);
  return names.length === 0 ? wildcard : names.join(',');
}

/** Ansible first adds the parts without a sign, and then applies those with `&` and `!`. */
function combineParts(parts: readonly string[], matchPart: (part: string) => Matched): Matched {
  const plain = parts.filter((part) => !/^[&!]/.test(part));
  const added = (plain.length === 0 && parts.length > 0 ? ['all'] : plain).map(matchPart);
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
