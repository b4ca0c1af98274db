/** Finds the calls and files that differ because hosts come, go or change their groups. */
import type { Call } from '../../../ansible/analysis/catalog/model.js';
import { playHosts } from '../../../ansible/analysis/catalog/words.js';
import type { FileWrite } from '../../../ansible/analysis/host-files/model.js';
import { keyOfValue } from '../../../ansible/playbooks/nodes.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { Both } from '../both.js';
import { commonOf, noCauses, type Origins } from './causes.js';
import type { CatalogDiff, Difference } from './differences.js';

/** A call, or the `span` of a file that it writes. */
type Part = Call | FileWrite['span'];

/**
 * Gives a key for the task of a pair, which is the same on both sides. It is empty unless hosts make the pair differ,
 * and no edit of the task.
 */
export type FindTask = (pair: Both<Part | undefined>) => string;

export function findTasksOfMovedHosts(
  { differences, dormant, isEdited }: CatalogDiff,
  origins: Origins,
): FindTask {
  if (origins.select(({ kind }) => kind === 'group') === noCauses) return () => '';
  const ofHosts = origins.select(({ kind }) => kind === 'host' || kind === 'group');
  const ofTexts = origins.select(
    ({ kind, name }) => ['task', 'file', 'near file'].includes(kind) && name !== playHosts,
  );
  const tasks = new Map<Part | undefined, string>();
  const keyOf = oncePerObject(keyOfValue);
  const isOfHosts = ({ calls, causes }: Difference): boolean => {
    if (commonOf(causes, ofHosts) === noCauses) return false;
    if (calls.old && calls.new) return commonOf(causes, ofTexts) === noCauses;
    // Each task of a play that gains its first host has a text as its cause, edited or not.
    return (['old', 'new'] as const).every((key) => !calls[key] || !isEdited(calls[key].step, key));
  };
  for (const difference of [...differences, ...dormant]) {
    const { old = [], new: current = [] } = difference.calls;
    for (const call of [old, current].flat())
      for (const part of [call, ...call.files.map(({ span }) => span)])
        // Hosts share these objects, so another host may have had another cause.
        if (tasks.get(part) !== '')
          tasks.set(part, isOfHosts(difference) ? keyOf(call.step.node) : '');
  }
  return ({ old, new: current }) => tasks.get(current ?? old) ?? '';
}
