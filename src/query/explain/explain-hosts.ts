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
import { describeValue, findSingle, hasValue } from './list-values.js';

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

/** The first line says how many values there are. Each of the most common then gets a line, or each place of the only one. */
export function alikeHostsBrief(
  sets: readonly AlikeHosts[],
  keys: readonly string[],
  context: ExplainContext,
): string {
  const set = sets.filter(({ leaves }) => hasValue(leaves));
  const values = groupedBy(set, ({ leaves }) =>
    leaves
      .flatMap((leaf) => (leaf.outcome === 'nothing' ? [] : pathText(leaf.keys) + valueText(leaf)))
      .join(),
  );
  const [count, total] = [hostsOf(set).length, hostsOf(sets).length];
  const where = `on ${count === total ? '' : `${count} of `}${counted(total, 'host')}`;
  const leaves = set[0]?.leaves ?? [];
  const answer =
    values.size === 1
      ? `= ${describeValue({ leaves }, keys)} `
      : `has ${counted(values.size, 'value')}`;
  const explain = ({ leaves: own }: AlikeHosts): readonly string[] => {
    const single = findSingle(own, keys);
    return single ? rowLines(listRows(single, context)) : mapLines(own, keys, context);
  };
  const [lines = [], ...others] = values.size === 1 ? set.map(explain) : [];
  const isAlike = values.size === 1 && others.every((other) => other.join() === lines.join());
  const rows = values.size === 1 ? groupedBy(set, (one) => isOfHost(one) || originOf(one)) : values;
  return joinEscaped([
    `${pathText(keys)} ${answer} ${where}`,
    ...(isAlike ? lines : briefRows(rows, keys)),
  ]);
}

type Groups = ReadonlyMap<unknown, readonly [AlikeHosts, ...AlikeHosts[]]>;

function briefRows(groups: Groups, keys: readonly string[]): readonly string[] {
  const all = Array.from(groups.values(), (own) => ({ own, hosts: hostsOf(own) })).sort(
    (a, b) => b.hosts.length - a.hosts.length,
  );
  const rows = all.slice(0, maxSets.inShort).map(({ own, hosts }) => {
    const { size } = new Set(own.map(originOf));
    const places = own.every(isOfHost) ? 'host_vars files' : 'places';
    const origin = size === 1 ? originOf(own[0]) : `${size} ${places}`;
    const start = `  ${shorten(describeValue(own[0], keys), 40)}  ${origin}  on `;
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
  return originText(leaves.flatMap(({ winners }) => winners).slice(-1));
}

function isOfHost({ leaves }: AlikeHosts): boolean {
  return leaves.flatMap(({ winners }) => winners).at(-1)?.layer.kind === 'host_vars';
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
