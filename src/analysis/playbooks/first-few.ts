/** Shows the first few items of a long list, and says how many are left out. */

/** Such as "a, b and 3 more". Unlike with `nameSome`, a list that fits has only commas: "a, b". */
export function joinFirst(texts: readonly string[], count: number): string {
  return texts.slice(0, count).join(', ') + andMore(texts.length - count);
}

/** Such as " and 3 more". Empty unless `rest` is positive. */
export function andMore(rest: number): string {
  return rest > 0 ? ` and ${rest} more` : '';
}

/** The first `count` lines. If there are more, a last line from `describeRest` stands for them. */
export function limitLines(
  lines: readonly string[],
  count: number,
  describeRest: (rest: number) => string,
): readonly string[] {
  return lines.length > count
    ? [...lines.slice(0, count), describeRest(lines.length - count)]
    : lines;
}
