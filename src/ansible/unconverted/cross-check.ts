/**
 * Ansible's final value is the truth: wherever all layers together produce another, a last layer
 * holds it as unattributed.
 */
import { memo, once } from '../../base/data/memo.js';
import { asSensitive, holdsSensitive } from '../../base/secrecy/secrecy.js';
import { entriesOf } from '../../formats/yaml/look-up.js';
import { findEntry, type Entry, type Node } from '../../formats/yaml/node.js';
import { listFiles } from '../../inventory/resolve/host-files.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { everything } from '../../inventory/resolve/select.js';
import { nowhere } from '../ask/exact-json.js';
import { foldValue, spelledKeys } from '../layers/fold.js';
import type { OpenInventory } from '../layers/open-inventory.js';
import { viewAsPlay } from '../layers/play-view.js';
import type { AnsibleAnswer } from './ask-ansible.js';
import { isSameData, parseJson } from './host-layers.js';

/** Returns a function that gives the last layer of a host, or none. `written` has all other layers. */
export function createCrossCheck(
  { reading }: AnsibleAnswer,
  written: OpenInventory,
): (host: string) => readonly Layer[] {
  const finals = new Map(reading.hosts.filter(([, json]) => json !== null));
  const predicted = once(() => {
    const { value } = written.select(everything);
    const hosts = value.hosts.filter(({ host }) => finals.has(host.name));
    const view = viewAsPlay(written, { ...value, hosts }).value;
    return new Map(view.hosts.map((host) => [host.host.name, host]));
  });
  const unattributed = new Map<string, readonly Layer[]>();
  return (name) =>
    memo(unattributed, name, () => {
      const host = predicted().get(name);
      return host === undefined ? [] : findUnattributed(host, finals.get(name) ?? '{}');
    });
}

/** The layer that turns the values of `host` into those of Ansible's `json`; none if they are equal. */
function findUnattributed({ files }: ResolvedHost, json: string): readonly Layer[] {
  const layers = files?.listLayers() ?? [];
  const final = new Map(entriesOf(parseJson(json)).map(({ key, value }) => [key, value]));
  const mayBeSecret = listFiles(files).some(({ isEncrypted }) => isEncrypted);
  const entries: Entry[] = [];
  for (const key of new Set([...final.keys(), ...spelledKeys(layers, [])])) {
    const [actual, expected] = [final.get(key), foldValue(layers, key)];
    if (actual === undefined ? expected === undefined : isSameData(actual, expected)) continue;
    const sets = ({ vars }: Layer): boolean => holdsSensitive(findEntry(vars, key)?.value ?? unset);
    const value = actual && (mayBeSecret || layers.some(sets) ? asSensitive(actual) : actual);
    entries.push({ ...nowhere, key, value: value ?? unset });
  }
  const vars = { ...nowhere, kind: 'map', entries } as const;
  const last = { name: undefined, order: undefined, vars, rank: { group: undefined } };
  return entries.length === 0 ? [] : [{ ...last, kind: 'unattributed', combines: 'replace' }];
}

const unset: Node = { ...nowhere, kind: 'unset' };
