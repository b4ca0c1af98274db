/** Explains one variable over all hosts. Hosts with the same value for the same reason are shown together. */
import type { ResolvedInventory } from '../../../inventory/resolve/resolve.js';
import { counted } from '../../../base/text/counted.js';
import { namesText } from '../../../base/text/fold-ranges.js';
import { memo } from '../../../base/data/memo.js';
import { pathText } from '../../../base/text/path-text.js';
import {
  explainData,
  explainText,
  explanationToJson,
  type ExplainContext,
} from './explain-text.js';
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

/** Prints a paragraph for each set: its hosts, followed by their shared explanation. */
export function alikeHostsText(
  sets: readonly AlikeHosts[],
  keys: readonly string[],
  context: ExplainContext,
): string {
  const paragraphs = sets.map(({ hosts, leaves }) => {
    const explanation =
      leaves.length === 0 ? `${pathText(keys)} is not set\n` : explainText(leaves, true, context);
    return `${counted(hosts.length, 'host')}: ${escapeControls(namesText(hosts, maxNames))}\n${explanation.replace(/^(?=.)/gm, '  ')}`;
  });
  return paragraphs.join('\n');
}

/** Prints `{path, sets: [{hosts, leaves}]}`; `leaves` has the same form as for a single host. */
export function alikeHostsJson(
  sets: readonly AlikeHosts[],
  keys: readonly string[],
  context: ExplainContext,
): string {
  return explanationToJson({
    path: pathText(keys),
    sets: sets.map(({ hosts, leaves }) => explainData(hosts, leaves, true, context)),
  });
}
