/** The rows and the JSON of `explain` for a field of a transport that another layer has dropped. */
import type { DroppedValue } from '../../ansible/layers/dropped-values.js';
import { shorten } from '../../base/text/shorten.js';
import type { DroppedJson } from './explain-json.js';
import { dataOf, nodeText, originText, rowText, nodeJson } from './explain-text.js';

export function droppedLines(dropped: readonly DroppedValue[] = []): readonly string[] {
  return dropped.flatMap(({ value, origin, cause, dropper }) => [
    rowText('dropped', shorten(nodeText(value, true), 120), originText([origin])),
    rowText('', `by ${cause}`, originText([dropper])),
  ]);
}

export function droppedData(dropped: readonly DroppedValue[]): {
  readonly dropped?: readonly DroppedJson[];
} {
  const data = dropped.map(({ value, origin, dropper }) => ({
    ...dataOf(origin),
    value: nodeJson(value),
    remover: dataOf(dropper),
  }));
  return data.length === 0 ? {} : { dropped: data };
}
