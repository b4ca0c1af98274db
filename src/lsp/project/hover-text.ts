/** Words what a variable is on each host, so that it fits on a screen. */
import type { Definition } from '../../ansible/analysis/definitions.js';
import type { Contribution } from '../../ansible/layers/fold.js';
import { describeLayer } from '../../ansible/layers/host-layers.js';
import { toUnread, type Unread } from '../../ansible/playbooks/gap-messages.js';
import { describePlay, lineOf } from '../../ansible/playbooks/model.js';
import { containsTemplate } from '../../ansible/templates/convert-value.js';
import { passwordHelp } from '../../ansible/vars-files/read-vars-file.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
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
import type { Origin, Sighting } from './sightings.js';

export interface Wording {
  readonly keys: readonly string[];
  /** How many results may be shown. */
  readonly room: number;
}

const maxPlaces = 4;

type Sightings = readonly Sighting[];

function show(node: Node, { winners, losers, possible }: Origin, keys: readonly string[]): string {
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
function isLeftToRun({ written, possible: [first] }: Origin): boolean {
  return (
    first !== undefined && (written === undefined || /^(?:loop_var|register)$/.test(first.kind))
  );
}

function resultText({ result, obstacle, origin, step }: Sighting, keys: readonly string[]): string {
  const { written, gaps, rivals } = origin;
  const isWhole = gaps.length + rivals.length === 0;
  const notSet = `not set${step ? '' : ' by the inventory'}${isWhole ? '' : ', as far as it could be read,'}`;
  if (isLeftToRun(origin)) return 'decided by a run';
  if (result !== undefined && (result.kind !== 'unknown' || obstacle === undefined))
    return show(result, origin, keys);
  if (obstacle === undefined)
    return written?.kind === 'string' && keys.length === 1 ? 'omitted' : notSet;
  if (written === undefined && obstacle.kind === 'undefined') return notSet;
  // The editor takes no password.
  return `not known (${prose(obstacle.message.replace(`; ${passwordHelp}`, ''))})`;
}

/** The places that win on most hosts come first. The `host_vars` of many hosts share a line. */
function listWinners(own: Sightings, keys: readonly string[]): readonly string[] {
  const ofHosts = own.filter(({ origin }) => origin.winners[0]?.layer.kind === 'host_vars');
  const hostFiles = new Set(ofHosts.map(({ origin }) => origin.winners[0]?.span.source));
  const example = ofHosts[0]?.origin.winners[0];
  const linesOf = oncePerObject((origin: Origin) => {
    const { written, winners } = origin;
    const isFallback = isLeftToRun(origin);
    const template =
      written && (isFallback || containsTemplate(written))
        ? ` as ${show(written, origin, keys)}`
        : '';
    return winners.map((winner, index) =>
      example && hostFiles.size > 2 && winner.layer.kind === 'host_vars'
        ? `set in ${hostFiles.size} host_vars files, such as ${code(lineOf(example.span))}`
        : `${isFallback ? 'otherwise ' : ''}set in ${placeText(winner)}${index === 0 ? template : ''}`,
    );
  });
  const byLine = largestFirst(
    own.flatMap((sighting) => linesOf(sighting.origin).map((line) => ({ ...sighting, line }))),
    ({ line }) => line,
  );
  return byLine.map(([line, sightings]) => {
    const hosts = new Set(sightings.map(({ host }) => host));
    const isOfPlays = own.filter(({ host }) => hosts.has(host)).length > sightings.length;
    const count =
      hosts.size === countHosts(own) || line.includes(' host_vars files')
        ? ''
        : `, on ${hosts.size} of them`;
    return line + count + (isOfPlays ? scopeText(sightings, true) : '');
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
function listOthers(own: Sightings, keys: readonly string[], max: number): readonly string[] {
  const origins = [...new Set(own.map(({ origin }) => origin))].slice(0, 100);
  const winning = new Set(origins.flatMap(({ winners }) => winners.map(placeText)));
  const losers = origins.flatMap((origin) =>
    origin.losers
      .filter((loser) => !winning.has(placeText(loser)))
      .map((loser) => `replaces ${show(loser.node, origin, keys)} in ${placeText(loser)}`),
  );
  const possible = origins.flatMap((origin) =>
    origin.possible.map(({ value, span, origin: how }) => {
      const isShown = value !== undefined && value.kind !== 'unknown' && keys.length === 1;
      return `may be ${isShown ? `${show(value, origin, keys)} from` : 'set in'} ${code(lineOf(span))} (${prose(how)})`;
    }),
  );
  const notes = [...new Set(own.flatMap(listNotes))];
  return [...limited(losers, max), ...limited(possible, max), ...limited(notes.map(prose), 1)];
}

/** The last line of the hover counts the unread files, and an obstacle may have said that one can set a name. */
function listNotes({ notes, obstacle }: Sighting): readonly string[] {
  return notes.flatMap((note) => {
    const isSaid =
      note.kind === 'setter' && obstacle?.mayBeUnread === true && obstacle.subject === note.subject;
    return isSaid || note.kind === 'unread-file' ? [] : note.text;
  });
}

/** Names the plays if a host has several values here, or if the plays only may run. */
function scopeText(own: Sightings, isAmbiguous: boolean): string {
  const plays = [...new Set(own.flatMap(({ step }) => step?.play.node ?? []))];
  const first = own.find(({ step }) => step !== undefined)?.step?.play;
  const isCertain = own.some((sighting) => sighting.isCertain);
  if (first === undefined || (isCertain && !isAmbiguous)) return '';
  const more = plays.length > 1 ? ` and ${plays.length - 1} more` : '';
  return `, in ${prose(describePlay(first))}${more}${isCertain ? '' : ', if it runs there'}`;
}

type Results = readonly (readonly [string, Sightings])[];

function groupResults(sightings: Sightings, keys: readonly string[]): Results {
  const texts = oncePerObject((_origin: Origin) => new Map<Node | undefined, string>());
  return largestFirst(sightings, (own) =>
    memo(texts(own.origin), own.result, () => resultText(own, keys)),
  );
}

function describeRest(rest: Results): readonly string[] {
  const hosts = hostsText(rest.flatMap(([, own]) => own));
  return rest.length === 0 ? [] : [`and ${counted(rest.length, 'other result')} on ${hosts}`];
}

export function describeValues(sightings: Sightings, { keys, room }: Wording): string {
  const all = groupResults(sightings, keys);
  // Hosts without a value often skip the task, so they come last, but are never left out.
  const unset = all.filter(([text]) => text.startsWith('not set'));
  const results = all.filter((result) => !unset.includes(result));
  const isAmbiguous =
    all.reduce((sum, [, own]) => sum + countHosts(own), 0) > countHosts(sightings);
  const max = all.length > 2 ? 1 : 2;
  let previous = '';
  const describe = ([text, own]: Results[number]): string => {
    const parts = [limited(listWinners(own, keys), max + 1), listOthers(own, keys, max)];
    const lines = (own.every(({ origin }) => isLeftToRun(origin)) ? parts.reverse() : parts).flat();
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
  sightings: Sightings,
  { keys, room }: Wording,
  isHere: (span: Span) => boolean,
): string {
  const having = (part: 'winners' | 'losers' | 'possible'): Sightings => {
    const has = oncePerObject((origin: Origin) => origin[part].some(({ span }) => isHere(span)));
    return sightings.filter(({ origin }) => has(origin));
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

function describeWins(wins: Sightings, { keys, room }: Wording): string {
  const inPlays = new Set(wins.flatMap(({ host, step }) => (step ? host : [])));
  const seen = wins.filter(({ host, step }) => step !== undefined || !inPlays.has(host));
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
  all: Sightings,
  winning: ReadonlySet<string>,
  { keys, room }: Wording,
): readonly string[] {
  const inInventory = new Set(all.flatMap(({ host, step }) => (step ? [] : host)));
  const lost = all.filter(({ host, step }) => step === undefined || !inInventory.has(host));
  const describeWinner = oncePerObject((origin: Origin) => {
    const [winner] = origin.winners;
    return winner
      ? `to ${show(winner.node, origin, keys)} in ${placeText(winner)}`
      : 'to a removal';
  });
  const lines = largestFirst(lost, ({ origin }) => describeWinner(origin)).map(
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
export function listUnread(sightings: Sightings): readonly Unread[] {
  const own = [...new Set(sightings.map(({ origin }) => origin))].flatMap(({ rivals, gaps }) => [
    ...rivals
      .filter(({ vars }) => !gaps.some(({ name }) => name === vars.source.name))
      .map(toUnread),
    ...gaps,
  ]);
  const names = new Set(own.map(({ name }) => name));
  const others = [...new Set(sightings.flatMap(({ notes }) => notes))].flatMap((note): Unread[] =>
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
