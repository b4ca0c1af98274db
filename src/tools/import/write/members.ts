/**
 * In Ansible, a group lists its members; in this format, a member lists its tags. A comment about a
 * membership therefore moves to the member. Commented-out members stay with their group.
 */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { isCommentedOut, type Comment } from '../../../formats/inventory-text/item.js';
import type { SourceMention, Outline } from '../../../ansible/ask/outline/outline.js';
import type { Plan } from '../plan.js';
import { collectionField, hasComments, wordField, type OutputField } from './field.js';
import { flowText, type ValueWriter } from './values.js';

/**
 * Writes `tags` or `includes`. Each group gets the comments from the lines that list the member in
 * that group.
 */
export function membershipFields(
  { comments }: ValueWriter,
  label: string,
  groups: readonly string[],
  mentions: readonly SourceMention[],
): OutputField[] {
  const mentionsByGroup = groupedBy(mentions, ({ group }) => group);
  const fields = groups.map((group) => {
    const items = mentionsByGroup.get(group)?.map(({ item }) => item) ?? [];
    return wordField('-', flowText(group), comments.notesOf(items));
  });
  const [first] = fields;
  if (first === undefined) return [];
  if (fields.length > 1 || !hasComments(first)) return [collectionField(label, fields)];
  const { above, beside, below } = first;
  return [wordField(label, `[${first.text.trim()}]`, { above, beside, below })];
}

/**
 * Collects the commented-out members and trailing comments in each group's member list. Comments at
 * a host's first mention are skipped, because they move to the host's entry.
 */
export function formerMembers(
  { tags, hosts }: Plan,
  outline: Outline,
): ReadonlyMap<string, readonly Comment[]> {
  const mentions = [
    ...hosts.flatMap(({ name }) => outline.of({ kind: 'host', name }).mentions.slice(1)),
    ...tags.flatMap(({ name }) => outline.of({ kind: 'group', name }).mentions),
  ].filter(({ role, item }) => role === 'member' && item.children.length === 0);
  const commentsOf = ({ item }: SourceMention): readonly Comment[] => [
    ...item.above.slice(0, item.above.findLastIndex(isCommentedOut) + 1),
    ...item.below,
  ];
  return new Map(
    [...groupedBy(mentions, ({ group }) => group)].map(([group, members]) => [
      group,
      members.flatMap(commentsOf).sort((a, b) => a.offset - b.offset),
    ]),
  );
}
