/**
 * Compares host variables path by path. Hosts with the same difference and the same cause are
 * reported together. Merged variables are shared between hosts, and each pair of objects is
 * compared only once. Unchanged files have identical nodes on both sides, which are skipped at no
 * cost.
 */
import { pushAll } from '../../base/data/arrays.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { safeName } from '../../inventory/model/safe-name.js';
import { pathText } from '../../base/text/path-text.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import { derivedSocketValue } from '../../inventory/resolve/control-path.js';
import { ownValues } from '../../inventory/resolve/received-values.js';
import type { Variable } from '../../inventory/resolve/variables.js';
import { listTagEntries } from '../../inventory/model/tag-entries.js';
import { memoizePairs, namesOf } from './host-sets.js';
import type { HostPair } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import { actionOf, type Cause, type Change, type Side } from '../model/model.js';
import { nameOfDifference, type Difference } from '../../inventory/resolve/node-differences.js';
import { compareValues } from './key-order.js';
import { originFinder, type Origin } from './origins.js';
import { definitionComparer } from './same-definition.js';
import { samePath } from './same-path.js';
import { sameLayers } from './same-layers.js';
import { sameTransport } from './same-transport.js';
import { jsonOfNode, nodeValue } from './compared-values.js';

/** A difference of one variable, with its name on both sides. */
interface VariableDifference extends Difference {
  readonly oldKeys: readonly string[];
  /** The safe name of the variable. */
  readonly variable: string;
  /**
   * True if, on each side, all hosts with this difference get the variable from the same single
   * layer.
   */
  readonly isFromOneLayer: boolean;
}

type VariableDifferences = readonly VariableDifference[];

/** A difference with its origin, and the hosts that have it. */
interface SharedDifference {
  readonly difference: VariableDifference;
  readonly origin: Origin;
  readonly hosts: ResolvedHost[];
}

/** All changes to the variables of hosts that exist on both sides, and the values behind them. */
export function compareVariables(
  old: Side,
  current: Side,
  pairs: readonly HostPair[],
  renames: TagRenames,
): { readonly changes: readonly Change[]; readonly differences: readonly Difference[] } {
  const compareHost = hostComparer(old, current, renames);
  const originOf = sharedOrigins(old, current, renames);
  const shared = new Map<string, SharedDifference>();
  const byObject = new Map<VariableDifference, Map<Origin, SharedDifference>>();
  for (const pair of pairs) {
    for (const difference of compareHost(pair)) {
      const origin = originOf(pair, difference);
      const row = memo(byObject, difference, () => new Map<Origin, SharedDifference>());
      let sharedChange = row.get(origin);
      if (sharedChange === undefined) {
        const key = keyOf(difference, origin);
        sharedChange = shared.get(key);
        if (sharedChange === undefined)
          shared.set(key, (sharedChange = { difference, origin, hosts: [] }));
        row.set(origin, sharedChange);
      }
      sharedChange.hosts.push(pair.new);
    }
  }
  return {
    changes: [...shared.values()].map(changeOf),
    differences: [...byObject.keys()].filter(({ reorders }) => reorders === undefined),
  };
}

function changeOf({ difference, origin, hosts }: SharedDifference): Change {
  const { keys, oldKeys, old, new: current, reorders } = difference;
  const name = nameOfDifference(difference);
  const before = nameOfDifference({ ...difference, keys: oldKeys });
  return {
    subject: 'variable',
    action: reorders === undefined ? actionOf(old, current) : 'moved',
    ...(reorders && { reorders }),
    name,
    keys,
    old: old && {
      ...(before === name ? {} : { name: before }),
      value: nodeValue(old, current, oldKeys),
      span: origin.old,
    },
    new: current && { value: nodeValue(current, old, keys), span: origin.new },
    hosts: namesOf(hosts),
    cause: origin.cause,
    isSameLayer: origin.isSameLayer,
  };
}

/** Returns a key that is equal for differences that look the same, so that they are merged. */
function keyOf(
  { keys, old, new: current }: Difference,
  { cause, old: oldSpan, new: newSpan }: Origin,
): string {
  const spanKey = (span: Origin['old']): string =>
    span === undefined ? '' : `${span.source.path}:${span.start}`;
  const value = (node: Node | undefined): string =>
    node === undefined ? '' : `${node.kind} ${jsonOfNode(node)}`;
  return [
    pathText(keys),
    value(old),
    value(current),
    spanKey(oldSpan),
    spanKey(newSpan),
    causeKey(cause),
  ].join('\n');
}

export function causeKey(cause: Cause | undefined): string {
  return cause === undefined
    ? ''
    : [
        cause.kind,
        cause.reason,
        cause.name,
        cause.over,

        cause.plays,
      ].join(' ');
}

/**
 * Returns a function that finds the origin of a difference. Hosts with the same tags share the
 * result, unless they set the variable themselves.
 */
function sharedOrigins(
  old: Side,
  current: Side,
  renames: TagRenames,
): (pair: HostPair, difference: VariableDifference) => Origin {
  const find = originFinder(old, current, renames);
  const originsByTags = new Map<unknown, Map<unknown, Map<VariableDifference, Origin>>>();
  const layerOrigins = new Map<VariableDifference, Origin>();
  const isShared = hasSharedVars(old) || hasSharedVars(current);
  const originsByKey = new Map<string, Origin>();
  const unique = (origin: Origin): Origin => {
    const spanKey = (span: Origin['old']): string =>
      span === undefined ? '' : `${span.source.path}:${span.start}`;
    const key = `${causeKey(origin.cause)}\n${spanKey(origin.old)}\n${spanKey(origin.new)}`;
    const existing = originsByKey.get(key);
    if (existing === undefined) originsByKey.set(key, origin);
    return existing ?? origin;
  };
  return (pair, difference) => {
    const { keys, oldKeys, variable } = difference;
    const layerOrigin = layerOrigins.get(difference);
    if (layerOrigin !== undefined) return layerOrigin;
    if (setsItself(pair.old, variable) || setsItself(pair.new, variable))
      return unique(find(pair, oldKeys, keys));
    const row = memo(
      originsByTags,
      pair.old.tags,
      () => new Map<unknown, Map<VariableDifference, Origin>>(),
    );
    const origins = memo(row, pair.new.tags, () => new Map<VariableDifference, Origin>());
    const origin = memo(origins, difference, () => unique(find(pair, oldKeys, keys)));
    // A change in one layer is the same for every host that gets the value from there.
    if (difference.isFromOneLayer && origin.isSameLayer && !isShared)
      layerOrigins.set(difference, origin);
    return origin;
  };
}

/**
 * Whether two tags share their `vars` through a YAML alias, in which case a value does not identify
 * its tag.
 */
function hasSharedVars({ resolved }: Side): boolean {
  const vars = [...resolved.inventory.tags.values()]
    .flatMap(listTagEntries)
    .flatMap((tag) => tag.vars ?? []);
  return new Set(vars).size < vars.length;
}

/** Whether a host-specific layer or a file sets the variable. */
function setsItself({ host, composed, files }: ResolvedHost, variable: string): boolean {
  const { vars, transport } = host.definition;
  return (
    (vars !== undefined && safeNamesOf(vars).has(variable)) ||
    ((transport ?? host.implied) !== undefined && variable.startsWith('ansible_')) ||
    composed.some(({ name }) => name === variable) ||
    (files !== undefined && namesInAnsible(files.names).has(variable))
  );
}

const namesInAnsible = /* @__PURE__ */ oncePerObject(
  (names: ReadonlyMap<string, string>) => new Set(names.values()),
);

/** Includes the original names too, since `variable_names: verbatim` uses those. */
const safeNames = new WeakMap<MapNode, ReadonlySet<string>>();

function safeNamesOf(vars: MapNode): ReadonlySet<string> {
  return memo(
    safeNames,
    vars,
    () => new Set(vars.entries.flatMap(({ key }) => [key, safeName(key)])),
  );
}

/** Compares the variables of a host on both sides. */
function hostComparer(
  old: Side,
  current: Side,
  renames: TagRenames,
): (pair: HostPair) => VariableDifferences {
  const compareOne = variableComparer();
  const compareLists = listComparer(old, current, compareOne);
  const isSame = sameLayers(old, current, renames);
  const isEquivalent = equivalenceCheck(old, current);
  return (pair) => {
    const merged = isSame(pair) ? noDifferences : compareLists(pair);
    const hasSameHostValues =
      sameTransport(pair) && pair.old.composed.length + pair.new.composed.length === 0;
    return hasSameHostValues && merged.length === 0
      ? merged
      : withHostValues(pair, merged, hasSameHostValues, isEquivalent);
  };
}

/**
 * Adds the differences in values from the transport and from expressions. These take precedence
 * over the differences in `merged`.
 */
function withHostValues(
  { old, new: current }: HostPair,
  merged: VariableDifferences,
  hasSameHostValues: boolean,
  isEquivalent: IsEquivalent,
): VariableDifferences {
  const [before, after] = [ownValues(old), ownValues(current)];
  if (before.size + after.size === 0) return merged;
  const variableDifferences = merged.filter(
    ({ variable }) => !before.has(variable) && !after.has(variable),
  );
  if (hasSameHostValues) return variableDifferences;
  for (const name of [...new Set([...after.keys(), ...before.keys()])].sort(byCodePoint)) {
    const valueOf = (values: ReadonlyMap<string, Node>, host: ResolvedHost): Node | undefined =>
      values.get(name) ??
      host.variables().find((variable) => safeName(variable.name) === name)?.value;
    const oldValue = valueOf(before, old);
    const newValue = valueOf(after, current);
    // The socket for a jump follows the name and the route, whose changes are reported themselves.
    if (
      oldValue === derivedSocketValue(old.host, name) &&
      newValue === derivedSocketValue(current.host, name)
    )
      continue;
    const ownDifferences = compareValues(oldValue, newValue, [name]).filter(
      (difference) => !isEquivalent(name, difference),
    );
    pushAll(
      variableDifferences,
      ownDifferences.map((difference) => ({
        ...difference,
        oldKeys: difference.keys,
        variable: name,
        isFromOneLayer: false,
      })),
    );
  }
  return variableDifferences;
}

/**
 * Checks whether two values of a variable differ only because of the inventories' locations, or
 * because of a change that is reported elsewhere.
 */
type IsEquivalent = (name: string, difference: Difference) => boolean;

type Folders = Readonly<Record<'old' | 'new', string>>;

function equivalenceCheck(old: Side, current: Side): IsEquivalent {
  const folders: Folders = { old: old.folder, new: current.folder };
  const isSameButForNames = definitionComparer(old, current);
  return (name, difference) =>
    isSameKeyFile(name, difference, folders) || isSameButForNames(difference);
}

/** Key file paths are absolute, so they are compared relative to each inventory's folder. */
function isSameKeyFile(name: string, { old, new: current }: Difference, folders: Folders): boolean {
  return (
    name === 'ansible_ssh_private_key_file' &&
    old?.kind === 'string' &&
    current?.kind === 'string' &&
    samePath(folders, old.value, current.value)
  );
}

type CompareOne = (
  old: Variable | undefined,
  current: Variable | undefined,
  name: string,
) => VariableDifferences;

const noDifferences: VariableDifferences = [];

/**
 * Returns a function that compares two variables with the same name, caching the results for shared
 * variables.
 */
function variableComparer(): CompareOne {
  const cache = new Map<Variable | undefined, Map<Variable | undefined, VariableDifferences>>();
  const compute: CompareOne = (old, current, name) => {
    const nodeDifferences = compareValues(old?.value, current?.value, [
      current?.name ?? old?.name ?? name,
    ]);
    const isFromOneLayer = old?.scope === 'layer' && current?.scope === 'layer';
    return nodeDifferences.length === 0
      ? noDifferences
      : nodeDifferences.map((difference) => ({
          ...difference,
          oldKeys: [old?.name ?? difference.keys[0] ?? name, ...difference.keys.slice(1)],
          variable: name,
          isFromOneLayer,
        }));
  };
  return (old, current, name) => {
    if (old?.value === current?.value) return noDifferences;
    if ((old?.id ?? 0) < 0 || (current?.id ?? 0) < 0) return compute(old, current, name);
    const row = memo(cache, old, () => new Map<Variable | undefined, VariableDifferences>());
    return memo(row, current, () => compute(old, current, name));
  };
}

/**
 * Compares a host's old and new variable lists, both sorted by name. Lists that hosts share are
 * compared once.
 */
function listComparer(
  old: Side,
  current: Side,
  compareOne: CompareOne,
): (pair: HostPair) => VariableDifferences {
  const { names, oldPositions, newPositions } = joinNames(
    old.resolved.names,
    current.resolved.names,
  );
  const compute = (
    before: readonly Variable[],
    after: readonly Variable[],
  ): VariableDifferences => {
    const variableDifferences: VariableDifference[] = [];
    const positionOf = (variable: Variable | undefined, positions: Int32Array): number =>
      variable === undefined ? names.length : (positions[variable.rank] ?? names.length);
    for (let oldIndex = 0, newIndex = 0; oldIndex < before.length || newIndex < after.length;) {
      const [oldVariable, newVariable] = [before[oldIndex], after[newIndex]];
      const [older, newer] = [
        positionOf(oldVariable, oldPositions),
        positionOf(newVariable, newPositions),
      ];
      const position = Math.min(older, newer);
      if (older === position) oldIndex++;
      if (newer === position) newIndex++;
      const result = compareOne(
        older === position ? oldVariable : undefined,
        newer === position ? newVariable : undefined,
        names[position] ?? '',
      );
      if (result.length > 0) pushAll(variableDifferences, result);
    }
    return variableDifferences.length === 0 ? noDifferences : variableDifferences;
  };
  const shared = memoizePairs(compute);
  const hasOwnList = ({ isAlone, host }: ResolvedHost): boolean =>
    isAlone || host.definition.vars !== undefined;
  return (pair) =>
    (hasOwnList(pair.old) || hasOwnList(pair.new) ? compute : shared)(
      pair.old.variables(),
      pair.new.variables(),
    );
}

/** Merges the names of both sides into one sorted list, and maps each side's indexes into it. */
function joinNames(
  old: readonly string[],
  current: readonly string[],
): {
  readonly names: readonly string[];
  readonly oldPositions: Int32Array;
  readonly newPositions: Int32Array;
} {
  const names = [...new Set([...old, ...current])].sort(byCodePoint);
  const positions = new Map(names.map((name, index) => [name, index]));
  const positionsOf = (side: readonly string[]): Int32Array =>
    Int32Array.from(side, (name) => positions.get(name) ?? 0);
  return { names, oldPositions: positionsOf(old), newPositions: positionsOf(current) };
}
