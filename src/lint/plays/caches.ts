/** Wraps a costly function, so that the rules compute each of its results only once. */
import { memo } from '../../base/data/memo.js';

/**
 * Keeps the result for each run of the rules. A rule gets `files` and `hosts` as its inputs, and the `files` identify
 * the run, since they always come with the same `hosts`.
 */
export function oncePerRun<Files extends object, Hosts, Value>(
  compute: (files: Files, hosts: Hosts) => Value,
): (files: Files, hosts: Hosts) => Value {
  const cache = new WeakMap<Files, Value>();
  return (files, hosts) => memo(cache, files, () => compute(files, hosts));
}
