/**
 * Collects which value of an inventory or a variables file overrides which, and which values no host ends up with:
 *
 *     port: 80      # group_vars/all.yml, unused if all hosts are in `web`
 *     port: 8080    # group_vars/web.yml, which overrides it on the hosts of `web`
 *
 * It covers all hosts and all folders of playbooks. A *layer* is one map of variables that a host gets, such as each of
 * these files. The other files in this folder decide which overrides are worth a finding.
 */
import type { VarsUse } from '../../analysis/vars-use/vars-use.js';
import { findLostValues, type LostValue } from '../../ansible/layers/fold.js';
import { memo } from '../../base/data/memo.js';
import { spanOf } from '../../base/source/source.js';
import { findEntry, type Entry } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { HostLayers } from '../play-views.js';
import { isTypedLayer } from './typed-layers.js';
import { createNumbering } from '../../analysis/playbooks/numbering.js';

/** A variable in a layer. */
export interface Setting {
  readonly layer: Layer;
  readonly entry: Entry;
}

/** The hosts on which one value wins over another. */
export interface Override extends LostValue {
  /** The variable that wins. */
  readonly high: Setting;
  /** The variable that loses, as a whole or at the path `keys`. */
  readonly low: Setting;
  readonly hosts: string[];
}

/** A value that no host ends up with. */
export interface UnusedValue extends Setting {
  /** The settings that replace it, lowest first. There is one list for each combination of layers that hosts have. */
  readonly replacements: (readonly Setting[])[];
}

export interface Overrides {
  readonly overrides: readonly Override[];
  readonly unused: readonly UnusedValue[];
}

/**
 * `isReadInside` says whether the expressions or exports of a typed inventory may read a variable. They then need the
 * value in that inventory, even if a variables file overrides it for plays.
 */
export function collectOverrides(
  hosts: readonly HostLayers[],
  isReadInside: (variable: string) => boolean,
): Overrides {
  const overrides = new Map<string, Override>();
  const lostOnSomeHost = new Map<string, UnusedValue>();
  // Decides the contest between the layers that set one variable. It records each override, and enters each value that
  // loses as a whole in `lostOnSomeHost`.
  const decideContest = (layers: readonly Layer[], variable: string): Contest => {
    const contest: Contest = { overrides: [], lostWhole: [] };
    for (const lost of findLostValues(layers, variable)) {
      const high = settingOf(lost, 'winner');
      const low = settingOf(lost, 'loser');
      // An `unattributed` layer has no written place to report, and `priorities.ts` checks the priorities.
      if (high.layer.kind === 'unattributed' || variable === 'ansible_group_priority') continue;
      const id = [identify(high), identify(low), ...lost.keys].join('\n');
      contest.overrides.push(memo(overrides, id, () => ({ ...lost, high, low, hosts: [] })));
      // With several `keys`, only a part of a merged map is lost.
      if (lost.keys.length > 1) continue;
      // A value of a typed inventory is not unused if the inventory reads it, or if it is a default: a value that hosts
      // share, as that of a tag, and that only `host_vars` override.
      const isDefault = low.layer.kind !== 'host' && high.layer.kind === 'host_vars';
      if (isTypedLayer(low.layer) && (isDefault || isReadInside(variable))) continue;
      contest.lostWhole.push(low.entry);
      const { replacements } = memo(lostOnSomeHost, identify(low), () => ({
        ...low,
        replacements: [],
      }));
      replacements.push(listReplacements(layers, low));
    }
    return contest;
  };
  const listContests = contestLister(decideContest);
  // The values that some host ends up with, wholly or in part. In the example above, `web1` enters `port: 80` in
  // `lostOnSomeHost`. If `db1` is not in `web`, it enters that value here, so that the value is not unused.
  const keptOnSomeHost = new Set<string>();
  // Only for speed: the entries of each layer that have lost on all hosts so far. All others are in `keptOnSomeHost`.
  const alwaysLost = new Map<Layer, readonly Entry[]>();
  for (const { name, layers } of hosts) {
    const lostWhole = new Set<Entry>();
    for (const contest of listContests(layers)) {
      for (const override of contest.overrides) override.hosts.push(name);
      for (const entry of contest.lostWhole) lostWhole.add(entry);
    }
    for (const layer of layers) {
      const entries = alwaysLost.get(layer) ?? layer.vars.entries;
      for (const entry of entries)
        if (!lostWhole.has(entry)) keptOnSomeHost.add(identify({ layer, entry }));
      alwaysLost.set(
        layer,
        entries.filter((entry) => lostWhole.has(entry)),
      );
    }
  }
  return {
    overrides: [...overrides.values()],
    unused: [...lostOnSomeHost].flatMap(([id, value]) => (keptOnSomeHost.has(id) ? [] : [value])),
  };
}

/** The outcome for one variable that several layers of a host set. */
interface Contest {
  readonly overrides: Override[];
  /** The entries of which nothing remains. */
  readonly lostWhole: Entry[];
}

/** Returns a function that lists the contests of a host. A contest between the same layers is decided only once. */
function contestLister(
  decide: (setters: readonly Layer[], variable: string) => Contest,
): (layers: readonly Layer[]) => readonly Contest[] {
  const numberOf = createNumbering();
  const contests = new Map<string, Contest>();
  return (layers) => {
    // For each variable, the first layer that sets it. Once a second one does, `contested` lists them all.
    const lowest = new Map<string, Layer>();
    const contested = new Map<string, Layer[]>();
    for (const layer of layers)
      for (const { key } of layer.vars.entries) {
        const first = lowest.get(key);
        if (first === undefined) lowest.set(key, layer);
        else memo(contested, key, () => [first]).push(layer);
      }
    return Array.from(contested, ([variable, setters]) =>
      memo(contests, `${setters.map(numberOf).join()} ${variable}`, () =>
        decide(setters, variable),
      ),
    );
  };
}

function settingOf(lost: LostValue, side: 'winner' | 'loser'): Setting {
  const { layer, node } = lost[side];
  const [key = ''] = lost.keys;
  return { layer, entry: findEntry(layer.vars, key) ?? { ...spanOf(node), key, value: node } };
}

/**
 * A key for the place where a value is written. The hosts of a range such as `web[1:3]` share it, and so do the users
 * of a YAML alias. A value without a known place has the offset 0, and is told apart by its group.
 */
export function identify({ layer, entry: { source, start, key } }: Setting): string {
  return `${source.path} ${start} ${key} ${start === 0 ? (layer.name ?? '') : ''}`;
}

/** The settings of the same variable in the layers above `low`, except for maps that are merged with it. */
function listReplacements(layers: readonly Layer[], low: Setting): readonly Setting[] {
  return layers.slice(layers.indexOf(low.layer) + 1).flatMap((layer) => {
    const entry = findEntry(layer.vars, low.entry.key);
    const isMerged =
      layer.combines === 'merge' && entry?.value.kind === 'map' && low.entry.value.kind === 'map';
    return entry === undefined || isMerged ? [] : [{ layer, entry }];
  });
}

/** Whether a play loads the file of the winner or the loser again. That play then decides which value wins. */
export function isLoaded({ high, low }: Override, use: VarsUse): boolean {
  return isLoadedByPlay(high, use) || isLoadedByPlay(low, use);
}

/** Whether the value is in `group_vars` or `host_vars`, and a play loads that file again. */
export function isLoadedByPlay({ layer, entry }: Setting, use: VarsUse): boolean {
  return layer.kind.endsWith('_vars') && use.findReader(entry.source.path)?.span !== undefined;
}
