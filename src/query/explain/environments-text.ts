/** Prints what one variable is in each environment: as a short table, or completely as JSON. */
import type { Definition } from '../../analysis/search/definitions.js';
import { withoutUnsafeMarks } from '../../analysis/templates/evaluate-value.js';
import { isConflict } from '../../ansible/layers/fold.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { alignColumns } from '../../base/text/columns.js';
import { counted } from '../../base/text/counted.js';
import { namesText } from '../../base/text/fold-ranges.js';
import { pathText } from '../../base/text/path-text.js';
import { shorten } from '../../base/text/shorten.js';
import { joinEscaped } from '../../base/text/terminal.js';
import type { Node } from '../../formats/yaml/node.js';
import { listDifferingKeys, redactedText, type ValueSet } from './environment-values.js';
import type { EnvironmentValuesJson, UnreadEnvironment, ValueSetJson } from './explain-json.js';
import { definitionData, definitionLines } from './explain-project-text.js';
import {
  explainData,
  explanationToJson,
  locationText,
  nodeText,
  type ExplainContext,
  nodeJson,
} from './explain-text.js';
import { hostsOf } from './explain-hosts.js';
import { firstOfEach } from '../../base/data/distinct.js';
import { winnersOf } from './list-values.js';
import { joinFirst } from '../../analysis/playbooks/first-few.js';

export interface EnvironmentValues {
  readonly name: string;
  readonly sets: readonly ValueSet[];
  readonly context: ExplainContext;
}

interface VariableInEnvironments {
  readonly keys: readonly string[];
  readonly environments: readonly EnvironmentValues[];
  readonly unread: readonly UnreadEnvironment[];
  /** Where plays and roles set the variable. */
  readonly definitions: readonly Definition[];
}

/** The distinct known values by their identity. They are numbered from 1, in the order of the output. */
type KnownValues = ReadonlyMap<string, { readonly number: number; readonly node: Node }>;

/** The environments share `inAll` rows, but each gets at least `ofEach`. */
const maxRows = { inAll: 15, ofEach: 2 };
const maxValueLength = 44;
const maxHostsLength = 30;
const maxKeys = 6;

export function environmentsText(answer: VariableInEnvironments, isVerbose: boolean): string {
  const { keys, environments, unread, definitions } = answer;
  const distinct = numberValues(environments);
  const limit = isVerbose
    ? Infinity
    : Math.max(maxRows.ofEach, Math.floor(maxRows.inAll / environments.length));
  const show = valuePrinter(distinct, isVerbose ? Infinity : maxValueLength);
  const rows = [
    ...environments.flatMap((environment) => environmentRows(environment, show, limit)),
    ...unread.map(({ name, partly }) => [name, partly ? 'read only in part' : 'not read']),
  ];
  const differing = listDifferingKeys([...distinct.values()].map(({ node }) => node));
  const keyList = joinFirst(
    differing.map((key) => pathText([key])),
    isVerbose ? Infinity : maxKeys,
  );
  const isCertain = environments.every(({ sets }) => sets.every((set) => set.isCertain));
  return joinEscaped([
    `${pathText(keys)} ${headline(answer, distinct)}${isCertain ? '' : ' (?)'}`,
    ...alignColumns(rows, undefined).map((line) => `  ${line}`),
    ...(differing.length === 0 ? [] : [`the maps differ in ${keyList}`]),
    ...(isCertain ? [] : ['(?) a file that was not read may set it']),
    ...definitionLines(environments.some(hasAnyValue) ? 'also set' : 'set', definitions, isVerbose),
  ]);
}

export function environmentsJson(answer: VariableInEnvironments): string {
  const distinct = numberValues(answer.environments);
  const setData = (set: ValueSet, context: ExplainContext): ValueSetJson => ({
    status: set.value.status,
    value: set.value.node && nodeJson(withoutUnsafeMarks(set.value.node)),
    ...(set.value.status === 'known' && { value_id: distinct.get(set.value.identity)?.number }),
    certain: set.isCertain,
    ...explainData(set.hosts, set.leaves, true, context),
  });
  return explanationToJson({
    path: pathText(answer.keys),
    environments: answer.environments.map(({ name, sets, context }) => ({
      name,
      sets: sets.map((set) => setData(set, context)),
    })),
    unread_environments: answer.unread,
    definitions: answer.definitions.map(definitionData),
  } satisfies EnvironmentValuesJson);
}

function numberValues(environments: readonly EnvironmentValues[]): KnownValues {
  const distinct = new Map<string, { number: number; node: Node }>();
  for (const { value } of environments.flatMap(({ sets }) => sets))
    if (value.status === 'known')
      memo(distinct, value.identity, () => ({ number: distinct.size + 1, node: value.node }));
  return distinct;
}

function hasAnyValue({ sets }: EnvironmentValues): boolean {
  return sets.some(({ value }) => value.status !== 'unset');
}

/** Only known values are counted. */
function headline({ environments, unread }: VariableInEnvironments, distinct: KnownValues): string {
  const total = new Set([...environments, ...unread].map(({ name }) => name)).size;
  const having = environments.filter(hasAnyValue).length;
  if (having === 0)
    return `is set by no inventory of ${counted(environments.length, 'environment')}`;
  const where = `in ${having === total ? '' : `${having} of `}${counted(total, 'environment')}`;
  const statuses = new Set(
    environments.flatMap(({ sets }) => sets.map(({ value }) => value.status)),
  );
  const hidden = (['secret', 'unknown'] as const).filter((kind) => statuses.has(kind)).join(' or ');
  if (hidden === '') return `has ${counted(distinct.size, 'value')} ${where}`;
  return distinct.size === 0
    ? `is set ${where}; ${hidden} values are not compared`
    : `is set ${where}: ${counted(distinct.size, 'known value')}, and ${hidden} ones that are not compared`;
}

/** If different values look the same once they are cut, each known value gets its number. */
function valuePrinter(distinct: KnownValues, maxLength: number): (set: ValueSet) => string {
  const cut = (node: Node): string => shorten(nodeText(withoutUnsafeMarks(node), true), maxLength);
  const needsNumbers =
    new Set([...distinct.values()].map(({ node }) => cut(node))).size < distinct.size;
  return ({ value, leaves }) => {
    if (value.status === 'unset') return 'not set';
    if (leaves.some(isConflict)) return 'CONFLICT';
    if (value.status !== 'known') return cut(value.node);
    const { number = 0, node = value.node } = distinct.get(value.identity) ?? {};
    return needsNumbers ? `#${number} ${cut(node)}` : cut(node);
  };
}

/** One row for each value, with the most common first, and the hosts without one last. */
function environmentRows(
  { name, sets }: EnvironmentValues,
  show: (set: ValueSet) => string,
  limit: number,
): readonly (readonly string[])[] {
  const total = hostsOf(sets).length;
  if (total === 0) return [[name, 'has no hosts']];
  const toRow = (alike: readonly [ValueSet, ...ValueSet[]]): readonly string[] => [
    show(alike[0]) + (alike.every(({ isCertain }) => isCertain) ? '' : ' (?)'),
    `on ${describeHosts(hostsOf(alike), total)}`,
    describePlaces(alike),
  ];
  const groups = [
    ...groupedBy(sets, ({ value }) => `${value.status} ${redactedText(value)}`).values(),
  ].sort((a, b) => hostsOf(b).length - hostsOf(a).length);
  const withValue = groups.filter(([{ value }]) => value.status !== 'unset');
  const shown = withValue.slice(0, withValue.length > limit ? limit - 1 : undefined);
  const rest = hostsOf(withValue.slice(shown.length).flat());
  return [
    ...shown.map(toRow),
    ...(rest.length === 0
      ? []
      : [['other values', `on ${describeHosts(rest, total)}`, '--verbose lists them']]),
    ...groups.filter(([{ value }]) => value.status === 'unset').map(toRow),
  ].map((cells, index) => [index === 0 ? name : '', ...cells]);
}

function describeHosts(hosts: readonly string[], total: number): string {
  if (hosts.length === total) return counted(total, 'host');
  const names = namesText(hosts, Infinity);
  return hosts.length === 1 || names.length <= maxHostsLength
    ? names
    : `${hosts.length} of ${total} hosts`;
}

/** A map counts as one place if a single file gives all its values. */
function describePlaces(sets: readonly ValueSet[]): string {
  const winners = sets.flatMap(({ leaves }) =>
    firstOfEach(winnersOf(leaves), ({ layer }) => layer).map(locationText),
  );
  const place = joinFirst([...new Set(winners)], 1);
  const isResult = sets.every(
    ({ isEvaluated, value }) => isEvaluated && value.status !== 'unknown',
  );
  return isResult ? `${place}, evaluated` : place;
}
