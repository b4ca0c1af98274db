/** Finds the values of variables that a reference to a secret replaces, or is replaced by. */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { groupedBy } from '../../base/data/grouped-by.js';
import { reachableFrom } from '../../base/data/reachable.js';
import { textsIn } from '../../base/secrecy/redact-text.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { otherOf, sideKeys, type Both } from '../model/both.js';
import type { ReplacedText, SideKey } from '../model/model.js';
import type { Difference } from '../../inventory/resolve/node-differences.js';

interface WrittenVariables {
  /** The variables of each layer, in written order. */
  readonly layers: Both<readonly (readonly [name: string, entries: readonly Entry[]])[]>;
  /** How many secrets a value has or reads. */
  readonly countReferences: (value: Node) => number;
}

/** `differences` are those of the hosts' values, since a reference may override a value of another layer. */
export function findReplacedValues(
  written: WrittenVariables,
  differences: readonly Difference[],
): readonly ReplacedText[] {
  return sideKeys.flatMap((side) => {
    const pairs = [
      ...differences.map((difference) => [difference[side], difference[otherOf(side)]] as const),
      ...pairWritten(written, side),
    ];
    const lost = pairs.flatMap(([plain, reference]) => {
      if (
        !plain ||
        !reference ||
        written.countReferences(reference) <= written.countReferences(plain)
      )
        return [];
      const kept = new Set(textsIn(reference));
      return { kept: [...kept], texts: textsIn(plain).filter((text) => !kept.has(text)) };
    });
    if (lost.length === 0) return [];
    const definitions = groupedBy(
      written.layers[side].flatMap(([, entries]) => entries),
      ({ key }) => key,
    );
    const readTexts = (name: string): readonly string[] =>
      definitions.get(name)?.flatMap(({ value }) => textsIn(value)) ?? [];
    const replaced = lost.flatMap(({ texts, kept }) => {
      const keptNames = new Set(kept.flatMap(listNames));
      const starts = texts.flatMap(listNames).filter((name) => !keptNames.has(name));
      const names = reachableFrom(starts, (name) => readTexts(name).flatMap(listNames));
      const keptWords = new Set(kept.flatMap(listWords));
      return [...texts, ...[...names].flatMap(readTexts)].flatMap((text) =>
        listSecretParts(text, keptWords),
      );
    });
    return [...new Set(replaced)].map((text) => ({ text, side }));
  });
}

const anyTag = /\{[{%][^]{0,2000}?[}%]\}/g;

/** The names that a template may read. */
function listNames(text: string): readonly string[] {
  if (!holdsTemplate(text)) return [];
  return (text.match(anyTag) ?? []).flatMap((code) => code.match(/[a-z_]\w*/gi) ?? []);
}

/** The literal words of a text: those outside its code, and those in the strings of its code. */
function listWords(text: string): readonly string[] {
  const literal = text.replaceAll(
    anyTag,
    (code) => ` ${(code.match(/'[^']*'|"[^"]*"/g) ?? []).join(' ')} `,
  );
  return literal.split(/[\s=:,;@/"'()[\]{}<>]+/).filter((word) => /[\p{L}\d]/u.test(word));
}

/** A whole value, and if the reference stands within a text, the words that it has pushed out. */
function listSecretParts(text: string, keptWords: ReadonlySet<string>): readonly string[] {
  const words = listWords(text);
  const lostWords = words.filter((word) => !keptWords.has(word));
  if (holdsTemplate(text)) return lostWords;
  if (lostWords.length === 0) return [];
  return lostWords.length < words.length ? lostWords : [text];
}

/** Pairs each variable of a side with what stands for it in the same layer of the other, also under a new name. */
function pairWritten(
  { layers }: WrittenVariables,
  side: SideKey,
): (readonly [Node, Node | undefined])[] {
  const others = groupedBy(layers[otherOf(side)], ([name]) => name);
  return [...groupedBy(layers[side], ([name]) => name)].flatMap(([name, parts]) => {
    const entries = parts.flatMap(([, ofPart]) => ofPart);
    const counterparts = others.get(name)?.flatMap(([, ofPart]) => ofPart) ?? [];
    const values = new Map(counterparts.map(({ key, value }) => [key, value]));
    const keys = new Set(entries.map(({ key }) => key));
    const removed = listClues(entries, values);
    const renamed = new Set(removed.map(({ value }) => textsIn(value).join('\n')));
    const added = groupedBy(
      listClues(counterparts, keys)
        .filter(({ value }) => !renamed.has(textsIn(value).join('\n')))
        .flatMap(({ value, clues }) => clues.map((clue) => ({ value, clue }))),
      ({ clue }) => clue,
    );
    return [
      ...entries.map(({ key, value }) => [value, values.get(key)] as const),
      ...removed.flatMap(({ value, clues }) =>
        clues
          .flatMap((clue) => added.get(clue)?.slice(0, maxSuccessors) ?? [])
          .map((successor) => [value, successor.value] as const),
      ),
    ];
  });
}

/** Keeps the work linear if a whole file is renamed. */
const maxSuccessors = 50;

/** The variables that the other side lacks. A renamed one stays in its place, or keeps a word of its name. */
function listClues(
  entries: readonly Entry[],
  shared: { has(key: string): boolean },
): readonly { readonly value: Node; readonly clues: readonly string[] }[] {
  let previous = '';
  return entries.flatMap(({ key, value }) => {
    if (!shared.has(key)) return { value, clues: [`after ${previous}`, ...key.split(/[\W_]+/)] };
    previous = key;
    return [];
  });
}
