/** Finds what an expression over records compares, searches, tests for truth or converts to a number. */
import { partsOf, type Expression, stringOf } from '../../formats/jinja/expressions.js';

type JinjaNode = Expression['node'];
export type Constant = boolean | bigint | number | string;

/** `subject` is compared with `constant`, or searched for it: anywhere, or only `at` one of its ends. */
export interface Match {
  readonly how: 'equals' | 'contains';
  readonly subject: JinjaNode;
  readonly constant: Constant;
  readonly at?: 'start' | 'end' | undefined;
}

export type Comparison =
  | Match
  | { readonly how: 'truth'; readonly subject: JinjaNode }
  | { readonly how: 'number'; readonly subject: JinjaNode };

/** Removes what keeps the letters of a text as they are, such as `| default('')` or `| trim`. */
export function unwrap(node: JinjaNode): { readonly path: JinjaNode; readonly isTrimmed: boolean } {
  if (node.type === 'logic' && isFallback(node)) return unwrap(node.left);
  if (node.type !== 'filter' || !/^(?:d|default|string|trim)$/.test(node.name))
    return { path: node, isTrimmed: false };
  const inner = unwrap(node.value);
  return node.name === 'trim' ? { ...inner, isTrimmed: true } : inner;
}

/** In `country or 'unknown'`, the text `NO` is meant to count. */
function isFallback({ operator, right }: Extract<JinjaNode, { type: 'logic' }>): boolean {
  return operator === 'or' && stringOf(right) !== undefined;
}

/** What is tested with `is none`, or compared with `none` or a list that has it. */
export function listNullTests(node: JinjaNode): JinjaNode[] {
  const isNull = (part: JinjaNode): boolean =>
    part.type === 'list' || part.type === 'tuple'
      ? part.items.some(isNull)
      : part.type === 'constant' && part.value === null;
  const parts = partsOf(node);
  const isTest =
    node.type === 'test' ? node.name === 'none' : node.type === 'compare' && parts.some(isNull);
  return [...(isTest ? parts : []), ...parts.flatMap(listNullTests)];
}

export function listComparisons(node: JinjaNode): Comparison[] {
  return [...listOwnComparisons(node), ...partsOf(node).flatMap(listComparisons)];
}

function listOwnComparisons(node: JinjaNode): Comparison[] {
  const truth = (subject: JinjaNode): Comparison => ({ how: 'truth', subject });
  if (node.type === 'compare')
    return node.rest.flatMap(({ operator, operand }, index) =>
      compare(node.rest[index - 1]?.operand ?? node.first, operator, operand),
    );
  if (node.type === 'logic') return isFallback(node) ? [] : [node.left, node.right].map(truth);
  if (node.type === 'filter' && /^(?:int|float)$/.test(node.name))
    return [{ how: 'number', subject: unwrap(node.value).path }];
  if (node.type === 'call') return listAffixes(node);
  if (node.type === 'conditional') return [truth(node.test)];
  if (node.type === 'unary' && node.operator === 'not') return [truth(node.operand)];
  if (node.type !== 'test') return [];
  const { name, value: subject, args } = node;
  if (name === 'true' || name === 'false')
    return [{ how: 'equals', subject, constant: name === 'true' }];
  const [argument] = args.positional;
  if (name === 'truthy' || name === 'falsy')
    return partsOf(node).length === 1 ? [truth(subject)] : [];
  if (name === 'match' || name === 'search') return listPatterns(node);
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

/** `status.startswith('retired')`, also with `endswith` or several texts. */
function listAffixes({ callee, args }: Extract<JinjaNode, { type: 'call' }>): Match[] {
  const [argument] = args.positional;
  if (callee.type !== 'attribute' || !/^(?:starts|ends)with$/.test(callee.name)) return [];
  const at = callee.name === 'startswith' ? 'start' : 'end';
  return (argument?.type === 'tuple' ? argument.items : [argument])
    .flatMap((item) => stringOf(item) ?? [])
    .map((constant) => ({ how: 'contains', subject: callee.object, constant, at }));
}

/** `status is match('retired|spare')`, if the pattern is only words, and there is no `ignorecase`. */
function listPatterns(node: Extract<JinjaNode, { type: 'filter' | 'test' }>): Match[] {
  const pattern = stringOf(node.args.positional[0]) ?? '';
  if (partsOf(node).length > 2 || !/^[\w |-]+$/.test(pattern)) return [];
  const at = node.name === 'match' ? 'start' : undefined;
  return pattern
    .split('|')
    .map((constant) => ({ how: 'contains', subject: node.value, constant, at }));
}
