/** Drops the orders that decide nothing. */
import { memo } from '../../base/data/memo.js';
import { minOf } from '../../base/data/arrays.js';

interface OrderedTag {
  readonly name: string;
  readonly order: number;
  readonly includes: readonly string[];
  readonly vars: readonly { readonly name: string }[];
}

/**
 * Tags compete if one includes the other, or if they set the same variable. In each set of tags that
 * compete directly or indirectly, the lowest order becomes the default, 0.
 */
export function dropUnneededOrders<Tag extends OrderedTag>(tags: readonly Tag[]): readonly Tag[] {
  const listTopics = ({ name, includes, vars }: Tag): readonly string[] => [
    ...[name, ...includes].map((tag) => `tag ${tag}`),
    ...vars.map((variable) => `variable ${variable.name}`),
  ];
  const byTopic = new Map<string, Tag[]>();
  for (const tag of tags)
    for (const topic of listTopics(tag)) memo(byTopic, topic, () => []).push(tag);
  const lowest = new Map<Tag, number>();
  for (const start of tags) {
    if (lowest.has(start)) continue;
    const rivals = new Set([start]);
    for (const tag of rivals)
      for (const topic of listTopics(tag)) {
        for (const rival of byTopic.get(topic) ?? []) rivals.add(rival);
        byTopic.delete(topic);
      }
    const order = minOf([...rivals].map((rival) => rival.order));
    for (const rival of rivals) lowest.set(rival, order);
  }
  return tags.map((tag) => (tag.order === lowest.get(tag) ? { ...tag, order: 0 } : tag));
}
