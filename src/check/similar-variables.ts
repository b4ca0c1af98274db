/**
 * Names of variables that differ by a typo: one tag sets `cloud_name`, another `cluod_name`. Says
 * little rather than too much: only swapped, lost or doubled letters inside a word, and differences of separators and
 * case, between keys that are in the same map, hold the same kind of value and are never set together in one layer.
 * `web1` and `web2`, `port` and `ports` are not typos.
 */
import { diagnostic, type Diagnostic } from '../diagnostics/diagnostic.js';
import type { FileDefinitions } from '../model/inventory.js';
import { safeName } from '../model/safe-name.js';
import { variableLayers } from '../model/variable-layers.js';
import { isSensitive } from '../secrecy/secrecy.js';
import { suggestName } from '../syntax/advice.js';
import type { Entry, MapNode, Node } from '../syntax/node.js';
import { memo, oncePerObject } from '../text/memo.js';
import { pathText } from '../text/path-text.js';
import type { DeclaredVariables } from '../types/declared-variables.js';

/** What is known of one key of one map, over all layers. */
interface NameUse {
  readonly name: string;
  /** Its place among the keys of its map, in the order in which they are first met. */
  readonly place: number;
  /** Where it is first set; undefined for a key that is only declared. */
  entry: Entry | undefined;
  declared: boolean;
  readonly layers: Set<MapNode>;
  readonly shapes: Set<string>;
  /** Its values that are maps, and the layers that they are of. */
  readonly maps: { readonly map: MapNode; readonly layer: MapNode }[];
  /** Keys below it that are declared, and those of its maps once they are collected. */
  readonly children: Map<string, NameUse>;
}

/** More keys than this at one place are data, not names. */
const maxNames = 300;
const maxDepth = 4;

/** A kind of typo: the pairs of names that differ by one, its code, and how often the intended name must be set. */
interface Slip {
  readonly code: 'check/similar-variable' | 'lint/similar-key';
  readonly pairs: (uses: ReadonlyMap<string, NameUse>) => [NameUse, NameUse][];
  readonly least: number;
}

/** A warning for each name that is probably a typo of another one. */
export function findSimilarVariables(
  files: readonly FileDefinitions[],
  declared: DeclaredVariables | undefined,
): Diagnostic[] {
  return findSlips(files, declared, { code: 'check/similar-variable', pairs: likePairs, least: 1 });
}

/** A hint for each name with one letter in the place of another: words often do so, hence only long ones, and others set often. */
export function findMistypedVariables(
  files: readonly FileDefinitions[],
  declared: DeclaredVariables | undefined,
): Diagnostic[] {
  return findSlips(files, declared, { code: 'lint/similar-key', pairs: mistypedPairs, least: 2 });
}

function findSlips(
  files: readonly FileDefinitions[],
  declared: DeclaredVariables | undefined,
  slip: Slip,
): Diagnostic[] {
  const uses = new Map<string, NameUse>();
  for (const { keys } of declared?.variables ?? []) declare(uses, keys);
  for (const layer of variableLayers(files)) collect(uses, layer, layer);
  const diagnostics: Diagnostic[] = [];
  compare(uses, [], { slip, isClosed: declared?.closedBy !== undefined }, diagnostics);
  return diagnostics;
}

function useOf(uses: Map<string, NameUse>, name: string): NameUse {
  return memo(uses, name, () => ({
    name,
    place: uses.size,
    entry: undefined,
    declared: false,
    layers: new Set(),
    shapes: new Set(),
    maps: [],
    children: new Map(),
  }));
}

function declare(uses: Map<string, NameUse>, keys: readonly string[]): void {
  let siblings = uses;
  for (const key of keys) {
    const use = useOf(siblings, key);
    use.declared = true;
    siblings = use.children;
  }
}

function collect(uses: Map<string, NameUse>, map: MapNode, layer: MapNode): void {
  for (const entry of map.entries) {
    const use = useOf(uses, entry.key);
    use.entry ??= entry;
    use.layers.add(layer);
    use.shapes.add(shapeOf(entry.value));
    if (entry.value.kind === 'map' && !isSensitive(entry.value))
      use.maps.push({ map: entry.value, layer });
  }
}

/** The keys below a name. Those that one layer alone sets are all meant, unless some are declared. */
function childrenOf({ maps, children }: NameUse): ReadonlyMap<string, NameUse> {
  if (maps.length > 1 || children.size > 0)
    for (const { map, layer } of maps) collect(children, map, layer);
  return children;
}

function shapeOf({ kind }: Node): string {
  return kind === 'map' || kind === 'list' ? kind : 'scalar';
}

/** What is looked for; `isClosed` where only declared variables may be set. */
interface TypoSearch {
  readonly slip: Slip;
  readonly isClosed: boolean;
}

/** Adds to `found` the names in `uses`, the map at `path`, that are typos. */
function compare(
  uses: ReadonlyMap<string, NameUse>,
  path: readonly string[],
  search: TypoSearch,
  diagnostics: Diagnostic[],
): void {
  const { slip, isClosed } = search;
  if (path.length === 0 || uses.size <= maxNames) {
    const reported = new Set<NameUse>();
    for (const [left, right] of slip.pairs(uses)) {
      const suspect = lessCertain(left, right);
      const meant = suspect === left ? right : left;
      if (
        reported.has(suspect) ||
        !isSlip(suspect, meant) ||
        (!meant.declared && meant.layers.size < slip.least)
      )
        continue;
      if (path.length === 0 && (isClosed || safeName(left.name) === safeName(right.name))) continue;
      reported.add(suspect);
      if (suspect.entry !== undefined)
        diagnostics.push(slipDiagnostic(slip.code, suspect.entry, meant, path));
    }
  }
  if (path.length + 1 === maxDepth) return;
  for (const use of uses.values()) {
    const children = childrenOf(use);
    if (children.size > 0) compare(children, [...path, use.name], search, diagnostics);
  }
}

/** The one that is not declared, or that fewer layers set; of equals the one that comes later. */
function lessCertain(left: NameUse, right: NameUse): NameUse {
  if (left.declared !== right.declared) return left.declared ? right : left;
  if (left.layers.size !== right.layers.size)
    return left.layers.size < right.layers.size ? left : right;
  return left.place > right.place ? left : right;
}

/** True if the names are not both meant: both declared, used together, often used, or used for other things. */
function isSlip(suspect: NameUse, meant: NameUse): boolean {
  if (suspect.entry === undefined || suspect.declared) return false;
  if (!meant.declared && suspect.layers.size > 1) return false;
  for (const layer of suspect.layers) if (meant.layers.has(layer)) return false;
  return meant.shapes.size === 0 || [...suspect.shapes].every((shape) => meant.shapes.has(shape));
}

function slipDiagnostic(
  code: Slip['code'],
  suspect: Entry,
  meant: NameUse,
  path: readonly string[],
): Diagnostic {
  const origin = meant.entry === undefined ? 'declared' : 'set elsewhere';
  return diagnostic(
    code,
    suspect,
    `\`${pathText([...path, suspect.key])}\` may be a misspelling of \`${pathText([...path, meant.name])}\`, which is ${origin}`,
    {
      related:
        meant.entry === undefined
          ? []
          : [{ span: meant.entry, message: `\`${meant.name}\` is set here` }],
      help: suggestName(suspect.key, meant.name, {
        suffix: ' If both are intended, declare both below `variables`',
      }),
    },
  );
}

/** The pairs of names that differ by one typo, in the order of the names; each name is looked up, so the work grows linearly. */
function likePairs(uses: ReadonlyMap<string, NameUse>): [NameUse, NameUse][] {
  const pairs: [NameUse, NameUse][] = [];
  const folded = new Map<string, NameUse>();
  for (const use of uses.values()) {
    const { plain, slips } =
      use.entry === undefined ? spellingsOf({ key: use.name }) : spellingsOnce(use.entry);
    const lookalike = plain.length >= 5 ? folded.get(plain) : undefined;
    if (lookalike === undefined) folded.set(plain, use);
    else pairs.push([lookalike, use]);
    for (const variant of slips) {
      const variantUse = uses.get(variant);
      if (variantUse !== undefined) pairs.push([variantUse, use]);
    }
  }
  return pairs;
}

/** A name without separators and case, and with each possible slip. */
function spellingsOf({ key }: Pick<Entry, 'key'>): {
  readonly plain: string;
  readonly slips: readonly string[];
} {
  return { plain: key.replace(/[_-]/g, '').toLowerCase(), slips: slipsOf(key) };
}

/** Inventories that share a file share its entries. */
const spellingsOnce = /* @__PURE__ */ oncePerObject(spellingsOf);

/** The pairs of names that differ by one letter inside a long word. */
function mistypedPairs(uses: ReadonlyMap<string, NameUse>): [NameUse, NameUse][] {
  const pairs: [NameUse, NameUse][] = [];
  const masked = new Map<string, NameUse>();
  for (const use of uses.values()) {
    for (const { 0: word, index } of use.name.matchAll(/[A-Za-z]{7,}/g)) {
      for (let letterIndex = index + 1; letterIndex < index + word.length - 1; letterIndex++) {
        const mask = `${use.name.slice(0, letterIndex)}\0${use.name.slice(letterIndex + 1)}`;
        const similarUse = masked.get(mask);
        if (similarUse === undefined) masked.set(mask, use);
        else pairs.push([similarUse, use]);
      }
    }
  }
  return pairs;
}

/** What is left of `name` with two letters swapped (so that each pair is found from one side), or one letter lost, inside a word. */
function slipsOf(name: string): string[] {
  const slips: string[] = [];
  for (const { 0: word, index } of name.matchAll(/[A-Za-z]{5,}/g)) {
    for (let letterIndex = 0; letterIndex + 1 < word.length; letterIndex++) {
      const [first = '', second = ''] = [word[letterIndex], word[letterIndex + 1]];
      if (first > second)
        slips.push(
          name.slice(0, index + letterIndex) + second + first + name.slice(index + letterIndex + 2),
        );
      if (letterIndex > 0 && word.length >= 6 && first !== word[letterIndex - 1])
        slips.push(name.slice(0, index + letterIndex) + name.slice(index + letterIndex + 1));
    }
  }
  return slips;
}
