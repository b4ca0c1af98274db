/**
 * Checks an expression, without evaluating it, for features that inventories cannot use. Covers
 * branches that might never be taken, and names that are passed to filters such as `map`.
 */
import { parameterNames, type Definition, type StaticCall } from './bind.js';
import type { Span, PluginKind } from './error.js';
import { findFunction } from './functions.js';
import type { ExpressionError } from './jinja.js';
import { isRefusedMethod } from './methods/names.js';
import type { CallArguments, Node, Statement } from './nodes.js';
import { bodiesOf, expressionsOf, partsOf } from './parts.js';
import { pluginsOf, shortName, unknownPlugin } from './registry.js';
import type { Scalar } from './values.js';

type Plugin = Extract<Node, { type: PluginKind }>;

/** Returns an error for the first unavailable function, method, filter or test in an expression. */
export function findUnavailable(node: Node): ExpressionError | undefined {
  const nodeError = checkNode(node);
  if (nodeError !== undefined) return nodeError;
  for (const part of unguardedParts(node)) {
    const error = findUnavailable(part);
    if (error !== undefined) return error;
  }
  return undefined;
}

/** Like `findUnavailable`, but for the statements of a template. */
export function findUnavailableIn(statements: readonly Statement[]): ExpressionError | undefined {
  for (const statement of statements) {
    for (const node of expressionsOf(statement)) {
      const error = findUnavailable(node);
      if (error !== undefined) return error;
    }
    const nestedError = findUnavailableIn(unguardedBodies(statement));
    if (nestedError !== undefined) return nestedError;
  }
  return undefined;
}

function checkNode(node: Node): ExpressionError | undefined {
  if (node.type === 'call') return refusedCallee(node.callee);
  if (node.type !== 'filter' && node.type !== 'test') return undefined;
  return (
    unavailablePlugin(node.type, node.name, node.nameSpan) ??
    refusedCall(node) ??
    (node.type === 'filter' ? unavailableNamed(node) : undefined)
  );
}

function refusedCallee(callee: Node): ExpressionError | undefined {
  const { start, end } = callee;
  const refuse = (message: string): ExpressionError => ({
    kind: 'unsupported',
    message,
    start,
    end,
  });
  if (callee.type === 'name') {
    const reason = findFunction(callee.name)?.refused;
    return reason === undefined ? undefined : refuse(`\`${callee.name}\` ${reason}`);
  }
  return callee.type === 'attribute' && isRefusedMethod(callee.name)
    ? refuse(`the method \`${callee.name}\` is not supported in expressions`)
    : undefined;
}

function definitionOf(kind: PluginKind, name: string): Definition | undefined {
  return pluginsOf(kind).get(shortName(name));
}

/** The error for a filter or test that is unknown or not available. */
function unavailablePlugin(
  kind: PluginKind,
  name: string,
  { start, end }: Span,
): ExpressionError | undefined {
  const definition = definitionOf(kind, name);
  if (definition === undefined) {
    const unknownName = { kind, name };
    return { kind: 'syntax', ...unknownPlugin(kind, name), unknownPlugin: unknownName, start, end };
  }
  return definition.refused === undefined
    ? undefined
    : {
        kind: 'unsupported',
        message: `\`${shortName(name)}\` ${definition.refused}`,
        start,
        end,
      };
}

/** Returns an error if the call's arguments are known to be unsupported without evaluating them. */
function refusedCall({ type, name, nameSpan, args, value }: Plugin): ExpressionError | undefined {
  const definition = definitionOf(type, name);
  if (
    definition?.refusedCall === undefined ||
    args.star !== undefined ||
    args.starStar !== undefined
  )
    return undefined;
  const message = definition.refusedCall(toStaticCall(definition.signature, args, value));
  const { start, end } = nameSpan;
  return message === undefined ? undefined : { kind: 'unsupported', message, start, end };
}

function toStaticCall(signature: string, args: CallArguments, value: Node): StaticCall {
  const parameters = parameterNames(signature);
  const namedArguments = [
    ...args.positional.flatMap((node, index) => {
      const name = parameters[index];
      return name === undefined ? [] : [{ name, value: node }];
    }),
    ...args.named,
  ];
  return {
    names: new Set(namedArguments.map(({ name }) => name)),
    constants: new Map(
      namedArguments.flatMap((argument) =>
        argument.value.type === 'constant'
          ? [[argument.name, argument.value.value] as const satisfies readonly [string, Scalar]]
          : [],
      ),
    ),
    input: value.type === 'constant' ? value.value : undefined,
  };
}

/** Filters that take the name of another filter or a test, and the index of that argument. */
const namedPlugins: ReadonlyMap<string, readonly [kind: PluginKind, index: number]> = new Map([
  ['map', ['filter', 0]],
  ['select', ['test', 0]],
  ['reject', ['test', 0]],
  ['selectattr', ['test', 1]],
  ['rejectattr', ['test', 1]],
]);

/** Checks the name of a filter or test that is passed as an argument. */
function unavailableNamed({ name, args }: Plugin): ExpressionError | undefined {
  const [kind, index] = namedPlugins.get(shortName(name)) ?? [];
  const node = index === undefined ? undefined : args.positional[index];
  return kind !== undefined && node?.type === 'constant' && typeof node.value === 'string'
    ? unavailablePlugin(kind, node.value, node)
    : undefined;
}

/** Whether a condition checks if a filter or test exists; the guarded branch may then use it. */
function isPluginGuard(node: Node): boolean {
  if (node.type === 'test' && (node.name === 'filter' || node.name === 'test')) return true;
  return partsOf(node).some(isPluginGuard);
}

/** The parts that are evaluated regardless of which filters and tests exist. */
function unguardedParts(node: Node): readonly Node[] {
  return node.type === 'conditional' && isPluginGuard(node.test) ? [node.test] : partsOf(node);
}

function unguardedBodies(statement: Statement): readonly Statement[] {
  return statement.type === 'if' && expressionsOf(statement).some(isPluginGuard)
    ? []
    : bodiesOf(statement);
}
