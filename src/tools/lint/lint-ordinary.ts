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
import { describeLayer } from '../../ansible/layers/host-layers.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { AnyInventory } from '../../inventory/resolve/ordinary.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { spanOf } from '../../base/source/source.js';
import { findEntry, type Entry, type Node } from '../../formats/yaml/node.js';
import { isSameData } from '../../ansible/ordinary/host-layers.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';

interface Candidate {
  readonly layer: Layer;
  readonly entry: Entry;
}

/** The hosts on which one value overrides another. */
interface Defeat {
  readonly winner: Candidate;
  readonly loser: Candidate;
  readonly hosts: string[];
}

export function lintOrdinary(resolved: ResolvedInventory): readonly Diagnostic[] {
  const { hosts, ordinary }: AnyInventory = resolved.inventory;
  const layers = new Set<Layer>();
  const effective = new Set<string>();
  const defeats = new Map<string, Defeat>();
  for (const { name } of hosts) {
    const candidates = new Map<string, Candidate[]>();
    for (const layer of ordinary?.listLayers(name) ?? []) {
      layers.add(layer);
      for (const entry of layer.vars.entries)
        memo(candidates, entry.key, () => []).push({ layer, entry });
    }
    for (const rivals of candidates.values())
      for (const loser of rivals) {
        const winner = rivals.at(-1) ?? loser;
        if (winner === loser || isMerged(winner, loser)) effective.add(identify(loser));
        if (winner !== loser)
          memo(defeats, `${identify(winner)} ${identify(loser)}`, () => ({
            winner,
            loser,
            hosts: [],
          })).hosts.push(name);
      }
  }
  const idle = new Map(
    [...defeats.values()].map((defeat) => [identify(defeat.loser), defeat] as const),
  );
  const visited = new Set<Node>();
  const secrets = [...layers].flatMap(({ vars }) => findPlainSecrets(vars, visited));
  const hidden = [secretsOf(secrets)];
  return [
    ...[...defeats.values()].flatMap((defeat) => [...checkOrder(defeat), ...checkMap(defeat)]),
    ...[...idle].flatMap(([id, defeat]) => (effective.has(id) ? [] : [reportIdle(defeat)])),
    ...secrets,
    ...(ordinary?.listUnusedFiles() ?? []),
    ...(ordinary?.listUnread(resolved) ?? []),
  ].map((finding) => ({ ...finding, secrets: hidden }));
}

/** The hosts of a range, and the users of an alias, share what is written. */
function identify({ entry: { source, start, key }, layer }: Candidate): string {
  return `${source.path} ${start} ${key} ${start === 0 ? (layer.name ?? '') : ''}`;
}

function isMerged(winner: Candidate, loser: Candidate): boolean {
  const areMaps = winner.entry.value.kind === 'map' && loser.entry.value.kind === 'map';
  return winner.layer.kind === 'unattributed' || (areMaps && winner.layer.combines === 'merge');
}

function checkOrder({ winner, loser, hosts }: Defeat): readonly Diagnostic[] {
  if (findAnsibleRule(winner.layer, loser.layer).rule !== 'alphabet') return [];
  if (!contradicts(winner.entry.value, loser.entry.value, isMerged(winner, loser))) return [];
  const [high, low] = [winner.layer.name ?? '', loser.layer.name ?? ''];
  const message = `\`${winner.entry.key}\` of group \`${high}\` overrides the value from \`${low}\` on ${someNames(hosts)} only because of alphabetical order`;
  return [
    diagnostic('import/alphabetical-order', spanOf(winner.entry), message, {
      related: [{ span: spanOf(loser.entry), message: `\`${low}\` sets it here` }],
      help: 'set `ansible_group_priority` on the group that should win, in the inventory file',
    }),
  ];
}

function contradicts(high: Node, low: Node, mergesMaps: boolean): boolean {
  if (!mergesMaps || high.kind !== 'map' || low.kind !== 'map') return !isSameData(high, low);
  return low.entries.some(({ key, value }) => {
    const rival = findEntry(high, key)?.value;
    return rival !== undefined && contradicts(rival, value, true);
  });
}

function checkMap({ winner, loser, hosts }: Defeat): readonly Diagnostic[] {
  const [high, low] = [winner.entry.value, loser.entry.value];
  if (isMerged(winner, loser) || isSensitive(high) || isSensitive(low)) return [];
  const lost = listLostKeys(high, low);
  if (lost.length === 0) return [];
  const message = `the map \`${winner.entry.key}\` replaces a lower map whole, which drops ${someNames(lost)} on ${someNames(hosts)}`;
  return [
    diagnostic('import/replaced-map', spanOf(winner.entry), message, {
      related: [{ span: spanOf(loser.entry), message: 'the replaced map' }],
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

function reportIdle({ winner, loser }: Defeat): Diagnostic {
  const message = `\`${loser.entry.key}\` in ${describeLayer(loser.layer)} never takes effect`;
  const { text } = findAnsibleRule(winner.layer, loser.layer);
  return diagnostic('import/unused-value', spanOf(loser.entry), message, {
    related: [{ span: spanOf(winner.entry), message: `this value wins: ${text}` }],
  });
}
