/** Words what a variable is on each host as Markdown that fits on a screen. It hides what the text of `diff` hides. */
import type { Definition } from '../../ansible/analysis/definitions.js';
import type { Contribution } from '../../ansible/layers/fold.js';
import { describeLayer } from '../../ansible/layers/host-layers.js';
import { describePlay, lineOf } from '../../ansible/playbooks/model.js';
import { containsTemplate } from '../../ansible/templates/convert-value.js';
import { withoutUnsafeMarks } from '../../ansible/templates/evaluate-value.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { holdsSensitive } from '../../base/secrecy/secrecy.js';
import type { Span } from '../../base/source/source.js';
import { counted } from '../../base/text/counted.js';
import { namesText } from '../../base/text/fold-ranges.js';
import { shorten } from '../../base/text/shorten.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { Node } from '../../formats/yaml/node.js';
import { displaySide } from '../../tools/diff/display.js';
import type { Origin, Sighting } from './sightings.js';

const [maxGroups, maxLines, maxValueLength, maxHostNames] = [4, 2, 100, 4];

/** Other people's text must not become a link or an image. */
export function code(text: string): string {
  const plain = escapeControls(text).replaceAll('\n', ' ');
  const longest = Math.max(
    0,
    ...(plain.match(/`+/g) ?? []).map(({ length }) => length).slice(0, 1000),
  );
  const [fence, gap] = ['`'.repeat(longest + 1), longest > 0 ? ' ' : ''];
  return fence + gap + plain + gap + fence;
}

function prose(text: string): string {
  return escapeControls(shorten(text, 200)).replace(/[[\]<>*\\]/g, '\\$&');
}

/** A value is as secret as the others that stand in its place. */
function valueText(
  node: Node,
  keys: readonly string[],
  others: readonly (Node | undefined)[],
): string {
  const secret = others.find((other) => other !== undefined && holdsSensitive(other));
  return code(shorten(displaySide(withoutUnsafeMarks(node), secret, keys).words, maxValueLength));
}

function listValues({ winners, losers, possible }: Origin): readonly (Node | undefined)[] {
  return [
    ...[...winners, ...losers].map(({ node }) => node),
    ...possible.map(({ value }) => value),
  ];
}

function placeText({ span, layer }: Pick<Contribution, 'span' | 'layer'>): string {
  return `${code(lineOf(span))} (${prose(describeLayer(layer))})`;
}

function hostsText(sightings: readonly Sighting[]): string {
  const names = [...new Set(sightings.map(({ host }) => host))];
  return `${counted(names.length, 'host')}: ${code(shorten(namesText(names, maxHostNames), 160))}`;
}

function limited(lines: readonly string[], noun: string, max = maxLines): readonly string[] {
  return lines.length > max + 1
    ? [...lines.slice(0, max), `and ${lines.length - max} more ${noun}`]
    : lines;
}

function resultText({ result, origin, isOpen }: Sighting, keys: readonly string[]): string {
  if (origin.written === undefined && origin.possible.length > 0) return 'decided by a run';
  if (result === undefined)
    return origin.written?.kind === 'string' && keys.length === 1 ? 'omitted' : 'not set';
  if (
    result.kind === 'unknown' &&
    origin.written === undefined &&
    result.obstacle?.includes('not defined') === true
  )
    return 'not set';
  if (result.kind === 'unknown' && result.obstacle !== undefined)
    return `not known (${prose(result.obstacle)})`;
  return (
    valueText(result, keys, listValues(origin)) +
    (isOpen ? ', unless a task sets what it reads,' : '')
  );
}

function originLines(origin: Origin, keys: readonly string[]): readonly string[] {
  const { written, winners, losers, rivals, possible, gaps } = origin;
  const show = (node: Node): string => valueText(node, keys, listValues(origin));
  const template = written && containsTemplate(written) ? ` as ${show(written)}` : '';
  const unread = [
    ...new Set([...rivals.map(({ vars }) => vars.source.name), ...gaps.map(({ name }) => name)]),
  ];
  return [
    ...limited(
      winners.map((winner, index) => `set in ${placeText(winner)}${index === 0 ? template : ''}`),
      'places',
    ),
    ...limited(
      losers.map((loser) => `replaces ${show(loser.node)} in ${placeText(loser)}`),
      'replaced values',
    ),
    ...limited(
      possible.map(
        ({ value, span, origin: how }) =>
          `may be ${value && value.kind !== 'unknown' && keys.length === 1 ? `${show(value)} from` : 'set in'} ${code(lineOf(span))} (${prose(how)})`,
      ),
      'possible values',
    ),
    ...(unread.length === 0
      ? []
      : [
          `may be set in what was not read: ${limited(unread.map(code), 'files and roles').join(', ')}`,
        ]),
  ];
}

/** Names the plays if a host has several values here, or if the plays only may run. */
function scopeText(own: readonly Sighting[], isAmbiguous: boolean): string {
  const plays = [...new Set(own.flatMap(({ step }) => step?.play ?? []))];
  const [first] = plays;
  const isCertain = own.some((sighting) => sighting.isCertain);
  if (first === undefined || (isCertain && !isAmbiguous)) return '';
  const more = plays.length > 1 ? ` and ${plays.length - 1} more` : '';
  return `, in ${prose(describePlay(first))}${more}${isCertain ? '' : ', if it runs there'}`;
}

export function describeValues(sightings: readonly Sighting[], keys: readonly string[]): string {
  const linesOf = oncePerObject((origin: Origin) =>
    originLines(origin, keys)
      .map((line) => `\n- ${line}`)
      .join(''),
  );
  const textsOf = oncePerObject((_origin: Origin) => new Map<Node | undefined, string>());
  const describe = (sighting: Sighting): string =>
    memo(textsOf(sighting.origin), sighting.result, () => resultText(sighting, keys));
  const groups = [
    ...groupedBy(
      sightings,
      (sighting) => `${describe(sighting)}\n${linesOf(sighting.origin)}`,
    ).values(),
  ].sort((a, b) => b.length - a.length);
  const count = (list: readonly Sighting[]): number => new Set(list.map(({ host }) => host)).size;
  const isAmbiguous = groups.reduce((sum, own) => sum + count(own), 0) > count(sightings);
  const shown = new Set<string>();
  const blocks = groups.slice(0, maxGroups).map((own) => {
    const lines = linesOf(own[0].origin);
    const head = `${describe(own[0])} on ${hostsText(own)}${scopeText(own, isAmbiguous)}`;
    return shown.size === shown.add(lines).size ? head : head + lines;
  });
  const rest = groups.slice(maxGroups);
  return [
    ...blocks,
    ...(rest.length === 0
      ? []
      : [`and ${counted(rest.length, 'other result')} on ${hostsText(rest.flat())}`]),
  ].join('\n\n');
}

/** On which hosts a definition wins, and where it loses. `isHere` says whether a value is that of the definition. */
export function describeWinsAndLosses(
  sightings: readonly Sighting[],
  keys: readonly string[],
  isHere: (span: Span) => boolean,
): string {
  const has = (list: readonly { readonly span: Span }[]): boolean =>
    list.some(({ span }) => isHere(span));
  const wins = sightings.filter(({ origin }) => has(origin.winners));
  const may = sightings.filter(({ origin }) => !has(origin.winners) && has(origin.possible));
  const lost = sightings.filter(({ origin }) => has(origin.losers));
  const lostInInventory = new Set(lost.flatMap(({ host, step }) => (step ? [] : host)));
  const losses = groupedBy(
    lost.filter(({ host, step }) => step === undefined || !lostInInventory.has(host)),
    ({
      origin: {
        winners: [winner],
      },
    }) => (winner ? placeText(winner) : 'a removal'),
  );
  const inInventory = wins.filter(({ step }) => step === undefined);
  const lossLines = [...losses].map(([place, own]) => {
    const { origin } = own[0];
    const value =
      origin.winners[0] && `${valueText(origin.winners[0].node, keys, listValues(origin))} in `;
    const isPartial = wins.some(({ host }) => host === own[0].host);
    return `**Loses** on ${hostsText(own)}${scopeText(own, isPartial)}\n- to ${value ?? ''}${place}`;
  });
  return [
    ...(wins.length === 0
      ? []
      : [`**Wins** and is ${describeValues(inInventory.length > 0 ? inInventory : wins, keys)}`]),
    ...(may.length === 0 ? [] : [`**May win** on ${hostsText(may)}`]),
    ...limited(lossLines, 'losses', maxGroups - 1),
  ].join('\n\n');
}

/** For a file that no host is known to reach. */
export function describeDefinitions(definitions: readonly Definition[], name: string): string {
  const values = definitions.map(({ value }) => value);
  const lines = definitions.map(({ value, span, kind, owner }) => {
    const where = `${code(lineOf(span))} (${prose(kind.replaceAll('_', ' ') + (owner ? ` of ${owner}` : ''))})`;
    return `- ${value ? `${valueText(value, [name], values)} in` : 'set in'} ${where}`;
  });
  return limited(lines, 'places', maxGroups).join('\n');
}
