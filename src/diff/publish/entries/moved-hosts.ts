/** Finds the calls and files that differ because hosts come, go or change their groups. */
import type { Call } from '../../../analysis/questions/catalog/model.js';
import { playHosts } from '../../../analysis/questions/catalog/words.js';
import type { FileWrite } from '../../../analysis/questions/host-files/model.js';
import { keyOfValue } from '../../../analysis/playbooks/nodes.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { Both } from '../../model/both.js';
import { commonOf, noCauses, type Origins } from '../../tasks/reach/causes.js';
import type { CatalogDiff, Difference } from '../../tasks/differences.js';

/** A call, or the `span` of a file that it writes. */
type Part = Call | FileWrite['span'];

/**
 * Gives the key of the task behind a pair of calls or files. The key is the same on both sides. It is empty unless the
 * pair differs because of the hosts, and not because the task was edited.
 */
export type FindTask = (pair: Both<Part | undefined>) => string;

export function findTasksOfMovedHosts(
  { differences, dormant, isEdited }: CatalogDiff,
  origins: Origins,
): FindTask {
  if (origins.select(({ kind }) => kind === 'group') === noCauses) return () => '';
  const hostCauses = origins.select(({ kind }) => kind === 'host' || kind === 'group');
  const textCauses = origins.select(
    ({ kind, name }) =>
      ['task', 'file', 'near file', 'far file'].includes(kind) && name !== playHosts,
  );
  const tasks = new Map<Part | undefined, string>();
  const keyOf = oncePerObject(keyOfValue);
  const isCausedByHosts = ({ calls, causes }: Difference): boolean => {
    if (commonOf(causes, hostCauses) === noCauses) return false;
    if (calls.old && calls.new) return commonOf(causes, textCauses) === noCauses;
    // If a play gains its first host, all its tasks have a text among their causes, so the causes do not tell which of
    // them are edited.
    return (['old', 'new'] as const).every((key) => !calls[key] || !isEdited(calls[key].step, key));
  };
  for (const difference of [...differences, ...dormant]) {
    const { old = [], new: current = [] } = difference.calls;
    for (const call of [old, current].flat())
      for (const part of [call, ...call.files.map(({ span }) => span)])
        // Hosts share calls and spans. An empty key stays, since it means that another host had another cause.
        if (tasks.get(part) !== '')
          tasks.set(part, isCausedByHosts(difference) ? keyOf(call.step.node) : '');
  }
  return ({ old, new: current }) => tasks.get(current ?? old) ?? '';
}
