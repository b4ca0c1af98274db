/**
 * Compares the variables of the hosts that both sides have, path by path. Hosts with the same difference and the same
 * cause are reported in one change, such as "`nginx.port` 80 → 8080 on web1 and web2, edited in the tag `web`".
 *
 * `host-differences.ts` finds the differences of each host, with the same objects for hosts that share their values.
 * This file finds their causes, and joins them. A *layer* is a map from which a host merges its variables, such as the
 * `vars` of a tag or a file in `group_vars`.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { safeName } from '../../inventory/model/safe-name.js';
import { pathText } from '../../base/text/path-text.js';
import type { MapNode } from '../../formats/yaml/node.js';
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import { listTagEntries } from '../../inventory/model/tag-entries.js';
import { memoizePairs, type SharedChange } from './host-sets.js';
import type { HostPair } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import { actionOf, type Cause, type Change, type Side } from '../model/model.js';
import { nameOfDifference, type Difference } from '../../inventory/resolve/node-differences.js';
import { originFinder, type Origin } from './origins.js';
import { jsonOfNode, nodeValue, keyOfPosition } from './compared-values.js';
import type { Both } from '../model/both.js';
import { createHostComparer, type VariableDifference } from './host-differences.js';

/** All changes to the variables of hosts that exist on both sides, and the values behind them. */
export function compareVariables(
  sides: Both<Side>,
  pairs: readonly HostPair[],
  renames: TagRenames,
): { readonly changes: readonly Change[]; readonly differences: readonly Difference[] } {
  const compareHost = createHostComparer(sides, renames);
  // The *origin* of a difference has its cause, and the position of the value on each side.
  const originOf = createSharedOriginFinder(sides, renames);
  const changes = new Map<string, SharedChange>();
  // The key of a change is slow to compute, so the change is first looked up by its two objects.
  const byObjects = new Map<VariableDifference, Map<Origin, SharedChange>>();
  for (const pair of pairs)
    for (const difference of compareHost(pair)) {
      const origin = originOf(pair, difference);
      const byOrigin = memo(byObjects, difference, () => new Map<Origin, SharedChange>());
      const change = memo(byOrigin, origin, () =>
        memo(changes, keyOfChange(difference, origin), () => toChange(difference, origin)),
      );
      change.hosts.push(pair.new.host.name);
    }
  return {
    changes: [...changes.values()],
    // A difference with `reorders` only has the keys of a map in another order.
    differences: [...byObjects.keys()].filter(({ reorders }) => reorders === undefined),
  };
}

function toChange(difference: VariableDifference, origin: Origin): SharedChange {
  const { keys, oldKeys, old, new: current, reorders } = difference;
  const name = nameOfDifference(difference);
  const oldName = nameOfDifference({ ...difference, keys: oldKeys });
  return {
    subject: 'variable',
    action: reorders === undefined ? actionOf(old, current) : 'moved',
    reorders,
    name,
    keys,
    old: old && {
      name: oldName === name ? undefined : oldName,
      value: nodeValue(old, current, oldKeys),
      span: origin.old,
    },
    new: current && { value: nodeValue(current, old, keys), span: origin.new },
    hosts: [],
    cause: origin.cause,
    isSameLayer: origin.isSameLayer,
  };
}

/** A key that is equal for differences that look the same, so that they become one change. */
function keyOfChange({ keys, old, new: current }: Difference, origin: Origin): string {
  const values = [old, current].map((node) => node && `${node.kind} ${jsonOfNode(node)}`);
  return [pathText(keys), ...values, keyOfOrigin(origin)].join('\n');
}

function keyOfOrigin({ cause, old, new: current }: Origin): string {
  return [causeKey(cause), keyOfPosition(old), keyOfPosition(current)].join('\n');
}

export function causeKey(cause: Cause | undefined): string {
  return cause ? [cause.kind, cause.reason, cause.name, cause.over, cause.plays].join(' ') : '';
}

/**
 * Returns a function that finds the origin of a difference, and gives the same object for equal origins. The search is
 * slow, so hosts share its result as widely as is safe:
 * - A host that may set the variable itself is searched alone.
 * - Otherwise, the hosts with the same tags share the result (`originsForTags`).
 * - If one and the same layer sets the value for all hosts with this difference, they all share it (`originsForAll`).
 */
function createSharedOriginFinder(
  sides: Both<Side>,
  renames: TagRenames,
): (pair: HostPair, difference: VariableDifference) => Origin {
  const findOrigin = originFinder(sides, renames);
  const originsByKey = new Map<string, Origin>();
  const search = (pair: HostPair, { oldKeys, keys }: VariableDifference): Origin => {
    const origin = findOrigin(pair, oldKeys, keys);
    return memo(originsByKey, keyOfOrigin(origin), () => origin);
  };
  const originsForTags = memoizePairs(() => new Map<VariableDifference, Origin>());
  const originsForAll = new Map<VariableDifference, Origin>();
  const hasAliases = hasSharedVars(sides.old) || hasSharedVars(sides.new);
  return (pair, difference) => {
    const cached = originsForAll.get(difference);
    if (cached !== undefined) return cached;
    const { variable, isFromOneLayer } = difference;
    if (setsItself(pair.old, variable) || setsItself(pair.new, variable))
      return search(pair, difference);
    const origin = memo(originsForTags(pair.old.tags, pair.new.tags), difference, () =>
      search(pair, difference),
    );
    if (isFromOneLayer && origin.isSameLayer && !hasAliases) originsForAll.set(difference, origin);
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

/**
 * Whether a host may get the variable in another way than through its tags: from its `vars`, its transport, an
 * expression or a file.
 */
function setsItself({ host, composed, files }: ResolvedHost, variable: string): boolean {
  const { vars, transport } = host.definition;
  return (
    (vars !== undefined && safeNamesOf(vars).has(variable)) ||
    // The transport says how Ansible connects. `implied` has the connection variables that are not written there.
    ((transport ?? host.implied) !== undefined && variable.startsWith('ansible_')) ||
    composed.some(({ name }) => name === variable) ||
    (files !== undefined && namesFromFiles(files.names).has(variable))
  );
}

/** The names that a host gets from its variables files, as Ansible accepts them. */
const namesFromFiles = /* @__PURE__ */ oncePerObject(
  (names: ReadonlyMap<string, string>) => new Set(names.values()),
);

/** The names in a map, both as Ansible accepts them and as they are written, which `variable_names: verbatim` keeps. */
const safeNamesOf = /* @__PURE__ */ oncePerObject(
  (vars: MapNode) => new Set(vars.entries.flatMap(({ key }) => [key, safeName(key)])),
);
