/**
 * Finds what is questionable in the values of an ordinary inventory: winners by the alphabet, maps
 * that lose keys, values that never win, and plain secrets.
 * Loads late: only `lint` of an ordinary inventory needs it.
 */
import { memo } from '../../base/data/memo.js';
import { secretsOf } from '../../base/diagnostics/conceal.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { someNames } from '../../base/text/some-names.js';
import { findPlainSecrets } from './doubtful-values.js';
import { findAnsibleRule } from '../../ansible/layers/loss-rules.js';
import { describeLayer, layersOf } from '../../ansible/layers/host-layers.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { spanOf } from '../../base/source/source.js';
import { findEntry, type Entry, type Node } from '../../formats/yaml/node.js';
import { isSameData } from '../../ansible/ordinary/host-layers.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { findVarsFiles } from '../../ansible/ask/source-files.js';
import { unusedVarsFiles } from '../../ansible/ask/unused-files.js';
import { type LostValue, findLostValues, type Contribution } from '../../ansible/layers/fold.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { viewAsPlay } from '../../ansible/layers/play-view.js';
import { openPlayFolders } from '../../ansible/vars-files/precedence.js';
import { pathText } from '../../base/text/path-text.js';

/** The hosts on which one value overrides another. */
interface Override extends LostValue {
  readonly hosts: string[];
}

export function lintOrdinary(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
): readonly Diagnostic[] {
  const { value: view, diagnostics: unread } = viewAsPlay(inventory, resolved);
  const layers = new Set<Layer>();
  const effective = new Set<string>();
  const overrides = new Map<string, Override>();
  for (const host of view.hosts) {
    const own = layersOf(host, view.inventory);
    const lostWhole = new Set<Entry | undefined>();
    for (const lost of findLostValues(own)) {
      const { keys, winner, loser } = lost;
      if (winner.layer.kind === 'unattributed') continue;
      if (keys.length > 1 && isSameData(winner.node, loser.node)) continue;
      if (keys.length === 1) lostWhole.add(entryOf(loser, keys));
      const id = [
        identify(winner.layer, entryOf(winner, keys)),
        identify(loser.layer, entryOf(loser, keys)),
      ];
      const { hosts } = memo(overrides, id.join('\n'), () => ({ ...lost, hosts: [] }));
      if (hosts.at(-1) !== host.host.name) hosts.push(host.host.name);
    }
    for (const layer of own) {
      layers.add(layer);
      for (const entry of layer.vars.entries)
        if (!lostWhole.has(entry)) effective.add(identify(layer, entry));
    }
  }
  const idle = new Map(
    [...overrides.values()].map((lost) => [
      identify(lost.loser.layer, entryOf(lost.loser, lost.keys)),
      lost,
    ]),
  );
  const visited = new Set<Node>();
  const secrets = [...layers].flatMap(({ vars }) => findPlainSecrets(vars, visited));
  const hidden = [secretsOf(secrets)];
  return [
    ...[...overrides.values()].flatMap((lost) => [...checkOrder(lost), ...checkMap(lost)]),
    ...[...idle].flatMap(([id, lost]) => (effective.has(id) ? [] : [reportIdle(lost)])),
    ...secrets,
    ...findUnusedFiles(inventory),
    ...unread,
  ].map((finding) => ({ ...finding, secrets: hidden }));
}

/** The variable that a value is, or is part of. */
function entryOf({ layer, node }: Contribution, [key = '']: readonly string[]): Entry {
  return findEntry(layer.vars, key) ?? { ...spanOf(node), key, value: node };
}

/** The hosts of a range, and the users of an alias, share what is written. */
function identify(layer: Layer, { source, start, key }: Entry): string {
  return `${source.path} ${start} ${key} ${start === 0 ? (layer.name ?? '') : ''}`;
}

function findUnusedFiles(inventory: OpenInventory): readonly Diagnostic[] {
  const { system, loaded } = inventory;
  const owners = {
    groups: new Map(inventory.listGroups().map((group) => [group.name, group])),
    hosts: loaded.inventory.hosts.map(({ name }) => name),
  };
  const files = findVarsFiles(
    openPlayFolders(system, inventory.readSettings(undefined)).all,
    owners,
  );
  const unread = files.unread.filter(({ of, name }) => of !== 'host' || name !== 'localhost');
  return unusedVarsFiles(system, { ...files, unread }, owners);
}

function checkOrder({ keys, winner, loser, hosts }: Override): readonly Diagnostic[] {
  if (findAnsibleRule(winner.layer, loser.layer).rule !== 'alphabet') return [];
  if (isSameData(winner.node, loser.node)) return [];
  const [high, low] = [winner.layer.name ?? '', loser.layer.name ?? ''];
  const entry = entryOf(winner, keys);
  const message = `\`${entry.key}\` of group \`${high}\` overrides the value from \`${low}\` on ${someNames(hosts)} only because of alphabetical order`;
  return [
    diagnostic('import/alphabetical-order', spanOf(entry), message, {
      related: [{ span: spanOf(entryOf(loser, keys)), message: `\`${low}\` sets it here` }],
      help: 'set `ansible_group_priority` on the group that should win, in the inventory file',
    }),
  ];
}

function checkMap({ keys, winner, loser, hosts }: Override): readonly Diagnostic[] {
  const [high, low] = [winner.node, loser.node];
  if (winner.layer.combines === 'merge' || isSensitive(high) || isSensitive(low)) return [];
  const lost = listLostKeys(high, low);
  if (lost.length === 0) return [];
  const message = `the map \`${pathText(keys)}\` replaces a lower map whole, which drops ${someNames(lost)} on ${someNames(hosts)}`;
  return [
    diagnostic('import/replaced-map', spanOf(entryOf(winner, keys)), message, {
      related: [{ span: spanOf(entryOf(loser, keys)), message: 'the replaced map' }],
      help: 'repeat the keys here if they are needed',
    }),
  ];
}

function listLostKeys(high: Node, low: Node): readonly string[] {
  if (high.kind !== 'map' || low.kind !== 'map') return [];
  return low.entries.flatMap(({ key, value }) => {
    const kept = findEntry(high, key)?.value;
    return kept === undefined ? [key] : listLostKeys(kept, value).map((path) => `${key}.${path}`);
  });
}

function reportIdle({ keys, winner, loser }: Override): Diagnostic {
  const entry = entryOf(loser, keys);
  const message = `\`${entry.key}\` in ${describeLayer(loser.layer)} never takes effect`;
  const { text } = findAnsibleRule(winner.layer, loser.layer);
  return diagnostic('import/unused-value', spanOf(entry), message, {
    related: [{ span: spanOf(entryOf(winner, keys)), message: `this value wins: ${text}` }],
  });
}
