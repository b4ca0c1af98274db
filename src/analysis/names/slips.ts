/**
 * Decides which of two near names, such as `max_client` and `max_clients`, is the slip of the fingers, so that no
 * suggestion offers the misspelled one.
 */
import { findReads } from './reads.js';
import type { NameScope } from './scope.js';
import { listDefinitions } from './setters.js';

interface NameUsage {
  /** How many places read or set the name. */
  readonly places: number;
  /** A name that is both set and read works, so it is no slip. */
  readonly works: boolean;
}

function countUsage(scope: NameScope, name: string): NameUsage {
  const reads = findReads(scope.project, name, scope.sources).length;
  const definitions = listDefinitions(scope, name).length;
  return { places: reads + definitions, works: reads > 0 && definitions > 0 };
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
  const surplus = usage.places - countUsage(scope, read).places;
  if (usage.works || surplus > 0) return 'read';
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
    usage.places > 0 &&
    !usage.works &&
    countUsage(scopes.old, name).places === 0 &&
    countUsage(scopes.old, other).places > 0
  );
}
