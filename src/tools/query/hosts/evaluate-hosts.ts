/** `hosts --evaluate`: filters hosts by a condition, and replaces the templates that are printed by their results. */
import { containsTemplate } from '../../../ansible/templates/convert-value.js';
import {
  evaluateValue,
  notesOf,
  withoutUnsafeMarks,
} from '../../../ansible/templates/evaluate-value.js';
import type { Evaluator } from '../../../ansible/templates/evaluator.js';
import type { Scope } from '../../../ansible/templates/scopes.js';
import type { Evaluation } from '../../../ansible/templates/template-inventory.js';
import type { ScopeOpener } from '../../../ansible/templates/with-evaluator.js';
import { memo } from '../../../base/data/memo.js';
import { byCodePoint } from '../../../base/data/order.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { Span, Spanned } from '../../../base/source/source.js';
import type { Node } from '../../../formats/yaml/node.js';
import { conditionAt } from '../../../inventory/expr/expressions.js';
import { isConnectionVariable } from '../../../inventory/model/connection.js';
import { hostDescriber } from '../../../inventory/resolve/host-list.js';
import { ownValues } from '../../../inventory/resolve/received-values.js';
import type { ResolvedHost, ResolvedInventory } from '../../../inventory/resolve/resolved-host.js';
import { hostsWhere } from '../../../inventory/resolve/where.js';
import { isSensitive } from '../../../base/secrecy/secrecy.js';
import { pathText } from '../../../base/text/path-text.js';
import { withValue } from '../../../inventory/resolve/overlay.js';

export interface HostsEvaluation {
  readonly where: Spanned<string> | undefined;
  /** True if a condition that cannot be decided is an error. */
  readonly strict: boolean;
  /** The keys of the parts of a variable that the output shows; empty if it shows none. */
  readonly listShown: (variable: string) => readonly (readonly string[])[];
}

export interface EvaluatedHosts {
  readonly hosts: readonly ResolvedHost[];
  readonly diagnostics: readonly Diagnostic[];
  readonly notes: readonly string[];
}

interface Problem {
  readonly span: Span;
  readonly hosts: string[];
}

interface Run {
  readonly evaluator: Evaluator;
  readonly notes: Set<string>;
  /** By the sentence that describes them. */
  readonly unknownValues: Map<string, Problem>;
}

export function evaluateHosts(
  evaluator: Evaluator,
  openScope: ScopeOpener,
  view: ResolvedInventory,
  { where, strict, listShown }: HostsEvaluation,
): EvaluatedHosts {
  const parsed = where && conditionAt(where);
  if (where !== undefined && parsed?.ok === false)
    return { hosts: [], diagnostics: hostsWhere(view, where, strict).diagnostics, notes: [] };
  const run: Run = { evaluator, notes: new Set(), unknownValues: new Map() };
  const undecided = new Map<string, Problem & { readonly isQuiet: boolean }>();
  const hosts = view.hosts.flatMap((host) => {
    const scope = openScope(view, host);
    if (where === undefined || parsed?.ok !== true) return withResults(run, scope, host, listShown);
    const result = evaluator.evaluateExpression(scope, parsed.value, where.span);
    const answer = decide(result);
    for (const note of result.isSecret ? [] : notesOf(result)) run.notes.add(note);
    if (typeof answer === 'boolean') return answer ? withResults(run, scope, host, listShown) : [];
    // As without templates, it is normal that only some hosts have a variable of the condition.
    const isQuiet = !strict && scope.frames.size === 0 && answer.endsWith('is not defined');
    const key = isQuiet ? `${answer} ` : answer;
    memo(undecided, key, () => ({ span: where.span, hosts: [], isQuiet })).hosts.push(scope.host);
    return [];
  });
  const describeHosts = hostDescriber(view.inventory.hosts);
  const diagnostics = [
    ...[...undecided]
      .filter(([, problem]) => !problem.isQuiet || problem.hosts.length === view.hosts.length)
      .map(([reason, { span, hosts: names }]) =>
        diagnostic(
          strict ? 'resolve/expression' : 'resolve/condition-skipped',
          span,
          `the condition cannot be decided on ${describeHosts(names)}: ${reason.trim()}`,
          {
            help: strict ? undefined : 'such hosts are excluded; with `--strict` this is an error',
          },
        ),
      ),
    ...[...run.unknownValues].map(([text, { span, hosts: names }]) =>
      diagnostic('report/omitted', span, `on ${describeHosts(names)}, ${text}`),
    ),
  ];
  return { hosts, diagnostics, notes: [...run.notes] };
}

/** The answer, or why there is none. */
function decide(result: Evaluation): boolean | string {
  if (result.isSecret) return 'it reads a secret, which the list of hosts would reveal';
  if (result.kind === 'unknown') return result.obstacle.message;
  return result.kind === 'value' && result.value.kind === 'bool'
    ? result.value.value
    : 'its result is neither true nor false';
}

function withResults(
  run: Run,
  scope: Scope,
  host: ResolvedHost,
  listShown: HostsEvaluation['listShown'],
): ResolvedHost {
  const evaluate = (name: string, node: Node): Node | undefined => {
    const shown = containsTemplate(node) ? listShown(name) : [];
    const value =
      shown.length === 0 ? node : evaluateShown(run, scope, node, { path: [name], shown });
    // The settings of the connection are read as templates once more, which the marks prevent.
    return value === node || isConnectionVariable(name)
      ? value
      : value && withoutUnsafeMarks(value);
  };
  const own = ownValues(host);
  const variables = host.variables().flatMap((variable) => {
    const value = own.has(variable.name) ? variable.value : evaluate(variable.name, variable.value);
    if (value === undefined) return [];
    return value === variable.value ? variable : { ...variable, value, id: -1 };
  });
  const composed = new Map(host.composed.map(({ name, value }) => [name, value]));
  for (const [name, node] of own) {
    const value = evaluate(name, node) ?? { ...node, kind: 'null' };
    if (value !== node) composed.set(name, value);
  }
  return {
    ...host,
    variables: () => variables,
    composed: [...composed]
      .map(([name, value]) => ({ name, value }))
      .sort((a, b) => byCodePoint(a.name, b.name)),
  };
}

/** Skips the entries of a map that are not shown, so that they cause no warnings. */
function evaluateShown(
  run: Run,
  scope: Scope,
  node: Node,
  {
    path,
    shown,
  }: { readonly path: readonly string[]; readonly shown: readonly (readonly string[])[] },
): Node | undefined {
  if (node.kind === 'map' && !isSensitive(node)) {
    const entries = node.entries.flatMap((entry) => {
      const below = shown
        .filter(([key = entry.key]) => key === entry.key)
        .map((keys) => keys.slice(1));
      const part = { path: [...path, entry.key], shown: below };
      const value = below.length === 0 ? entry.value : evaluateShown(run, scope, entry.value, part);
      return value === undefined ? [] : withValue(entry, value);
    });
    return { ...node, entries };
  }
  const { value, obstacles, notes } = evaluateValue(run.evaluator, scope, { node, path });
  for (const note of notes) run.notes.add(note);
  for (const message of new Set(obstacles.map((obstacle) => obstacle.message))) {
    const text = `the value of \`${pathText(path)}\` is not known: ${message}`;
    memo(run.unknownValues, text, () => ({ span: node, hosts: [] })).hosts.push(scope.host);
  }
  return value;
}
