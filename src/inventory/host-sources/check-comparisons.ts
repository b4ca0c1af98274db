/**
 * Finds the parts of an expression over records that are valid Jinja, but select other records than
 * they seem to: text that is compared with a boolean or a number, values that differ only in letter
 * case, and the text `FALSE`, which is true.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { asLikelyMistake } from '../../base/diagnostics/likely-mistakes.js';
import { holdsSensitive } from '../../base/secrecy/secrecy.js';
import type { Spanned } from '../../base/source/source.js';
import { spanWithin } from '../../base/source/span-within.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Expression } from '../../formats/jinja/expressions.js';
import type { Answer, RawRecord } from './answer.js';
import { describeValue } from './describe-mismatch.js';
import { parseBoolean } from './field-values.js';
import { followKeys, parseKeyPath } from './key-path.js';
import {
  listComparisons,
  listNullTests,
  unwrap,
  type Comparison,
  type Constant,
  type Match,
} from './list-comparisons.js';
import type { RecordReader } from './record-reader.js';
import { dependsOnSpelling, foldText } from './respell.js';
import { describeUnreadNumber } from './thousands.js';

type JinjaNode = Expression['node'];

interface Finding {
  readonly message: string;
  readonly help: string;
}

/** An expression, and the records that it is checked against. */
interface Scope {
  readonly answer: Answer;
  readonly comparisons: readonly Comparison[];
  readonly nameOf: (node: JinjaNode) => string;
  readonly read: RecordReader['read'];
}

export function checkComparisons(
  text: Spanned<string>,
  root: JinjaNode,
  answer: Answer,
  read: RecordReader['read'],
): Diagnostic[] {
  const comparisons = listComparisons(root);
  const nameOf = ({ start, end }: JinjaNode): string => text.value.slice(start, end);
  const testedForNull = new Set([
    ...listNullTests(root).map(nameOf),
    ...comparisons.flatMap(({ how, subject }) => (how === 'truth' ? nameOf(subject) : [])),
  ]);
  const reported = new Set<JinjaNode>();
  return comparisons.flatMap((comparison) => {
    const { subject } = comparison;
    const name = nameOf(subject);
    // In `size and size | int > 5`, the first part only excludes a missing value.
    if (comparison.how === 'truth' && text.value.split(name).length > 2) return [];
    // In `ip is not none and ip != ''`, the second part is needless, but the result is right.
    if (comparison.how === 'equals' && comparison.constant === '' && testedForNull.has(name))
      return [];
    if (reported.has(subject)) return [];
    const finding = checkComparison({ answer, comparisons, nameOf, read }, comparison);
    if (finding === undefined) return [];
    reported.add(subject);
    const { message, help } = finding;
    return asLikelyMistake(
      diagnostic('source/comparison', spanWithin(text, subject), message, { help }),
    );
  });
}

function checkComparison(scope: Scope, comparison: Comparison): Finding | undefined {
  const { answer, comparisons, nameOf, read } = scope;
  const { subject } = comparison;
  const { path, isTrimmed } = unwrap(subject);
  const name = nameOf(path);
  const [key, ...steps] = parseKeyPath(name) ?? [];
  const valuesOf = (record: RawRecord): Node[] => {
    const value = key === undefined ? undefined : followKeys(record.get(key), steps);
    if (value === undefined || value.kind === 'null' || holdsSensitive(value)) return [];
    return [isTrimmed && isText(value) ? { ...value, value: value.value.trim() } : value];
  };
  const values = answer.records.flatMap(valuesOf);
  const columns = key !== undefined && steps.length === 0 ? answer.columns : undefined;
  if (comparison.how === 'truth') return checkTruth(name, values);
  if (comparison.how === 'number') {
    const cells = values.filter(isText).map(({ value }) => value);
    return columns && describeUnreadNumber(name, cells, columns);
  }
  const { constant } = comparison;
  // In `a == true or a == 'TRUE'`, the author has thought of the other spelling.
  const texts = listTexts(comparisons);
  const spelled = texts.filter((each) => nameOf(each.path) === name).map(({ text }) => text);
  const impossible = checkCaseFilter(name, path, constant);
  if (impossible !== undefined) return impossible;
  if (comparison.how === 'contains') return checkContained(name, comparison, values, spelled);
  const isMeant = (value: Node): boolean =>
    'value' in value &&
    foldText(String(value.value)) === foldText(String(constant)) &&
    !(isText(value) && spelled.includes(value.value));
  const isCell = columns !== undefined;
  const mistyped =
    path === subject ? checkType(name, constant, values, { isCell, isMeant }) : undefined;
  if (mistyped !== undefined || typeof constant !== 'string') return mistyped;
  const isNear = (value: Node): boolean => isText(value) && isMeant(value);
  const spellings = texts.map(({ text }) => text);
  const record = answer.records.find(
    (each) =>
      valuesOf(each).some(isNear) && dependsOnSpelling(read, each, [constant, ...spellings]),
  );
  const [near] = record === undefined ? [] : valuesOf(record);
  return near && describeSpelling(name, constant, near);
}

/** The texts that an expression looks for, each with the path that it looks in. */
function listTexts(
  comparisons: readonly Comparison[],
): { readonly path: JinjaNode; readonly text: string }[] {
  return comparisons.flatMap((each) =>
    'constant' in each && typeof each.constant === 'string'
      ? { path: unwrap(each.subject).path, text: each.constant }
      : [],
  );
}

function asBoolean(name: string): string {
  return `convert it: \`(${name} | default(false) | bool)\``;
}

function checkTruth(name: string, values: readonly Node[]): Finding | undefined {
  const word = values.find((value) => {
    const meant = value.kind === 'string' ? parseBoolean(value.value) : undefined;
    return meant?.kind === 'bool' && !meant.value;
  });
  return (
    word && {
      message: `\`${name}\` can be ${describeValue(word)}, which counts as true, like any text`,
      help: asBoolean(name),
    }
  );
}

function checkCaseFilter(
  name: string,
  subject: JinjaNode,
  constant: Constant,
): Finding | undefined {
  if (subject.type !== 'filter' || typeof constant !== 'string') return undefined;
  const possible = { lower: constant.toLowerCase(), upper: constant.toUpperCase() }[subject.name];
  return typeof possible !== 'string' || possible === constant
    ? undefined
    : { message: `\`${name}\` never gives \`${constant}\``, help: `write \`${possible}\`` };
}

function checkType(
  name: string,
  constant: Constant,
  values: readonly Node[],
  { isCell, isMeant }: { readonly isCell: boolean; readonly isMeant: (value: Node) => boolean },
): Finding | undefined {
  const shown = `\`${typeof constant === 'string' ? `'${constant}'` : String(constant)}\``;
  const asText =
    typeof constant === 'boolean' ? asBoolean(name) : `compare it with \`'${constant}'\``;
  if (isCell && constant === '')
    return {
      message: `\`${name}\` never equals ${shown}: an empty cell is null`,
      help: `write \`${name} is none\` or \`${name} is not none\``,
    };
  if (isCell && typeof constant !== 'string')
    return {
      message: `\`${name}\` never equals ${shown}: a cell is text in an expression`,
      help: asText,
    };
  const others = values.filter(
    (value) => isText(value) !== (typeof constant === 'string') || !('value' in value),
  );
  const other = others.find(isMeant) ?? (others.length === values.length ? others[0] : undefined);
  if (other === undefined) return undefined;
  const type = {
    map: 'a map',
    list: 'a list',
    bool: 'a boolean',
    int: 'a number',
    float: 'a number',
  }[other.kind as string];
  return {
    message: `\`${name}\` is ${type ?? 'text'}${others.length < values.length ? ' in some records' : ''}, which never equals ${shown}`,
    help:
      { map: 'compare one of its keys', list: `write \`${shown.slice(1, -1)} in ${name}\`` }[
        other.kind as string
      ] ?? (type === undefined ? asText : 'write the value without quotes'),
  };
}

function checkContained(
  name: string,
  { constant, at }: Match,
  values: readonly Node[],
  spelled: readonly string[],
): Finding | undefined {
  const wanted = String(constant).toLowerCase();
  const spellings = [String(constant), ...spelled].filter((text) => text.toLowerCase() === wanted);
  const [near] = values.flatMap((value): readonly Node[] => {
    if (isText(value)) return hasOnlyOtherCase(value.value, wanted, at, spellings) ? [value] : [];
    const items = value.kind === 'list' ? value.items : [];
    return items.some(
      (item) =>
        'value' in item &&
        spellings.includes(String(item.value)) &&
        isText(item) === (typeof constant === 'string'),
    )
      ? []
      : items.filter((item) => fold(item) === wanted);
  });
  if (near === undefined) return undefined;
  const isCase = isText(near) && typeof constant === 'string';
  const filter = values.includes(near) ? 'lower' : `map('${isCase ? 'lower' : 'string'}')`;
  return {
    message: `\`${name}\` contains \`${constant}\` ${isCase ? 'in another letter case' : 'with another type'} in some records, which does not count`,
    help: `search \`(${name} | default('') | ${filter})\` for \`'${isCase ? wanted : constant}'\``,
  };
}

/** Whether `text` has `wanted` in none of its `spellings`, but in another. `latest` is no spelling of `Test`. */
function hasOnlyOtherCase(
  text: string,
  wanted: string,
  at: Match['at'],
  spellings: readonly string[],
): boolean {
  const part = { start: text.slice(0, wanted.length), end: text.slice(-wanted.length) };
  const searched = at === undefined ? text : part[at];
  if (spellings.some((spelling) => searched.includes(spelling))) return false;
  if (!searched.toLowerCase().includes(wanted)) return false;
  const wordStarts = searched.matchAll(/(?<!\p{L}).|\P{Ll}/gu);
  return [...wordStarts].some(
    ({ index }) => searched.slice(index, index + wanted.length).toLowerCase() === wanted,
  );
}

function describeSpelling(name: string, constant: string, near: Node): Finding {
  const subject = `\`${name}\` can be ${describeValue(near)}, which differs from \`${constant}\``;
  const lowered = constant.toLowerCase();
  if (fold(near) === lowered)
    return {
      message: `${subject} only in letter case`,
      help: `compare \`(${name} | default('') | lower)\` with \`'${lowered}'\``,
    };
  const [place, filters] =
    fold(near)?.trim() === lowered.trim()
      ? ['around it', 'trim']
      : ['between its words', "split | join(' ')"];
  return {
    message: `${subject} in the spaces ${place}`,
    help: `compare \`(${name} | default('') | ${filters} | lower)\` with \`'${foldText(constant)}'\``,
  };
}

function isText(value: Node): value is Extract<Node, { kind: 'string' | 'unsafe' }> {
  return value.kind === 'string' || value.kind === 'unsafe';
}

function fold(value: Node): string | undefined {
  return 'value' in value ? String(value.value).toLowerCase() : undefined;
}
