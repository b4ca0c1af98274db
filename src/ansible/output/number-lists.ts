/** Many short lists of small integers in one array, without an object for each. */
export class NumberLists {
  private items = new Int32Array(4096);
  private readonly ends: number[] = [];

  get length(): number {
    return this.ends.length;
  }

  push(list: readonly number[]): void {
    const start = this.ends.at(-1) ?? 0;
    const end = start + list.length;
    if (end > this.items.length) {
      const larger = new Int32Array(Math.max(end, 2 * this.items.length));
      larger.set(this.items);
      this.items = larger;
    }
    // Most lists are so short that a loop is faster than `set`.
    let position = start;
    for (const item of list) this.items[position++] = item;
    this.ends.push(end);
  }

  /** The list at this index; empty if there is none. */
  at(index: number): Int32Array {
    return this.items.subarray(this.ends[index - 1] ?? 0, this.ends[index] ?? 0);
  }
}
