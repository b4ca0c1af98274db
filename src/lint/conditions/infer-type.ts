/** Infers what an expression or a template may give, without evaluating it. */
import { parseText } from '../../analysis/jinja/parse-code.js';
import {
  partsOf,
  shortName,
  type ExpressionNode,
  type Statement,
} from '../../formats/jinja/expressions.js';
import { isTemplated } from '../../analysis/jinja/name-pattern.js';
import {
  isBroken,
  limited,
  lookInto,
  ofText,
  typeTable,
  unknown,
  type Possible,
} from './possible-types.js';

/** A variable and its keys. A key that is computed is undefined. */
export type Path = readonly [string, ...(string | undefined)[]];

export interface Context {
  readonly lookUp: (path: Path) => readonly Possible[];
  /** What has been tested before. That may keep an empty value away. */
  readonly guards: readonly ExpressionNode[];
}

/** The statements of a value without its last line break. Empty if it is invalid. */
export function parseValue(template: string): readonly Statement[] {
  return parseText(template.replace(/\n$/, ''), 'value').statements;
}

/** Since 2.19, a template with just one output keeps its type. */
export function inferTemplate(body: readonly Statement[], context: Context): readonly Possible[] {
  const [only, ...others] = body.filter(({ type }) => type !== 'set');
  if (others.length > 0)
    return body.filter(({ type }) => type === 'text' || type === 'output').length > 1
      ? [{ type: 'text' }]
      : unknown;
  if (only?.type === 'text') return [ofText(only.text)];
  if (body.length > 1) return unknown;
  if (only?.type === 'output') return infer(only.value, context);
  return only?.type === 'if'
    ? limited(only.branches.flatMap((branch) => inferTemplate(branch.body, context)))
    : unknown;
}

function infer(node: ExpressionNode, context: Context): readonly Possible[] {
  const path = pathOf(node);
  if (path !== undefined) return guard(context.lookUp(path), path, context);
  switch (node.type) {
    case 'constant':
      return ofConstant(node.value);
    case 'list':
    case 'tuple':
      return [{ type: 'list', isTrue: node.items.length > 0 }];
    case 'dict':
      return [{ type: 'map', isTrue: node.pairs.length > 0 }];
    case 'concat':
      return [{ type: 'text', mistake: node.parts.some(isQuoted) ? 'quoted' : undefined }];
    case 'binary':
      return [{ type: 'other' }];
    case 'unary':
      return [{ type: node.operator === 'not' ? 'boolean' : 'number' }];
    case 'compare':
    case 'test':
      return [{ type: 'boolean' }];
    case 'logic': {
      const after = { ...context, guards: [...context.guards, node.left] };
      const left = stopAt(inferOperand(node.left, context), node.operator === 'or');
      return limited([...left, ...inferOperand(node.right, after)]);
    }
    case 'conditional': {
      const after = { ...context, guards: [...context.guards, node.test] };
      return limited([node.then, node.otherwise ?? []].flat().flatMap((one) => infer(one, after)));
    }
    case 'filter':
      return inferFilter(node, context);
    case 'call':
      return inferCall(node, context);
    default:
      return unknown;
  }
}

/** For a whole condition, or one side of `and` or `or`. A string in this place is a mistake. */
export function inferOperand(node: ExpressionNode, context: Context): readonly Possible[] {
  return isQuoted(node)
    ? [{ type: 'text', isTrue: true, mistake: 'quoted' }]
    : infer(node, context);
}

function isQuoted(node: ExpressionNode): boolean {
  const [{ type, isTrue } = {}] = node.type === 'constant' ? ofConstant(node.value) : [];
  return type === 'text' && isTrue === true;
}

function ofConstant(value: null | boolean | bigint | number | string): readonly Possible[] {
  if (typeof value === 'string') return isTemplated(value) ? unknown : [ofText(value)];
  if (typeof value === 'boolean') return [{ type: 'boolean' }];
  return [{ type: value === null ? 'none' : 'number', isTrue: Boolean(value) }];
}

/** `or` gives its left side if that is true, and `and` if it is false. Users replace an empty default. */
function stopAt(left: readonly Possible[], isOr: boolean): readonly Possible[] {
  return left.flatMap((one): Possible | [] => {
    if (!isBroken(one)) return one;
    const isReplaced = isOr && one.from?.isDefault === true && !one.onlyIf;
    if ((one.isTrue === !isOr && !isReplaced) || (isOr && one.type === 'none')) return [];
    const isDoubtful =
      one.isDoubtful === true || (isOr ? one.isTrue === false : one.isTrue !== false);
    return { ...one, isTrue: isOr, onlyIf: isOr ? 'filled' : 'empty', isDoubtful };
  });
}

function pathOf(node: ExpressionNode): Path | undefined {
  if (node.type === 'name') return [node.name];
  if (node.type !== 'attribute' && node.type !== 'item') return undefined;
  const path = pathOf(node.object);
  return path && [...path, node.type === 'attribute' ? node.name : keyOf(node.key)];
}

function keyOf(node: ExpressionNode | undefined): string | undefined {
  return node?.type === 'constant' ? String(node.value) : undefined;
}

/** After `x is not none` or `x != ''`, an empty `x` does not count. After a test of its type, nothing is known. */
function guard(possibles: readonly Possible[], path: Path, context: Context): readonly Possible[] {
  if (!possibles.some(isBroken)) return possibles;
  const uses = new Set<string>();
  const visit = (node: ExpressionNode, parent?: ExpressionNode): void => {
    if (pathOf(node)?.join() === path.join())
      uses.add(parent?.type === 'test' || parent?.type === 'filter' ? shortName(parent.name) : '');
    for (const part of partsOf(node)) visit(part, node);
  };
  for (const node of context.guards) visit(node);
  if (['boolean', 'string', 'sameas', 'type_debug', 'true', 'false'].some((use) => uses.has(use)))
    return unknown;
  if ([...uses].every((use) => use.endsWith('defined'))) return possibles;
  return possibles.flatMap((one) =>
    one.type === 'none' || (one.mistake === 'false-word' && uses.has('bool'))
      ? []
      : { ...one, isTrue: true },
  );
}

/** For a value that `default(…, true)` usually replaces, such as an environment variable. */
const ifFilled = { onlyIf: 'filled', isDoubtful: true } as const;

const ofFilter = typeTable({
  boolean: 'bool',
  number: 'int float abs round',
  text: `string lower upper trim replace regex_replace join format basename dirname b64decode
    b64encode to_json to_yaml type_debug`,
  list: `list select reject selectattr rejectattr map unique sort flatten difference intersect union
    symmetric_difference dict2items split regex_findall`,
  map: 'combine items2dict',
});

function inferFilter(
  { name, value, args }: Extract<ExpressionNode, { type: 'filter' | 'test' }>,
  context: Context,
): readonly Possible[] {
  const [filter, [first, second]] = [shortName(name), args.positional];
  if (filter === 'mandatory') return infer(value, context);
  if (filter === 'first' || filter === 'last') return lookInto(infer(value, context), '');
  if (filter === 'ternary') return args.positional.flatMap((one) => infer(one, context));
  if (/^ip(?:addr|v4|v6)$/.test(filter))
    return keyOf(first) === 'bool' ? unknown : [{ type: 'text', isTrue: true }];
  if (filter === 'regex_search') return [{ type: 'text', isTrue: true }, ...ofConstant(null)];
  if (filter === 'default' || filter === 'd') {
    const fallback = first === undefined ? [ofText('')] : infer(first, context);
    const given = infer(value, context);
    if (second === undefined && args.named.length === 0) return withFallback(given, fallback);
    const filled = given.flatMap((one): Possible | [] =>
      one.isTrue === false || one.type === 'none'
        ? []
        : { ...one, isTrue: true, ...(!one.isTrue && ifFilled) },
    );
    return limited([...fallback, ...filled]);
  }
  if (filter === 'length' || filter === 'count') {
    const sizes = infer(value, context).filter(({ mayLose }) => mayLose !== true);
    const truths = new Set(sizes.map(({ isTrue }) => isTrue));
    return [...truths, ...(truths.size === 0 ? [undefined] : [])].map((isTrue) => ({
      type: 'number',
      isTrue,
    }));
  }
  const keepsWord =
    /^(?:string|lower|upper|trim)$/.test(filter) &&
    infer(value, context).some((one) => one.type === 'boolean' || one.mistake === 'false-word');
  return keepsWord ? [ofText('false')] : (ofFilter(filter) ?? unknown);
}

function withFallback(
  given: readonly Possible[],
  fallback: readonly Possible[],
): readonly Possible[] {
  const defined = given.filter(({ type }) => type !== 'undefined');
  const isNeeded = given.some(({ type, mayLose }) => type === 'undefined' && mayLose !== true);
  return isNeeded ? limited([...defined, ...fallback]) : defined;
}

const ofMethod = typeTable({
  number: 'find rfind index count',
  text: 'strip lstrip rstrip lower upper replace join format',
  list: 'keys values items split splitlines',
});

function inferCall(
  { callee, args }: Extract<ExpressionNode, { type: 'call' }>,
  context: Context,
): readonly Possible[] {
  const [first, second] = args.positional;
  if (callee.type === 'name') {
    if (callee.name === 'query' || callee.name === 'q') return [{ type: 'list' }];
    const isText = /^(?:env|file|pipe)$/.test(shortName(keyOf(first) ?? ''));
    return callee.name === 'lookup' && isText && args.named.length === 0
      ? [{ type: 'text' }]
      : unknown;
  }
  if (callee.type !== 'attribute') return unknown;
  if (callee.name !== 'get') return ofMethod(callee.name) ?? unknown;
  if (first === undefined) return unknown;
  const given = infer({ ...callee, type: 'item', key: first }, context);
  return withFallback(given, second === undefined ? ofConstant(null) : infer(second, context));
}
