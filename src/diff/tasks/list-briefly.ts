/** The short views of a comparison, which only name tasks and their hosts: for `--files`, and for `diff` without a flag. */
import { otherHost } from '../../analysis/questions/plays/steps.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { formatLocation } from '../../base/source/position.js';
import type { Both } from '../both.js';
import type { TaskChange } from '../file-changes.js';
import type { ShowPath } from '../publish/rendered-secrets.js';
import { type PlaySide, readInventory, inHostOrder } from '../plays/play-side.js';
import { nameOfCall } from './describe-calls.js';
import { type Difference, listWrites, type CatalogDiff, limitReasons } from './differences.js';

/**
 * Lists the tasks that change on a host because it reads another host that has changed. Tasks that only print or check
 * count too. An example is `loop: "{{ groups['edges'] }}"` after a host has joined `edges`.
 */
export function listReaders(
  sides: Both<PlaySide>,
  differences: readonly Difference[],
  showPath: ShowPath,
): readonly TaskChange[] {
  const ofTasks = differences.filter((difference) => isOnBoth(sides, difference)).filter(isOfTask);
  return listBriefly(sides, ofTasks, showPath);
}

/** The tasks that write no file of their own. An added or removed host has none. */
export function listOtherTasks(
  sides: Both<PlaySide>,
  differences: readonly Difference[],
  showPath: ShowPath,
): readonly TaskChange[] {
  const isOther = (one: Difference): boolean =>
    listWrites(one).length === 0 || one.host === otherHost;
  const others = differences
    .filter((difference) => isOnBoth(sides, difference))
    .filter(changesHost)
    .filter(isOther);
  return listBriefly(sides, others, showPath);
}

/** One entry for the hosts that each limit has left out, so that a short list does not pass for a whole one. */
export function listLeftOut(
  sides: Both<PlaySide>,
  { leftOut }: CatalogDiff,
): readonly TaskChange[] {
  return Array.from(leftOut, ([limit, { step, hosts }]) => ({
    name: limitReasons[limit],
    span: step.node,
    hosts: inHostOrder(
      sides.new,
      [...hosts].filter((host) => host !== otherHost),
    ),
  }));
}

function isOnBoth(sides: Both<PlaySide>, { host }: Difference): boolean {
  return readInventory(sides.old).hosts.has(host) === readInventory(sides.new).hosts.has(host);
}

function moduleOf({ calls }: Difference): string {
  return (calls.new ?? calls.old)?.module ?? '';
}

/** False for the calls that Ansible or a service makes around the tasks. */
function isOfTask(difference: Difference): boolean {
  return (
    difference.standIn === undefined &&
    !/^(?:play|meta|validate_argument_spec|binary|process)$/.test(moduleOf(difference))
  );
}

function changesHost(difference: Difference): boolean {
  return (
    isOfTask(difference) && !/^(?:debug|assert|fail|group_by|add_host)$/.test(moduleOf(difference))
  );
}

/** Each task with its hosts. One that writes a file goes by its destination, and comes first. */
function listBriefly(
  sides: Both<PlaySide>,
  differences: readonly Difference[],
  showPath: ShowPath,
): readonly TaskChange[] {
  const all = differences.flatMap(({ host, calls: { old, new: call = old } }) =>
    call ? { host: host === otherHost ? 'localhost' : host, call } : [],
  );
  const byTask = groupedBy(
    all.toSorted((a, b) => Number(a.call.files.length === 0) - Number(b.call.files.length === 0)),
    ({ call }) => `${formatLocation(call.span)} ${nameOfCall(call) ?? ''}`,
  );
  return Array.from(byTask.values(), (own) => {
    const [{ call }] = own;
    const [write] = call.files;
    return {
      name: call.gap?.message ?? (write ? showPath(write) : nameOfCall(call)),
      span: call.span,
      hosts: inHostOrder(
        sides.new,
        own.map(({ host }) => host),
      ),
    };
  });
}
