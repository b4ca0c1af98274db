/**
 * Infers the types that a Jinja expression or template may give, without evaluating it, to find the conditions that
 * give no boolean. ansible-core 2.19 rejects those, and `isBroken` is the test for such a type.
 *
 *     name | length    a number
 *     a or b           the types of `a` that can be true, and all those of `b`
 *
 * The caller supplies the types of variables. Each `PossibleType` may also say whether the value counts as true
 * (`isTrue`), and why it is true by `mistake`. Anything that is not understood gives `unknown`, which is never
 * reported. `limited` gives `unknown` too, in place of a list of types that is too long.
 */
import { parseText } from '../../analysis/jinja/parse-code.js';
import {
  partsOf,
  shortName,
  type ExpressionNode,
  type Statement,
  stringOf,
} from '../../formats/jinja/expressions.js';
import { isTemplated } from '../../analysis/jinja/name-pattern.js';
import {
  isBroken,
  limited,
  lookInto,
  ofText,
  typeTable,
  unknown,
  type PossibleType,
} from './possible-types.js';

/** A variable and its keys. A key that is computed is undefined. */
export type VariablePath = readonly [string, ...(string | undefined)[]];

/** Gives the types that a variable may have under these keys. */
export type LookUp = (path: VariablePath) => readonly PossibleType[];

interface InferContext {
  readonly lookUp: LookUp;
  /** The conditions that are evaluated earlier. One such as `x is not none` rules some types of `x` out. */
  readonly guards: readonly ExpressionNode[];
}

/** The statements of a value without its last line break. Empty if it is invalid. */
export function parseValue(template: string): readonly Statement[] {
  return parseText(template.replace(/\n$/, ''), 'value').statements;
}

/**
 * Infers the types of a whole template. Since ansible-core 2.19, one with just one output keeps the type of that
 * output, and one with several gives text.
 */
export function inferTemplate(
  body: readonly Statement[],
  context: InferContext,
): readonly PossibleType[] {
  const [firstPart, ...laterParts] = body.filter(({ type }) => type !== 'set');
  const outputs = body.filter(({ type }) => type === 'text' || type === 'output');
  if (outputs.length > 1) return [{ type: 'text' }];
  if (firstPart?.type === 'text' && laterParts.length === 0) return [ofText(firstPart.text)];
  // After a `set`, a name need not be a variable of the project.
  if (body.length > 1) return unknown;
  if (firstPart?.type === 'output') return infer(firstPart.value, context);
  return firstPart?.type === 'if'
    ? limited(firstPart.branches.flatMap((branch) => inferTemplate(branch.body, context)))
    : unknown;
}

function infer(node: ExpressionNode, context: InferContext): readonly PossibleType[] {
  const path = pathOf(node);
  if (path !== undefined) return narrow(context.lookUp(path), path, context);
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
      const guarded = { ...context, guards: [...context.guards, node.left] };
      const left = keepIfResult(inferOperand(node.left, context), node.operator === 'or');
      return limited([...left, ...inferOperand(node.right, guarded)]);
    }
    case 'conditional': {
      const guarded = { ...context, guards: [...context.guards, node.test] };
      return limited(
        [node.then, node.otherwise ?? []].flat().flatMap((branch) => infer(branch, guarded)),
      );
    }
    case 'filter':
      return inferFilter(node, context);
    case 'call':
      return inferCall(node, context);
    default:
      return unknown;
  }
}

/**
 * Infers the types of a whole condition, or of one side of `and` or `or`. A string literal in this place is a mistake.
 */
export function inferOperand(node: ExpressionNode, context: InferContext): readonly PossibleType[] {
  return isQuoted(node)
    ? [{ type: 'text', isTrue: true, mistake: 'quoted' }]
    : infer(node, context);
}

/** Whether a node is a string literal that is not empty and has no template. */
function isQuoted(node: ExpressionNode): boolean {
  const text = stringOf(node) ?? '';
  return text !== '' && !isTemplated(text);
}

export function ofConstant(
  value: null | boolean | bigint | number | string,
): readonly PossibleType[] {
  if (typeof value === 'string') return isTemplated(value) ? unknown : [ofText(value)];
  if (typeof value === 'boolean') return [{ type: 'boolean' }];
  return [{ type: value === null ? 'none' : 'number', isTrue: Boolean(value) }];
}

/**
 * Keeps the types of a left side that can be the result: `or` gives its left side if that is true, and `and` if it is
 * false. A type that is fine in a condition is kept as it is. If `users` is a list:
 *
 *     its value                     `users or x`      `users and x`
 *     [bob]                         kept              dropped
 *     []                            dropped           kept
 *     [] as the default of a role   kept, doubtful    kept
 *     either empty or not           kept              kept, doubtful
 */
function keepIfResult(left: readonly PossibleType[], isOr: boolean): readonly PossibleType[] {
  return left.flatMap((possible): PossibleType | [] => {
    if (!isBroken(possible)) return possible;
    const { type, isTrue, from, onlyIf } = possible;
    // Users are meant to replace an empty default of a role, so before `or` it may be true after all. That does not
    // hold if an inner `and` or `or` has already fixed whether it is empty (`onlyIf`).
    const mayBeFilled = isOr && from?.isDefault === true && !onlyIf;
    // A value that is certainly false before `or`, or certainly true before `and`, leaves the result to the right side.
    const leavesToRight = isTrue === !isOr;
    if ((leavesToRight && !mayBeFilled) || (isOr && type === 'none')) return [];
    // A type is doubtful, and so at most a hint, if it needs a value that the project does not show.
    const isDoubtful = possible.isDoubtful === true || (isOr ? isTrue === false : isTrue !== false);
    return { ...possible, isTrue: isOr, onlyIf: isOr ? 'filled' : 'empty', isDoubtful };
  });
}

function pathOf(node: ExpressionNode): VariablePath | undefined {
  if (node.type === 'name') return [node.name];
  if (node.type !== 'attribute' && node.type !== 'item') return undefined;
  const path = pathOf(node.object);
  return path && [...path, node.type === 'attribute' ? node.name : keyOf(node.key)];
}

/** The text of a constant. Undefined for anything that is computed. */
export function keyOf(node: ExpressionNode | undefined): string | undefined {
  return node?.type === 'constant' ? String(node.value) : undefined;
}

/**
 * Narrows the types of a variable by the earlier conditions that use it. After `x is not none` or `x != ''`, it is
 * taken as not empty. After a test of its type, nothing is known. `is defined` changes nothing.
 */
function narrow(
  possibles: readonly PossibleType[],
  path: VariablePath,
  context: InferContext,
): readonly PossibleType[] {
  if (!possibles.some(isBroken)) return possibles;
  // The tests and filters that are applied to the variable. Any other use adds the empty name.
  const uses = new Set<string>();
  const visit = (node: ExpressionNode, parent?: ExpressionNode): void => {
    if (pathOf(node)?.join() === path.join())
      uses.add(parent?.type === 'test' || parent?.type === 'filter' ? shortName(parent.name) : '');
    for (const part of partsOf(node)) visit(part, node);
  };
  for (const node of context.guards) visit(node);
  // These tests and filters check the type.
  if (['boolean', 'string', 'sameas', 'type_debug', 'true', 'false'].some((use) => uses.has(use)))
    return unknown;
  if ([...uses].every((use) => use.endsWith('defined'))) return possibles;
  // Any other use counts as a check that the value is not empty. `| bool` also catches a word such as `no`.
  return possibles.flatMap((possible) =>
    possible.type === 'none' || (possible.mistake === 'false-word' && uses.has('bool'))
      ? []
      : { ...possible, isTrue: true },
  );
}

const ofFilter = typeTable({
  boolean: 'bool',
  number: 'int float abs round',
  text: `string lower upper trim replace regex_replace join format basename dirname b64decode
    b64encode to_json to_yaml type_debug`,
  list: `list select reject selectattr rejectattr map unique sort flatten difference intersect union
    symmetric_difference dict2items split regex_findall`,
  map: 'combine items2dict',
});

type FilterNode = Extract<ExpressionNode, { type: 'filter' | 'test' }>;

function inferFilter(
  { name, value, args }: FilterNode,
  context: InferContext,
): readonly PossibleType[] {
  const filter = shortName(name);
  const [firstArgument] = args.positional;
  if (filter === 'mandatory') return infer(value, context);
  // `first` and `last` give an item. For any key, here the empty one, a list answers with the types of all its items,
  // and a map with no type that is reported.
  if (filter === 'first' || filter === 'last') return lookInto(infer(value, context), '');
  if (filter === 'ternary') return args.positional.flatMap((branch) => infer(branch, context));
  // `ipaddr`, `ipv4` and `ipv6` give the address as a text, unless they are asked for a boolean.
  if (/^ip(?:addr|v4|v6)$/.test(filter))
    return keyOf(firstArgument) === 'bool' ? unknown : [{ type: 'text', isTrue: true }];
  if (filter === 'regex_search') return [{ type: 'text', isTrue: true }, ...ofConstant(null)];
  if (filter === 'default' || filter === 'd') return inferDefault(value, args, context);
  if (filter === 'length' || filter === 'count') {
    // A length is true if the value is. `mayLose` marks a value that another definition may always override.
    const sizes = infer(value, context).filter(({ mayLose }) => mayLose !== true);
    const truths = new Set(sizes.length === 0 ? [undefined] : sizes.map(({ isTrue }) => isTrue));
    return [...truths].map((isTrue) => ({ type: 'number', isTrue }));
  }
  // These filters turn a boolean into a word such as `False`, which is true as a string.
  const keepsWord =
    /^(?:string|lower|upper|trim)$/.test(filter) &&
    infer(value, context).some(
      (possible) => possible.type === 'boolean' || possible.mistake === 'false-word',
    );
  return keepsWord ? [ofText('false')] : (ofFilter(filter) ?? unknown);
}

/** The types of `value | default(…)`. */
function inferDefault(
  value: ExpressionNode,
  args: FilterNode['args'],
  context: InferContext,
): readonly PossibleType[] {
  const [first, second] = args.positional;
  const fallback = first === undefined ? [ofText('')] : infer(first, context);
  const given = infer(value, context);
  if (second === undefined && args.named.length === 0) return withFallback(given, fallback);
  // `default(…, true)` also replaces an empty value. A value that may be empty, such as an environment variable,
  // usually is empty, so its type is kept only as doubtful.
  const filled = given.flatMap((possible): PossibleType | [] =>
    possible.isTrue === false || possible.type === 'none'
      ? []
      : {
          ...possible,
          isTrue: true,
          ...(!possible.isTrue && { onlyIf: 'filled', isDoubtful: true }),
        },
  );
  return limited([...fallback, ...filled]);
}

/** The types of `given | default(fallback)`. The fallback counts only if the value may really stay undefined. */
function withFallback(
  given: readonly PossibleType[],
  fallback: readonly PossibleType[],
): readonly PossibleType[] {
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
  context: InferContext,
): readonly PossibleType[] {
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
  // `map.get(key, fallback)` gives the same as `map[key] | default(fallback)`.
  const given = infer({ ...callee, type: 'item', key: first }, context);
  return withFallback(given, second === undefined ? ofConstant(null) : infer(second, context));
}
