/**
 * Adds to each change its *derived* values: the other variables that it changes through their templates. If `domain`
 * changes, so does `url: "http://{{ domain }}/"`. An inventory without templates does not even load the evaluator.
 */
import type { Change } from '../model/model.js';
import { withDerivedValues, type DerivedRequest } from './find-derived.js';
import { findReaders } from './reach.js';

export function addDerivedValues(
  changes: readonly Change[],
  request: Omit<DerivedRequest, 'readers'>,
): readonly Change[] {
  if (changes.length === 0) return changes;
  const readers = findReaders(request.new.resolved);
  return readers.size === 0 ? changes : withDerivedValues(changes, { ...request, readers });
}
