/**
 * Writes who belongs to a group: the `hosts` that its tag lists, and the `includes` of its children. A comment at the
 * first mention of a host is about the host, and goes to its entry. One at a later mention stays in the list.
 */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { isCommentedOut, type Comment, type Item } from '../../../formats/inventory-text/item.js';
import {
  hostsOf,
  patternOf,
  type SourceMention,
  type Outline,
  type OwnerOutline,
} from '../../../ansible/ask/outline/outline.js';
import type { Plan, PlannedTag } from '../plan.js';
import { collectionField, hasComments, wordField, type OutputField } from './field.js';
import { flowText, type ValueWriter } from './values.js';

/** Writes `hosts`, or nothing for a tag without hosts. Keeps the ranges of the sources. */
export function listedHostFields(
  { outline, comments }: ValueWriter,
  { name: tag, hosts }: PlannedTag,
): OutputField[] {
  const inGroup = ({ group }: SourceMention): boolean => group === tag;
  const ofHost = (name: string): OwnerOutline => outline.of({ kind: 'host', name });
  const positions = new Map(hosts.map((name, position) => [name, position]));
  const tried = new Set<Item>();
  const fields: OutputField[] = [];
  for (let start = 0; start < hosts.length;) {
    const host = hosts[start] ?? '';
    const line = ofHost(host).mentions.find(inGroup)?.item;
    const count =
      line === undefined || tried.has(line) ? 0 : countNext(hostsOf(line), positions, start);
    if (line !== undefined) tried.add(line);
    const members = hosts.slice(start, start + Math.max(count, 1));
    const items = members.flatMap((name) => listMemberships(ofHost(name)).filter(inGroup));
    const notes = comments.notesOf([...new Set(items.map(({ item }) => item))]);
    fields.push(wordField('-', flowText(line && count > 1 ? patternOf(line) : host), notes));
    start += members.length;
  }
  return fields.length === 0 ? [] : [collectionField('hosts:', fields)];
}

/**
 * How many members a range adds if it is written at `start`; 0 if that would change the members or their order.
 * It may repeat earlier members.
 */
function countNext(
  range: readonly string[],
  positions: ReadonlyMap<string, number>,
  start: number,
): number {
  let next = start;
  for (const name of range) {
    const position = positions.get(name) ?? Infinity;
    if (position > next) return 0;
    if (position === next) next++;
  }
  return next - start;
}

/** The lines that only add a host to one more group: neither its first one, nor one that sets variables. */
export function listMemberships({ mentions }: OwnerOutline): readonly SourceMention[] {
  return mentions
    .filter(({ role }) => role === 'member')
    .slice(1)
    .filter(
      ({ item, group }) => item.children.length === 0 && group !== 'all' && group !== 'ungrouped',
    );
}

/** Writes `includes`. Each parent gets the comments from the lines that list the tag as its child. */
export function includesFields(
  { comments }: ValueWriter,
  parents: readonly string[],
  mentions: readonly SourceMention[],
): OutputField[] {
  const mentionsByGroup = groupedBy(mentions, ({ group }) => group);
  const fields = parents.map((group) => {
    const items = mentionsByGroup.get(group)?.map(({ item }) => item) ?? [];
    return wordField('-', flowText(group), comments.notesOf(items));
  });
  const [first] = fields;
  if (first === undefined) return [];
  if (fields.length > 1 || !hasComments(first)) return [collectionField('includes:', fields)];
  const { above, beside, below } = first;
  return [wordField('includes:', `[${first.text.trim()}]`, { above, beside, below })];
}

/** Collects the commented-out children and trailing comments in each group's list of children. They stay with that group. */
export function formerChildren(
  { tags }: Plan,
  outline: Outline,
): ReadonlyMap<string, readonly Comment[]> {
  const mentions = tags
    .flatMap(({ name }) => outline.of({ kind: 'group', name }).mentions)
    .filter(({ role, item }) => role === 'member' && item.children.length === 0);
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
