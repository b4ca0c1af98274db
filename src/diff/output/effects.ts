/** An effect is an entry that belongs to some hosts. Too many of them are folded, but never an edit. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { counted } from '../../base/text/counted.js';
import { aside, nameSome, row, extendEntry, type Entry, type Sign } from './page.js';
import { joinScopes, unite, type Group, type Scope } from './pool.js';

/** An entry that belongs under the hosts which get it. */
export interface Effect extends Scope {
  readonly rows: Entry;
  readonly sign: Sign;
  readonly noun: 'task' | 'file' | 'variable' | 'version';
  /** What it is about, for a row that stands for several. */
  readonly names: readonly string[];
  /** The changed variables and files that it reads. */
  readonly causes: readonly string[];
  /** True if Git shows it as edited, added or removed. */
  readonly isEdited: boolean;
  /** Equal for the results that one task has on different hosts. */
  readonly origin?: string;
}

/** So many results of one task are shown. Of a newly written task, which Git shows, one is enough. */
const maxVariants = 2;
/** Additions and removals are folded after this many rows, and so are the changes that only follow from an edit. */
export const maxLoneRows = 30;
const maxFollowingRows = 300;

export function foldEffects(effects: readonly Effect[]): readonly Effect[] {
  return foldOverflow(foldVariants(effects));
}

export function keyOfScope({ hosts, inventories, standIn }: Scope): string {
  return JSON.stringify([hosts.toSorted(), inventories, hosts.length === 0 && standIn]);
}

/** A template that has the name of its host in a changed line would otherwise take one entry for each host. */
function foldVariants(effects: readonly Effect[]): readonly Effect[] {
  return [...groupedBy(effects, (effect) => effect.origin ?? effect).values()].flatMap((all) => {
    const [first, second] = all;
    if (second && first.isEdited && first.sign === '+') {
      const example = aside('(values differ by host)');
      return { ...join(all), rows: extendEntry(first.rows, example) };
    }
    // The longest results have the most to say.
    const [next, ...others] = all
      .toSorted((left, right) => right.rows.length - left.rows.length)
      .slice(maxVariants);
    if (next === undefined || others.length === 0) return withoutSharedLines(all);
    const folded = new Set([next, ...others]);
    const rest = join([next, ...others]);
    const cells = [nameSome(rest.names), 'with other values', aside('(-v lists them)')];
    return [
      ...withoutSharedLines(all.filter((effect) => !folded.has(effect))),
      { ...rest, rows: [row(rest.sign, cells)] },
    ];
  });
}

function foldOverflow(effects: readonly Effect[]): readonly Effect[] {
  const room = { lone: maxLoneRows, following: maxFollowingRows };
  const overflow = new Set<Effect>();
  const editsFirst = effects.toSorted(
    (left, right) => Number(right.isEdited) - Number(left.isEdited),
  );
  for (const effect of editsFirst) {
    const kind = effect.sign === '+' || effect.sign === '-' ? 'lone' : 'following';
    if (effect.isEdited && (kind === 'following' || effect.noun === 'variable')) continue;
    if (room[kind] <= 0) overflow.add(effect);
    room[kind] -= effect.rows.length;
  }
  const groups = groupedBy(effects, (effect) =>
    overflow.has(effect)
      ? [effect.sign, effect.noun, effect.isEdited, keyOfScope(effect)].join()
      : effect,
  );
  return [...groups.values()].flatMap((group): Effect | Group<Effect> => {
    if (group.length <= 3) return group;
    const rest = join(group);
    const cells = [
      counted(rest.names.length, `more ${rest.noun}`),
      nameSome(rest.names, rest.isEdited ? Infinity : 3),
      aside('(-v shows them)'),
    ];
    return { ...rest, rows: [row(rest.sign, cells)] };
  });
}

function join(group: Group<Effect>): Effect {
  return {
    ...group[0],
    ...joinScopes(group),
    names: group.flatMap(({ names }) => names),
    causes: unite(group, ({ causes }) => causes),
  };
}

/** The later results of a task leave out the lines that they share with the first. */
function withoutSharedLines(variants: readonly Effect[]): readonly Effect[] {
  const ofFirst = new Set(variants[0]?.rows.slice(1).map((line) => JSON.stringify(line)));
  return variants.map((effect, index) => {
    const unshared = effect.rows.filter((line) => !ofFirst.has(JSON.stringify(line)));
    const shared = effect.rows.length - unshared.length;
    return index === 0 || shared < 3
      ? effect
      : { ...effect, rows: extendEntry(unshared, `without ${shared} shared lines`) };
  });
}
