/** Finds the calls and files that only one side has because hosts come, go or change their groups. */
import type { Call } from '../../../ansible/analysis/catalog/model.js';
import type { FileWrite } from '../../../ansible/analysis/host-files/model.js';
import { keyOfValue } from '../../../ansible/playbooks/nodes.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { mapBoth, otherOf, type Both } from '../both.js';
import { readInventory, type PlaySide } from '../plays/play-side.js';
import type { CatalogDiff } from './differences.js';

/**
 * Maps each such call, and the `span` of each file that it writes, to a key for its task, which is the same on both sides.
 * The calls of edited tasks are left out.
 */
export function findTasksOfMovedHosts(
  sides: Both<PlaySide>,
  { differences, dormant, isEdited }: CatalogDiff,
): ReadonlyMap<Call | FileWrite['span'], string> {
  const moved = findMovedHosts(sides);
  const tasks = new Map<Call | FileWrite['span'], string>();
  const keyOf = oncePerObject(keyOfValue);
  for (const { host, calls, fellow } of moved.size === 0 ? [] : [...differences, ...dormant]) {
    const key = calls.new ? 'new' : 'old';
    const call = calls[key];
    if (call === undefined || calls[otherOf(key)] || isEdited(call.step, key)) continue;
    // A loop over a group gains or loses an item on a host that stays.
    if (!moved.has(host) && fellow === undefined) continue;
    for (const part of [call, ...call.files.map(({ span }) => span)])
      tasks.set(part, keyOf(call.step.node));
  }
  return tasks;
}

/** The hosts that a group has on only one side. Each host is in `all`. */
function findMovedHosts(sides: Both<PlaySide>): ReadonlySet<string> {
  const { old, new: current } = mapBoth(sides, readInventory);
  const moved = new Set<string>();
  for (const group of new Set([...old.groups.keys(), ...current.groups.keys()])) {
    const former = new Set(old.membersOf(group));
    for (const host of current.membersOf(group)) if (!former.delete(host)) moved.add(host);
    for (const host of former) moved.add(host);
  }
  return moved;
}
