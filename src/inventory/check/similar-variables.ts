/**
 * Finds variable names that differ by a typo: one tag sets `cloud_name`, another `cluod_name`. The
 * check is conservative. It considers only swapped, missing or doubled letters inside a word, and
 * differences in separators or case. Both keys must be at the same path, hold the same kind of
 * value, and never be set in the same layer. `web1` and `web2` are not typos. `port` for `ports`
 * is one if `ports` is declared.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { FileDefinitions } from '../model/inventory.js';
import { safeName } from '../model/safe-name.js';
import { variableLayers } from '../model/variable-layers.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { suggestName } from '../../formats/yaml/advice.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { pathText } from '../../base/text/path-text.js';
import { classifyName } from '../../base/secrecy/secret-names.js';
import type { DeclaredVariable, DeclaredVariables } from '../types/declared-variables.js';
import { membersOf } from '../types/type-at.js';
import { plainType, type Type } from '../types/type.js';

/** How one key is used across all layers. */
interface NameUse {
  readonly name: string;
  /** Its index among its sibling keys, in order of first appearance. */
  readonly position: number;
  /** Where it is first set; undefined for a key that is only declared. */
  entry: Entry | undefined;
  declared: boolean;
  /** Its type, if a declaration has exactly this path. */
  type?: Type;
  readonly layers: Set<MapNode>;
  readonly shapes: Set<string>;
  /** Its map values, each with its layer. */
  readonly maps: { readonly map: MapNode; readonly layer: MapNode }[];
  /** Its declared child keys; `childrenOf` adds the keys of its maps. */
  readonly children: Map<string, NameUse>;
}

/** A nested map with more keys than this is treated as data and is not checked. */
const maxNames = 300;
const maxDepth = 4;

/** A kind of typo: how to find pairs, and what shows that one name of a pair is the intended one. */
interface TypoKind {
  readonly pairs: (uses: ReadonlyMap<string, NameUse>) => [NameUse, NameUse][];
  readonly isIntended: (use: NameUse, isInMap: boolean) => boolean;
}

type TypoCode = 'check/similar-variable' | 'lint/similar-key';

/** A warning for each name that is probably a typo of another one. */
export function findSimilarVariables(
  files: readonly FileDefinitions[],
  declared: DeclaredVariables | undefined,
): Diagnostic[] {
  return findTypos(files, declared, 'check/similar-variable', [
    { pairs: similarPairs, isIntended: () => true },
    { pairs: pluralPairs, isIntended: (use) => use.declared },
  ]);
}

/**
 * Reports a hint for names that differ by one substituted letter. Real words often do, so the word
 * must be long and the intended name must be declared or set in several layers. Inside a map, the
 * singular or plural of a key that is not declared gets a hint too.
 */
export function findMistypedVariables(
  files: readonly FileDefinitions[],
  declared: DeclaredVariables | undefined,
): Diagnostic[] {
  return findTypos(files, declared, 'lint/similar-key', [
    { pairs: mistypedPairs, isIntended: (use) => use.declared || use.layers.size > 1 },
    { pairs: pluralPairs, isIntended: (use, isInMap) => isInMap && !use.declared },
  ]);
}

function findTypos(
  files: readonly FileDefinitions[],
  declared: DeclaredVariables | undefined,
  code: TypoCode,
  kinds: readonly TypoKind[],
): Diagnostic[] {
  const uses = new Map<string, NameUse>();
  for (const variable of declared?.variables ?? []) declare(uses, variable);
  for (const layer of variableLayers(files)) collect(uses, layer, layer);
  const diagnostics: Diagnostic[] = [];
  compare(uses, [], { code, kinds, isClosed: declared?.closedBy !== undefined }, diagnostics);
  return diagnostics;
}

function useOf(uses: Map<string, NameUse>, name: string): NameUse {
  return memo(uses, name, () => ({
    name,
    position: uses.size,
    entry: undefined,
    declared: false,
    layers: new Set(),
    shapes: new Set(),
    maps: [],
    children: new Map(),
  }));
}

function declare(uses: Map<string, NameUse>, { keys, type }: DeclaredVariable): void {
  let siblings = uses;
  for (const [index, key] of keys.entries()) {
    const use = useOf(siblings, key);
    use.declared = true;
    if (index === keys.length - 1) use.type = type;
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

/**
 * Collects the child keys of a name. A map that only one layer sets is skipped unless it has
 * declared keys.
 */
function childrenOf({ maps, children }: NameUse): ReadonlyMap<string, NameUse> {
  if (maps.length > 1 || children.size > 0)
    for (const { map, layer } of maps) collect(children, map, layer);
  return children;
}

function shapeOf({ kind }: Node): string {
  return kind === 'map' || kind === 'list' ? kind : 'scalar';
}

/** The options of a search. `isClosed` is true if only declared variables may be set. */
interface TypoSearch {
  readonly code: TypoCode;
  readonly kinds: readonly TypoKind[];
  readonly isClosed: boolean;
}

/** Reports typos among `uses`, the keys of the map at `path`, and recurses into nested maps. */
function compare(
  uses: ReadonlyMap<string, NameUse>,
  path: readonly string[],
  search: TypoSearch,
  diagnostics: Diagnostic[],
): void {
  const { code, kinds, isClosed } = search;
  if (path.length === 0 || uses.size <= maxNames) {
    const reported = new Set<NameUse>();
    const pairs = kinds.flatMap((kind) => kind.pairs(uses).map((pair) => [...pair, kind] as const));
    for (const [left, right, kind] of pairs) {
      const suspect = lessCertain(left, right);
      const intended = suspect === left ? right : left;
      if (
        reported.has(suspect) ||
        !isTypo(suspect, intended) ||
        !kind.isIntended(intended, path.length > 0)
      )
        continue;
      if (path.length === 0 && (isClosed || safeName(left.name) === safeName(right.name))) continue;
      reported.add(suspect);
      if (suspect.entry !== undefined)
        diagnostics.push(typoDiagnostic(code, suspect.entry, intended, path));
    }
  }
  if (path.length + 1 === maxDepth) return;
  for (const use of uses.values()) {
    const children = childrenOf(use);
    if (children.size > 0) compare(children, [...path, use.name], search, diagnostics);
  }
}

/**
 * Picks the likelier typo: the undeclared name, else the one in fewer layers, else the later one.
 */
function lessCertain(left: NameUse, right: NameUse): NameUse {
  if (left.declared !== right.declared) return left.declared ? right : left;
  if (left.layers.size !== right.layers.size)
    return left.layers.size < right.layers.size ? left : right;
  return left.position > right.position ? left : right;
}

/**
 * False if the suspect looks deliberate: it is declared, set in several layers, set next to the
 * other name, or holds a different kind of value.
 */
function isTypo(suspect: NameUse, intended: NameUse): boolean {
  if (suspect.entry === undefined || suspect.declared) return false;
  if (!intended.declared && suspect.layers.size > 1) return false;
  for (const layer of suspect.layers) if (intended.layers.has(layer)) return false;
  return (
    intended.shapes.size === 0 || [...suspect.shapes].every((shape) => intended.shapes.has(shape))
  );
}

function typoDiagnostic(
  code: TypoCode,
  suspect: Entry,
  intended: NameUse,
  path: readonly string[],
): Diagnostic {
  const origin = intended.entry === undefined ? 'declared' : 'set elsewhere';
  const finding = diagnostic(
    code,
    suspect,
    `\`${pathText([...path, suspect.key])}\` may be a misspelling of \`${pathText([...path, intended.name])}\`, which is ${origin}`,
    {
      related:
        intended.entry === undefined
          ? []
          : [{ span: intended.entry, message: `\`${intended.name}\` is set here` }],
      help: suggestName(suspect.key, intended.name, {
        suffix: ' If both are intended, declare both below `variables`',
      }),
    },
  );
  // A misspelled name, such as `pasword`, does not show that its value is a secret.
  return classifyName(intended.name) === undefined
    ? finding
    : { ...finding, secrets: [[suspect.value]] };
}

/** Words that look like plurals, but name the encrypted form of a protocol. */
const secureProtocols = /^(?:amqp|ftp|grpc|http|imap|ldap|mqtt|redis|smtp)s$/;

/**
 * The pairs of names in which one word is a singular and its plural. They must be able to hold the same
 * kind of value: `user: ann` is no typo for a list `users`.
 */
function pluralPairs(uses: ReadonlyMap<string, NameUse>): [NameUse, NameUse][] {
  const pairs: [NameUse, NameUse][] = [];
  for (const plural of uses.values())
    for (const name of listSingulars(plural.name)) {
      const singular = uses.get(name);
      if (singular !== undefined && fitsType(singular, plural) && fitsType(plural, singular))
        pairs.push([singular, plural]);
    }
  return pairs;
}

/** The name with one of its words in the singular. It may list too many. */
function listSingulars(name: string): string[] {
  return [...name.matchAll(/[A-Z]?[a-z]+/g)].flatMap(({ 0: word, index }) => {
    if (word.length < 4 || !/[^s]s$/.test(word) || secureProtocols.test(word.toLowerCase()))
      return [];
    const stems = [word.slice(0, -1), word.replace(/ies$/, 'y').replace(/(?<=[sxh])es$/, '')];
    return stems.flatMap((stem) =>
      stem === word ? [] : name.slice(0, index) + stem + name.slice(index + word.length),
    );
  });
}

/** Whether the declaration of `other` allows each kind of value that `use` has. */
function fitsType(use: NameUse, other: NameUse): boolean {
  if (other.type === undefined) return true;
  const shapes = membersOf(other.type).map(shapeOfType);
  return shapes.includes(undefined) || [...use.shapes].every((shape) => shapes.includes(shape));
}

/** Undefined if the type allows any value. */
function shapeOfType(type: Type): string | undefined {
  const plain = plainType(type);
  if (plain.kind === 'list') return 'list';
  if (plain.kind === 'map' || plain.kind === 'object') return 'map';
  const isOpen =
    plain.kind === 'unknown-type' || (plain.kind === 'built-in' && plain.name === 'any');
  return isOpen ? undefined : 'scalar';
}

/**
 * Finds pairs of names that differ by one typo. Variants are looked up, so this takes linear time.
 */
function similarPairs(uses: ReadonlyMap<string, NameUse>): [NameUse, NameUse][] {
  const pairs: [NameUse, NameUse][] = [];
  const folded = new Map<string, NameUse>();
  for (const use of uses.values()) {
    const { plain, typos } =
      use.entry === undefined ? spellingsOf({ key: use.name }) : spellingsOnce(use.entry);
    const lookalike = plain.length >= 5 ? folded.get(plain) : undefined;
    if (lookalike === undefined) folded.set(plain, use);
    else pairs.push([lookalike, use]);
    for (const variant of typos) {
      const variantUse = uses.get(variant);
      if (variantUse !== undefined) pairs.push([variantUse, use]);
    }
  }
  return pairs;
}

/** A name in lower case without separators, and its possible typos. */
function spellingsOf({ key }: Pick<Entry, 'key'>): {
  readonly plain: string;
  readonly typos: readonly string[];
} {
  return { plain: key.replace(/[_-]/g, '').toLowerCase(), typos: typosOf(key) };
}

/** Cached, because inventories that share a file also share its entries. */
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

/**
 * The variants of `name` with two letters swapped or one letter dropped inside a word. Swaps go in
 * one direction only, so that each pair is found once.
 */
function typosOf(name: string): string[] {
  const typos: string[] = [];
  for (const { 0: word, index } of name.matchAll(/[A-Za-z]{5,}/g)) {
    for (let letterIndex = 0; letterIndex + 1 < word.length; letterIndex++) {
      const [first = '', second = ''] = [word[letterIndex], word[letterIndex + 1]];
      if (first > second)
        typos.push(
          name.slice(0, index + letterIndex) + second + first + name.slice(index + letterIndex + 2),
        );
      if (letterIndex > 0 && word.length >= 6 && first !== word[letterIndex - 1])
        typos.push(name.slice(0, index + letterIndex) + name.slice(index + letterIndex + 1));
    }
  }
  return typos;
}
