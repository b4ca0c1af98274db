/** Lists the values that the records of an answer have, by path, for `refresh --suggest`. */
import { memo } from '../../base/data/memo.js';
import type { RawRecord } from '../../inventory/host-sources/answer.js';
import { foldColumn } from '../../inventory/host-sources/check-paths.js';
import {
  findForbidden,
  withoutMarks,
  convertValue,
} from '../../inventory/host-sources/field-values.js';
import { writeKeyPath, type KeyPath } from '../../inventory/host-sources/key-path.js';
import { valueField } from '../../inventory/host-sources/list-records.js';
import type { SourceField } from '../../inventory/model/host-source.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { builtIn, type BuiltInName } from '../../inventory/types/type.js';

/** The values at one path: scalars, and lists of strings. */
export interface SurveyedKey {
  readonly path: KeyPath;
  /** The expression that reads it. */
  readonly from: string;
  /** Its last name, in lower case with `_` between the words. */
  readonly word: string;
  /** The same for its whole path: `primary_ip_address` for `primaryIp.address`. */
  readonly words: string;
  /** One for each record that has a value. */
  readonly values: Node[];
  /** The field of the draft that reads it. */
  readonly field?: SourceField;
  /** True if the values are those of that field's expression. The path is then only the field's name. */
  readonly isComputed?: true;
}

export interface Survey {
  readonly keys: readonly SurveyedKey[];
  readonly count: number;
  /** True if the values are the cells of a table. */
  readonly isText: boolean;
}

const maxDepth = 4;
const maxKeys = 2000;
const maxListItems = 2;

/** Such values are never suggested, and so never printed. */
const secretName =
  /pass|pwd|secret|token|credential|private_?key(?!_file$)|api_?key|access_?key|user_?data|custom_?data|^key$|(?:^|_)(?:pin|pw)$/;

export function surveyRecords(records: readonly RawRecord[], isText: boolean): Survey {
  const keys = new Map<string, SurveyedKey>();
  const sensitive = new Set<string>();
  const add = (key: Omit<SurveyedKey, 'values'>, value: Node): void => {
    if (keys.size < maxKeys || keys.has(key.from))
      memo(keys, key.from, (): SurveyedKey => ({ ...key, values: [] })).values.push(value);
    // NetBox and Proxmox write an address with its prefix length.
    const isAddress = key.word === 'address' || key.word === valueField;
    if (!isAddress || value.kind !== 'string' || sensitive.has(key.from)) return;
    const bare = withoutPrefixLength(value.value);
    if (bare) add({ ...key, from: `${key.from}.split('/')[0]` }, { ...value, value: bare });
  };
  const visit = (node: Node | undefined, path: KeyPath): void => {
    // In NetBox, `role.slug` is the role.
    const name = path.findLast((step) => typeof step === 'string' && step !== 'slug');
    const word = foldColumn(String(name ?? path[0]));
    if (
      node === undefined ||
      node.kind === 'null' ||
      path.length > maxDepth ||
      secretName.test(word)
    )
      return;
    if (node.kind === 'map')
      for (const { key, value } of node.entries) visit(value, [...path, key]);
    if (node.kind === 'list')
      node.items.slice(0, maxListItems).forEach((item, index) => {
        visit(item, [...path, index]);
      });
    const from = writeKeyPath(path);
    if (isSensitive(node) || findForbidden(node) !== undefined) sensitive.add(from);
    const value = node.kind === 'map' ? undefined : withoutMarks(node);
    const isPlain =
      value?.kind === 'list'
        ? value.items.every(({ kind }) => kind === 'string')
        : value !== undefined;
    if (value === undefined || !isPlain || (value.kind === 'string' && value.value === '')) return;
    add({ path, from, word, words: keys.get(from)?.words ?? splitWords(path) }, value);
  };
  for (const record of records) for (const key of record.keys()) visit(record.get(key), [key]);
  return {
    keys: [...keys.values()].filter(({ from }) => !sensitive.has(from)),
    count: records.length,
    isText,
  };
}

/** `192.0.2.1` for `192.0.2.1/24`; undefined for any other text. */
export function withoutPrefixLength(text: string): string | undefined {
  return /^([\da-f.:]+)\/\d+$/.exec(text)?.[1];
}

function splitWords(path: KeyPath): string {
  return foldColumn(
    path.join(' ').replace(/([a-z\d]{2})([A-Z])|(IP|DNS|VM)([A-Z][a-z])/g, '$1$3 $2$4'),
  );
}

/** The expressions that read keys, as a list that is safe in a comment. */
export function listKeys(keys: readonly SurveyedKey[], limit = 60): string {
  const names = keys.slice(0, limit).map(({ from }) => withSingleQuotes(from));
  const rest = keys.length > limit ? ` and ${keys.length - limit} more` : '';
  return names.join(', ').replace(/[\p{C}\p{Zl}\p{Zp}]/gu, '?') + rest;
}

/** The shortest expression that reads a key. In a table, `host_name` finds the column `Host Name`. */
export function writeReference(
  { path, word, from, isComputed }: SurveyedKey,
  isText: boolean,
): string {
  if (isComputed) return from;
  return isText && /^[a-z]\w*$/.test(foldColumn(path[0])) && word !== 'record' ? word : from;
}

export function withSingleQuotes(expression: string): string {
  return expression.replace(/\["([^"'\\]*)"\]/g, "['$1']");
}

/** How many values of a key fit a built-in type. */
export function countFitting({ values }: SurveyedKey, type: BuiltInName, isText = false): number {
  return values.filter((value) => convertValue(value, builtIn(type), isText) !== undefined).length;
}

/** The first item of a list of maps stands for all of them. */
export function sortedByDepth(keys: readonly SurveyedKey[]): SurveyedKey[] {
  return keys
    .filter(({ path }) => typeof path.at(-1) === 'string' && path.every((step) => step !== 1))
    .sort((a, b) => a.path.length - b.path.length);
}
