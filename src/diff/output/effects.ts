/**
 * Shortens the list of *effects*, the entries for tasks, files and variables that change on some hosts. Many results
 * of one task become "with other values", and a long tail of entries becomes "12 more tasks". A changed task or
 * variable that the user has edited never ends up in that tail.
 */
import { counted } from '../../base/text/counted.js';
import { aside, row, extendEntry, type Entry, type Sign } from './page.js';
import { joinScopes, type Scope } from './merged-review.js';
import { splitBy, unite, type Group } from '../model/review.js';
import { keepSurplus, type Both } from '../model/both.js';
import { nameSome } from '../../base/text/some-names.js';
import { pushAll } from '../../base/data/arrays.js';

/** An entry of the page, with the hosts that get it. */
export interface Effect extends Scope {
  readonly rows: Entry;
  readonly sign: Sign;
  readonly noun: 'task' | 'file' | 'variable' | 'version';
  /** Its tasks, files or variables. A row that replaces several effects lists them. */
  readonly names: readonly string[];
  /** The changed variables and files that it reads. */
  readonly causes: readonly string[];
  /** True if Git shows it as edited, added or removed. */
  readonly isEdited: boolean;
  /** Identifies the task or template. Effects with the same origin are *variants*: its results on different hosts. */
  readonly origin?: string;
}

/** The number of variants that are shown in full. */
const maxVariants = 2;
/** Additions and removals are folded after this many rows. */
export const maxAddedRows = 30;
/** Changes that only follow from an edit elsewhere are folded after this many rows. */
const maxFollowingRows = 300;

export function foldEffects(effects: readonly Effect[]): readonly Effect[] {
  const oneForEachEdit = splitBy(effects, keyOfEdit).map(toExample);
  return foldOverflow(foldVariants(oneForEachEdit));
}

/** Equal for scopes with the same hosts and inventories. */
export function keyOfScope({ hosts, inventories, standIn }: Scope): string {
  return JSON.stringify([hosts.toSorted(), inventories, hosts.length === 0 && standIn]);
}

/**
 * Equal for the variants of a task or template that lose and gain the same words, apart from the names of their hosts.
 * `web1:80 → web1:81` and `web2:80 → web2:81` are one edit, while `80 → 81` and `80 → 82` are two.
 */
function keyOfEdit(effect: Effect): unknown {
  const { origin, rows, hosts, isEdited } = effect;
  // An effect without an origin is its own key, and so stays alone.
  if (origin === undefined) return effect;
  // Git shows a task that is newly written or deleted, so one example is enough whatever its values are.
  if (isEdited && isAddedOrRemoved(effect)) return origin;
  // The printed text is split at the arrow of `old → new`. A row with `+` has only new text.
  const words: Both<string[]> = { old: [], new: [] };
  for (const { sign, cells } of rows)
    for (const { text } of cells) {
      const [before = '', after = ''] = sign === '+' ? ['', text] : text.split(' → ');
      pushAll(words.old, listWords(before, hosts));
      pushAll(words.new, listWords(after, hosts));
    }
  // `keepSurplus` cancels the words that both sides have.
  return JSON.stringify([origin, keepSurplus(words)]);
}

/** The words and signs of a text, without the name of the first host. */
function listWords(text: string, [host = '']: readonly string[]): readonly string[] {
  // Spaces at the edges of all words turn `web1:80` into ` web1 : 80 `, so the host `web1` does not match in `web10`.
  const spaceOut = (part: string): string => part.replaceAll(/\b/g, ' ');
  return spaceOut(text).replaceAll(spaceOut(host), ' ').match(/\S+/g) ?? [];
}

/** One effect for the variants with the same edit, with the rows of the first. */
function toExample(variants: Group<Effect>): Effect {
  const [first, second] = variants;
  if (second === undefined) return first;
  return {
    ...mergeEffects(variants),
    rows: extendEntry(first.rows, aside('(one example; -v shows all)')),
  };
}

/** Shows the first `maxVariants` variants of each task or template, and one row for the rest. */
function foldVariants(effects: readonly Effect[]): readonly Effect[] {
  return splitBy(effects, (effect) => effect.origin ?? effect).flatMap((variants) => {
    // The variants with the most rows have the most to say, so the others are folded.
    const [firstFolded, ...otherFolded] = variants
      .toSorted((left, right) => right.rows.length - left.rows.length)
      .slice(maxVariants);
    // Folding a single variant would save nothing.
    if (firstFolded === undefined || otherFolded.length === 0) return withoutSharedLines(variants);
    const folded = new Set([firstFolded, ...otherFolded]);
    const rest = mergeEffects([firstFolded, ...otherFolded]);
    const cells = [nameSome(rest.names), 'with other values', aside('(-v lists them)')];
    return [
      ...withoutSharedLines(variants.filter((effect) => !folded.has(effect))),
      { ...rest, rows: [row(rest.sign, cells)] },
    ];
  });
}

/** Replaces the effects beyond the limits on rows with one row for each kind and set of hosts. */
function foldOverflow(effects: readonly Effect[]): readonly Effect[] {
  const rowsLeft = { addedOrRemoved: maxAddedRows, changed: maxFollowingRows };
  const overflow = new Set<Effect>();
  const editsFirst = effects.toSorted(
    (left, right) => Number(right.isEdited) - Number(left.isEdited),
  );
  for (const effect of editsFirst) {
    const kind = isAddedOrRemoved(effect) ? 'addedOrRemoved' : 'changed';
    // A change that the user has written is never folded and uses up no rows. The same goes for a variable that the
    // user has added or removed, but not for such a task or file.
    if (effect.isEdited && (kind === 'changed' || effect.noun === 'variable')) continue;
    if (rowsLeft[kind] <= 0) overflow.add(effect);
    rowsLeft[kind] -= effect.rows.length;
  }
  // An effect within the limits is its own key, and so stays alone. A group of up to three is not worth folding.
  const groups = splitBy(effects, (effect) =>
    overflow.has(effect)
      ? [effect.sign, effect.noun, effect.isEdited, keyOfScope(effect)].join()
      : effect,
  );
  return groups.flatMap((group): Effect | Group<Effect> => {
    if (group.length <= 3) return group;
    const rest = mergeEffects(group);
    const cells = [
      counted(rest.names.length, `more ${rest.noun}`),
      nameSome(rest.names, rest.isEdited ? Infinity : 3),
      aside('(-v shows them)'),
    ];
    return { ...rest, rows: [row(rest.sign, cells)] };
  });
}

function isAddedOrRemoved({ sign }: Effect): boolean {
  return sign === '+' || sign === '-';
}

function mergeEffects(group: Group<Effect>): Effect {
  return {
    ...group[0],
    ...joinScopes(group),
    names: group.flatMap(({ names }) => names),
    causes: unite(group, ({ causes }) => causes),
  };
}

/** Takes the lines of the first variant out of the later ones, if they share at least three. */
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
