/** Prints all that plays add to an explanation: as text below it for `--verbose`, or as more fields of its JSON. */
import type { Leaf } from '../../ansible/layers/fold.js';
import { describeLayer } from '../../ansible/layers/host-layers.js';
import { describeGaps, gapsData } from '../../analysis/playbooks/gap-messages.js';
import { describePlay, lineOf, type Play } from '../../analysis/playbooks/model.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { displayName } from '../../base/source/display-name.js';
import { formatLocation } from '../../base/source/position.js';
import { counted } from '../../base/text/counted.js';
import { shorten } from '../../base/text/shorten.js';
import { escapeControls } from '../../base/text/terminal.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import {
  explainData,
  explainText,
  locationData,
  nodeText,
  rawJson,
  rowText,
  valueText,
} from './explain-text.js';
import type { Answer, Place, PossibleValue, Read } from '../../analysis/answer-model/model.js';
import type { PlaysJson, PossibleJson, SeenJson, ViewerJson } from './explain-json.js';
import { type PlaysReport, describeResult, focus, listDistinctReads } from './plays-report.js';
import { haveSameValue } from '../../analysis/answer-model/agree.js';
import { keyOfSpan, keyOfWinners } from '../../analysis/answers/join-answers.js';
import { playData, resultData } from './result-text.js';

const maxListed = 3;
const maxReads = 8;

export function playsText(whole: PlaysReport): string {
  const report = focus(whole);
  const { results, elsewhere, gaps, host } = report;
  const isShown = (result: Answer): boolean =>
    keyOfWinners(result.leaves) === keyOfWinners(report.head.leaves);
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
          `may be ${results.some(({ leaves }) => leaves.length > 0) || report.head.leaves.length > 0 ? 'overridden' : 'set'} in what could not be read:`,
        ]),
    ...describeGaps(gaps).map(({ text }) => `  ${text}`),
  ];
  return lines.map((line) => `${escapeControls(line)}\n`).join('');
}

/** Only what the explanation above lacks. */
function sameLines(report: PlaysReport, result: Answer): readonly string[] {
  const rows = [
    ...possibleRows(report, result),
    ...lostRows(report, result, report.head.leaves),
    ...readRows(report, result),
  ];
  if (rows.length === 0) return [];
  const { subject, condition, s } = describePlaces(report, result.places);
  return [
    result.leaves.length === 0
      ? `${subject} ${s === '' ? 'have' : 'has'} no value for it either${condition}`
      : `seen by ${subject}${condition}`,
    ...rows,
  ];
}

function otherLines(report: PlaysReport, result: Answer): readonly string[] {
  const { leaves } = result;
  const { subject, condition, s } = describePlaces(report, result.places);
  const [only] = leaves;
  const isSingle =
    leaves.length === 1 && only?.outcome === 'value' && only.keys.length === report.keys.length;
  const lines = explainText(leaves, true).split('\n').slice(0, -1);
  const isSame = haveSameValue(result, report.head);
  const value = isSingle
    ? shorten(valueText(only, true), 120)
    : `${leaves.length === 0 ? 'no' : 'another'} value`;
  return [
    `${isSame || report.head.leaves.length === 0 ? '' : 'but '}${subject} see${s} ${isSame ? 'the same value' : value.replace(/^another/, report.head.leaves.length === 0 ? 'this' : '$&')}${condition}`,
    ...possibleRows(report, result),
    ...(isSingle ? lines.slice(1) : lines.map((line) => `  ${line}`)),
    ...lostRows(report, result, leaves),
    ...readRows(report, result),
    ...(isReadElsewhere(report, result)
      ? [rowText('read in', 'no task while it has this value')]
      : []),
  ];
}

/** Whether the plays of a result read the variable, but only where it has another value. */
function isReadElsewhere({ results }: PlaysReport, { reads, places }: Answer): boolean {
  const readers = new Set(
    results.flatMap((other) => other.reads.flatMap(({ place }) => (place.role ? [] : place.play))),
  );
  return reads.length === 0 && places.every(({ play }) => readers.has(play));
}

function describePlaces(
  report: PlaysReport,
  places: readonly Place[],
): { subject: string; condition: string; s: string } {
  const sorted = places.toSorted((a, b) => Number(b.isAlwaysRun) - Number(a.isAlwaysRun));
  const describe = (place: Place): string =>
    `${place.role ? `the role ${place.role.name} in ` : ''}${describePlay(place.play)}${describeRun(report, place)}`;
  // A play that is imported with different `vars` is named once.
  const names = [...new Set(sorted.map(describe))];
  const isOne = names.length === 1;
  return {
    subject: listSome(names, 2),
    condition: places.some(({ isAlwaysRun }) => isAlwaysRun)
      ? ''
      : `, if ${isOne ? 'it runs' : 'they run'} on ${report.host}`,
    s: isOne ? 's' : '',
  };
}

/** Empty unless another run of the play is listed too. */
function describeRun({ results, project }: PlaysReport, { play, playbook, index }: Place): string {
  const others = results
    .flatMap(({ places }) => places)
    .filter(
      (other) => other.play === play && (other.playbook !== playbook || other.index !== index),
    );
  if (others.length === 0) return '';
  const isRepeated = others.some((other) => other.playbook === playbook);
  const name = displayName(project.files.system, playbook);
  return isRepeated ? ` as play ${index + 1} of ${name}` : ` in a run of ${name}`;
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

function possibleRows({ keys }: PlaysReport, { possible }: Answer): readonly string[] {
  const rows = possible.map(({ isTask, value, span, origin }) =>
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
  { playLayers }: Answer,
  leaves: readonly Leaf[],
): readonly string[] {
  const listed = new Set(
    leaves
      .flatMap(({ winners, losers }) => [...winners, ...losers])
      .map(({ layer }) => keyOfSpan(layer.vars)),
  );
  const rows = playLayers.toReversed().flatMap((layer) => {
    const value = listed.has(keyOfSpan(layer.vars))
      ? undefined
      : findEntry(layer.vars, keys[0] ?? '')?.value;
    return value === undefined
      ? []
      : rowText('replaced', ...cellsOf(value, keys), describeLayer(layer));
  });
  return [...new Set(rows)];
}

function readRows({ headResult }: PlaysReport, own: Answer): readonly string[] {
  // Readers with a result of their own are the news.
  const newsOf = ({ result }: Read): string[] =>
    result === undefined || describeResult(result) === headResult ? [] : [describeResult(result)];
  const reads = listDistinctReads(own).toSorted((a, b) => newsOf(b).length - newsOf(a).length);
  const rows = reads.map((read) =>
    rowText(
      'read in',
      lineOf(read.span),
      ...(read.place.isHostless
        ? ['where Ansible has no host, and does not see the inventory']
        : []),
      ...(read.isAssumed ? [assumedRead] : []),
      ...(read.through ? [`through ${read.through}`] : []),
      ...(read.mayMeanOtherHost === true ? [otherHostRead] : []),
      ...newsOf(read).map((text) => `evaluated there: ${shorten(text, 120)}`),
    ),
  );
  return rows.length > maxReads
    ? [...rows.slice(0, maxReads), rowText('read in', 'more files')]
    : rows;
}

export const assumedRead = 'presumably, by a role that is not installed';

export const otherHostRead = 'if it means this host';

function listPlays(answers: readonly Answer[]): readonly Play[] {
  return [...new Set(answers.flatMap(({ places }) => places.map(({ play }) => play)))];
}

function countLines({ results, others, head }: PlaysReport): readonly string[] {
  const count = listPlays(others).length;
  if (count === 0 || (results.length === 0 && head.leaves.length === 0)) return [];
  const differing = listPlays(
    others.filter((other) => other.leaves.length > 0 && !haveSameValue(other, head)),
  );
  const subject = counted(count, results.length === 0 ? 'play' : 'other play');
  const note =
    differing.length === 0 || head.leaves.length === 0
      ? ''
      : `; ${listSome(differing.map(describePlay), 1)} would see another value`;
  return [`${subject} ${count === 1 ? 'does' : 'do'} not visibly read it${note}`];
}

/** Empty if there is nothing to report. */
export function playsData(report: PlaysReport): PlaysJson {
  const { results, others, gaps, elsewhere, host, keys } = report;
  const viewerData = (place: Place): ViewerJson => ({
    ...playData(place),
    ...(place.play.service && { service: place.play.name }),
    ...(place.role && { role: place.role.name }),
    ...(describeRun(report, place) !== '' && { playbook: place.playbook }),
    certain: place.isAlwaysRun,
  });
  const possibleData = ({ kind, span, value, origin }: PossibleValue): PossibleJson => ({
    kind,
    place: locationData(span),
    ...(value && { value: rawJson(nodeText(partAt(value, keys))) }),
    why: origin,
  });
  const plays = results.map((answer): SeenJson => {
    const reads = listDistinctReads(answer);
    return {
      seen_by: answer.places.map(viewerData),
      leaves: explainData(host, answer.leaves, true, {}).leaves,
      possible_values: answer.possible.map(possibleData),
      reads: reads
        .slice(0, maxReads)
        .map(({ span, through, isAssumed, mayMeanOtherHost, result }) => ({
          place: locationData(span),
          through,
          ...(isAssumed && { assumed: true }),
          ...(mayMeanOtherHost === true && { may_mean_other_host: true }),
          evaluation: result && resultData(result),
        })),
      more_reads: reads.length > maxReads,
    };
  });
  const otherCount = listPlays(others).length;
  return {
    ...(plays.length + otherCount > 0 && { plays, other_plays: otherCount }),
    ...(elsewhere.length > 0 && { set_elsewhere: elsewhere.map(locationData) }),
    ...(gaps.length > 0 && { unread: gapsData(gaps) }),
  };
}
