/**
 * Decides what text and Markdown show of a result, because they tend to be published. Each `{{ … }}`
 * that reads a string which the change did not touch stays as it is written, unless it gives a
 * boolean. If a template has statements too, its result is hidden as a whole. The work is only done
 * for results that are printed.
 */
import { isTemplate, type Path } from '../../analysis/templates/convert-value.js';
import { createEvaluator, type Evaluator } from '../../analysis/templates/evaluator.js';
import { hideValues } from '../../analysis/templates/obstacles.js';
import type { TemplateScope } from '../../analysis/templates/scopes.js';
import type { Evaluation, Obstacle } from '../../analysis/templates/template-inventory.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { asSensitive, isSensitive } from '../../base/secrecy/secrecy.js';
import { spanOf } from '../../base/source/source.js';
import { findEntry, type Node, type StringNode } from '../../formats/yaml/node.js';
import { listParts } from '../../formats/yaml/walk.js';
import { openTemplates, parseTemplate } from '../../formats/jinja/expressions.js';
import { mapBoth, otherOf } from '../model/both.js';
import type { HostPair } from '../inventory/match-hosts.js';
import type { EvaluatedSide, EvaluatedSides, ResultOrigin, SideKey } from '../model/model.js';
import { findChangeAt } from '../derived/change-index.js';
import { isLimited, markUntouched, type HostSide } from './mark-untouched.js';
import type { SecretTest } from '../model/secret-paths.js';

/** What may be shown of a known result. Parts that are hidden are sensitive. */
export function outlineResult(origin: ResultOrigin, isSecret: SecretTest): Node {
  const { pair, node, path, readsHidden } = origin;
  const { evaluator, scopeOf } = markedSides(origin.evaluated)(isSecret)[origin.side]();
  const scope = scopeOf(pair);
  const evaluate = (template: Node): Evaluation => evaluator.evaluate(scope, template, []);
  return outline({ evaluate, readsHidden }, node, findMarked(scope, path)) ?? hiddenAt(node);
}

/** Why a result is not known, without the untouched strings that the message may quote. */
export function explainUnknown(
  { origin, obstacle }: { readonly origin: ResultOrigin; readonly obstacle: Obstacle },
  isSecret: SecretTest,
): string {
  const { pair, node, path, evaluated, side } = origin;
  const { evaluator, scopeOf } = markedSides(evaluated)(isSecret)[side]();
  const marked = evaluator.evaluate(scopeOf(pair), node, path);
  const isSafe = marked.kind === 'unknown' && !marked.isSecret && !isLimited(marked);
  return (isSafe ? obstacle : hideValues(obstacle, evaluated[side].evaluator.isWritten)).message;
}

/** One side, with the strings that the change did not touch marked as secrets. */
interface MarkedSide {
  readonly evaluator: Evaluator;
  readonly scopeOf: (pair: HostPair) => TemplateScope;
}

const markedSides = oncePerObject((sides: EvaluatedSides) =>
  oncePerObject((isSecret: SecretTest) =>
    mapBoth(sides, (_side, key) => once(() => markSide(sides, key, isSecret))),
  ),
);

function markSide(sides: EvaluatedSides, key: SideKey, isSecret: SecretTest): MarkedSide {
  const { index } = sides;
  const [side, other] = [sides[key], sides[otherOf(key)]];
  const markHost = (host: string, scope: TemplateScope, otherScope: TemplateScope | undefined) =>
    markUntouched({
      side: sideOf(side, scope),
      other: otherScope && sideOf(other, otherScope),
      isSecret,
      isListed: (path) => findChangeAt(index, host, path) !== undefined,
    });
  const variablesOf = (host: string) => {
    const isOnBoth = other.evaluator.inventory.read().hosts.has(host);
    const otherScope = isOnBoth ? other.evaluator.scopeInHostvars(host) : undefined;
    return markHost(host, side.evaluator.scopeInHostvars(host), otherScope);
  };
  // The marked variables have no real secrets, so there are none to reveal.
  const evaluator = createEvaluator(
    { ...side.evaluator.inventory, variablesOf },
    { reveals: true },
  );
  const scopeOf = oncePerObject((pair: HostPair) => {
    const otherScope = other.openScope(pair[otherOf(key)]);
    const variables = markHost(pair.new.host.name, side.openScope(pair[key]), otherScope);
    return evaluator.openScope(pair[key].host.name, variables);
  });
  return { evaluator, scopeOf };
}

function sideOf({ evaluator }: EvaluatedSide, scope: TemplateScope): HostSide {
  return {
    variables: scope.variables,
    evaluate: (node, path) => evaluator.evaluate(scope, node, path),
  };
}

function findMarked({ variables }: TemplateScope, [name, ...keys]: Path): Node | undefined {
  let node = variables.get(String(name));
  for (const key of keys)
    node = node?.kind === 'map' ? findEntry(node, String(key))?.value : undefined;
  return node;
}

interface Context {
  /** With the marked variables. */
  readonly evaluate: (template: Node) => Evaluation;
  /** True if the result has read a recognised secret, about which not even a boolean may tell. */
  readonly readsHidden: boolean;
}

/** `marked` is the same value with its untouched strings marked. Undefined stands for `omit`. */
function outline(context: Context, node: Node, marked: Node | undefined): Node | undefined {
  if (isTemplate(node)) return outlineTemplate(context, node);
  const parts = marked === undefined ? [] : listParts(marked);
  if (node.kind === 'list') {
    const items = node.items.flatMap((item, index) => outline(context, item, parts[index]) ?? []);
    return { ...node, items };
  }
  if (node.kind !== 'map')
    return marked === undefined || isSensitive(marked) ? elided(node) : marked;
  const entries = node.entries.flatMap((entry, index) => {
    const value = outline(context, entry.value, parts[index]);
    return value === undefined ? [] : { ...entry, value };
  });
  return { ...node, entries };
}

function outlineTemplate(context: Context, node: StringNode): Node | undefined {
  const whole = context.evaluate(node);
  if (whole.kind === 'omit') return undefined;
  const shown = findShown(context, whole);
  if (shown !== undefined) return shown;
  const pieces = splitTemplate(node);
  if (pieces === undefined) return hiddenAt(node);
  const texts = pieces.map((piece) => (typeof piece === 'string' ? piece : textOf(context, piece)));
  return { ...spanOf(node), kind: 'unsafe', value: texts.join('') };
}

function findShown({ readsHidden }: Context, evaluation: Evaluation): Node | undefined {
  if (evaluation.kind !== 'value') return undefined;
  const { value, isSecret } = evaluation;
  if (value.kind === 'bool' && !readsHidden) return { ...value, sensitive: false };
  return isSecret || evaluation.readsHidden ? undefined : value;
}

/** One `{{ … }}` of a template. */
interface Output {
  readonly alone: StringNode;
  /** After one character of text, so that its result is converted as in a longer string. */
  readonly inText: StringNode;
}

function textOf(context: Context, { alone, inText }: Output): string {
  const isShown = findShown(context, context.evaluate(alone)) !== undefined;
  const text = isShown ? context.evaluate(inText) : undefined;
  return text?.kind === 'value' && 'value' in text.value
    ? String(text.value.value).slice(1)
    : alone.value;
}

const piecesByTemplate = new WeakMap<StringNode, readonly (string | Output)[] | undefined>();

/** Undefined if the template has more than text and outputs. */
function splitTemplate(node: StringNode): readonly (string | Output)[] | undefined {
  return memo(piecesByTemplate, node, ({ value: text }) => {
    const parsed = parseTemplate(text);
    if (!('template' in parsed)) return undefined;
    const tags = openTemplates(text).map(({ start, end }) => text.slice(start, end));
    if (tags.some((tag) => tag.startsWith('{%'))) return undefined;
    const outputs = tags.filter((tag) => tag.startsWith('{{')).values();
    const pieces = parsed.template.statements.map((statement): string | Output => {
      if (statement.type === 'text') return statement.text;
      const written = outputs.next().value ?? '';
      return { alone: { ...node, value: written }, inText: { ...node, value: `.${written}` } };
    });
    return text.endsWith('\n') ? [...pieces, '\n'] : pieces;
  });
}

/** Most strings beside a template in a list are no secrets, and should not look like one. */
function elided(node: Node): Node {
  return { ...spanOf(node), kind: 'string', value: '…' };
}

function hiddenAt(node: Node): Node {
  return asSensitive<Node>({ ...spanOf(node), kind: 'null' });
}
