/**
 * Builds the records that the comparison of two inventories returns. A `Change` says what differs, such as the key
 * `order` of the tag `web`. Its two *aspects* hold the value and its position on the old and on the new side.
 */
import type { Span } from '../../base/source/source.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import {
  actionOf,
  type Aspect,
  type Cause,
  type Change,
  type ComparedValue,
  type SideKey,
  type Subject,
} from '../model/model.js';
import { jsonValue, keyOfCompared, nodeValue } from './compared-values.js';
import type { Node } from '../../formats/yaml/node.js';
import { isOnBothSides, pairByName } from './pair-lists.js';

/** A change without hosts or a cause. It counts as added or removed if a side has no aspect. */
export function createChange(
  subject: Subject,
  name: string,
  keys: readonly string[],
  { old, new: current }: Partial<Both<Aspect | undefined>>,
): Change {
  const action = actionOf(old, current);
  return { subject, action, name, keys, old, new: current };
}

/** The change for a definition that exists on one side only. `spans` has its place there. */
export function addedOrRemoved(
  subject: Subject,
  name: string,
  spans: Partial<Both<Span | undefined>>,
): Change {
  const { old, new: current } = spans;
  return createChange(subject, name, [], {
    old: old && { span: old },
    new: current && { span: current },
  });
}

/** The change for hosts that are in a tag or group only on this `side`: they have joined or left it. */
export function createMembershipChange(
  subject: Subject,
  name: string,
  side: SideKey,
  span: Span | undefined,
): Change {
  return {
    ...createChange(subject, name, [], { [side]: { span } }),
    action: side === 'new' ? 'joined' : 'left',
  };
}

/**
 * Compares a setting whose values are no secrets, such as a number or a list of names. The result is empty if they are
 * equal. `locate` finds the position on one side, and is only called if they differ.
 */
export function compareLabels(
  { subject, name, keys }: Pick<Change, 'subject' | 'name' | 'keys'>,
  values: Both<ComparedValue>,
  locate: (side: SideKey) => Span | undefined,
): Change[] {
  if (keyOfCompared(values.old) === keyOfCompared(values.new)) return [];
  return [
    createChange(
      subject,
      name,
      keys,
      mapBoth(values, (value, side) => ({ value, span: locate(side) })),
    ),
  ];
}

/** The aspects for the old and the new value of a variable. `keys` are the path of that value. */
export function toAspects(
  values: Both<Node | undefined>,
  keys: readonly string[],
): Both<Aspect | undefined> {
  return mapBoth(
    values,
    (node, side) => node && { value: nodeValue(node, values[otherOf(side)], keys), span: node },
  );
}

/** What sets a value: a layer of variables, an expression or a reference to an upstream. */
interface ValueSetter {
  readonly kind: Cause['kind'] | 'tool';
  readonly name?: string | undefined;
  readonly order?: number | undefined;
}

/** Blames a change on what sets the value. A value that this program sets (`tool`) counts as that of the host. */
export function createCause({ kind, name, order }: ValueSetter, reason: Cause['reason']): Cause {
  return { kind: kind === 'tool' ? 'host' : kind, name, order, reason };
}

/** Lists the definitions that only one side has as added or removed, and compares the others. All are sorted by name. */
export function compareByName<Definition extends Span>(
  subject: Subject,
  definitions: Both<ReadonlyMap<string, Definition>>,
  compare: (name: string, pair: Both<Definition>) => Change | readonly Change[],
): Change[] {
  return pairByName(definitions).flatMap(([name, pair]) =>
    isOnBothSides(pair) ? compare(name, pair) : addedOrRemoved(subject, name, pair),
  );
}

/** Shows a flag or a list of names on both sides. Only the new side has a place. */
export function toLabelAspects(
  { old, new: current }: Both<boolean | readonly string[]>,
  span: Span | undefined,
): Both<Aspect> {
  return { old: { value: jsonValue(old) }, new: { value: jsonValue(current), span } };
}
