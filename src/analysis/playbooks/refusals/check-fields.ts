/**
 * The checks that plays, blocks, tasks and roles share: for unknown keys, and for values of the wrong kind. Each
 * finding is a `Refusal`, a reason why Ansible does not load the file, such as "`becom` is no keyword of a task".
 */
import { nearest } from '../../../base/text/suggest.js';
import type { Entry, MapNode, Node } from '../../../formats/yaml/node.js';
import { itemsOf, mapsOf, textOf } from '../fields.js';
import { allCores, findCoresWithout, keywordsOf, type KeywordList } from '../keywords.js';
import type { Refusal } from './model.js';

/**
 * Quotes a key for a message. One that does not look like a name becomes "this key", since it may be a part of a
 * secret.
 */
export function quoteKey(key: string): string {
  return /^[A-Za-z_][\w.-]{0,79}$/.test(key) ? `\`${key}\`` : 'this key';
}

/** Refuses the value of an entry, as in "`tags` must be a list or a text". */
export function mustBe(entry: Entry, what: string): Refusal {
  return { span: entry, message: `${quoteKey(entry.key)} must be ${what}` };
}

/** The keyword of the list that an unknown key is closest to, if there is one. */
export function findSlip(key: string, list: KeywordList): Refusal['slip'] {
  const intended = keywordsOf[list].has(key) ? undefined : nearest(key, keywordsOf[list]);
  return intended === undefined ? undefined : { key, intended };
}

/**
 * Refuses the keys that some version lacks in this list of keywords. `what` ends the message, as "keyword of a play"
 * does in "`x` is no keyword of a play". `cores` is the range of versions that refuse, by their minor numbers: `first:
 * 18` means from ansible-core 2.18 on.
 */
export function checkKeys(
  entries: readonly Entry[],
  list: KeywordList,
  what: string,
): readonly Refusal[] {
  return entries.flatMap((entry): Refusal | [] => {
    const { key } = entry;
    const cores = findCoresWithout(list, key);
    if (cores === undefined) return [];
    // A keyword of tasks or plays is in the wrong place and not misspelled, so no other is suggested as a `slip`.
    const isMisplaced = keywordsOf.handler.has(key) || keywordsOf.play.has(key);
    return {
      span: entry,
      message: `${quoteKey(key)} is no ${what}${cores === allCores ? '' : ' in this version'}`,
      cores,
      slip: isMisplaced ? undefined : findSlip(key, list),
    };
  });
}

/** Checks the values of the keys that are in the list. */
export function checkValues({ entries }: MapNode, list: KeywordList): readonly Refusal[] {
  return entries.flatMap((entry) => (keywordsOf[list].has(entry.key) ? checkValue(entry) : []));
}

function checkValue(entry: Entry): readonly Refusal[] {
  const { key, value } = entry;
  switch (key) {
    case 'vars':
      return checkVariables(entry);
    case 'register':
      return checkRegister(entry);
    case 'tags':
      return value.kind === 'list' || isText(value) ? [] : [mustBe(entry, 'a list or a text')];
    case 'module_defaults':
      return itemsOf(value).every(({ kind }) => kind === 'map') ? [] : [mustBe(entry, 'a map')];
    case 'loop_control':
      return value.kind === 'map'
        ? checkKeys(value.entries, 'loopControl', 'key of `loop_control`')
        : [mustBe(entry, 'a map')];
    default:
      return keywordsOf.texts.has(key) && (value.kind === 'list' || value.kind === 'map')
        ? [mustBe(entry, `a text, but is a ${value.kind}`)]
        : [];
  }
}

export function isText({ kind }: Node): boolean {
  return kind === 'string' || kind === 'unsafe' || kind === 'vault';
}

const variableName = /^[A-Za-z_]\w*$/;
const nameRule = 'use only letters, digits and `_`, and start with no digit';

function checkVariables(entry: Entry): readonly Refusal[] {
  const { value } = entry;
  const notMap = mustBe(entry, 'a map');
  if (itemsOf(value).some(({ kind }) => kind !== 'map')) return [notMap];
  return [
    // Up to ansible-core 2.17, a list of maps is accepted too.
    ...(value.kind === 'list' ? [{ ...notMap, cores: { ...allCores, first: 18 } }] : []),
    ...mapsOf(value).flatMap(checkNames),
  ];
}

/** `keyType` is set for a key that YAML does not read as a string, such as `yes`. */
function checkNames({ entries }: MapNode): readonly Refusal[] {
  return entries
    .filter(({ key, keyType }) => keyType !== undefined || !variableName.test(key))
    .map((entry) => ({
      span: entry,
      message: `${quoteKey(entry.key)} is no valid name of a variable`,
      help: nameRule,
    }));
}

/**
 * Checks the value of `register`. A wrong name is refused from ansible-core 2.16 on, since earlier versions notice it
 * only when the task has run. A map from names to expressions is refused up to 2.18.
 */
function checkRegister(entry: Entry): readonly Refusal[] {
  const { value } = entry;
  const notName = mustBe(entry, 'the name of a variable');
  if (value.kind === 'list') return [notName];
  if (value.kind === 'map')
    return [{ ...notName, cores: { ...allCores, last: 18 } }, ...checkNames(value)];
  return value.kind === 'null' || variableName.test(textOf(value) ?? '')
    ? []
    : [{ ...notName, cores: { ...allCores, first: 16 }, help: nameRule }];
}
