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
import { partsOf, type Expression } from '../../formats/jinja/expressions.js';
import type { Answer } from './answer.js';
import { describeValue } from './describe-mismatch.js';
import { parseBoolean } from './field-values.js';
import { followKeys, parseKeyPath } from './key-path.js';
import { memo } from '../../base/data/memo.js';

type JinjaNode = Expression['node'];
type Constant = boolean | bigint | number | string;

/** `subject` is compared with `constant`, searched for it, or tested for truth. */
type Comparison =
  | {
      readonly how: 'equals' | 'contains';
      readonly subject: JinjaNode;
      readonly constant: Constant;
    }
  | { readonly how: 'truth'; readonly subject: JinjaNode };

interface Finding {
  readonly message: string;
  readonly help: string;
}

export function checkComparisons(
  text: Spanned<string>,
  root: JinjaNode,
  { records, columns }: Answer,
): Diagnostic[] {
  const comparisons = listComparisons(root);
  const nameOf = ({ start, end }: JinjaNode): string => text.value.slice(start, end);
  // In `a == true or a == 'TRUE'`, the author has thought of the other spelling.
  const spellings = new Map<string, Set<string>>();
  for (const each of comparisons)
    if (each.how !== 'truth' && typeof each.constant === 'string' && each.constant !== '')
      memo(spellings, nameOf(each.subject), () => new Set<string>()).add(each.constant);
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
    const [key, ...steps] = parseKeyPath(name) ?? [];
    const values = (key === undefined || reported.has(subject) ? [] : records)
      .flatMap((record) => followKeys(record.get(key ?? ''), steps) ?? [])
      .filter((value) => value.kind !== 'null' && !holdsSensitive(value));
    const spelled = spellings.get(name);
    const isCell = columns !== undefined && key !== undefined && steps.length === 0;
    const finding =
      comparison.how === 'truth'
        ? checkTruth(name, values)
        : (checkCaseFilter(name, subject, comparison.constant) ??
          (comparison.how === 'equals'
            ? checkEqual(name, comparison.constant, values, { isCell, spelled })
            : checkContained(name, comparison.constant, values)));
    if (finding === undefined || reported.has(subject)) return [];
    reported.add(subject);
    const { message, help } = finding;
    return asLikelyMistake(
      diagnostic('source/comparison', spanWithin(text, subject), message, { help }),
    );
  });
}

/** What is tested with `is none`, or compared with `none` or a list that has it. */
function listNullTests(node: JinjaNode): JinjaNode[] {
  const isNull = (part: JinjaNode): boolean =>
    part.type === 'list' || part.type === 'tuple'
      ? part.items.some(isNull)
      : part.type === 'constant' && part.value === null;
  const parts = partsOf(node);
  const isTest =
    node.type === 'test' ? node.name === 'none' : node.type === 'compare' && parts.some(isNull);
  return [...(isTest ? parts : []), ...parts.flatMap(listNullTests)];
}

function listComparisons(node: JinjaNode): Comparison[] {
  return [...listOwnComparisons(node), ...partsOf(node).flatMap(listComparisons)];
}

function listOwnComparisons(node: JinjaNode): Comparison[] {
  const truth = (subject: JinjaNode): Comparison => ({ how: 'truth', subject });
  if (node.type === 'compare')
    return node.rest.flatMap(({ operator, operand }, index) =>
      compare(node.rest[index - 1]?.operand ?? node.first, operator, operand),
    );
  if (node.type === 'logic') return [node.left, node.right].map(truth);
  if (node.type === 'conditional') return [truth(node.test)];
  if (node.type === 'unary' && node.operator === 'not') return [truth(node.operand)];
  if (node.type !== 'test') return [];
  const { name, value: subject, args } = node;
  if (name === 'true' || name === 'false')
    return [{ how: 'equals', subject, constant: name === 'true' }];
  const [argument] = args.positional;
  if (name === 'truthy' || name === 'falsy')
    return partsOf(node).length === 1 ? [truth(subject)] : [];
  return argument === undefined ? [] : compare(subject, name, argument);
}

function compare(left: JinjaNode, operator: string, right: JinjaNode): Comparison[] {
  const pair = (how: 'equals' | 'contains', subject: JinjaNode, other: JinjaNode): Comparison[] =>
    other.type === 'constant' && other.value !== null
      ? [{ how, subject, constant: other.value }]
      : [];
  if (/^(?:==|!=|eq|ne|equalto|sameas)$/.test(operator))
    return [...pair('equals', left, right), ...pair('equals', right, left)];
  if (operator === 'contains') return pair('contains', left, right);
  if (operator !== 'in' && operator !== 'not in') return [];
  if (right.type !== 'list' && right.type !== 'tuple') return pair('contains', right, left);
  return right.items.flatMap((item) => pair('equals', left, item));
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

function checkEqual(
  name: string,
  constant: Constant,
  values: readonly Node[],
  {
    isCell,
    spelled,
  }: { readonly isCell: boolean; readonly spelled: ReadonlySet<string> | undefined },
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
  const isMeant = (value: Node): boolean =>
    fold(value)?.trim() === String(constant).toLowerCase().trim() &&
    !(isText(value) && spelled?.has(value.value) === true);
  const other = others.find(isMeant) ?? (others.length === values.length ? others[0] : undefined);
  if (other === undefined) return checkCase(name, constant, values, isMeant);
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
  constant: Constant,
  values: readonly Node[],
): Finding | undefined {
  const wanted = String(constant).toLowerCase();
  const lacking = values.flatMap((value): readonly Node[] => {
    if (isText(value)) return value.value.includes(String(constant)) ? [] : [value];
    const items = value.kind === 'list' ? value.items : [];
    return items.some(
      (item) =>
        'value' in item &&
        String(item.value) === String(constant) &&
        isText(item) === (typeof constant === 'string'),
    )
      ? []
      : items.filter((item) => fold(item) === wanted);
  });
  const near = lacking.find((value) => fold(value)?.includes(wanted));
  if (near === undefined) return undefined;
  const isCase = isText(near) && typeof constant === 'string';
  const filter = values.includes(near) ? 'lower' : `map('${isCase ? 'lower' : 'string'}')`;
  return {
    message: `\`${name}\` contains \`${constant}\` ${isCase ? 'in another letter case' : 'with another type'} in some records, which does not count`,
    help: `search \`(${name} | default('') | ${filter})\` for \`'${isCase ? wanted : constant}'\``,
  };
}

function checkCase(
  name: string,
  constant: Constant,
  values: readonly Node[],
  isMeant: (value: Node) => boolean,
): Finding | undefined {
  const near = values.find((value) => isText(value) && value.value !== constant && isMeant(value));
  if (near !== undefined && fold(near) !== String(constant).toLowerCase())
    return {
      message: `\`${name}\` can be ${describeValue(near)}, which differs from \`${constant}\` in the spaces around it`,
      help: `compare \`(${name} | default('') | trim | lower)\` with \`'${String(constant).toLowerCase().trim()}'\``,
    };
  return (
    near && {
      message: `\`${name}\` can be ${describeValue(near)}, which differs from \`${constant}\` only in letter case`,
      help: `compare \`(${name} | default('') | lower)\` with \`'${String(constant).toLowerCase()}'\``,
    }
  );
}

function isText(value: Node): value is Extract<Node, { kind: 'string' | 'unsafe' }> {
  return value.kind === 'string' || value.kind === 'unsafe';
}

function fold(value: Node): string | undefined {
  return 'value' in value ? String(value.value).toLowerCase() : undefined;
}
