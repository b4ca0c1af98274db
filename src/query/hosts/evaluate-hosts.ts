/** `hosts --evaluate`: filters hosts by a condition, and replaces the templates that are printed by their results. */
import { createRoom, type TakeRoom } from '../../analysis/templates/result-room.js';
import { containsTemplate } from '../../analysis/templates/convert-value.js';
import { unknownAt, notesOf, withoutUnsafeMarks } from '../../analysis/templates/evaluate-value.js';
import type { Evaluation, Obstacle } from '../../analysis/templates/template-inventory.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Span, Spanned } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { conditionAt } from '../../formats/jinja/expressions.js';
import { isConnectionVariable } from '../../inventory/model/connection.js';
import { hostDescriber } from '../../inventory/resolve/host-list.js';
import { ownValues } from '../../inventory/resolve/received-values.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { hostsWhere, unknownNameTester } from '../../inventory/resolve/where.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { pathText } from '../../base/text/path-text.js';
import { withValue } from '../../inventory/resolve/overlay.js';
import type { HostListFormat } from './host-lists.js';
import { findShown, type ListShown } from './used-variables.js';
import type { ResultNote } from '../../analysis/templates/notes.js';
import type { HostEvaluator } from '../../analysis/answers/evaluate-in-plays.js';
import { agree, isDisagreement } from '../../analysis/answer-model/agree.js';

export interface HostsEvaluation {
  readonly where: Spanned<string> | undefined;
  /** True if a condition that cannot be decided is an error. */
  readonly strict: boolean;
  readonly format: 'names' | HostListFormat;
  readonly columns: readonly string[];
  /** True if all variables are shown. */
  readonly variables: boolean;
}

interface EvaluatedHosts {
  readonly hosts: readonly ResolvedHost[];
  readonly diagnostics: readonly Diagnostic[];
  readonly notes: readonly ResultNote[];
  /** False if no template was met. */
  readonly isEvaluated: boolean;
}

interface Problem {
  readonly span: Span;
  readonly hosts: string[];
}

/** The hosts on which the condition cannot be decided for one reason. */
interface UndecidedHosts extends Problem {
  readonly message: string;
  /** True if it is reported only when it concerns all hosts. */
  readonly isQuiet: boolean;
}

/** What the evaluation of all hosts collects. */
interface Findings {
  /** Keyed by their text. */
  readonly notes: Map<string, ResultNote>;
  /** Becomes true when a template is met. */
  isEvaluated: boolean;
  /** Counts results against the limit on the output, and says whether they fit. */
  readonly takeRoom: TakeRoom;
  /** Keyed by the sentence that describes them. */
  readonly unknownValues: Map<string, Problem>;
}

export function evaluateHosts(
  open: (host: ResolvedHost) => HostEvaluator,
  view: ResolvedInventory,
  request: HostsEvaluation,
): EvaluatedHosts {
  const { where, strict } = request;
  const listShown = findShown(request);
  const parsed = where && conditionAt(where);
  if (where !== undefined && parsed?.ok === false)
    return {
      hosts: [],
      diagnostics: hostsWhere(view, where, strict).diagnostics,
      notes: [],
      isEvaluated: false,
    };
  const findings: Findings = {
    notes: new Map(),
    isEvaluated: false,
    takeRoom: createRoom(maxOutput, smallResult),
    unknownValues: new Map(),
  };
  const isUnknownName = unknownNameTester(view);
  const undecided = new Map<string, UndecidedHosts>();
  const hosts = view.hosts.flatMap((host) => {
    const evaluator = open(host);
    if (where === undefined || parsed?.ok !== true)
      return withResults(findings, evaluator, host, listShown);
    const { evaluations, hasTemplate } = evaluator.test(parsed.value, where.span);
    const answer = decide(findings, evaluations);
    findings.isEvaluated ||= hasTemplate;
    if (typeof answer === 'boolean')
      return answer ? withResults(findings, evaluator, host, listShown) : [];
    // As without templates, it is normal that only some hosts have a variable of the condition.
    const isQuiet =
      !strict && !hasTemplate && answer.kind === 'undefined' && !isUnknownName(answer.subject);
    const { message } = answer;
    memo(undecided, `${isQuiet} ${message}`, () => ({
      span: where.span,
      hosts: [],
      message,
      isQuiet,
    })).hosts.push(host.host.name);
    return [];
  });
  const describeHosts = hostDescriber(view.inventory.hosts);
  const diagnostics = [
    ...[...undecided.values()]
      .filter((problem) => !problem.isQuiet || problem.hosts.length === view.hosts.length)
      .map((problem) => reportUndecided(problem, describeHosts(problem.hosts), strict)),
    ...[...findings.unknownValues].map(([text, { span, hosts: names }]) =>
      diagnostic('report/omitted', span, `on ${describeHosts(names)}, ${text}`),
    ),
  ];
  const { notes, isEvaluated } = findings;
  return { hosts, diagnostics, notes: [...notes.values()], isEvaluated };
}

function reportUndecided(
  { span, message }: UndecidedHosts,
  hosts: string,
  strict: boolean,
): Diagnostic {
  return diagnostic(
    strict ? 'resolve/expression' : 'resolve/condition-skipped',
    span,
    `the condition cannot be decided on ${hosts}: ${message.trim()}`,
    { help: strict ? undefined : 'such hosts are excluded; with `--strict` this is an error' },
  );
}

type Undecided = Pick<Obstacle, 'message'> & Partial<Obstacle>;

/** The answer, or why there is none. */
function decide({ notes }: Findings, evaluations: readonly Evaluation[]): boolean | Undecided {
  if (evaluations.some(({ isSecret }) => isSecret))
    return { message: 'it reads a secret, which the list of hosts would reveal' };
  for (const note of evaluations.flatMap(notesOf)) notes.set(note.text, note);
  const agreed = agree(
    evaluations.map((evaluation) => ({
      result: {
        value: evaluation.kind === 'value' ? evaluation.value : undefined,
        obstacles: evaluation.kind === 'unknown' ? [evaluation.obstacle] : [],
        notes: [],
      },
    })),
  );
  if (isDisagreement(agreed)) return { message: disagreement };
  const result = agreed?.result;
  if (result?.value?.kind === 'bool') return result.value.value;
  return result?.obstacles[0] ?? { message: 'its result is neither true nor false' };
}

const disagreement = 'the plays disagree';

/** A copy of the host in which the templates that the output shows are replaced by their results. */
function withResults(
  findings: Findings,
  evaluator: HostEvaluator,
  host: ResolvedHost,
  listShown: ListShown,
): ResolvedHost {
  const evaluate = (name: string, node: Node): Node | undefined => {
    const shown = containsTemplate(node) ? listShown(name) : [];
    const value =
      shown.length === 0 ? node : evaluateShown(findings, evaluator, node, { path: [name], shown });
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
  findings: Findings,
  evaluator: HostEvaluator,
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
      const value =
        below.length === 0 ? entry.value : evaluateShown(findings, evaluator, entry.value, part);
      return value === undefined ? [] : withValue(entry, value);
    });
    return { ...node, entries };
  }
  if (isSensitive(node) || !containsTemplate(node)) return node;
  findings.isEvaluated = true;
  const agreed = evaluator.evaluate(node, path);
  const result = (isDisagreement(agreed) ? agreed.disputed[0] : agreed)?.result;
  const refusal = isDisagreement(agreed) ? disagreement : checkSize(findings, result?.value);
  const messages = refusal ? [refusal] : (result?.obstacles.map(({ message }) => message) ?? []);
  for (const note of result?.notes ?? []) findings.notes.set(note.text, note);
  for (const message of new Set(messages)) {
    const text = `the value of \`${pathText(path)}\` is not known: ${message}`;
    memo(findings.unknownValues, text, () => ({ span: node, hosts: [] })).hosts.push(
      evaluator.host,
    );
  }
  return refusal === undefined ? result?.value : unknownAt(node, refusal);
}

/** A result that many hosts share is evaluated once, but printed for each. In characters. */
const maxOutput = 200_000_000;
/** A result of this size is printed even after `maxOutput` is used up. */
const smallResult = 2_000;

/** If a result does not fit, returns the reason. */
function checkSize({ takeRoom }: Findings, result: Node | undefined): string | undefined {
  if (result === undefined || takeRoom([result])) return undefined;
  return 'the results for all hosts are too large to print';
}
