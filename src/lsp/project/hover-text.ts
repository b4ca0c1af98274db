/** Words what a variable is on each host, so that it fits on a screen. */
import type { Definition } from '../../analysis/search/definitions.js';
import type { Contribution } from '../../ansible/layers/fold.js';
import { describeLayer } from '../../ansible/layers/host-layers.js';
import { toUnread, type Unread } from '../../analysis/playbooks/gap-messages.js';
import { describePlay, lineOf } from '../../analysis/playbooks/model.js';
import { containsTemplate } from '../../analysis/templates/convert-value.js';
import { passwordHelp } from '../../inventory/vars-files/read-vars-file.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { counted } from '../../base/text/counted.js';
import type { Node } from '../../formats/yaml/node.js';
import {
  code,
  countHosts,
  hostsText,
  limited,
  prose,
  valueText,
  withBullets,
} from './hover-parts.js';
import type { Answer } from '../../analysis/answer-model/model.js';

export interface Wording {
  readonly keys: readonly string[];
  /** How many results may be shown. */
  readonly room: number;
}

const maxPlaces = 4;

/** A hover sorts hosts by what it prints, so it takes each host of an answer alone. */
interface HostRow {
  readonly host: string;
  readonly answer: Answer;
}

type Rows = readonly HostRow[];

/** In the order of the places, and in each in that of `hosts`. */
export function toRows(answers: readonly Answer[], hosts: readonly string[]): Rows {
  const ranks = new Map(hosts.map((host, rank) => [host, rank]));
  return [...groupedBy(answers, ({ places }) => places[0] ?? null).values()].flatMap((own) =>
    own
      .flatMap((answer) => answer.hosts.map((host) => ({ host, answer })))
      .sort((a, b) => (ranks.get(a.host) ?? 0) - (ranks.get(b.host) ?? 0)),
  );
}

function isInPlay({ answer }: HostRow): boolean {
  return answer.places.length > 0;
}

function show(node: Node, { winners, losers, possible }: Answer, keys: readonly string[]): string {
  const others = [
    ...[...winners, ...losers].map((own) => own.node),
    ...possible.map(({ value }) => value),
  ];
  return valueText(node, keys, others);
}

function placeText({ span, layer }: Contribution): string {
  return `${code(lineOf(span))} (${prose(describeLayer(layer))})`;
}

/** A loop and `register` replace a value whatever the conditions are. */
function isLeftToRun({ whole, possible: [first] }: Answer): boolean {
  return first !== undefined && (whole === undefined || /^(?:loop_var|register)$/.test(first.kind));
}

function resultText(answer: Answer, keys: readonly string[]): string {
  const { whole, written, result, gaps, rivals, places } = answer;
  const value = result ? result.value : written;
  const obstacle = result?.obstacles[0];
  const isWhole = gaps.length + rivals.length === 0;
  const notSet = `not set${places.length > 0 ? '' : ' by the inventory'}${isWhole ? '' : ', as far as it could be read,'}`;
  if (isLeftToRun(answer)) return 'decided by a run';
  if (value !== undefined && (value.kind !== 'unknown' || obstacle === undefined))
    return show(value, answer, keys);
  if (obstacle === undefined)
    return whole?.kind === 'string' && keys.length === 1 ? 'omitted' : notSet;
  if (whole === undefined && obstacle.kind === 'undefined') return notSet;
  // The editor takes no password.
  return `not known (${prose(obstacle.message.replace(`; ${passwordHelp}`, ''))})`;
}

/** The places that win on most hosts come first. The `host_vars` of many hosts share a line. */
function listWinners(own: Rows, keys: readonly string[]): readonly string[] {
  const ofHosts = own.filter(({ answer }) => answer.winners[0]?.layer.kind === 'host_vars');
  const hostFiles = new Set(ofHosts.map(({ answer }) => answer.winners[0]?.span.source));
  const example = ofHosts[0]?.answer.winners[0];
  const linesOf = oncePerObject((answer: Answer) => {
    const { winners, whole, written = whole } = answer;
    const isFallback = isLeftToRun(answer);
    const template =
      written && (isFallback || containsTemplate(written))
        ? ` as ${show(written, answer, keys)}`
        : '';
    return winners.map((winner, index) =>
      example && hostFiles.size > 2 && winner.layer.kind === 'host_vars'
        ? `set in ${hostFiles.size} host_vars files, such as ${code(lineOf(example.span))}`
        : `${isFallback ? 'otherwise ' : ''}set in ${placeText(winner)}${index === 0 ? template : ''}`,
    );
  });
  const byLine = largestFirst(
    own.flatMap((row) => linesOf(row.answer).map((line) => ({ ...row, line }))),
    ({ line }) => line,
  );
  return byLine.map(([line, rows]) => {
    const hosts = new Set(rows.map(({ host }) => host));
    const isOfPlays = own.filter(({ host }) => hosts.has(host)).length > rows.length;
    const count =
      hosts.size === countHosts(own) || line.includes(' host_vars files')
        ? ''
        : `, on ${hosts.size} of them`;
    return line + count + (isOfPlays ? scopeText(rows, true) : '');
  });
}

function largestFirst<T extends { readonly host: string }>(
  list: readonly T[],
  keyOf: (item: T) => string,
): readonly (readonly [string, readonly T[]])[] {
  return [...groupedBy(list, keyOf)]
    .map(([key, own]) => ({ key, own, count: countHosts(own) }))
    .sort((a, b) => b.count - a.count || b.own.length - a.own.length)
    .map(({ key, own }) => [key, own]);
}

/** What was replaced on any of these hosts, and what a run may change. */
function listOthers(own: Rows, keys: readonly string[], max: number): readonly string[] {
  const answers = [...new Set(own.map(({ answer }) => answer))];
  const origins = listDistinctOrigins(answers).slice(0, 100);
  const winning = new Set(origins.flatMap(({ winners }) => winners.map(placeText)));
  const losers = origins.flatMap((answer) =>
    answer.losers
      .filter((loser) => !winning.has(placeText(loser)))
      .map((loser) => `replaces ${show(loser.node, answer, keys)} in ${placeText(loser)}`),
  );
  const possible = origins.flatMap((answer) =>
    answer.possible.map(({ value, span, origin: how }) => {
      const isShown = value !== undefined && value.kind !== 'unknown' && keys.length === 1;
      return `may be ${isShown ? `${show(value, answer, keys)} from` : 'set in'} ${code(lineOf(span))} (${prose(how)})`;
    }),
  );
  const notes = [...new Set(answers.flatMap(listNotes))];
  return [...limited(losers, max), ...limited(possible, max), ...limited(notes.map(prose), 1)];
}

/** Answers that differ only in their results count once. */
function listDistinctOrigins(answers: readonly Answer[]): readonly Answer[] {
  return [...groupedBy(answers, ({ winners }) => winners).values()].flatMap((alike) =>
    Array.from(groupedBy(alike, ({ possible }) => possible).values(), ([first]) => first),
  );
}

/** The last line of the hover counts the unread files, and an obstacle may have said that one can set a name. */
function listNotes({ result }: Answer): readonly string[] {
  const obstacle = result?.obstacles[0];
  return (result?.notes ?? []).flatMap((note) => {
    const isSaid =
      note.kind === 'setter' && obstacle?.mayBeUnread === true && obstacle.subject === note.subject;
    return isSaid || note.kind === 'unread-file' || note.kind === 'gap' ? [] : note.text;
  });
}

/** Names the plays if a host has several values here, or if the plays only may run. */
function scopeText(own: Rows, isAmbiguous: boolean): string {
  const places = own.flatMap(({ answer }) => answer.places);
  const plays = [...new Set(places.map(({ play }) => play.node))];
  const first = places[0]?.play;
  const isCertain = !own.every(isInPlay) || places.some((place) => place.isCertain);
  if (first === undefined || (isCertain && !isAmbiguous)) return '';
  const more = plays.length > 1 ? ` and ${plays.length - 1} more` : '';
  return `, in ${prose(describePlay(first))}${more}${isCertain ? '' : ', if it runs there'}`;
}

type Results = readonly (readonly [string, Rows])[];

function groupResults(rows: Rows, keys: readonly string[]): Results {
  const textOf = oncePerObject((answer: Answer) => resultText(answer, keys));
  return largestFirst(rows, ({ answer }) => textOf(answer));
}

function describeRest(rest: Results): readonly string[] {
  const hosts = hostsText(rest.flatMap(([, own]) => own));
  return rest.length === 0 ? [] : [`and ${counted(rest.length, 'other result')} on ${hosts}`];
}

export function describeValues(rows: Rows, { keys, room }: Wording): string {
  const all = groupResults(rows, keys);
  // Hosts without a value often skip the task, so they come last, but are never left out.
  const unset = all.filter(([text]) => text.startsWith('not set'));
  const results = all.filter((result) => !unset.includes(result));
  const isAmbiguous = all.reduce((sum, [, own]) => sum + countHosts(own), 0) > countHosts(rows);
  const max = all.length > 2 ? 1 : 2;
  let previous = '';
  const describe = ([text, own]: Results[number]): string => {
    const parts = [limited(listWinners(own, keys), max + 1), listOthers(own, keys, max)];
    const lines = (own.every(({ answer }) => isLeftToRun(answer)) ? parts.reverse() : parts).flat();
    const isRepeated = lines.length > 0 && previous === lines.join();
    previous = lines.join();
    const head = `${text} on ${hostsText(own)}${scopeText(own, isAmbiguous)}`;
    return isRepeated ? `${head}, from the same place` : withBullets(head, lines);
  };
  return [
    ...(results.length > room ? [`It has ${results.length} different results.`] : []),
    ...results.slice(0, room).map(describe),
    ...describeRest(results.slice(room)),
    ...unset.map(describe),
  ].join('\n\n');
}

/** On which hosts a definition wins, and where it loses. `isHere` says whether a value is that of the definition. */
export function describeWinsAndLosses(
  rows: Rows,
  { keys, room }: Wording,
  isHere: (span: Span) => boolean,
): string {
  const having = (part: 'winners' | 'losers' | 'possible'): Rows => {
    const has = oncePerObject((answer: Answer) => answer[part].some(({ span }) => isHere(span)));
    return rows.filter(({ answer }) => has(answer));
  };
  const wins = having('winners');
  const winning = new Set(wins.map(({ host }) => host));
  const may = having('possible').filter(({ host }) => !winning.has(host));
  const losses = describeLosses(having('losers'), winning, {
    keys,
    room,
  });
  return [
    ...(wins.length === 0 ? [] : [describeWins(wins, { keys, room })]),
    ...(may.length === 0 ? [] : [`**May win** on ${hostsText(may)}${scopeText(may, true)}`]),
    ...losses,
  ].join('\n\n');
}

function describeWins(wins: Rows, { keys, room }: Wording): string {
  const inPlays = new Set(wins.filter(isInPlay).map(({ host }) => host));
  const seen = wins.filter((row) => isInPlay(row) || !inPlays.has(row.host));
  const results = groupResults(seen, keys);
  return withBullets(`**Wins** on ${hostsText(wins)}`, [
    ...results
      .slice(0, room)
      .map(([text, own]) => `is ${text}${results.length > 1 ? ` on ${hostsText(own)}` : ''}`),
    ...describeRest(results.slice(room)),
    ...listOthers(seen, keys, 2),
  ]);
}

/** A value that loses in the inventory is not listed again for each play. */
function describeLosses(
  all: Rows,
  winning: ReadonlySet<string>,
  { keys, room }: Wording,
): readonly string[] {
  const inInventory = new Set(all.flatMap((row) => (isInPlay(row) ? [] : row.host)));
  const lost = all.filter((row) => !isInPlay(row) || !inInventory.has(row.host));
  const describeWinner = oncePerObject((answer: Answer) => {
    const [winner] = answer.winners;
    return winner
      ? `to ${show(winner.node, answer, keys)} in ${placeText(winner)}`
      : 'to a removal';
  });
  const lines = largestFirst(lost, ({ answer }) => describeWinner(answer)).map(
    ([winner, own], index, { length }) => {
      const hosts = length > 1 && index < room ? ` on ${hostsText(own)}` : '';
      return (
        winner +
        hosts +
        scopeText(
          own,
          own.some(({ host }) => winning.has(host)),
        )
      );
    },
  );
  return lost.length === 0
    ? []
    : [withBullets(`**Loses** on ${hostsText(lost)}`, limited(lines, room))];
}

/** The files and roles that could not be read, and may set the variable or what its templates read. */
export function listUnread(answers: readonly Answer[]): readonly Unread[] {
  const own = listDistinctOrigins(answers).flatMap(({ rivals, gaps }) => [
    ...rivals
      .filter(({ vars }) => !gaps.some(({ name }) => name === vars.source.name))
      .map(toUnread),
    ...gaps,
  ]);
  const names = new Set(own.map(({ name }) => name));
  const others = [...new Set(answers.flatMap(({ result }) => result?.notes ?? []))].flatMap(
    (note): Unread[] =>
      note.kind === 'unread-file' && !names.has(note.subject)
        ? [{ kind: note.text.endsWith(passwordHelp) ? 'encrypted' : 'invalid', name: note.subject }]
        : [],
  );
  return [...own, ...others];
}

/** For a variable of which no host is known to have a value here. */
export function listPlaces(definitions: readonly Definition[]): readonly string[] {
  const values = definitions.map(({ value }) => value);
  const lines = definitions.slice(0, maxPlaces).map(({ name, value, span, kind, owner }) => {
    const what =
      kind.replace(/_(?!vars$|fact$|host$)/g, ' ') + (owner === undefined ? '' : ` of ${owner}`);
    const where = code(lineOf(span)) + (kind === 'file' ? '' : ` (${prose(what)})`);
    return `${value ? `${valueText(value, [name], values)} in` : 'set in'} ${where}`;
  });
  const rest = definitions.length - maxPlaces;
  return rest > 0 ? [...lines, `and ${counted(rest, 'more place')}`] : lines;
}
