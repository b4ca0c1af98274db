/** Collects, over all hosts and playbook folders, which value of an inventory or a variables file overrides which. */
import type { VarsUse } from '../../analysis/vars-use/vars-use.js';
import { findLostValues, type LostValue } from '../../ansible/layers/fold.js';
import { memo } from '../../base/data/memo.js';
import { spanOf } from '../../base/source/source.js';
import { findEntry, type Entry } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { HostLayers } from '../play-views.js';
import { isTypedLayer } from './typed-layers.js';

/** A variable in a layer. */
export interface Setting {
  readonly layer: Layer;
  readonly entry: Entry;
}

/** The hosts on which one value wins over another. */
export interface Override extends LostValue {
  readonly high: Setting;
  readonly low: Setting;
  readonly hosts: string[];
}

/** A value that no host ends up with. */
export interface UnusedValue extends Setting {
  /** For the hosts with the same layers, the settings that replace it, lowest first. */
  readonly replacements: (readonly Setting[])[];
}

export interface Overrides {
  readonly overrides: readonly Override[];
  readonly unused: readonly UnusedValue[];
}

/** `isReadInside` says whether the expressions or exports of a typed inventory may read its own value of a variable. */
export function collectOverrides(
  hosts: readonly HostLayers[],
  isReadInside: (variable: string) => boolean,
): Overrides {
  const overrides = new Map<string, Override>();
  const unused = new Map<string, UnusedValue>();
  const decide = (layers: readonly Layer[], variable: string): Contest => {
    const contest: Contest = { overrides: [], lostWhole: [] };
    for (const lost of findLostValues(layers, variable)) {
      const [high, low] = [settingOf(lost, 'winner'), settingOf(lost, 'loser')];
      if (high.layer.kind === 'unattributed' || variable === 'ansible_group_priority') continue;
      const id = [identify(high), identify(low), ...lost.keys].join('\n');
      contest.overrides.push(memo(overrides, id, () => ({ ...lost, high, low, hosts: [] })));

      // The value of a tag is a default for the hosts that have no `host_vars`.
      const isDefault = low.layer.kind !== 'host' && high.layer.kind === 'host_vars';
      if (
        lost.keys.length > 1 ||
        (isTypedLayer(low.layer) && (isDefault || isReadInside(variable)))
      )
        continue;
      contest.lostWhole.push(low.entry);
      const { replacements } = memo(unused, identify(low), () => ({ ...low, replacements: [] }));
      replacements.push(listReplacements(layers, low));
    }
    return contest;
  };
  const listContests = contestLister(decide);
  const effective = new Set<string>();
  const unproven = new Map<Layer, readonly Entry[]>();
  for (const { name, layers } of hosts) {
    const lostWhole = new Set<Entry>();
    for (const contest of listContests(layers)) {
      for (const override of contest.overrides) override.hosts.push(name);
      for (const entry of contest.lostWhole) lostWhole.add(entry);
    }
    for (const layer of layers) {
      const entries = unproven.get(layer) ?? layer.vars.entries;
      for (const entry of entries)
        if (!lostWhole.has(entry)) effective.add(identify({ layer, entry }));
      unproven.set(
        layer,
        entries.filter((entry) => lostWhole.has(entry)),
      );
    }
  }
  return {
    overrides: [...overrides.values()],
    unused: [...unused].flatMap(([id, value]) => (effective.has(id) ? [] : [value])),
  };
}

/** What happens to a variable that several layers set. */
interface Contest {
  readonly overrides: Override[];
  readonly lostWhole: Entry[];
}

/** Returns a function that lists the contests of a host. Those between the same layers are decided once. */
function contestLister(
  decide: (setters: readonly Layer[], variable: string) => Contest,
): (layers: readonly Layer[]) => readonly Contest[] {
  const numbers = new Map<Layer, number>();
  const number = (layer: Layer): number => memo(numbers, layer, () => numbers.size);
  const contests = new Map<string, Contest>();
  return (layers) => {
    const [lowest, contested] = [new Map<string, Layer>(), new Map<string, Layer[]>()];
    for (const layer of layers)
      for (const { key } of layer.vars.entries) {
        const first = lowest.get(key);
        if (first === undefined) lowest.set(key, layer);
        else memo(contested, key, () => [first]).push(layer);
      }
    return Array.from(contested, ([variable, setters]) =>
      memo(contests, `${setters.map(number).join()} ${variable}`, () => decide(setters, variable)),
    );
  };
}

function settingOf(lost: LostValue, side: 'winner' | 'loser'): Setting {
  const [{ layer, node }, [key = '']] = [lost[side], lost.keys];
  return { layer, entry: findEntry(layer.vars, key) ?? { ...spanOf(node), key, value: node } };
}

/** The hosts of a range, and the users of an alias, share what is written. */
export function identify({ layer, entry: { source, start, key } }: Setting): string {
  return `${source.path} ${start} ${key} ${start === 0 ? (layer.name ?? '') : ''}`;
}

function listReplacements(layers: readonly Layer[], low: Setting): readonly Setting[] {
  return layers.slice(layers.indexOf(low.layer) + 1).flatMap((layer) => {
    const entry = findEntry(layer.vars, low.entry.key);
    const isMerged =
      layer.combines === 'merge' && entry?.value.kind === 'map' && low.entry.value.kind === 'map';
    return entry === undefined || isMerged ? [] : [{ layer, entry }];
  });
}

/** A play that loads one of the two files decides for itself which value wins. */
export function isLoaded({ high, low }: Override, use: VarsUse): boolean {
  return isLoadedByPlay(high, use) || isLoadedByPlay(low, use);
}

/** Whether the value is in `group_vars` or `host_vars`, and a play loads that file again. */
export function isLoadedByPlay({ layer, entry }: Setting, use: VarsUse): boolean {
  return layer.kind.endsWith('_vars') && use.findReader(entry.source.path)?.span !== undefined;
}
