/**
 * Ansible's final value is the truth: wherever all layers together produce another, a last layer
 * holds it as unattributed.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { asSensitive, holdsSensitive } from '../../base/secrecy/secrecy.js';
import { findEntry, type Entry, type Node } from '../../formats/yaml/node.js';
import { sopsKey } from '../../formats/yaml/read/sops-values.js';
import { listFiles } from '../../inventory/resolve/host-files.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { everything } from '../../inventory/resolve/select.js';
import { nowhere } from '../ask/exact-json.js';
import { foldValue } from '../layers/fold.js';
import type { OpenInventory } from '../layers/open-inventory.js';
import { viewAsPlay, type PlayLayers } from '../layers/play-view.js';
import type { AnsibleAnswer, OrdinaryRequest } from './ask-ansible.js';
import { openFinalValues, type FinalValue } from './final-values.js';
import { isSameData } from './host-layers.js';

/** Ansible has read the inventory without `-e`. The layers of a play, here none, take the place of those of `-e`. */
const noPlayLayers: PlayLayers = { below: [], above: [] };

/**
 * Returns a function that gives the last layer of a host, or none. `written` has all other layers.
 * If variables files have changed since Ansible read them, `edited` has the present ones, and Ansible's
 * values count only where the change makes no difference.
 */
export function createCrossCheck(
  answer: AnsibleAnswer,
  { runsSources }: Pick<OrdinaryRequest, 'runsSources'>,
  written: OpenInventory,
  edited?: OpenInventory,
): (host: string) => readonly Layer[] {
  const listFinals = openFinalValues(answer.reading);
  const predict = oncePerObject((inventory: OpenInventory) => predictHosts(answer, inventory));
  const findLast = (name: string): readonly Layer[] => {
    const host = predict(written).get(name);
    const surplus = host === undefined ? [] : findUnattributed(host, listFinals(name), runsSources);
    const now = surplus.length === 0 ? undefined : edited && predict(edited).get(name);
    const entries = host && now ? dropOutdated(surplus, host, now) : surplus;
    const vars = { ...nowhere, kind: 'map', entries } as const;
    const last = { name: undefined, order: undefined, vars, rank: { group: undefined } };
    return entries.length === 0 ? [] : [{ ...last, kind: 'unattributed', combines: 'replace' }];
  };
  const layers = new Map<string, readonly Layer[]>();
  return (name) => memo(layers, name, findLast);
}

/** The hosts whose final values Ansible has given, by name, with the layers that should lead to them. */
export function predictHosts(
  { reading }: AnsibleAnswer,
  inventory: OpenInventory,
): ReadonlyMap<string, ResolvedHost> {
  const names = new Set(reading.hosts.flatMap(([name, finals]) => (finals ? name : [])));
  const { value } = inventory.select(everything);
  const hosts = value.hosts.filter(({ host }) => names.has(host.name));
  const view = viewAsPlay(inventory, { ...value, hosts }, { playLayers: () => noPlayLayers }).value;
  return new Map(view.hosts.map((host) => [host.host.name, host]));
}

function dropOutdated(
  entries: readonly Entry[],
  before: ResolvedHost,
  now: ResolvedHost,
): readonly Entry[] {
  // Any of the values may come from a file that only Ansible could read.
  const texts = new Map(
    listFiles(now.files).map(({ vars: { source } }) => [source.path, source.text]),
  );
  const hasLostOrigin = listFiles(before.files).some(
    ({ unread, vars: { source } }) =>
      unread !== undefined && texts.get(source.path) !== source.text,
  );
  if (hasLostOrigin) return [];
  const [oldLayers = [], newLayers = []] = [before, now].map(({ files }) => files?.listLayers());
  return entries.filter(({ key }) =>
    isSameValue(foldValue(oldLayers, key), foldValue(newLayers, key)),
  );
}

function isSameValue(left: Node | undefined, right: Node | undefined): boolean {
  return left === undefined ? right === undefined : isSameData(left, right);
}

/** The entries that turn the values of `host` into those of Ansible. */
function findUnattributed(
  { files }: ResolvedHost,
  finals: readonly FinalValue[],
  runsSources: boolean,
): readonly Entry[] {
  const layers = files?.listLayers() ?? [];
  const differing = new Map<string, Node | undefined>();
  const lacking = new Set<string>();
  for (const { vars } of layers) for (const { key } of vars.entries) lacking.add(key);
  for (const { name, parse, equals } of finals) {
    lacking.delete(name);
    if (!equals(foldValue(layers, name))) differing.set(name, parse());
  }
  for (const name of lacking) if (foldValue(layers, name)) differing.set(name, undefined);
  if (differing.size === 0) return [];
  const mayBeSecret = listFiles(files).some(({ isEncrypted }) => isEncrypted);
  const sopsNames = listSopsNames(listFiles(files));
  const entries: Entry[] = [];
  for (const [key, actual] of differing) {
    // Unless the plugin of SOPS has run, Ansible has skipped its files, or taken them for plain ones.
    if (sopsNames.has(key) && (!runsSources || key === sopsKey)) continue;
    const sets = ({ vars }: Layer): boolean => holdsSensitive(findEntry(vars, key)?.value ?? unset);
    const value =
      actual &&
      (mayBeSecret || sopsNames.has(key) || layers.some(sets) ? asSensitive(actual) : actual);
    entries.push({ ...nowhere, key, value: value ?? unset });
  }
  return entries;
}

/** The keys of the SOPS files among the layers. */
function listSopsNames(layers: readonly Layer[]): ReadonlySet<string> {
  return new Set(
    layers.flatMap(({ vars }) =>
      vars.isFromSops ? [sopsKey, ...vars.entries.map(({ key }) => key)] : [],
    ),
  );
}

const unset: Node = { ...nowhere, kind: 'unset' };
