/** Prints all that plays add to an explanation: as text below it for `--verbose`, or as more fields of its JSON. */
import type { Leaf } from '../../../ansible/layers/fold.js';
import { describeLayer } from '../../../ansible/layers/host-layers.js';
import { describeGaps, gapsData } from '../../../ansible/playbooks/gap-messages.js';
import type { Step } from '../../../ansible/analysis/plays/steps.js';
import { describePlay, lineOf, type Play, type Project } from '../../../ansible/playbooks/model.js';
import type { PossibleValue } from '../../../ansible/analysis/plays/possible-values.js';
import { isSensitive } from '../../../base/secrecy/secrecy.js';
import { displayName } from '../../../base/source/display-name.js';
import { formatLocation } from '../../../base/source/position.js';
import type { Span } from '../../../base/source/source.js';
import { counted } from '../../../base/text/counted.js';
import { shorten } from '../../../base/text/shorten.js';
import { escapeControls } from '../../../base/text/terminal.js';
import { findEntry, type Node } from '../../../formats/yaml/node.js';
import {
  haveSameValue,
  isReadByAnsible,
  keyOfWinners,
  listDistinctReads,
  maxReads,
  placeOf,
  type PlayResult,
  type PlaysExplanation,
  type VariableRead,
} from './explain-plays.js';
import {
  explainData,
  explainText,
  locationData,
  nodeText,
  rawJson,
  rowText,
  valueText,
} from './explain-text.js';

export interface PlaysReport extends PlaysExplanation {
  readonly host: string;
  /** Its groups in the inventory, without `all`. */
  readonly groups: readonly string[];
  readonly keys: readonly string[];
  /** The explanation above the plays. */
  readonly shown: readonly Leaf[];
  /** Where files set the variable that neither the inventory nor a play reads for the host. */
  readonly elsewhere: readonly Span[];
  /** True if named plays disagree, so that each matters. */
  readonly isDisputed: boolean;
  readonly project: Project;
  readonly isCertain: (play: Play) => boolean;
}

const maxListed = 3;

/** Once a play reads the variable, those that do not are only counted. Without a value above, certain answers lead. */
export function focus(report: PlaysReport): PlaysReport {
  const { results, others, shown, keys } = report;
  const readers = new Set(results.flatMap(({ reads }) => reads.map(({ step }) => step.play)));
  const isAll = readers.size === 0 || report.isDisputed || isReadByAnsible(keys[0] ?? '');
  const select = (isRead: boolean): readonly PlayResult[] =>
    results
      .map((result) => ({
        ...result,
        scopes: result.scopes.filter(({ play }) => (isAll || readers.has(play)) === isRead),
      }))
      .filter(({ scopes }) => scopes.length > 0);
  const isOpen = ({ possible, leaves }: PlayResult): number =>
    Number(shown.length === 0 && (possible.size > 0 || leaves.length === 0));
  return {
    ...report,
    results: select(true).toSorted((a, b) => isOpen(a) - isOpen(b)),
    others: [...others, ...select(false)],
  };
}

export function playsText(whole: PlaysReport): string {
  const report = focus(whole);
  const { results, elsewhere, gaps, host } = report;
  const isShown = (result: PlayResult): boolean =>
    keyOfWinners(result.leaves) === keyOfWinners(report.shown);
  const lines = [
    ...results.filter(isShown).flatMap((result) => sameLines(report, result)),
    ...results.filter((result) => !isShown(result)).flatMap((result) => otherLines(report, result)),
    ...countLines(report),
    ...(elsewhere.length === 0
      ? []
      : [`it is set in ${listSome(elsewhere.map(lineOf))}, which nothing reads for ${host}`]),
    ...(gaps.length === 0
      ? []
      : [
          `may be ${results.some(({ leaves }) => leaves.length > 0) || report.shown.length > 0 ? 'overridden' : 'set'} in what could not be read:`,
        ]),
    ...describeGaps(gaps).map(({ text }) => `  ${text}`),
  ];
  return lines.map((line) => `${escapeControls(line)}\n`).join('');
}

/** Only what the explanation above lacks. */
function sameLines(report: PlaysReport, result: PlayResult): readonly string[] {
  const rows = [
    ...possibleRows(report, result),
    ...lostRows(report, result, report.shown),
    ...readRows(result),
  ];
  if (rows.length === 0) return [];
  const { subject, condition, s } = describeScopes(report, result.scopes);
  return [
    result.leaves.length === 0
      ? `${subject} ${s === '' ? 'have' : 'has'} no value for it either${condition}`
      : `seen by ${subject}${condition}`,
    ...rows,
  ];
}

function otherLines(report: PlaysReport, result: PlayResult): readonly string[] {
  const { leaves } = result;
  const { subject, condition, s } = describeScopes(report, result.scopes);
  const [only] = leaves;
  const isSingle =
    leaves.length === 1 && only?.outcome === 'value' && only.keys.length === report.keys.length;
  const lines = explainText(leaves, true).split('\n').slice(0, -1);
  const isSame = haveSameValue(leaves, report.shown);
  const value = isSingle
    ? shorten(valueText(only, true), 120)
    : `${leaves.length === 0 ? 'no' : 'another'} value`;
  return [
    `${isSame || report.shown.length === 0 ? '' : 'but '}${subject} see${s} ${isSame ? 'the same value' : value.replace(/^another/, report.shown.length === 0 ? 'this' : '$&')}${condition}`,
    ...possibleRows(report, result),
    ...(isSingle ? lines.slice(1) : lines.map((line) => `  ${line}`)),
    ...lostRows(report, result, leaves),
    ...readRows(result),
    ...(isReadElsewhere(report, result)
      ? [rowText('read in', 'no task while it has this value')]
      : []),
  ];
}

/** Whether the plays of a result read the variable, but only where it has another value. */
function isReadElsewhere({ results }: PlaysReport, { reads, scopes }: PlayResult): boolean {
  const readers = new Set(
    results.flatMap((other) => other.reads.flatMap(({ step }) => (step.use ? [] : step.play))),
  );
  return reads.length === 0 && scopes.every(({ play }) => readers.has(play));
}

function describeScopes(
  report: PlaysReport,
  scopes: readonly Step[],
): { subject: string; condition: string; s: string } {
  const { isCertain, host } = report;
  const sorted = [
    ...scopes.filter(({ play }) => isCertain(play)),
    ...scopes.filter(({ play }) => !isCertain(play)),
  ];
  const describe = (step: Step): string =>
    `${step.use ? `the role ${step.use.role.name} in ` : ''}${describePlay(step.play)}${describeRun(report, step)}`;
  // A play that is imported with different `vars` is named once.
  const names = [...new Set(sorted.map(describe))];
  const isOne = names.length === 1;
  return {
    subject: listSome(names, 2),
    condition: scopes.some(({ play }) => isCertain(play))
      ? ''
      : `, if ${isOne ? 'it runs' : 'they run'} on ${host}`,
    s: isOne ? 's' : '',
  };
}

/** Empty unless another run of the play is listed too. */
function describeRun({ results }: PlaysReport, { play, run }: Pick<Step, 'play' | 'run'>): string {
  const others = results.flatMap(({ scopes }) =>
    scopes.flatMap((other) => (other.play === play && other.run !== run ? other.run : [])),
  );
  if (others.length === 0) return '';
  const isRepeated = others.some(({ playbook }) => playbook === run.playbook);
  const name = displayName(run.interpreter.project.files.system.cwd, run.playbook);
  return isRepeated ? ` as play ${run.index + 1} of ${name}` : ` in a run of ${name}`;
}

export function listSome(texts: readonly string[], count = maxListed): string {
  const items =
    texts.length > count ? [...texts.slice(0, count), `${texts.length - count} more`] : texts;
  return items.length < 2
    ? items.join('')
    : `${items.slice(0, -1).join(', ')} and ${items.at(-1) ?? ''}`;
}

/** The part of a variable's value at a path, or as much as there is of it. */
export function partAt(value: Node, keys: readonly string[]): Node {
  let part = value;
  for (const key of keys.slice(1)) {
    const next =
      part.kind === 'map' && !isSensitive(part) ? findEntry(part, key)?.value : undefined;
    if (next === undefined) break;
    part = next;
  }
  return part;
}

function cellsOf(value: Node, keys: readonly string[]): readonly string[] {
  const part = partAt(value, keys);
  return [shorten(nodeText(part, true), 120), formatLocation(part)];
}

function possibleRows({ keys }: PlaysReport, { possible }: PlayResult): readonly string[] {
  const rows = [...possible.values()].map(({ isTask, value, span, origin }) =>
    rowText(
      isTask ? 'may be overridden by' : 'may apply',
      ...(value ? cellsOf(value, keys) : ['(not known)', formatLocation(span)]),
      origin,
    ),
  );
  return rows.length > maxReads + 1
    ? [...rows.slice(0, maxReads), `  and by ${rows.length - maxReads} more`]
    : rows;
}

/** The layers of plays and roles that `leaves` do not mention. */
function lostRows(
  { keys }: PlaysReport,
  { layers }: PlayResult,
  leaves: readonly Leaf[],
): readonly string[] {
  const listed = new Set(
    leaves
      .flatMap(({ winners, losers }) => [...winners, ...losers])
      .map(({ layer }) => placeOf(layer.vars)),
  );
  const rows = [...layers].reverse().flatMap((layer) => {
    const value = listed.has(placeOf(layer.vars))
      ? undefined
      : findEntry(layer.vars, keys[0] ?? '')?.value;
    return value === undefined
      ? []
      : rowText('replaced', ...cellsOf(value, keys), describeLayer(layer));
  });
  return [...new Set(rows)];
}

function readRows(own: PlayResult): readonly string[] {
  // Readers with a result of their own are the news.
  const reads = listDistinctReads(own).toSorted((a, b) => Number(isNew(b)) - Number(isNew(a)));
  const rows = reads.map((read) =>
    rowText(
      'read in',
      lineOf(read.span),
      ...(read.step.isLoading ? ['where Ansible has no host, and does not see the inventory'] : []),
      ...(read.through ? [`through ${read.through}`] : []),
      ...(isNew(read) ? [`evaluated there: ${shorten(read.result?.text ?? '', 120)}`] : []),
    ),
  );
  return rows.length > maxReads
    ? [...rows.slice(0, maxReads), rowText('read in', 'more files')]
    : rows;
}

function isNew({ result }: VariableRead): boolean {
  return result?.isShown === false;
}

function countLines({ results, others, shown }: PlaysReport): readonly string[] {
  const playsOf = (list: readonly PlayResult[]): readonly Play[] => [
    ...new Set(list.flatMap(({ scopes }) => scopes.map(({ play }) => play))),
  ];
  const count = playsOf(others).length;
  if (count === 0 || (results.length === 0 && shown.length === 0)) return [];
  const differing = playsOf(
    others.filter(({ leaves }) => leaves.length > 0 && !haveSameValue(leaves, shown)),
  );
  const subject = counted(count, results.length === 0 ? 'play' : 'other play');
  const note =
    differing.length === 0 || shown.length === 0
      ? ''
      : `; ${listSome(differing.map(describePlay), 1)} would see another value`;
  return [`${subject} ${count === 1 ? 'does' : 'do'} not visibly read it${note}`];
}

/** Empty if there is nothing to report. */
export function playsData(report: PlaysReport): object {
  const { results, others, gaps, elsewhere, host, keys } = report;
  const scopeData = ({ play, use, run }: Step): object => ({
    name: play.name ?? null,
    place: locationData(play.node),
    ...(play.service && { service: play.name }),
    ...(use && { role: use.role.name }),
    ...(describeRun(report, { play, run }) !== '' && { playbook: run.playbook }),
    certain: report.isCertain(play),
  });
  const possibleData = ({ kind, span, value, origin }: PossibleValue): object => ({
    kind,
    place: locationData(span),
    ...(value && { value: rawJson(nodeText(partAt(value, keys))) }),
    why: origin,
  });
  const plays = results.map((result) => ({
    seen_by: result.scopes.map(scopeData),
    ...explainData(host, result.leaves, true, {}),
    host: undefined,
    possible_values: [...result.possible.values()].map(possibleData),
    reads: listDistinctReads(result)
      .slice(0, maxReads)
      .map(({ span, through, result: own }) => ({
        place: locationData(span),
        through,
        evaluation: own?.data,
      })),
    more_reads: listDistinctReads(result).length > maxReads,
  }));
  const otherCount = new Set(others.flatMap(({ scopes }) => scopes.map(({ play }) => play))).size;
  return {
    ...(plays.length + otherCount > 0 && { plays, other_plays: otherCount }),
    ...(elsewhere.length > 0 && { set_elsewhere: elsewhere.map(locationData) }),
    ...(gaps.length > 0 && {
      unread: gapsData(gaps),
    }),
  };
}
