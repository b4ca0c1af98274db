/** Recognises a value that has its name from the entry beside it, as in `{name: DB_PASSWORD, value: hunter2}`. */
import type { KeyedValue } from './plain-secrets.js';
import { classifyName } from './secret-names.js';

const labelKey =
  '(?:name|key|option|variable|var|env|param|parameter|parameter_?key|setting|property|header|field)';
const valueKey = '(?:value|val|parameter_?value|content|data)';

const wholeLabelKey = new RegExp(`^${labelKey}$`, 'i');
const wholeValueKey = new RegExp(`^${valueKey}$`, 'i');

export function isValueKey(key: string): boolean {
  return wholeValueKey.test(key);
}

/** The name of a secret that one of the entries gives to the value among them. */
export function findLabel(entries: NonNullable<KeyedValue['entries']>): string | undefined {
  return entries
    .flatMap(({ key, value: { value } }) =>
      typeof value === 'string' && wholeLabelKey.test(key) ? value : [],
    )
    .find((name) => /^[\w./-]+$/.test(name) && classifyName(name) !== undefined);
}

const writtenLabel = new RegExp(
  String.raw`(?<![\w-])["']?${labelKey}["']?[ \t]?:[ \t]{0,99}["']?([\w./-]{1,200})["']?(?=[ \t]{0,99}(?:[,}#\r\n]|$))`,
  'gi',
);
const writtenValueKey = new RegExp(String.raw`(?<![\w-])${valueKey}(?=["']?[ \t]?:)`, 'gi');

/** How far from its label a value is searched for. */
const reach = 500;

/** The same in YAML or JSON that may not parse: the names of such secrets, by the offset of the key `value`. */
export function findLabelledValues(text: string): ReadonlyMap<number, string> {
  const names = new Map<number, string>();
  for (const { 1: name = '', index } of text.matchAll(writtenLabel)) {
    if (classifyName(name) === undefined) continue;
    const before = text.slice(Math.max(0, index - reach), index);
    const after = text.slice(index, index + reach);
    const [above, below] = cutToMap(before, after);
    for (const key of (above + below).matchAll(writtenValueKey))
      names.set(index - above.length + key.index, name);
  }
  return names;
}

/** The parts of the text before and after a key that belong to its map. */
function cutToMap(before: string, after: string): readonly [string, string] {
  const lines = before.split('\n');
  const prefix = lines.pop() ?? '';
  if (!/^[ -]*$/.test(prefix)) {
    // Two braces belong to a template.
    const opened = before.split(/(?<!\{)\{(?!\{)/).at(-1) ?? '';
    return [opened, after.split(/(?<!\})\}(?!\})/)[0] ?? ''];
  }
  const isOutside = (line: string): boolean => line.slice(0, prefix.length).trim() !== '';
  const [own = '', ...rest] = after.split('\n');
  const end = rest.findIndex(isOutside);
  const below = [own, ...(end < 0 ? rest : rest.slice(0, end))].join('\n');
  if (prefix.includes('-')) return ['', below];
  const start = Math.max(0, lines.findLastIndex(isOutside));
  return [[...lines.slice(start), prefix].join('\n'), below];
}
