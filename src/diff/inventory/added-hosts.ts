/**
 * Compares the variables of the hosts that only the new side has. Listing all their values would be noise, so such a
 * host is compared with its *baseline*: what the old side would give a host with the same tags. If `db2` replaces `db1`
 * while their tag gets another `pg_version`, only that variable is listed. The groups of an ordinary inventory count as
 * tags.
 *
 * A host gets its variables in *layers*. A *shared* layer comes through a tag or group, as a file in `group_vars` does.
 * A value that the added host sets itself is only compared if removed hosts had the same tags, and agreed on a value.
 */
import { decidingIn, explainLeaves, foldValue } from '../../ansible/layers/fold.js';
import { layersOf, listSharedLayers, type Layer } from '../../ansible/layers/host-layers.js';
import { transportKinds } from '../../ansible/layers/transport-layers.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import type { Change, Side } from '../model/model.js';
import { keyOfPosition, keyOfValues } from './compared-values.js';
import type { HostMatches } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import {
  differences,
  nameOfDifference,
  sameValue,
  type Difference,
} from '../../inventory/resolve/node-differences.js';
import type { Both } from '../model/both.js';
import { createChange, createCause, toAspects } from './create-change.js';
import { addHost, type SharedChange } from './host-sets.js';
import { unite } from '../model/lists.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { sameLayer } from './origins.js';

/** The kinds of layers that hosts get through their tags or groups. */
const sharedKinds = new Set<Layer['kind']>(['inventory', 'tag', 'group', 'group_vars']);
/** The kinds of layers that belong to a single host. */
const hostKinds = new Set<Layer['kind']>(['host', ...transportKinds, 'host_vars']);

/**
 * The variables that always differ: an address and an ssh socket belong to one host, and the path of a key file to one
 * folder.
 */
const incomparable = /^ansible_(?:(?:ssh_)?host|control_path(?:_dir)?|ssh_private_key_file)$/;

/** What the old side gives a host with certain tags. */
interface Baseline {
  /** The layers that it would get through these tags. */
  readonly shared: readonly Layer[];
  /**
   * Whether the old side has a *peer*, a host with these tags. Without a peer, the only variables files in `shared` are
   * those that other old hosts get.
   */
  readonly hasPeer: boolean;
  /** All layers of each removed host with these tags. */
  readonly removed: readonly (readonly Layer[])[];
  /** Whether a peer has this value at this path. If there is no peer, any old host counts. */
  readonly wasSet: (keys: readonly string[], value: Node) => boolean;
}

interface LayerDifference extends Difference {
  /**
   * The layers that set the value: that of the new side, and then that of the old one. A side without the value has
   * none.
   */
  readonly deciding: readonly [Layer, ...Layer[]];
}

interface AddedHostsRequest {
  readonly matches: HostMatches;
  readonly renames: TagRenames;
  /** True if only one side is a typed inventory. Their layers then have nothing in common. */
  readonly isConversion: boolean;
  /** The changes of the other hosts, which are not repeated. */
  readonly shown: readonly Change[];
}

export function compareAddedHosts(
  { old, new: current }: Both<Side>,
  request: AddedHostsRequest,
): { readonly changes: readonly Change[]; readonly differences: readonly Difference[] } {
  // If the old side has no inventory, there is nothing to compare the hosts with.
  const added = old.documents.length === 0 ? [] : request.matches.added;
  const findBaseline = createBaselineFinder(old, request);
  const hostsByDifference = new Map<LayerDifference, ResolvedHost[]>();
  for (const [tags, hosts] of groupedBy(added, (host) => keyOfTags(host.tags))) {
    const baseline = findBaseline(tags, hosts[0]);
    if (!baseline.hasPeer && request.isConversion) continue;
    const compare = createComparer(baseline, hosts[0], current);
    for (const host of hosts)
      for (const difference of compare(host))
        memo(hostsByDifference, difference, () => []).push(host);
  }
  return {
    changes: listChanges(hostsByDifference, request.shown),
    differences: [...hostsByDifference.keys()],
  };
}

/** A key that is equal for equal sets of tags. With `renames`, old tags count under their new names. */
function keyOfTags(tags: ResolvedHost['tags'], renames?: TagRenames): string {
  return JSON.stringify(tags.map(({ name }) => renames?.get(name) ?? name).sort(byCodePoint));
}

function isShared({ kind }: Layer): boolean {
  return sharedKinds.has(kind);
}

/** The layers of a host, without those that expressions or this program compute. */
function listWrittenLayers(host: ResolvedHost, { resolved }: Side): readonly Layer[] {
  return layersOf(host, resolved.inventory).filter(
    (layer) => isShared(layer) || hostKinds.has(layer.kind),
  );
}

/** Returns a function that gives the baseline for an added host. `tags` is the result of `keyOfTags` for it. */
function createBaselineFinder(
  old: Side,
  { matches, renames }: AddedHostsRequest,
): (tags: string, added: ResolvedHost) => Baseline {
  const keyOf = oncePerObject((tags: ResolvedHost['tags']) => keyOfTags(tags, renames));
  const peersByTags = once(() => groupedBy(old.resolved.hosts, ({ tags }) => keyOf(tags)));
  const removedByTags = once(() => groupedBy(matches.removed, ({ tags }) => keyOf(tags)));
  const wasSetOnAny = createWasSetTest(old, old.resolved.hosts);
  const assembleLayers = createLayerAssembler(old, renames);
  return (tags, added) => {
    const peers = peersByTags().get(tags);
    if (peers === undefined)
      return { shared: assembleLayers(added), hasPeer: false, removed: [], wasSet: wasSetOnAny };
    return {
      shared: listWrittenLayers(peers[0], old).filter(isShared),
      hasPeer: true,
      removed: (removedByTags().get(tags) ?? []).map((host) => listWrittenLayers(host, old)),
      wasSet: createWasSetTest(old, peers),
    };
  };
}

/** Returns a function that puts the shared layers for a host without a peer together from the old side's tags. */
function createLayerAssembler(
  old: Side,
  renames: TagRenames,
): (added: ResolvedHost) => readonly Layer[] {
  const oldNames = new Map([...renames].map(([from, to]) => [to, from]));
  const { inventory, hosts } = old.resolved;
  const filesByGroup = once(() =>
    groupedBy(
      lastOfEach(hosts.flatMap(listGroupFiles), ({ vars }) => vars),
      ({ name }) => name,
    ),
  );
  return (added) => {
    const names = added.tags.map(({ name }) => oldNames.get(name) ?? name);
    const oldTags = names
      .flatMap((name) => inventory.tags.get(name) ?? [])
      .sort((left, right) => left.order - right.order);
    return [
      // Lowest first: the group variables in the source of an ordinary inventory,
      ...(old.listInlineLayers?.(names) ?? []),
      // the `vars` of a typed inventory and of its tags,
      ...listSharedLayers(inventory, oldTags),
      // and the old `group_vars` of the groups from which the added host gets such files.
      ...unite(listGroupFiles(added), ({ name = '' }) => name).flatMap(
        (name) => filesByGroup().get(name) ?? [],
      ),
    ];
  };
}

/** The layers that a host gets from `group_vars`, lowest first. */
function listGroupFiles({ files }: ResolvedHost): readonly Layer[] {
  return files?.listLayers().filter(({ kind }) => kind === 'group_vars') ?? [];
}

/** Returns a test for whether any layer of these old hosts has a value at a path. */
function createWasSetTest(old: Side, hosts: readonly ResolvedHost[]): Baseline['wasSet'] {
  const entries = once(() => {
    const maps = unite(hosts, (host) => listWrittenLayers(host, old).map(({ vars }) => vars));
    return groupedBy(
      maps.flatMap((map) => map.entries),
      ({ key }) => key,
    );
  });
  const answers = oncePerObject((_value: Node) => new Map<string, boolean>());
  return ([name = '', ...keys], value) =>
    memo(answers(value), [name, ...keys].join('\n'), () =>
      (entries().get(name) ?? []).some((entry) => {
        const earlier = nodeAt(entry.value, ...keys);
        return earlier !== undefined && sameValue(earlier, value);
      }),
    );
}

/**
 * Returns a function that compares one added host. All hosts that it gets have the same tags as `example`. If `db2`
 * replaces `db1`, a difference may come from their tag or from the host:
 *
 *     old                      new
 *     db: {pg_version: 15}     db: {pg_version: 16}    counts, unless `db2` sets `pg_version` itself
 *     db1: {port: 5432}        db2: {port: 5433}       counts, unless another removed host had another `port`
 */
function createComparer(
  baseline: Baseline,
  example: ResolvedHost,
  current: Side,
): (host: ResolvedHost) => readonly LayerDifference[] {
  const shared = listWrittenLayers(example, current).filter(isShared);
  // The differences in the shared layers are the same for all these hosts, so they are computed once.
  const differencesOfTags = [...listNames([...shared, ...baseline.shared])]
    .flatMap((name) => compareVariable(baseline.shared, shared, name))
    .filter((difference) => isWorthShowing(difference, baseline));
  // An added host may replace the removed hosts with its tags. The layers of the first one stand for them all, in the
  // variables on which they agree.
  const [predecessor = []] = baseline.removed;
  const agreedNames = listAgreedNames(baseline.removed);
  if (differencesOfTags.length + agreedNames.length === 0) return () => [];
  return (host) => {
    const layers = listWrittenLayers(host, current);
    const namesOfHost = listNames(layers.filter((layer) => !isShared(layer)));
    // A difference from the tags does not count if the host overrides that value itself. `decidingIn` gives the layers
    // that decide each single value below the path.
    const isDecidedByTags = ({ keys }: Difference): boolean =>
      !namesOfHost.has(keys[0] ?? '') ||
      explainLeaves(layers, keys)
        .flatMap(decidingIn)
        .every(({ layer }) => isShared(layer));
    const differencesOfHost = agreedNames
      .filter((name) => namesOfHost.has(name))
      .flatMap((name) => compareVariable(predecessor, layers, name))
      // Both sides must have the value, and the removed and the added host must each set it themselves.
      .filter(({ deciding }) => deciding.length === 2 && !deciding.some(isShared));
    return [...differencesOfTags.filter(isDecidedByTags), ...differencesOfHost];
  };
}

/**
 * Leaves out two kinds of differences:
 * - Without a peer, one from a file in `group_vars` for whose group the baseline has no file. The old side may have the
 *   file all the same, with no host that loads it.
 * - An added value that an old host already had. It may be a credential that was moved or copied, as from the `vars` of
 *   `db1` to the tag `db`.
 */
function isWorthShowing(
  { keys, old, new: current, deciding }: LayerDifference,
  { hasPeer, shared, wasSet }: Baseline,
): boolean {
  const hasOldCounterpart = (layer: Layer): boolean =>
    layer.kind !== 'group_vars' || shared.some((other) => sameLayer(other, layer));
  if (!hasPeer && !deciding.every(hasOldCounterpart)) return false;
  // Only an added value can be such a copy, and a boolean or an integer is taken to be no credential.
  if (old !== undefined || current === undefined) return true;
  return current.kind === 'bool' || current.kind === 'int' || !wasSet(keys, current);
}

function listNames(layers: readonly Layer[]): ReadonlySet<string> {
  return new Set(layers.flatMap(({ vars }) => vars.entries.map(({ key }) => key)));
}

/**
 * The names of the variables that the first removed host sets itself, and that have the same value on all the others.
 */
function listAgreedNames([first = [], ...others]: Baseline['removed']): readonly string[] {
  const isAgreed = (name: string): boolean => {
    const value = foldValue(first, name);
    return others.every((layers) => {
      const other = foldValue(layers, name);
      return value !== undefined && other !== undefined && sameValue(value, other);
    });
  };
  const names = listNames(first.filter((layer) => !isShared(layer)));
  return [...names].filter((name) => !incomparable.test(name) && isAgreed(name));
}

/** Compares one variable between two lists of layers. */
function compareVariable(
  old: readonly Layer[],
  current: readonly Layer[],
  name: string,
): readonly LayerDifference[] {
  // `foldValue` gives the value that the layers make together, and `explainLeaves` the layers that win at a path.
  const findLayer = (layers: readonly Layer[], keys: readonly string[]): Layer | undefined =>
    explainLeaves(layers, keys)
      .find(({ winners }) => winners.length > 0)
      ?.winners.at(-1)?.layer;
  return differences(foldValue(old, name), foldValue(current, name), [name]).flatMap(
    (difference) => {
      const [first, ...rest] = [
        difference.new && findLayer(current, difference.keys),
        difference.old && findLayer(old, difference.keys),
      ].filter((layer) => layer !== undefined);
      return first === undefined ? [] : { ...difference, deciding: [first, ...rest] as const };
    },
  );
}

/**
 * Makes one change for all hosts that have the same difference at the same position, unless it is among the `shown`
 * ones.
 */
function listChanges(
  hostsByDifference: ReadonlyMap<LayerDifference, readonly ResolvedHost[]>,
  shown: readonly Change[],
): readonly Change[] {
  const shownKeys = once(() => new Set(shown.map(keyOfValues)));
  const changes = new Map<string, SharedChange>();
  for (const [difference, hosts] of hostsByDifference) {
    const change = toChange(difference);
    const valuesKey = keyOfValues(change);
    if (shownKeys().has(valuesKey)) continue;
    const key = `${valuesKey}\n${keyOfPosition(difference.new ?? difference.old)}`;
    for (const host of hosts) addHost(changes, key, host, () => change);
  }
  return [...changes.values()];
}

function toChange(difference: LayerDifference): Change {
  const {
    keys,
    deciding: [layer, otherLayer],
  } = difference;
  return {
    ...createChange('variable', nameOfDifference(difference), keys, toAspects(difference, keys)),
    cause: createCause(layer, 'edited'),
    isSameLayer: otherLayer !== undefined && sameLayer(otherLayer, layer),
  };
}
