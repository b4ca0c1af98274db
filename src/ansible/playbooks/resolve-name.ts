/**
 * The one resolver for what plays and tasks write as templates: the names of hosts, groups, roles and
 * files, and loops and conditions. It gives a result only if the project decides it. Of any other name,
 * it evaluates the parts that it can, and says how far the rest may lead.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { nowhere, spanOf, type Span } from '../../base/source/source.js';
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { conditionAt } from '../../inventory/expr/expressions.js';
import { scanJinja } from '../../inventory/expr/scan-jinja.js';
import { containsTemplate } from '../templates/convert-value.js';
import type { Controller } from '../templates/controller.js';
import { unknownAt } from '../templates/evaluate-value.js';
import { createEvaluator, type Evaluator } from '../templates/evaluator.js';
import type { ParsedTemplates } from '../templates/parse-template.js';
import type { TemplateScope } from '../templates/scopes.js';
import type { Evaluation, TemplateInventory } from '../templates/template-inventory.js';
import { textOf } from './fields.js';
import { isTemplated, replaceTemplates } from './name-pattern.js';

/** What a name can read. A value that is not certain is `undecided`. */
export interface NameScope {
  readonly get: (name: string) => Node | undefined;
  /** Ansible's own variables, as far as they are known. */
  readonly getMagic: (name: string) => Node | undefined;
  /** If `group_names` is not known, but is one of a few lists. */
  readonly listGroupNames?: () => readonly Node[];
  /** The hosts of a group. Without it, `groups` is not known. */
  readonly getGroup?: (name: string) => Node | undefined;
}

/** The value of a variable that only a run decides. */
export const undecided: Node = undecidedAt(nowhere);

export function undecidedAt(span: Span): Node {
  return unknownAt({ ...spanOf(span), kind: 'null' }, 'only a run decides it');
}

export interface ResolvedName {
  /** Has templates only where they could not be evaluated. */
  readonly text: string;
  /**
   * `known`: there are none. `fitting`: they only read facts or choose between words, so the files that fit the text are all that
   * it can name. `open`: it may also name any other.
   */
  readonly reach: 'known' | 'fitting' | 'open';
}

export interface Resolver {
  /** The value with the results of its templates; undefined unless it is certain and no secret. */
  evaluate(scope: NameScope, node: Node): Node | undefined;
  /** Whether a condition of `when` holds; undefined unless that is certain. */
  decide(scope: NameScope, condition: Node): boolean | undefined;
  resolve(scope: NameScope, name: string, span: Span): ResolvedName;
}

/** A value can need a name that needs another value. Longer chains than this are not followed. */
const maxNesting = 40;

export function createResolver(readController?: () => Controller): Resolver {
  const parsed: ParsedTemplates = { trees: new Map(), paths: new Map() };
  const inventory: TemplateInventory = {
    get controller() {
      return readController?.();
    },
    files: [],
    variablesOf: () => ({ get: () => undecided }),
    read: () => ({ groups: new Map(), hosts: new Set(), membersOf: () => [] }),
  };
  // An evaluator cannot be entered twice, and reading a variable may evaluate an earlier task.
  const levels = new Map<number, (scope: NameScope) => readonly [Evaluator, TemplateScope]>();
  const openLevel = (): ((scope: NameScope) => readonly [Evaluator, TemplateScope]) => {
    const evaluator = createEvaluator(inventory, { parsed, isForNames: true });
    return oncePerObject((scope: NameScope) => [evaluator, openScope(evaluator, scope)] as const);
  };
  let depth = 0;
  const run = (
    scope: NameScope,
    evaluate: (evaluator: Evaluator, scope: TemplateScope) => Evaluation,
  ): Evaluation | undefined => {
    if (depth >= maxNesting) return undefined;
    const [evaluator, own] = memo(levels, depth++, openLevel)(scope);
    const result = evaluate(evaluator, own);
    depth--;
    return result.isSecret || result.hasPassword ? undefined : result;
  };
  const evaluate: Resolver['evaluate'] = (scope, node) => {
    if (!containsTemplate(node)) return node.kind === 'unknown' ? undefined : node;
    const result = run(scope, (evaluator, own) => evaluator.evaluate(own, node, ['']));
    // A variable that nothing sets gets its `default()`. Only `-e` could change that, as it can any value.
    const isCertain = result?.notes.every(({ kind }) => kind === 'assumption') === true;
    return isCertain && result.kind === 'value' ? result.value : undefined;
  };
  const decide: Resolver['decide'] = (scope, span) => {
    if (span.kind === 'bool') return span.value;
    if (span.kind !== 'string' || isTemplated(span.value) || isSensitive(span)) return undefined;
    const condition = conditionAt({ value: span.value, span });
    if (!condition.ok) return undefined;
    const result = run(scope, (own, at) => own.evaluateExpression(at, condition.value, span));
    // A condition on a variable that nothing sets is there for `-e`.
    const isCertain = result?.kind === 'value' && result.notes.length === 0;
    return isCertain && result.value.kind === 'bool' ? result.value.value : undefined;
  };
  return {
    evaluate,
    decide(scope, condition) {
      const lists = textOf(condition)?.includes('group_names')
        ? scope.listGroupNames?.()
        : undefined;
      const scopes = lists?.length
        ? lists.map((groups) => withMagic(scope, mapAt(groups, [['group_names', groups]])))
        : [scope];
      const [first, ...others] = scopes.map((own) => decide(own, condition));
      return others.every((other) => other === first) ? first : undefined;
    },
    resolve: (scope, name, span) =>
      resolveParts(name, scope, (text) => textOf(evaluate(scope, templateAt(span, text)))),
  };
}

/** The scope with variables that beat all others, such as the item of a loop. */
export function withMagic(scope: NameScope, vars: MapNode | undefined): NameScope {
  return vars
    ? { ...scope, getMagic: (name) => findEntry(vars, name)?.value ?? scope.getMagic(name) }
    : scope;
}

/** The evaluator has no inventory here, so it must not answer for Ansible's variables itself. */
function openScope(
  evaluator: Evaluator,
  { get, getMagic, getGroup = () => undecided }: NameScope,
): TemplateScope {
  const isOfInventory = /^(?:hostvars|group_names|inventory_(?:hostname(?:_short)?|dir|file))$/;
  return evaluator.openScope('', {
    get: (name) => get(name) ?? (name === 'ansible_host' ? undecided : undefined),
    getGroup,
    getMagic: (name) => getMagic(name) ?? (isOfInventory.test(name) ? undecided : undefined),
  });
}

const templatesAt = oncePerObject((_span: Span) => new Map<string, Node>());

/** The evaluator reuses the result of a node for the next host. */
export function templateAt(span: Span, value: string): Node {
  return memo(templatesAt(span), value, () => textAt(span, value));
}

export function textAt(span: Span, value: string): Node {
  return { ...spanOf(span), kind: 'string', value };
}

export function mapAt(span: Span, entries: Iterable<readonly [string, Node]>): MapNode {
  const own = spanOf(span);
  return {
    ...own,
    kind: 'map',
    entries: Array.from(entries, ([key, value]) => ({ ...own, key, value })),
  };
}

export function listAt(span: Span, texts: readonly string[]): Node {
  return { ...spanOf(span), kind: 'list', items: texts.map((text) => textAt(span, text)) };
}

/** Equal for equal values. It has the plain text of secrets, so it must not be shown. */
export function keyOfValue(node: Node): string {
  if (node.kind === 'list') return `[${node.items.map(keyOfValue).join()}]`;
  if (node.kind === 'map')
    return `{${node.entries.map(({ key, value }) => JSON.stringify(key) + keyOfValue(value)).join()}}`;
  return 'value' in node ? node.kind + JSON.stringify(String(node.value)) : node.kind;
}

/** The templates of variables that one name is followed through. */
const maxFollowed = 8;

function resolveParts(
  name: string,
  scope: NameScope,
  evaluate: (text: string) => string | undefined,
): ResolvedName {
  let reach: ResolvedName['reach'] = 'known';
  let followed = 0;
  const resolvePart = (code: string, text: string): string => {
    const value = /^\w+$/.test(code) ? (scope.getMagic(code) ?? scope.get(code)) : undefined;
    const isFollowed = value?.kind === 'string' && isTemplated(value.value) && !isSensitive(value);
    if (isFollowed && ++followed <= maxFollowed) return resolve(value.value);
    const result = code === '' ? undefined : evaluateText(`{{ ${code} }}`);
    if (result !== undefined) return result;
    reach =
      reach !== 'open' && (code === '' ? choosesWords(text) : readsOnlyFacts(code))
        ? 'fitting'
        : 'open';
    return `{{ ${code} }}`;
  };
  const evaluateText = (text: string): string | undefined => {
    const result = evaluate(text);
    return result === undefined || isTemplated(result) ? undefined : result;
  };
  const resolve = (text: string): string =>
    evaluateText(text) ?? replaceTemplates(text, (code) => resolvePart(code, text));
  const text = isTemplated(name) ? resolve(name) : name;
  return { text, reach };
}

/** Whether the statements of a text can only give the words between them. */
function choosesWords(text: string): boolean {
  const statements = text.slice(text.indexOf('{%'), text.lastIndexOf('%}'));
  return !/\{\{|\//.test(statements);
}

/** A fact in a name is a word such as `Debian`, and never leads to another folder. */
export function readsOnlyFacts(code: string): boolean {
  const tokens = scanJinja(code, 'expression');
  const names = tokens.filter(({ kind }) => kind === 'variable' || kind === 'function');
  return (
    names.length > 0 &&
    names.every(({ text }) =>
      /^ansible_(?!env|local|search_path|\w*_(?:dir|file|paths?)$)/.test(text),
    ) &&
    !/~|\+|\bif\b|\bjoin\b|\bformat\b/.test(code)
  );
}
