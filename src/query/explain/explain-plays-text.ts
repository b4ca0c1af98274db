/**
 * Prints what the plays see of a variable, for `explain HOST VARIABLE`: as text for `--verbose`, or as fields of the JSON.
 * The text stands below the explanation of the inventory's value (`report.head`), and has a paragraph for each answer:
 * which plays see it, where it is set, and which tasks read it.
 */
import type { Leaf } from '../../ansible/layers/fold.js';
import { describeGaps, gapsData } from '../../analysis/playbooks/gap-messages.js';
import { describePlay, lineOf, type Play } from '../../analysis/playbooks/model.js';
import { displayName } from '../../base/source/display-name.js';
import { formatLocation } from '../../base/source/position.js';
import { counted } from '../../base/text/counted.js';
import { shorten } from '../../base/text/shorten.js';
import { joinEscaped } from '../../base/text/terminal.js';
import {
  explainData,
  explainText,
  locationData,
  nodeText,
  rowText,
  valueText,
  fullRowLines,
  nodeJson,
} from './explain-text.js';
import type { Answer, PlayPlace, PossibleValue, Read } from '../../analysis/answer-model/model.js';
import type { PlaysJson, PossibleJson, SeenJson, ViewerJson } from './explain-json.js';
import { type PlaysReport, describeResult, focus, listDistinctReads } from './plays-report.js';
import { haveSameValue } from '../../analysis/answer-model/agree.js';
import { keyOfWinners } from '../../analysis/answers/join-answers.js';
import { playData, resultData } from './result-text.js';
import { partAt, listLostInPlays, describeRead } from './short-rows.js';
import { nameSome } from '../../base/text/some-names.js';
import { limitLines } from '../../analysis/playbooks/first-few.js';

const maxReads = 8;

export function playsText(whole: PlaysReport): string {
  const report = focus(whole);
  const { results, elsewhere, gaps, host } = report;
  const isShown = (result: Answer): boolean =>
    keyOfWinners(result.leaves) === keyOfWinners(report.head.leaves);
  const hasAnyValue = [report.head, ...results].some(({ leaves }) => leaves.length > 0);
  return joinEscaped([
    ...results.filter(isShown).flatMap((result) => sameLines(report, result)),
    ...results.filter((result) => !isShown(result)).flatMap((result) => otherLines(report, result)),
    ...countLines(report),
    ...(elsewhere.length === 0
      ? []
      : [`it is set in ${nameSome(elsewhere.map(lineOf))}, which nothing reads for ${host}`]),
    ...(gaps.length === 0
      ? []
      : [`may be ${hasAnyValue ? 'overridden' : 'set'} in what could not be read:`]),
    ...describeGaps(gaps).map(({ text }) => `  ${text}`),
  ]);
}

/** For plays that get the value from the same places as the explanation above. It adds only the rows which that lacks. */
function sameLines(report: PlaysReport, result: Answer): readonly string[] {
  const rows = [
    ...possibleRows(report, result),
    ...lostRows(report, result, report.head.leaves),
    ...readRows(report, result),
  ];
  if (rows.length === 0) return [];
  const { subject, condition, isOne } = describePlaces(report, result.places);
  return [
    result.leaves.length === 0
      ? `${subject} ${isOne ? 'has' : 'have'} no value for it either${condition}`
      : `seen by ${subject}${condition}`,
    ...rows,
  ];
}

/** For plays that get the value from other places than the explanation above. */
function otherLines(report: PlaysReport, result: Answer): readonly string[] {
  const { leaves } = result;
  const { subject, condition, isOne } = describePlaces(report, result.places);
  const [only] = leaves;
  const isSingle =
    leaves.length === 1 && only?.outcome === 'value' && only.keys.length === report.keys.length;
  const lines = explainText(leaves, true).split('\n').slice(0, -1);
  const isSame = haveSameValue(result, report.head);
  const hasHead = report.head.leaves.length > 0;
  const describeSeen = (): string => {
    if (isSame) return 'the same value';
    if (isSingle) return shorten(valueText(only, true), 120);
    if (leaves.length === 0) return 'no value';
    return hasHead ? 'another value' : 'this value';
  };
  return [
    `${hasHead && !isSame ? 'but ' : ''}${subject} ${isOne ? 'sees' : 'see'} ${describeSeen()}${condition}`,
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
  places: readonly PlayPlace[],
): { subject: string; condition: string; isOne: boolean } {
  const sorted = places.toSorted((a, b) => Number(b.isAlwaysRun) - Number(a.isAlwaysRun));
  const describe = (place: PlayPlace): string =>
    `${place.role ? `the role ${place.role.name} in ` : ''}${describePlay(place.play)}${describeRun(report, place)}`;
  // A play that is imported with different `vars` is named once.
  const names = [...new Set(sorted.map(describe))];
  const isOne = names.length === 1;
  return {
    subject: nameSome(names, 2),
    condition: places.some(({ isAlwaysRun }) => isAlwaysRun)
      ? ''
      : `, if ${isOne ? 'it runs' : 'they run'} on ${report.host}`,
    isOne,
  };
}

/** Such as " in a run of site.yml". It tells apart the runs of a play that is imported several times, and is otherwise empty. */
function describeRun(
  { results, project }: PlaysReport,
  { play, playbook, index }: PlayPlace,
): string {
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

function possibleRows({ keys }: PlaysReport, { possible }: Answer): readonly string[] {
  const rows = possible.map(({ isTask, value, span, origin }) => {
    const part = value && partAt(value, keys);
    const text = part ? shorten(nodeText(part, true), 120) : '(not known)';
    return rowText(
      isTask ? 'may be overridden by' : 'may apply',
      text,
      formatLocation(part ?? span),
      origin,
    );
  });
  return rows.length > maxReads + 1
    ? limitLines(rows, maxReads, (rest) => `  and by ${rest} more`)
    : rows;
}

function lostRows(
  { keys }: PlaysReport,
  { playLayers }: Answer,
  leaves: readonly Leaf[],
): readonly string[] {
  const listed = leaves.flatMap(({ winners, losers }) => [...winners, ...losers]);
  return listLostInPlays(playLayers.toReversed(), listed, keys).flatMap(fullRowLines);
}

function readRows({ headResult }: PlaysReport, answer: Answer): readonly string[] {
  // The readers to which a template gives another result than in the explanation above come first.
  const otherResultOf = ({ result }: Read): string[] =>
    result === undefined || describeResult(result) === headResult ? [] : [describeResult(result)];
  const reads = listDistinctReads(answer).toSorted(
    (a, b) => otherResultOf(b).length - otherResultOf(a).length,
  );
  const rows = reads.map((read) =>
    rowText(
      'read in',
      lineOf(read.span),
      ...describeRead(read),
      ...otherResultOf(read).map((text) => `evaluated there: ${shorten(text, 120)}`),
    ),
  );
  return limitLines(rows, maxReads, () => rowText('read in', 'more files'));
}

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
      : `; ${nameSome(differing.map(describePlay), 1)} would see another value`;
  return [`${subject} ${count === 1 ? 'does' : 'do'} not visibly read it${note}`];
}

/** Empty if there is nothing to report. */
export function playsData(report: PlaysReport): PlaysJson {
  const { results, others, gaps, elsewhere, host, keys } = report;
  const viewerData = (place: PlayPlace): ViewerJson => ({
    ...playData(place),
    ...(place.play.service && { service: place.play.name }),
    role: place.role?.name,
    ...(describeRun(report, place) !== '' && { playbook: place.playbook }),
    certain: place.isAlwaysRun,
  });
  const possibleData = ({ kind, span, value, origin }: PossibleValue): PossibleJson => ({
    kind,
    place: locationData(span),
    value: value && nodeJson(partAt(value, keys)),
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
