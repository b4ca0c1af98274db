/** Explains one variable over all hosts. Hosts with the same value for the same reason are shown together. */
import type { ResolvedInventory } from '../../../inventory/resolve/resolve.js';
import { counted } from '../../../base/text/counted.js';
import { namesText } from '../../../base/text/fold-ranges.js';
import { memo } from '../../../base/data/memo.js';
import { shorten } from '../../../base/text/shorten.js';
import { pathText } from '../../../base/text/path-text.js';
import { summarizeUnread, toUnread } from '../../../ansible/playbooks/gap-messages.js';
import {
  explainData,
  explainText,
  explanationToJson,
  type ExplainContext,
  listRows,
  originText,
  rowText,
  valueText,
} from './explain-text.js';
import { describeValue, findSingle, hasValue } from './seen-values.js';
import { mapLines, rowLines } from './short-rows.js';
import { explainLeaves, type Leaf } from '../../../ansible/layers/fold.js';
import { layersOf } from '../../../ansible/layers/host-layers.js';
import { escapeControls } from '../../../base/text/terminal.js';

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
  const rest = others.slice(maxSets.inShort).flatMap(({ hosts }) => hosts);
  if (rest.length > 0) lines.push(`and ${counted(rest.length, 'more host')}; --json lists all\n`);
  return [...paragraphs, ...(lines.length === 0 ? [] : [lines.join('')])].join('\n');
}

/** The first line says how many values there are. Each of the most common then gets a line. */
export function alikeHostsBrief(
  sets: readonly AlikeHosts[],
  keys: readonly string[],
  context: ExplainContext,
): string {
  const set = sets.filter(({ leaves }) => hasValue(leaves));
  const describe = ({ leaves }: AlikeHosts): string => describeValue({ leaves }, keys);
  const values = new Set(
    set.map(({ leaves }) => leaves.map((leaf) => pathText(leaf.keys) + valueText(leaf)).join()),
  );
  const [count, total] = [set, sets].map((own) => own.flatMap(({ hosts }) => hosts).length);
  const where = `on ${count === total ? '' : `${count} of `}${counted(total ?? 0, 'host')}`;
  const [first, second] = set;
  const answer =
    first && values.size === 1 ? `= ${describe(first)} ` : `has ${counted(values.size, 'value')}`;
  const single = first && findSingle(first.leaves, keys);
  const rows = set.slice(0, maxSets.inShort).map((own) => {
    const origin = originText(own.leaves.flatMap(({ winners }) => winners).slice(-1));
    return `  ${shorten(describe(own), 40)}  ${origin}  on ${namesText(own.hosts, 2)}`;
  });
  const rest = set.slice(maxSets.inShort).flatMap(({ hosts }) => hosts).length;
  const own = single
    ? rowLines(listRows(single, context))
    : mapLines(first?.leaves ?? [], keys, context);
  const unread = set.flatMap(({ leaves }) =>
    leaves.flatMap(({ rivals = [] }) => rivals.map(toUnread)),
  );
  return [
    `${pathText(keys)} ${answer} ${where}`,
    ...(second ? rows : own),
    ...(rest === 0 ? [] : [`  and on ${counted(rest, 'more host')}; --verbose shows more`]),
    ...(unread.length === 0 ? [] : [rowText('unless', `set in ${summarizeUnread(unread)}`)]),
  ]
    .map((line) => `${escapeControls(line)}\n`)
    .join('');
}

/** Prints `{path, sets: [{hosts, leaves}]}` and the fields of `more`; `leaves` has the same form as for a single host. */
export function alikeHostsJson(
  sets: readonly AlikeHosts[],
  keys: readonly string[],
  context: ExplainContext,
  more: object = {},
): string {
  return explanationToJson({
    path: pathText(keys),
    sets: sets.map(({ hosts, leaves }) => explainData(hosts, leaves, true, context)),
    ...more,
  });
}
