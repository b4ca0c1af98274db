/** Explains one variable over all hosts. Hosts with the same value for the same reason are shown together. */
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { counted } from '../../base/text/counted.js';
import { namesText } from '../../base/text/fold-ranges.js';
import { memo } from '../../base/data/memo.js';
import { shorten } from '../../base/text/shorten.js';
import { pathText } from '../../base/text/path-text.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import {
  explainData,
  explainText,
  explanationToJson,
  type ExplainContext,
  listRows,
  originText,
  valueText,
} from './explain-text.js';
import { lineWidth, mapLines, rowLines } from './short-rows.js';
import { explainLeaves, type Leaf } from '../../ansible/layers/fold.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import { escapeControls, joinEscaped } from '../../base/text/terminal.js';
import type { ProjectJson } from './explain-json.js';
import { describeValue, findSingle, hasValue, winnersOf } from './list-values.js';

export interface AlikeHosts {
  /** In file order. */
  readonly hosts: string[];
  /** Empty if nothing sets the variable on these hosts. */
  readonly leaves: readonly Leaf[];
}

const maxNames = 12;

/** Groups hosts by the explanation of their value at `keys`, largest set first. */
export function explainHosts(
  { hosts, inventory }: ResolvedInventory,
  keys: readonly string[],
): readonly AlikeHosts[] {
  const sets = new Map<string, AlikeHosts>();
  for (const host of hosts) {
    const leaves = explainLeaves(layersOf(host, inventory), keys);
    memo(sets, explainText(leaves, true), (): AlikeHosts => ({ hosts: [], leaves })).hosts.push(
      host.host.name,
    );
  }
  return [...sets.values()].sort((a, b) => b.hosts.length - a.hosts.length);
}

/** The largest sets get a paragraph each, and the next ones a line. */
const maxSets = { inFull: 5, inShort: 6 };

/** Prints a paragraph for each set: its hosts, followed by their shared explanation. */
export function alikeHostsText(
  sets: readonly AlikeHosts[],
  keys: readonly string[],
  context: ExplainContext,
): string {
  const unset = `${pathText(keys)} is not set\n`;
  const head = ({ hosts }: AlikeHosts, limit: number): string =>
    `${counted(hosts.length, 'host')}: ${escapeControls(namesText(hosts, limit))}`;
  const paragraphs = sets.slice(0, maxSets.inFull).map((set) => {
    const explanation = set.leaves.length === 0 ? unset : explainText(set.leaves, true, context);
    return `${head(set, maxNames)}\n${explanation.replace(/^(?=.)/gm, '  ')}`;
  });
  const others = sets.slice(maxSets.inFull);
  const lines = others.slice(0, maxSets.inShort).map((set) => {
    const [first = '', second] = (explainText(set.leaves, false) || unset).trimEnd().split('\n');
    return `${head(set, 2)}  ${shorten(first, 160)}${second === undefined ? '' : ', …'}\n`;
  });
  const rest = hostsOf(others.slice(maxSets.inShort));
  if (rest.length > 0) lines.push(`and ${counted(rest.length, 'more host')}; --json lists all\n`);
  return [...paragraphs, ...(lines.length === 0 ? [] : [lines.join('')])].join('\n');
}

/**
 * The short form of `alikeHostsText`. If the hosts have several values, it counts them and gives the most common a line each.
 * If they have one value, it shows that value, and then the places that set it.
 */
export function alikeHostsBrief(
  sets: readonly AlikeHosts[],
  keys: readonly string[],
  context: ExplainContext,
): string {
  const having = sets.filter(({ leaves }) => hasValue(leaves));
  const byValue = groupedBy(having, ({ leaves }) =>
    leaves
      .flatMap((leaf) => (leaf.outcome === 'nothing' ? [] : pathText(leaf.keys) + valueText(leaf)))
      .join(),
  );
  const [count, total] = [hostsOf(having).length, hostsOf(sets).length];
  const where = `on ${count === total ? '' : `${count} of `}${counted(total, 'host')}`;
  const [first] = having;
  if (first === undefined || byValue.size > 1)
    return joinEscaped([
      `${pathText(keys)} has ${counted(byValue.size, 'value')} ${where}`,
      ...briefRows(byValue, keys),
    ]);
  const [lines = [], ...others] = having.map(({ leaves }) => {
    const single = findSingle(leaves, keys);
    return single ? rowLines(listRows(single, context)) : mapLines(leaves, keys, context);
  });
  const byPlace = groupedBy(having, (set) => isOfHost(set) || originOf(set));
  return joinEscaped([
    `${pathText(keys)} = ${describeValue(first, keys)}  ${where}`,
    ...(others.every((other) => other.join() === lines.join()) ? lines : briefRows(byPlace, keys)),
  ]);
}

type Groups = ReadonlyMap<unknown, readonly [AlikeHosts, ...AlikeHosts[]]>;

function briefRows(groups: Groups, keys: readonly string[]): readonly string[] {
  const all = Array.from(groups.values(), (sets) => ({ sets, hosts: hostsOf(sets) })).sort(
    (a, b) => b.hosts.length - a.hosts.length,
  );
  const rows = all.slice(0, maxSets.inShort).map(({ sets, hosts }) => {
    const { size } = new Set(sets.map(originOf));
    const places = sets.every(isOfHost) ? 'host_vars files' : 'places';
    const origin = size === 1 ? originOf(sets[0]) : `${size} ${places}`;
    const start = `  ${shorten(describeValue(sets[0], keys), 40)}  ${origin}  on `;
    return start + namesText(hosts, (start + namesText(hosts, 2)).length > lineWidth ? 1 : 2);
  });
  const rest = all.slice(maxSets.inShort).flatMap(({ hosts }) => hosts).length;
  if (rest > 0) rows.push(`  and on ${counted(rest, 'more host')}; --verbose shows more`);
  return rows;
}

export function hostsOf(sets: readonly AlikeHosts[]): readonly string[] {
  return sets.flatMap(({ hosts }) => hosts);
}

function originOf({ leaves }: AlikeHosts): string {
  return originText(winnersOf(leaves).slice(-1));
}

function isOfHost({ leaves }: AlikeHosts): boolean {
  return winnersOf(leaves).at(-1)?.layer.kind === 'host_vars';
}

/** Prints `{path, sets: [{hosts, leaves}]}` and the fields of `more`; `leaves` has the same form as for a single host. */
export function alikeHostsJson(
  sets: readonly AlikeHosts[],
  keys: readonly string[],
  context: ExplainContext,
  more: ProjectJson = {},
): string {
  return explanationToJson({
    path: pathText(keys),
    sets: sets.map(({ hosts, leaves }) => explainData(hosts, leaves, true, context)),
    ...more,
  });
}
