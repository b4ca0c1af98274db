/**
 * Offers a `where` for `refresh --suggest` if a key such as `enabled` or `retired` says which records
 * count. It is only a comment, because only the author knows whether the others should be left out.
 */
import { counted } from '../../base/text/counted.js';
import type { Node } from '../../formats/yaml/node.js';
import { textOf } from '../../inventory/model/read.js';
import { writeReference, type Survey, type SurveyedKey } from './survey-records.js';

/** Matches a key that is true for the hosts in use, such as `enabled` or `is_active`. */
const inUseKey = /^(?:is_)?(?:enabled?|active|managed|in_use|in_service)$/;
/** Matches a key that is true for the other hosts, such as `retired` or `is_disabled`. */
const outOfUseKey =
  /^(?:is_)?(?:disabled?|inactive|unmanaged|retired|decommissioned|archived|deleted|ignored?|excluded?)$/;

/** The texts that the filter `bool` reads as true. */
const trueWords: readonly string[] = ['true', 'yes', 'on', '1'];
/** People also write these for true, but `bool` reads them as false. */
const trueMarks: readonly string[] = ['y', 'x'];
const falseWords: readonly string[] = ['false', 'no', 'off', '0', 'n'];

/** The lines of the comment, without `#`. Empty if no key fits. */
export function suggestWhere({ keys, count, isText }: Survey): readonly string[] {
  const key = keys.find(tellsWhetherInUse);
  if (key === undefined) return [];
  const words = key.values.map(wordOf).filter((word) => !falseWords.includes(word));
  const reference = writeReference(key, isText);
  const isTrue = words.some((word) => trueMarks.includes(word))
    ? `${reference} | default('') | lower in ['${[...new Set(words)].sort().join("', '")}']`
    : `${reference} | default(false) | bool`;
  const keepsTrue = inUseKey.test(key.word);
  const kept = keepsTrue ? words.length : count - words.length;
  const expression = keepsTrue ? isTrue : `not (${isTrue})`;
  return [
    `to leave out the hosts that are not in use, add this line; it keeps ${kept} of ${counted(count, 'record')}:`,
    `where: ${JSON.stringify(expression)}`,
  ];
}

function tellsWhetherInUse({ path, word, values }: SurveyedKey): boolean {
  const words = [...trueWords, ...trueMarks, ...falseWords];
  return (
    path.length === 1 &&
    (inUseKey.test(word) || outOfUseKey.test(word)) &&
    values.every((value) => words.includes(wordOf(value)))
  );
}

function wordOf(value: Node): string {
  const text = value.kind === 'bool' || value.kind === 'int' ? String(value.value) : textOf(value);
  return text?.toLowerCase() ?? '';
}
