/**
 * Numbers the distinct lists of hosts, so that a long list which many changes share is compared and written only
 * once.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';

/** Returns a function that gives equal lists the same number, counting from 0. */
export function hostSets(): (hosts: readonly string[]) => number {
  const byText = new Map<string, number>();
  return oncePerObject((hosts: readonly string[]) =>
    memo(byText, hosts.join(' '), () => byText.size),
  );
}
