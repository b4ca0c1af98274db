/**
 * The text of `explain HOST VARIABLE`. Its first line is the answer. Then come the places that set the
 * value, a task that reads it, and the doubts that can affect it.
 */
import type { Leaf } from '../../ansible/layers/fold.js';
import type { DroppedValue } from '../../ansible/layers/dropped-values.js';
import {
  contradicts,
  keywordOfVariable,
  listKeywords,
} from '../../analysis/playbooks/connection-keywords.js';
import type { Unread } from '../../analysis/playbooks/gap-messages.js';
import { keyOfSpan, lineOf } from '../../analysis/playbooks/model.js';
import type { ResultNote } from '../../analysis/templates/notes.js';
import { counted } from '../../base/text/counted.js';
import { pathText } from '../../base/text/path-text.js';
import { shorten } from '../../base/text/shorten.js';
import { joinEscaped } from '../../base/text/terminal.js';
import { aliasHeadline, aliasLines } from './alias-text.js';
import { doubtLines } from './doubt-rows.js';
import { droppedLines } from './dropped-rows.js';
import {
  carrierIn,
  listRows,
  originText,
  rowText,
  type ExplainContext,
  type Row,
} from './explain-text.js';
import {
  describeOnlyLayer,
  fitRow,
  lineWidth,
  mapLines,
  rowLines,
  listLostInPlays,
  describeRead,
} from './short-rows.js';
import { type Comparable, haveSameValue } from '../../analysis/answer-model/agree.js';
import {
  type EqualValues,
  type ListedValue,
  describeValue,
  findSingle,
  hasValue,
  listValues,
  winnersOf,
} from './list-values.js';
import type { PlayPlace, Read } from '../../analysis/answer-model/model.js';
import { type PlaysReport, focus } from './plays-report.js';
import { keyOfWinners } from '../../analysis/answers/join-answers.js';
import { toBrief } from './result-text.js';
import { nameSome } from '../../base/text/some-names.js';
import { andMore } from '../../analysis/playbooks/first-few.js';

export interface Explanation {
  readonly keys: readonly string[];
  /** The answer of the inventory, or of the named playbooks outside their roles. */
  readonly leaves: readonly Leaf[];
  readonly context: ExplainContext;
  readonly unreadFiles: readonly Unread[];
  readonly report: PlaysReport | undefined;
  readonly dropped?: readonly DroppedValue[];
}

const [maxOtherValues, maxReads] = [2, 3];

export function shortAnswer(whole: Explanation): string {
  const explanation = { ...whole, report: whole.report && focus(whole.report) };
  const { keys, leaves, context, report } = explanation;
  const values = listValues(leaves, keys, context, report);
  const [first, ...others] = values;
  const rest = others.length - maxOtherValues;
  const notes = values.flatMap((value) => listNotes(value, context));
  const lines = [
    headline(explanation, values) + aliasHeadline(report),
    ...(first ? [...placeLines(explanation, first), ...readLines(first)] : []),
    ...others
      .slice(0, maxOtherValues)
      .flatMap((value) => [
        otherLine('or', value[0], listPlaces(value), keys),
        ...readLines(value),
      ]),
    ...(rest > 0 ? [rowText('or', `${counted(rest, 'more value')}; --verbose lists all`)] : []),
    ...droppedLines(whole.dropped),
    ...aliasLines(report),
    ...keywordLines(whole),
    ...unreadLines(explanation),
    ...doubtLines({ ...explanation, notes }, keys),
  ];
  return joinEscaped(lines);
}

/** The first line alone. */
export function headlineOf(whole: Explanation): string {
  return shortAnswer(whole).replace(/\n[^]*/, '\n');
}

/**
 * The notes on the results of a value's templates. If a task reads the value, the notes that a play may set one of its
 * inputs are taken only from the results at such tasks, which are more exact.
 */
function listNotes(value: EqualValues, { additions }: ExplainContext): readonly ResultNote[] {
  const ofReaders = value.flatMap(({ reads }) =>
    reads.flatMap(({ result }) => (result ? toBrief(result) : [])),
  );
  // Each value in a map has a result of its own.
  const ofValue = value
    .flatMap(
      ({ result, leaves }) =>
        result ?? leaves.flatMap((leaf) => additions?.get(leaf)?.results ?? []),
    )
    .flatMap(({ notes }) => notes);
  return [
    ...ofValue.filter(({ kind }) => ofReaders.length === 0 || kind !== 'setter'),
    ...ofReaders.flatMap(({ notes }) => notes),
  ];
}

/** Such as `port = 80  in the inventory, but 8080 in the role app`. It is worded more briefly until it fits on a line. */
function headline(
  { keys, leaves, context, report }: Explanation,
  values: readonly EqualValues[],
): string {
  const [first, second] = values;
  const name = pathText(findSingle(first?.[0].leaves ?? [], keys)?.keys ?? keys);
  if (first === undefined || !hasValue(first[0].leaves)) {
    const isOpen = report?.results.some(({ possible }) => possible.length > 0) === true;
    return `${name} is not set${isOpen ? ', unless a run sets it' : ''}`;
  }
  const [listed] = first;
  const single = findSingle(listed.leaves, keys);
  const carrier = single && carrierIn(single, context);
  const text = describeValue(listed, keys);
  const isNamed = report?.project.isNamed === true;
  if (second === undefined && listed.inPlays === undefined)
    return [
      `${name} = ${text}`,
      single ? '' : describeOnlyLayer(leaves),
      carrier ? `on the group ${carrier}` : '',
    ]
      .filter(Boolean)
      .join('  ');
  const where = (value: EqualValues, isLong: boolean): string =>
    describePlace(value, value === first ? second : first, isNamed, isLong);
  const compose = (isLong: boolean, maxLength: number): string =>
    [
      `${name} = ${shorten(text, second ? maxLength : Infinity)}  ${where(first, isLong)}`,
      second
        ? `, but ${shorten(describeOther(second[0], listed, keys, report), maxLength)} ${where(second, isLong)}`
        : '',
      leaves.length > 0 || isNamed ? '' : describeAbsence(listed, report),
    ].join('');
  return (
    [compose(true, Infinity), compose(false, Infinity)].find(({ length }) => length <= lineWidth) ??
    compose(false, 40)
  );
}

/** Why the inventory lacks a value. It may well set it, for a group that the host joins in a play. */
function describeAbsence({ leaves }: ListedValue, report: PlaysReport | undefined): string {
  const { kind = '', name = 'all' } = winnersOf(leaves)[0]?.layer ?? {};
  if (/^group(?:_vars)?$/.test(kind) && name !== 'all' && report?.groups.includes(name) === false)
    return `; ${report.host} joins ${name} in a play`;
  const isBeside = kind === 'group_vars' || kind === 'host_vars';
  return isBeside ? '; set beside the playbook' : '; the inventory does not set it';
}

/** Where a value holds, in words that tell it from the other one. */
function describePlace(
  value: EqualValues,
  other: EqualValues | undefined,
  isNamed: boolean,
  isLong: boolean,
): string {
  const [places, others] = [listPlaces(value), other ? listPlaces(other) : []];
  if (value[0].inPlays === undefined && value[0].places.length === 0) {
    if (!isNamed) return 'in the inventory';
    return others.every(({ role }) => role) ? 'outside roles' : 'at the first task';
  }
  const text = describePlaces(places, isLong);
  const isAlike =
    others.length > 0 && describePlaces(others, true) === describePlaces(places, true);
  const [read] = value.flatMap(({ reads }) => reads);
  if (read && (isAlike || !hasValue(value[0].leaves))) return `at ${lineOf(read.span)}`;
  return isAlike ? `elsewhere in ${text}` : `in ${text}`;
}

function describeOther(
  other: ListedValue,
  first: ListedValue,
  keys: readonly string[],
  report: PlaysReport | undefined,
): string {
  const answerOf = ({ inPlays }: ListedValue): Comparable => inPlays ?? report?.head ?? {};
  if (other.result?.isKnown === false && haveSameValue(answerOf(other), answerOf(first)))
    return 'not known';
  const text = describeValue(other, keys);
  return text === describeValue(first, keys) ? 'another value' : text;
}

function listPlaces(value: EqualValues): readonly PlayPlace[] {
  return value.flatMap(({ places }) => places);
}

/** Such as `the role app` or `the play "Deploy" and 2 more`. Unless `isLong`, plays are only located or counted. */
function describePlaces(places: readonly PlayPlace[], isLong: boolean): string {
  const plays = [...new Set(places.map(({ play }) => play))];
  const [first] = places;
  if (first === undefined) return 'a play';
  const roles = new Set(places.map(({ role }) => role?.name));
  if (roles.size === 1 && first.role !== undefined) return `the role ${first.role.name}`;
  const { name, node, service } = first.play;
  if (!isLong) return plays.length > 1 ? `${plays.length} plays` : lineOf(node);
  const play =
    name === undefined ? `the play at ${lineOf(node)}` : `the play ${JSON.stringify(name)}`;
  return (service ? `the service ${name ?? ''}` : play) + andMore(plays.length - 1);
}

/** The rows about the first value: the places that win and lose, and what its template reads. */
function placeLines({ keys, context }: Explanation, value: EqualValues): readonly string[] {
  const [{ leaves, result }] = value;
  const single = findSingle(leaves, keys);
  // Other plays may get the same value from another place.
  const hasSameWinners = (listed: ListedValue): boolean =>
    keyOfWinners(listed.leaves) === keyOfWinners(leaves);
  const others = value.filter((listed) => !hasSameWinners(listed)).slice(0, 1);
  const rows = leaves.flatMap((leaf) => listRows(leaf, context));
  const winning = new Set(
    others.flatMap((listed) => winnersOf(listed.leaves)).map(({ span }) => keyOfSpan(span)),
  );
  const isShown = ({ label, writer }: Row): boolean =>
    label !== 'replaced' || !winning.has(keyOfSpan(writer.span));
  const playLayers = value
    .filter(hasSameWinners)
    .flatMap(({ inPlays }) => inPlays?.playLayers.toReversed() ?? []);
  const lost = listLostInPlays(
    playLayers,
    rows.map(({ writer }) => writer),
    keys,
  ).filter(isShown);
  const { reads = [] } = result ?? {};
  const more = reads.length > maxReads ? `and ${reads.length - maxReads} more` : '';
  return [
    ...(single
      ? rowLines([...rows.filter(isShown), ...lost])
      : [...mapLines(leaves, keys, context), ...rowLines(lost)]),
    ...others.map((one) => otherLine('also', one, one.places, keys)),
    ...(result?.isKnown === false ? [fitRow('evaluated', result.text)] : []),
    ...reads
      .slice(0, maxReads)
      .map(([text, place], index) =>
        fitRow('reads', text, place, index === maxReads - 1 ? more : ''),
      ),
  ];
}

function otherLine(
  label: string,
  listed: ListedValue,
  places: readonly PlayPlace[],
  keys: readonly string[],
): string {
  const text = listed.result?.isKnown === false ? listed.result.text : describeValue(listed, keys);
  const origin = originText(winnersOf(listed.leaves).slice(0, 1));
  const compose = (isLong: boolean): string =>
    fitRow(
      label,
      text,
      `${origin}${origin === '' ? '' : ', '}in ${describePlaces(places, isLong)}`,
    );
  return compose(compose(true).length <= lineWidth);
}

/** A read through `hostvars` has a line of its own, because it affects other hosts. */
function readLines(value: EqualValues): readonly string[] {
  const reads = value.flatMap((listed) => listed.reads);
  return [
    ...readLine(reads.filter(({ through }) => through !== 'hostvars')),
    ...readLine(reads.filter(({ through }) => through === 'hostvars')),
  ];
}

function readLine(reads: readonly Read[]): readonly string[] {
  const first =
    reads.find(({ through }) => through === undefined) ??
    reads.find(({ mayMeanOtherHost }) => mayMeanOtherHost !== true) ??
    reads[0];
  if (first === undefined) return [];
  const rest = new Set(reads.map(({ span }) => span.source.path)).size - 1;
  const place = [lineOf(first.span), describeRead(first).join(', ')]
    .filter(Boolean)
    .join(first.through ? ' ' : ', ');
  return [rowText('read in', place + andMore(rest))];
}

/** Names the keywords of plays, such as `remote_user`, that lose to a connection variable, such as `ansible_user`. */
function keywordLines({ keys: [name = ''], report }: Explanation): readonly string[] {
  if (report === undefined || !keywordOfVariable.has(name)) return [];
  const lost = [...report.results, ...report.others].flatMap(({ leaves, places }) => {
    const value = leaves[0]?.winners[0]?.node;
    return [...new Set(places.map(({ play }) => play))]
      .flatMap((play) => listKeywords(report.project, play, name))
      .filter((keyword) => value !== undefined && contradicts(keyword, value));
  });
  const places = [...new Set(lost.map(lineOf))];
  return lost[0] ? [rowText('beats', `the keyword ${lost[0].key} at ${nameSome(places, 1)}`)] : [];
}

/** For a variable that no play visibly reads. */
function unreadLines({ leaves, report }: Explanation): readonly string[] {
  const { results = [], others = [], elsewhere = [], host = '' } = report ?? {};
  if (elsewhere.length > 0 && !results.some((result) => hasValue(result.leaves)))
    return [
      rowText('set in', `${nameSome(elsewhere.map(lineOf), 1)}, which nothing reads for ${host}`),
    ];
  if (results.length > 0 || others.length === 0 || leaves.length === 0) return [];
  const places = others.flatMap((other) =>
    hasValue(other.leaves) && !haveSameValue(other, report?.head ?? {}) ? other.places : [],
  );
  const more =
    places.length === 0 ? '' : `; ${describePlaces(places, true)} would see another value`;
  return [rowText('read in', `no play, as far as can be seen${more}`)];
}
