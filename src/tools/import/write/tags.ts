/** Writes a tag with the members and comments of its group. */
import { textToYaml } from '../../../inventory/model/yaml.js';
import { escapeControls } from '../../../base/text/terminal.js';
import type { Comment } from '../../../formats/inventory-text/item.js';
import type { SourceMention } from '../../../ansible/ask/outline/outline.js';
import type { Plan, PlannedTag } from '../plan.js';
import {
  collectionField,
  createField,
  hasComments,
  isOneLine,
  spaced,
  wordField,
  type OutputField,
} from './field.js';
import { includesFields, listedHostFields } from './members.js';
import { commentFields, varsFields, type ValueWriter } from './values.js';

export interface TagContext extends Pick<Plan, 'groupKey'> {
  /** Tag → the lines of its commented-out children. */
  readonly formerChildren: ReadonlyMap<string, readonly string[]>;
  /** Whether to add a comment that lists each group's source files. */
  readonly namesFiles: boolean;
}

/** Writes the entries of `tags`, separated by blank lines except between one-line tags. */
export function tagFields(
  writer: ValueWriter,
  tags: readonly PlannedTag[],
  context: TagContext,
): OutputField[] {
  const fields = tags.map((tag) => tagField(writer, tag, context));
  return fields.map((field, index) => {
    const previous = fields[index - 1] ?? field;
    const isCompact =
      isOneLine(previous, 2) &&
      isOneLine(field, 2) &&
      previous.below.length + field.above.length === 0;
    return isCompact ? field : spaced(field);
  });
}

/** Returns a comment that lists the source files of a group. */
export function fileComment(mentions: readonly SourceMention[]): string[] {
  const names = [...new Set(mentions.map(({ item }) => item.source.name))];
  const [first] = names;
  if (first === undefined) return [];
  const folder = first.slice(0, first.lastIndexOf('/') + 1);
  const sharesFolder =
    folder !== '' && names.length > 1 && names.every((name) => name.startsWith(folder));
  const list = sharesFolder
    ? `${folder}: ${names.map((name) => name.slice(folder.length)).join(', ')}`
    : names.join(', ');
  return [`# From ${escapeControls(list)}`];
}

function tagField(writer: ValueWriter, tag: PlannedTag, context: TagContext): OutputField {
  const { comments } = writer;
  const outline = writer.outline.of({ kind: 'group', name: tag.name });
  const { mentions, variables } = outline;
  const writeVars = (): OutputField[] => varsFields(writer, tag.vars, outline, context.groupKey);
  if (tag.name === 'ungrouped') return createField('ungrouped:', { children: writeVars() });
  const headings = mentions.filter(({ role }) =>
    ['definition', 'hosts', 'children'].includes(role),
  );
  const description = descriptionFields(
    writer,
    headings,
    mentions.filter(({ role }) => role === 'file'),
  );
  const isPriority = (name: string | undefined): boolean => name === 'ansible_group_priority';
  const priorities = tag.vars.some(({ name }) => isPriority(name))
    ? []
    : variables.filter(({ key }) => isPriority(key));
  const sections = headings.filter(({ role }) => role !== 'definition');
  const members = [
    ...(context.formerChildren.get(tag.name) ?? []),
    ...comments.take(sections.flatMap(({ item }) => item.below)),
  ];
  const notes = comments.notesOf(headings.map(({ item }) => item));
  // The comments of a priority go to `order`, unless the variables files are kept.
  const priority =
    tag.priority === undefined
      ? []
      : [wordField('priority:', String(tag.priority), comments.notesOf(priorities))];
  const order = wordField(
    'order:',
    String(tag.order),
    comments.notesOf(context.groupKey === 'vars' ? priorities : []),
  );
  const head = [
    ...description,
    ...(context.groupKey === 'vars' && (tag.order !== 0 || hasComments(order)) ? [order] : []),
    ...priority,
    ...includesFields(writer, tag.includes, mentions),
    ...listedHostFields(writer, tag),
    ...commentFields(members.length === 0 ? [] : ['# In its list of members:', ...members]),
  ];
  const vars = writeVars();
  return collectionField(`${textToYaml(tag.name)}:`, [...head, ...vars], {
    ...notes,
    above: [...notes.above, ...(context.namesFiles ? fileComment(mentions) : [])],
    prefersInline: vars.every((field) => field.prefersInline && !hasComments(field)),
  });
}

/**
 * Turns the group's first single-sentence comment into a `description`. Looks at the group's
 * headings, and at the start of its variables file if it has exactly one.
 */
function descriptionFields(
  { comments }: ValueWriter,
  headings: readonly SourceMention[],
  files: readonly SourceMention[],
): OutputField[] {
  const paragraphs = [
    ...headings.flatMap(({ item: { above, beside, hasBlankAbove } }) => {
      const start = Math.max(
        above.findLastIndex((comment) => comment.hasBlankAbove),
        0,
      );
      return [hasBlankAbove ? [] : above.slice(start), beside];
    }),
    ...(files.length === 1 ? files.map(({ item }) => item.above) : []),
  ];
  const paragraph = paragraphs.find((lines) => sentenceOf(lines) !== undefined);
  if (paragraph === undefined) return [];
  comments.take(paragraph);
  return [createField('description:', { text: ` ${textToYaml(sentenceOf(paragraph) ?? '')}` })];
}

const maxDescriptionLength = 100;

/**
 * Returns the paragraph as one sentence, or undefined if it is several sentences, a banner, a
 * reminder or commented-out code.
 */
function sentenceOf(paragraph: readonly Comment[]): string | undefined {
  const lines = paragraph.map(({ text }) => text.replace(/^#+\s*/, ''));
  const text = lines.join(' ');
  const isSentence =
    text !== '' &&
    text.length <= maxDescriptionLength &&
    lines.every((line, index) => (index === 0 ? /^\p{L}\S* \S/u : /^\p{Ll}/u).test(line)) &&
    !/[.!?] |[=#{}[\]]|--|:(?: |$)|^(?:TODO|FIXME|XXX|NOTE|Copyright|yamllint|noqa)\b/.test(text);
  return isSentence ? text : undefined;
}
