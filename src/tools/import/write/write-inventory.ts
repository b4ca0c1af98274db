/** Writes a plan as inventory files, preserving the order, notation and comments of the sources. */
import { safeName, tagGroup } from '../../../inventory/model/safe-name.js';
import { byCodePoint } from '../../../base/data/order.js';
import { escapeControls } from '../../../base/text/terminal.js';
import { commentsIn, type Item } from '../../../formats/inventory-text/item.js';
import type { SourceMention, Outline } from '../../../ansible/ask/outline/outline.js';
import type { Plan } from '../plan.js';
import { someNames } from '../../../base/text/some-names.js';
import { CommentLedger } from './comment-ledger.js';
import { createField, fieldsToYaml, spaced, wordField, type OutputField } from './field.js';
import { hostEntries, sharedTransport, withoutShared, type HostEntry } from './host-entries.js';
import { defaultsFields, hostFields } from './hosts.js';
import { formerChildren } from './members.js';
import { hostFiles, tagFiles, usualFolders, type SplitFolders } from './split.js';
import { fileComment, tagFields, type TagContext } from './tags.js';
import { commentFields, varsFields, type ValueWriter } from './values.js';
import { edited } from '../../../base/source/edits.js';
import { formatDocument } from '../../../formats/yaml/format/format-document.js';

interface OutputLayout {
  /** The sources as the command line names them. */
  readonly sources: readonly string[];
  /** Write tags and hosts to files of their own. */
  readonly split: boolean;
  /** The folders for those files, if they are not the usual ones. */
  readonly folders?: SplitFolders | undefined;
  /** An additional comment at the start of the file. */
  readonly warning?: string;
}

export interface WrittenInventory {
  readonly text: string;
  /** Path relative to the inventory → text. */
  readonly included: ReadonlyMap<string, string>;
}

/**
 * Writes the inventory. Every comment in the outline appears exactly once in the result, possibly
 * as a tag's `description`.
 */
export function writeInventory(
  plan: Plan,
  outline: Outline,
  layout: OutputLayout,
): WrittenInventory {
  const comments = new CommentLedger();
  const writer: ValueWriter = { outline, comments, anchors: new Map() };
  const allEntries = hostEntries(plan.hosts, outline);
  const shared = sharedTransport(allEntries);
  const entries = allEntries.map((entry) => withoutShared(entry, shared));
  const children = formerChildren(plan, outline);
  const context: TagContext = {
    formerChildren: new Map(
      plan.tags.map(({ name }) => [name, comments.take(children.get(name) ?? [])]),
    ),
    groupKey: plan.groupKey,
    namesFiles: layout.sources.length > 1,
  };
  const { split, folders = usualFolders } = layout;
  const { pathsByTag, includes } = tagFiles(split ? plan.tags : [], folders.tags);
  const hostsByPath = hostFiles(split ? entries : [], folders.hosts);
  const included = new Map<string, string>();
  const addFile = (path: string, label: string, fields: readonly OutputField[]): unknown =>
    included.set(path, format(fieldsToYaml([createField(label, { children: fields })])));
  for (const [tag, path] of pathsByTag)
    addFile(path, 'tags:', tagFields({ ...writer, anchors: new Map() }, [tag], context));
  for (const [path, hosts] of hostsByPath)
    addFile(path, 'hosts:', hostFields({ ...writer, anchors: new Map() }, hosts));
  const paths = [...includes, ...hostsByPath.keys()];
  const inlineTags = plan.tags.filter((tag) => !pathsByTag.has(tag));
  const sections = [
    [headField(writer, layout)],
    settingsFields(plan),
    section(
      writer,
      'include:',
      paths.map((path) => wordField('-', path)),
      [],
    ),
    globalVars(writer, plan, context),
    [
      ...commentFields(orderComment(plan)),
      ...section(
        writer,
        'tags:',
        tagFields(writer, inlineTags, context),
        itemsOf(outline, 'all', 'children'),
      ),
    ],
    defaultsFields(writer, shared),
    hostsSection(writer, split ? [] : entries),
    entries.length === 0 ? [wordField('hosts:', '[]')] : [],
    commentFields(comments.take(outline.files.flatMap(({ root }) => commentsIn(root)))),
  ];
  const fields = sections.flatMap((parts) =>
    parts.map((field, index) => (index === 0 ? spaced(field) : field)),
  );
  return { text: format(fieldsToYaml(fields)), included };
}

/** Applies the edits of `format`, which change no value and no comment. */
function format(text: string): string {
  return edited(text, formatDocument({ path: '', name: '', text }).value);
}

function itemsOf(outline: Outline, group: string, role: SourceMention['role']): readonly Item[] {
  const { mentions } = outline.of({ kind: 'group', name: group });
  return mentions.filter((mention) => mention.role === role).map(({ item }) => item);
}

function headField(
  { outline, comments }: ValueWriter,
  { sources, warning }: OutputLayout,
): OutputField {
  const inventories = outline.files.filter(({ content }) => typeof content === 'string');
  const heads = [
    ...inventories.map(({ root }) => root),
    ...itemsOf(outline, 'all', 'definition'),
  ].map(({ above, beside }) => comments.take([...above, ...beside]));
  const remarks = [
    ...(sources.length > 1 ? [`# Imported from ${escapeControls(sources.join(', '))}`] : []),
    ...(warning === undefined ? [] : [`# ${warning}`]),
  ];
  const paragraphs = [...heads, remarks].filter((lines) => lines.length > 0);
  const above = [
    '#!/usr/bin/env inventory-script',
    ...paragraphs.flatMap((lines) => ['', ...lines]).slice(1),
  ];
  return createField('plugin:', { text: ' inventory-script', above });
}

/**
 * Writes a top-level section with the comments from `items`. If the section is empty, writes only
 * the comments.
 */
function section(
  { comments }: ValueWriter,
  label: string,
  children: readonly OutputField[],
  items: readonly Item[],
): OutputField[] {
  const { above, beside, below } = comments.notesOf(items);
  if (children.length === 0)
    return commentFields([...above, beside.trim(), ...below].filter(Boolean));
  return [createField(label, { above, beside, children: [...commentFields(below), ...children] })];
}

/** The variables of `all`. */
function globalVars(writer: ValueWriter, plan: Plan, { namesFiles }: TagContext): OutputField[] {
  const outline = writer.outline.of({ kind: 'group', name: 'all' });
  return [
    ...commentFields(namesFiles && plan.vars.length > 0 ? fileComment(outline.mentions) : []),
    ...varsFields(writer, plan.vars, outline, plan.groupKey),
  ];
}

function hostsSection(writer: ValueWriter, entries: readonly HostEntry[]): OutputField[] {
  const ungrouped = writer.outline.of({ kind: 'group', name: 'ungrouped' }).mentions;
  const items = [...itemsOf(writer.outline, 'all', 'hosts'), ...ungrouped.map(({ item }) => item)];
  return section(writer, 'hosts:', hostFields(writer, entries), items);
}

/** The settings that keep what plays see: the variables and order of groups, and unusual names. */
function settingsFields({ groupKey, tags, hosts, vars }: Plan): OutputField[] {
  const hostNames = new Set(hosts.map(({ name }) => name));
  const keepsGroups = tags.some(
    ({ name }) => tagGroup(name, { groupNames: 'safe' }) !== name || hostNames.has(name),
  );
  const keepsVariables = [{ vars }, ...tags, ...hosts].some((owner) =>
    owner.vars.some(({ name }) => safeName(name) !== name),
  );
  const kinds = [...(keepsGroups ? ['group'] : []), ...(keepsVariables ? ['variable'] : [])];
  const isFull = groupKey === 'vars';
  const children = [
    ...(isFull ? [wordField('group_variables:', 'true')] : []),
    ...(isFull || hasUnsortedChildren(tags) ? [wordField('child_order:', 'written')] : []),
    ...kinds.map((kind) => wordField(`${kind}_names:`, 'verbatim')),
  ];
  const above = ['# Plays see the same groups and variables as before the import.'];
  return children.length === 0 ? [] : [createField('ansible:', { above, children })];
}

/** Whether the children of a tag, or of `all`, are written in another order than that of their names. */
function hasUnsortedChildren(tags: Plan['tags']): boolean {
  const lastChild = new Map<string, string>();
  for (const { name, includes } of tags.filter((tag) => tag.name !== 'ungrouped'))
    for (const parent of includes.length === 0 ? ['all'] : includes) {
      if (byCodePoint(lastChild.get(parent) ?? name, name) > 0) return true;
      lastChild.set(parent, name);
    }
  return false;
}

/** Explains the orders that do not follow from the depth of a group. */
function orderComment({ raisedTags }: Plan): readonly string[] {
  if (raisedTags.length === 0) return [];
  const reasons = raisedTags.map(({ tag, rivals, variables }) =>
    escapeControls(
      `${tag} overrides ${someNames(variables)} of ${someNames(rivals)}`.replaceAll('`', ''),
    ),
  );
  return [
    "# Some tags have a higher order to preserve Ansible's precedence:",
    ...reasons.map((reason) => `#   ${reason}`),
  ];
}
