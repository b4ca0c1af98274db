/** Decides which of two near names is the slip, so that no suggestion offers the misspelled one. */
import { findReads } from './reads.js';
import type { NameScope } from './scope.js';
import { listDefinitions } from './setters.js';

interface Usage {
  readonly reads: number;
  readonly definitions: number;
}

function countUsage(scope: NameScope, name: string): Usage {
  return {
    reads: findReads(scope.project, name, scope.sources).length,
    definitions: listDefinitions(scope, name).length,
  };
}

/** A name that is both set and read works, so it is no slip. */
function works({ reads, definitions }: Usage): boolean {
  return reads > 0 && definitions > 0;
}

function countPlaces({ reads, definitions }: Usage): number {
  return reads + definitions;
}

/**
 * Says which name is the slip: the one that is read, or the near one that is set. It is the one that fewer places have,
 * but never a set name that is also read.
 */
export function findRarerSlip(
  scope: NameScope,
  read: string,
  set: string,
): 'read' | 'set' | 'either' {
  const usage = countUsage(scope, set);
  const surplus = countPlaces(usage) - countPlaces(countUsage(scope, read));
  if (works(usage) || surplus > 0) return 'read';
  return surplus < 0 ? 'set' : 'either';
}

/** Whether `name` is a slip for `other`, because a change has introduced it, while `other` was there before. */
export function isIntroducedSlip(
  scopes: { readonly old: NameScope; readonly new: NameScope },
  name: string,
  other: string,
): boolean {
  const usage = countUsage(scopes.new, name);
  return (
    countPlaces(usage) > 0 &&
    !works(usage) &&
    countPlaces(countUsage(scopes.old, name)) === 0 &&
    countPlaces(countUsage(scopes.old, other)) > 0
  );
}
