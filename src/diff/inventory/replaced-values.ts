/**
 * Finds the plain text that a reference to a secret replaces, or is replaced by. That text is probably the secret, so a
 * review hides each copy of it. Here, the result is `1234`:
 *
 *     old:  command: login --pin 1234
 *     new:  command: login --pin {{ vault_pin }}
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { groupedBy } from '../../base/data/grouped-by.js';
import { reachableFrom } from '../../base/data/reachable.js';
import { textsIn } from '../../base/secrecy/redact-text.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { otherOf, sideKeys, type Both } from '../model/both.js';
import type { ReplacedText, SideKey } from '../model/model.js';
import type { Difference } from '../../inventory/resolve/node-differences.js';
import { unite } from '../model/lists.js';

interface WrittenVariables {
  /** The variables of each *layer*, in written order. A layer is one map, such as a file in `group_vars`. */
  readonly layers: Both<readonly (readonly [name: string, entries: readonly Entry[]])[]>;
  /** How many secrets a value has or reads. */
  readonly countReferences: (value: Node) => number;
}

/**
 * Compares the variables as they are written in each layer. `differences` are those of the values that hosts get, which
 * are needed too, because a reference may override the value of another layer.
 */
export function findReplacedValues(
  written: WrittenVariables,
  differences: readonly Difference[],
): readonly ReplacedText[] {
  // Each side in turn is taken for the one with the plain text.
  return sideKeys.flatMap((side) => {
    const pairs = [
      ...differences.map((difference) => [difference[side], difference[otherOf(side)]] as const),
      ...pairWritten(written, side),
    ];
    // A pair counts if its value on the other side has or reads more secrets.
    const replacements = pairs.flatMap(([plain, reference]) => {
      if (plain === undefined || reference === undefined) return [];
      if (written.countReferences(reference) <= written.countReferences(plain)) return [];
      const kept = new Set(textsIn(reference));
      return { kept: [...kept], lost: textsIn(plain).filter((text) => !kept.has(text)) };
    });
    if (replacements.length === 0) return [];
    const definitions = groupedBy(
      written.layers[side].flatMap(([, entries]) => entries),
      ({ key }) => key,
    );
    const textsOfVariable = (name: string): readonly string[] =>
      definitions.get(name)?.flatMap(({ value }) => textsIn(value)) ?? [];
    const secretParts = unite(replacements, (replacement) =>
      listLostSecrets(replacement, textsOfVariable),
    );
    return secretParts.map((text) => ({ text, side }));
  });
}

interface Replacement {
  /** The strings of the value with the reference. */
  readonly kept: readonly string[];
  /** The strings that only the plain value has. */
  readonly lost: readonly string[];
}

/**
 * The parts of the lost strings that may be the secret. If `{{ pin }}` becomes `{{ vault_pin }}`, the secret is in the
 * value of `pin`. So the variables that only the lost strings read are searched too, at any depth.
 */
function listLostSecrets(
  { lost, kept }: Replacement,
  textsOfVariable: (name: string) => readonly string[],
): readonly string[] {
  const keptNames = new Set(kept.flatMap(listNames));
  const lostNames = lost.flatMap(listNames).filter((name) => !keptNames.has(name));
  const lostAtAnyDepth = reachableFrom(lostNames, (name) =>
    textsOfVariable(name).flatMap(listNames),
  );
  const keptWords = new Set(kept.flatMap(listWords));
  return [...lost, ...[...lostAtAnyDepth].flatMap(textsOfVariable)].flatMap((text) =>
    listSecretParts(text, keptWords),
  );
}

/** A Jinja expression or statement, such as `{{ pin }}` or `{% if pin %}`. */
const anyTag = /\{[{%][^]{0,2000}?[}%]\}/g;

/** The names that a template may read. */
function listNames(text: string): readonly string[] {
  if (!holdsTemplate(text)) return [];
  return (text.match(anyTag) ?? []).flatMap((code) => code.match(/[a-z_]\w*/gi) ?? []);
}

/** The literal words of a text, outside its code or quoted in it: `a={{ b | d("c") }}` has `a` and `c`. */
function listWords(text: string): readonly string[] {
  const literal = text.replaceAll(
    anyTag,
    (code) => ` ${(code.match(/'[^']*'|"[^"]*"/g) ?? []).join(' ')} `,
  );
  return literal.split(/[\s=:,;@/"'()[\]{}<>]+/).filter((word) => /[\p{L}\d]/u.test(word));
}

/**
 * The parts of a replaced text that may be the secret: the words that are gone, or the whole text if all its words are.
 */
function listSecretParts(text: string, keptWords: ReadonlySet<string>): readonly string[] {
  const words = listWords(text);
  const lostWords = words.filter((word) => !keptWords.has(word));
  const isWhollyLost = lostWords.length > 0 && lostWords.length === words.length;
  return isWhollyLost && !holdsTemplate(text) ? [text] : lostWords;
}

/**
 * Pairs each variable of one side with its value in the same layer of the other side. A variable that is gone there is
 * paired with each added variable that may be its successor under a new name, because the two share a *clue*:
 *
 *     user: app       user: app                       # paired by their key
 *     db_pin: 1234    pin_code: "{{ vault_pin }}"     # paired since both follow `user`, and both have the word `pin`
 */
function pairWritten(
  { layers }: WrittenVariables,
  side: SideKey,
): (readonly [Node, Node | undefined])[] {
  const otherLayers = groupedBy(layers[otherOf(side)], ([name]) => name);
  // Several layers may have the same name. Their entries count as one list.
  return [...groupedBy(layers[side], ([name]) => name)].flatMap(([name, sameNamedLayers]) => {
    const entries = sameNamedLayers.flatMap(([, ofLayer]) => ofLayer);
    const counterparts = otherLayers.get(name)?.flatMap(([, ofLayer]) => ofLayer) ?? [];
    const counterpartByKey = new Map(counterparts.map(({ key, value }) => [key, value]));
    const keys = new Set(entries.map(({ key }) => key));
    const removed = listUnshared(entries, counterpartByKey);
    // An added variable with the text of a removed one is a mere rename, and replaces nothing.
    const removedTexts = new Set(removed.map(({ value }) => textsIn(value).join('\n')));
    const addedByClue = groupedBy(
      listUnshared(counterparts, keys)
        .filter(({ value }) => !removedTexts.has(textsIn(value).join('\n')))
        .flatMap(({ value, clues }) => clues.map((clue) => ({ value, clue }))),
      ({ clue }) => clue,
    );
    return [
      ...entries.map(({ key, value }) => [value, counterpartByKey.get(key)] as const),
      ...removed.flatMap(({ value, clues }) =>
        clues
          .flatMap((clue) => addedByClue.get(clue)?.slice(0, maxSuccessors) ?? [])
          .map((successor) => [value, successor.value] as const),
      ),
    ];
  });
}

/** The most successors for one clue. This keeps the work linear if all variables of a file are renamed. */
const maxSuccessors = 50;

interface UnsharedVariable {
  readonly value: Node;
  readonly clues: readonly string[];
}

/**
 * Lists the variables whose keys are not `shared` with the other side. The *clues* of each help to find it there under
 * a new name: the last shared key before it, and the words of its name. Below a shared `user`, `db_pin` has the clues
 * `after user`, `db` and `pin`.
 */
function listUnshared(
  entries: readonly Entry[],
  shared: { has(key: string): boolean },
): readonly UnsharedVariable[] {
  let lastSharedKey = '';
  const unshared: UnsharedVariable[] = [];
  for (const { key, value } of entries)
    if (shared.has(key)) lastSharedKey = key;
    else unshared.push({ value, clues: [`after ${lastSharedKey}`, ...key.split(/[\W_]+/)] });
  return unshared;
}
