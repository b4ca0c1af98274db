/**
 * Finds the paths at which the variables of one host differ between the sides, such as `nginx.port` from 80 to 8080.
 *
 * A host merges its variables from *layers*: maps such as the `vars` of a tag or a file in `group_vars`. An inventory
 * may have very many hosts, but they share the merged values, so each pair of objects is compared only once. The nodes
 * of an unchanged file are the same objects on both sides, and are skipped.
 */
import { pushAll } from '../../base/data/arrays.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { safeName } from '../../inventory/model/safe-name.js';
import type { Node } from '../../formats/yaml/node.js';
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import { derivedSocketValue } from '../../inventory/resolve/control-path.js';
import { ownValues } from '../../inventory/resolve/received-values.js';
import type { Variable } from '../../inventory/resolve/variables.js';
import { memoizePairs } from './host-sets.js';
import type { HostPair } from './match-hosts.js';
import type { TagRenames } from './match-tags.js';
import type { Side } from '../model/model.js';
import type { Difference } from '../../inventory/resolve/node-differences.js';
import { compareValues } from './key-order.js';
import { definitionComparer } from './same-definition.js';
import { samePath } from './same-path.js';
import { sameLayers } from './same-layers.js';
import { sameTransport } from './same-transport.js';
import { mapBoth, sideKeys, type Both } from '../model/both.js';
import { pairByName } from './pair-lists.js';
import { unite } from '../model/lists.js';

/** A difference within one variable. */
export interface VariableDifference extends Difference {
  /** The path on the old side, which may spell the variable differently. */
  readonly oldKeys: readonly string[];
  /** The name of the variable as Ansible accepts it, such as `a_b` for `a-b`. */
  readonly variable: string;
  /**
   * True if, on each side, all hosts with this difference get the variable from the same single
   * layer.
   */
  readonly isFromOneLayer: boolean;
}

type VariableDifferences = readonly VariableDifference[];

/**
 * Returns a function that compares the variables of one host. Most are merged from its layers. The host's *own* values
 * take precedence over the merged ones: the connection variables of its transport, and the results of expressions.
 */
export function createHostComparer(
  sides: Both<Side>,
  renames: TagRenames,
): (pair: HostPair) => VariableDifferences {
  const compareMerged = createListComparer(sides);
  const hasSameLayers = sameLayers(sides, renames);
  const compareOwn = createOwnValueComparer(sides);
  return (pair) => {
    const merged = hasSameLayers(pair) ? noDifferences : compareMerged(pair);
    // `composed` has the variables that expressions compute. They are always compared.
    const hasSameOwnValues =
      sameTransport(pair) && pair.old.composed.length + pair.new.composed.length === 0;
    if (hasSameOwnValues && merged.length === 0) return merged;
    const values = mapBoth(pair, (host) => ownValues(host));
    // A merged variable does not count if an own value overrides it on either side.
    const ofLayers = merged.filter(
      ({ variable }) => !values.old.has(variable) && !values.new.has(variable),
    );
    if (hasSameOwnValues) return ofLayers;
    return [
      ...ofLayers,
      ...pairByName(values).flatMap(([name, nodes]) => compareOwn(pair, name, nodes)),
    ];
  };
}

/** Returns a function that compares one own value of a host. A side without it uses the merged value. */
function createOwnValueComparer(
  sides: Both<Side>,
): (pair: HostPair, name: string, nodes: Both<Node | undefined>) => VariableDifferences {
  const differsOnlyInGeneratedNames = definitionComparer(sides);
  return (pair, name, nodes) => {
    const values = mapBoth(
      nodes,
      (node, side) =>
        node ?? pair[side].variables().find((variable) => safeName(variable.name) === name)?.value,
    );
    // This tool generates the path of the ssh socket for a host behind a jump host. It follows the name and the route
    // of the host, whose changes are reported themselves.
    if (sideKeys.every((side) => values[side] === derivedSocketValue(pair[side].host, name)))
      return noDifferences;
    // The path of a key file is absolute, so it differs between two copies of a project.
    const isSameKeyFile = ({ old, new: current }: Difference): boolean =>
      name === 'ansible_ssh_private_key_file' &&
      old?.kind === 'string' &&
      current?.kind === 'string' &&
      samePath(sides, old.value, current.value);
    return compareValues(values.old, values.new, [name])
      .filter(
        (difference) => !isSameKeyFile(difference) && !differsOnlyInGeneratedNames(difference),
      )
      .map((difference) => ({
        ...difference,
        oldKeys: difference.keys,
        variable: name,
        isFromOneLayer: false,
      }));
  };
}

type CompareVariable = (
  old: Variable | undefined,
  current: Variable | undefined,
  name: string,
) => VariableDifferences;

const noDifferences: VariableDifferences = [];

/**
 * Returns a function that compares two variables with the same name, caching the results for shared
 * variables.
 */
function createVariableComparer(): CompareVariable {
  const cache = new Map<Variable | undefined, Map<Variable | undefined, VariableDifferences>>();
  const compute: CompareVariable = (old, current, name) => {
    const newName = current?.name ?? old?.name ?? name;
    return compareValues(old?.value, current?.value, [newName]).map((difference) => ({
      ...difference,
      oldKeys: [old?.name ?? newName, ...difference.keys.slice(1)],
      variable: name,
      // The scope `layer` means that all hosts with that layer share this very object.
      isFromOneLayer: old?.scope === 'layer' && current?.scope === 'layer',
    }));
  };
  return (old, current, name) => {
    if (old?.value === current?.value) return noDifferences;
    // A variable with a negative `id` is not shared beyond one set of tags, so its result is not worth keeping.
    if ((old?.id ?? 0) < 0 || (current?.id ?? 0) < 0) return compute(old, current, name);
    // The two variables are enough as the key, since `name` is the name of both.
    const byNewVariable = memo(
      cache,
      old,
      () => new Map<Variable | undefined, VariableDifferences>(),
    );
    return memo(byNewVariable, current, () => compute(old, current, name));
  };
}

/**
 * Returns a function that compares the merged variables of a host. Both lists are sorted by name, so it walks them side
 * by side. Lists that hosts share are compared once.
 */
function createListComparer(sides: Both<Side>): (pair: HostPair) => VariableDifferences {
  const compareVariable = createVariableComparer();
  // The walk compares numbers, which is faster than comparing names. The `rank` of a variable is its index in the names
  // of its side. `positions` turns that into an index in `names`, which has those of both sides.
  const names = unite([sides.old, sides.new], ({ resolved }) => resolved.names).sort(byCodePoint);
  const indexes = new Map(names.map((name, index) => [name, index]));
  const positions = mapBoth(sides, ({ resolved }) =>
    Int32Array.from(resolved.names, (name) => indexes.get(name) ?? 0),
  );
  // A list that has ended gives a position behind all others.
  const positionOf = (variable: Variable | undefined, ofSide: Int32Array): number =>
    variable === undefined ? names.length : (ofSide[variable.rank] ?? names.length);
  const compute = (
    before: readonly Variable[],
    after: readonly Variable[],
  ): VariableDifferences => {
    const variableDifferences: VariableDifference[] = [];
    for (let oldIndex = 0, newIndex = 0; oldIndex < before.length || newIndex < after.length;) {
      const oldPosition = positionOf(before[oldIndex], positions.old);
      const newPosition = positionOf(after[newIndex], positions.new);
      const position = Math.min(oldPosition, newPosition);
      const oldVariable = oldPosition === position ? before[oldIndex++] : undefined;
      const newVariable = newPosition === position ? after[newIndex++] : undefined;
      const result = compareVariable(oldVariable, newVariable, names[position] ?? '');
      if (result.length > 0) pushAll(variableDifferences, result);
    }
    return variableDifferences.length === 0 ? noDifferences : variableDifferences;
  };
  const computeOnce = memoizePairs(compute);
  // A host `isAlone` if no other has its tags, or if it has `host_vars`. Its list is then not worth caching.
  const hasOwnList = ({ isAlone, host }: ResolvedHost): boolean =>
    isAlone || host.definition.vars !== undefined;
  return (pair) =>
    (hasOwnList(pair.old) || hasOwnList(pair.new) ? compute : computeOnce)(
      pair.old.variables(),
      pair.new.variables(),
    );
}
