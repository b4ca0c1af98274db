/** Finds the optional fields whose `from` gives null for every record, which usually means that it is misspelled. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { asLikelyMistake } from '../../base/diagnostics/likely-mistakes.js';
import type { Node } from '../../formats/yaml/node.js';
import type { HostSource, HostRecord } from '../model/host-source.js';
import type { RawRecord } from './answer.js';
import { followKeys, writeKeyPath } from './key-path.js';
import { compileReader } from './pick-fields.js';

/** `raws` are the records before their fields were picked. A snapshot no longer has them. */
export function findNullFields(
  { name, fields }: HostSource,
  records: readonly HostRecord[],
  raws?: readonly RawRecord[],
): Diagnostic[] {
  return fields.flatMap(({ name: field, from }, index): Diagnostic | [] => {
    if (from === undefined || records.length === 0) return [];
    if (records.some(({ values }) => values[index]?.kind !== 'null')) return [];
    const message = `the field \`${field}\` is null in every record of \`${name}\``;
    const report = (help: string): Diagnostic =>
      diagnostic('source/null-field', from.span, message, { help });
    const corrected = addBrackets(from.value, raws ?? []);
    if (corrected !== from.value)
      return asLikelyMistake(report(`write \`${corrected}\`, because this key needs brackets`));
    const hasAllKeys = compileReader(from).paths.every(([key, ...steps]) =>
      raws?.some((raw) => followKeys(raw.get(key), steps) !== undefined),
    );
    if (hasAllKeys) return [];
    if (/\w[-/]\w/.test(from.value.replaceAll(/'[^']*'|"[^"]*"/g, '')))
      return report(
        '`-` and `/` are arithmetic; write a key that has one in brackets, as in `tags["cost-centre"]`',
      );
    return { ...report('check the keys in its `from`'), severity: 'hint' };
  });
}

/** A string, or a name with the keys and indexes after it, such as `nic.ip-addresses[0]`. */
const stringOrPath = /'[^']*'|"[^"]*"|[A-Za-z_](?:[\w./-]|\[\d+\])*/g;

/** Rewrites the paths in an expression that lead to a value only if `-`, `/` or `.` is a part of a key. */
function addBrackets(expression: string, raws: readonly RawRecord[]): string {
  return expression.replaceAll(stringOrPath, (written) => {
    const words = written
      .replace(/^record\./, '')
      .replaceAll(']', '')
      .split(/[.[]/);
    for (const raw of raws) {
      const [first, ...steps] = matchKeys(raw, words);
      if (typeof first === 'string' && /\W/.test([first, ...steps].join('')))
        return writeKeyPath([first, ...steps]);
    }
    return written;
  });
}

/** The keys of a record that the words spell, where one key may take several words. Empty if it has no such value. */
function matchKeys(raw: RawRecord, words: readonly string[]): readonly (string | number)[] {
  const keys: (string | number)[] = [];
  let parent: Node | undefined;
  let pending = '';
  for (const word of words) {
    const key = pending + word;
    const child: Node | undefined = parent ? followKeys(parent, [key]) : raw.get(key);
    pending = child ? '' : `${key}.`;
    if (child) keys.push(parent?.kind === 'list' ? Number(key) : key);
    parent = child ?? parent;
  }
  return pending === '' ? keys : [];
}
