/** The printed variables of all hosts, in a form in which equal values are cheap to find. */
import { memo } from '../../base/data/memo.js';
import { NumberLists } from './number-lists.js';

/** Stands for a missing index. */
export const none = -1;

/**
 * The hosts in file order, each with its entries (`"name": value`, as printed) sorted by name.
 * Entries are stored as numbers, and equal entries share a number.
 */
export class HostEntries {
  readonly names: string[] = [];
  readonly texts: string[] = [];
  /** For each host, the entries that are not in its shared list. */
  readonly lists = new NumberLists();
  /**
   * Lists of entries that several hosts share. `sharedOf` has each host's list index, or `none`.
   */
  readonly sharedLists = new NumberLists();
  readonly sharedOf: number[] = [];
  private readonly numbers = new Map<string, number>();

  readonly numberOf = (text: string): number =>
    memo(this.numbers, text, () => this.texts.push(text) - 1);

  /** Adds a shared list and returns its index. */
  addShared(entries: readonly number[]): number {
    this.sharedLists.push(entries);
    return this.sharedLists.length - 1;
  }

  /** Adds a host. `entries` must not overlap with the shared list. */
  add(name: string, entries: readonly number[], shared = none): void {
    this.names.push(name);
    this.lists.push(entries);
    this.sharedOf.push(shared);
  }
}

/** Returns the variable name of an entry. Names never contain characters that JSON escapes. */
export function variableOf(entry: string): string {
  return entry.slice(1, entry.indexOf('"', 1));
}

/** Formats an entry as `--compact` does. This is safe because JSON strings have no raw newlines. */
export function onOneLine(entry: string): string {
  return entry.replace(/,\n */g, ', ').replace(/\n */g, '');
}
