/** Stores which rows of a list are open, by their keys. */
import { useState } from 'preact/hooks';

interface OpenRows<T> {
  readonly isOpen: (row: T) => boolean;
  readonly toggle: (row: T, isOpen: boolean) => void;
}

/** The rows in `start` are initially open. */
export function useOpenRows<T>(start: readonly T[]): OpenRows<T> {
  const [open, setOpen] = useState<ReadonlySet<T>>(new Set(start));
  return {
    isOpen: (row) => open.has(row),
    toggle: (row, isOpen) => {
      setOpen((before) => toggled(before, row, isOpen));
    },
  };
}

/** A copy of the set with an item added or removed; the same set if nothing changes. */
function toggled<T>(set: ReadonlySet<T>, row: T, isMember: boolean): ReadonlySet<T> {
  if (set.has(row) === isMember) return set;
  const updated = new Set(set);
  if (isMember) updated.add(row);
  else updated.delete(row);
  return updated;
}
