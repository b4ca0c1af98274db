/**
 * `get` with `--playbook` or `--evaluate`: the value on which the plays of a host agree, with warnings unless it is certain.
 * Loads late: only these flags need it.
 */
import { type Comparable, listDistinct } from '../../analysis/answer-model/agree.js';
import { type Subject, askVariable } from '../../analysis/answers/ask-variable.js';
import type { Answer } from '../../analysis/answer-model/model.js';
import { warnOfOwnNames, warnOfPossiblePlays } from '../../analysis/answer-model/warnings.js';
import { openExplainedProject } from '../../analysis/traces/named-plays.js';
import { findSpellings } from '../../ansible/layers/spellings.js';
import { warnOfGaps } from '../../analysis/playbooks/gap-messages.js';
import { describePlay, lineOf } from '../../analysis/playbooks/model.js';
import { fail, type Result } from '../../base/data/result.js';
import { type Diagnostic, diagnostic } from '../../base/diagnostics/diagnostic.js';
import { nowhere } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { variableName } from '../../inventory/model/safe-name.js';
import {
  type LookUp,
  type NoValue,
  lookUpIn,
  splitPath,
  withoutOutranked,
  variablesOf,
} from './look-up-value.js';
import { notesText } from './notes-text.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { hasPublicTemplate } from '../../analysis/templates/convert-value.js';
import { joinFirst } from '../../analysis/playbooks/first-few.js';

export interface ValueRequest {
  readonly path: string;
  readonly evaluates: boolean;
  readonly reveals: boolean;
  /** Those that the command prints anyway. */
  readonly warnings?: readonly Diagnostic[];
}

export interface FoundValue {
  readonly value: Result<Node, NoValue>;
  readonly warnings: readonly Diagnostic[];
  /** About the results of templates, for standard error. */
  readonly notes: string;
}

/** The subject has one host. If no playbooks are named, the caller must have read that host's variables files. */
export async function getValue(subject: Subject, request: ValueRequest): Promise<FoundValue> {
  const { shown, play } = subject;
  const { path, evaluates, reveals } = request;
  const [host] = shown.hosts;
  const variables = host ? variablesOf(host, shown.inventory) : new Map<string, Node>();
  const [written = '', ...below] = splitPath(path, variables);
  const name = variables.has(written) ? written : variableName(written, shown.inventory.ansible);
  const at = play.playbooks.length > 0 ? 'starts' : 'inventory';
  const key = findSpellings(shown.inventory).nameInInventory(name);
  const answers = await askVariable(subject, [key, ...below], { at, evaluates, reveals });
  const lookUp = { host: host?.host.name ?? '', inventory: shown.inventory, path };
  const outcomes = answers.map((answer) =>
    findIn(answer, withValue(variables, name, answer), lookUp, request),
  );
  const set = outcomes.filter(({ isSet }) => isSet);
  const warnings =
    at === 'starts'
      ? warnOfDoubts(subject, answers, { name, isSet: set.length > 0 })
      : (request.warnings ?? []);
  // A secret that may not be printed is not compared either.
  const refused = evaluates ? undefined : set.find(({ value }) => !value.ok);
  const distinct = refused ? [refused] : listDistinct(set.length > 0 ? set : outcomes);
  const isOfInventory = at === 'inventory' && distinct.some(({ hasTemplate }) => hasTemplate);
  const notes = distinct.flatMap(({ result }) => result?.notes ?? []);
  return {
    value: conclude(distinct, lookUp, evaluates),
    warnings,
    notes: notesText(notes, isOfInventory, warnings),
  };
}

/**
 * The inventory's variables, with `name` set to what a play sees. The rest are kept so that an error can suggest a name.
 * A variable that Ansible itself sets counts as missing.
 */
function withValue(
  variables: ReadonlyMap<string, Node>,
  name: string,
  answer: Answer,
): ReadonlyMap<string, Node> {
  const all = new Map(variables);
  if (answer.whole === undefined || isHiddenByAnsible(answer)) all.delete(name);
  else all.set(name, answer.whole);
  return all;
}

function isHiddenByAnsible({ winners }: Answer): boolean {
  return winners[0]?.layer.kind === 'ansible';
}

/** What one play has at the path. */
interface Found extends Comparable {
  readonly places: Answer['places'];
  readonly value: Result<Node, NoValue>;
  readonly isSet: boolean;
  readonly hasTemplate: boolean;
}

function findIn(
  { places, result }: Answer,
  variables: ReadonlyMap<string, Node>,
  lookUp: LookUp,
  { evaluates, reveals }: ValueRequest,
): Found {
  const revealed = lookUpIn(variables, lookUp, { reveals: true });
  if (!evaluates) {
    const value = lookUpIn(variables, lookUp, { reveals });
    const written = value.ok ? value.value : undefined;
    return { places, value, written, isSet: revealed.ok, hasTemplate: false };
  }
  let evaluated: Node | undefined;
  const evaluate = (node: Node): Node | undefined => {
    evaluated = node;
    return result ? result.ofTemplate : node;
  };
  const value = lookUpIn(variables, lookUp, { reveals, evaluate });
  const { obstacles = [], notes = [] } = (evaluated && result) ?? {};
  return {
    places,
    value,
    result: { value: value.ok ? value.value : evaluated && evaluate(evaluated), obstacles, notes },
    isSet: evaluated !== undefined || revealed.ok,
    hasTemplate: hasPublicTemplate(evaluated),
  };
}

/** The value if all plays agree, and else an error. The error quotes no value, since that may be a secret. */
function conclude(
  distinct: readonly Found[],
  { host, path }: LookUp,
  evaluates: boolean,
): Result<Node, NoValue> {
  const [first, second] = distinct;
  if (first === undefined)
    return fail({
      message: `no play of the playbook applies to \`${host}\``,
      help: "omit `--playbook` for the inventory's value",
    });
  if (second === undefined) return first.value;
  const plays = distinct.flatMap(({ places }) => places.map(({ play }) => describePlay(play)));
  const subject = evaluates ? `the result of \`${path}\`` : `\`${path}\` of \`${host}\``;
  return fail({
    message: `the plays disagree about ${subject}: ${plays.join(', ')}`,
    help: `\`explain\` with the same arguments shows the ${evaluates ? 'result in' : 'value of'} each`,
  });
}

/** `isSet` says whether any play has a value at the path. */
function warnOfDoubts(
  { inventory, play }: Subject,
  answers: readonly Answer[],
  { name, isSet }: { readonly name: string; readonly isSet: boolean },
): readonly Diagnostic[] {
  const { mergesMaps } = inventory.readSettings(undefined);
  const unread = answers.flatMap(({ warnings, sources, winners: [winner] }) => {
    const top = winner && !mergesMaps ? sources.lastIndexOf(winner.layer.vars.source) : -1;
    return withoutOutranked(warnings, sources.slice(0, top + 1));
  });
  const having = answers.filter((answer) => answer.whole && !isHiddenByAnsible(answer));
  const isOnlyPossible =
    having.length > 0 &&
    having.length < answers.length &&
    having.every(({ places }) => places.every(({ isCertain }) => !isCertain));
  const { gaps } = openExplainedProject(inventory, play);
  return [
    ...lastOfEach(unread, ({ message }) => message),
    ...(answers.some(isHiddenByAnsible) ? [warnOfOwnNames([name])] : []),
    ...(isOnlyPossible ? [warnOfPossiblePlays([name], having[0]?.hosts ?? [])] : []),
    ...warnOfGaps([...gaps, ...answers.flatMap((answer) => answer.gaps)]),
    ...warnOfPossibleValues(answers, `\`${name}\` may be ${isSet ? 'overridden' : 'set'}`),
  ];
}

function warnOfPossibleValues(answers: readonly Answer[], claim: string): readonly Diagnostic[] {
  const possible = answers.flatMap((answer) => answer.possible);
  const origins = [...new Set(possible.map(({ span, origin }) => `${lineOf(span)} (${origin})`))];
  const message = `${claim} by ${joinFirst(origins, 3)}`;
  return origins.length === 0 ? [] : [diagnostic('ansible/uncertain-value', nowhere, message)];
}
