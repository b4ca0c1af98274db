/** Writes the entries of `hosts`, each on one line if it fits, and `host_defaults`. */
import { textToYaml } from '../../../inventory/model/yaml.js';
import {
  collectionField,
  createField,
  hasComments,
  isOneLine,
  spaced,
  type OutputField,
} from './field.js';
import type { PlannedVariable } from '../plan.js';
import type { HostEntry } from './host-entries.js';
import { transportFields } from './transport.js';
import { flowText, varsFields, type ValueWriter } from './values.js';

/**
 * Writes the host entries, keeping blank lines from the sources. Adds a blank line between two
 * groups unless each takes up only one line.
 */
export function hostFields(writer: ValueWriter, entries: readonly HostEntry[]): OutputField[] {
  const items = entries.map(
    ({ outline }) => outline.mentions.find(({ role }) => role === 'member')?.item,
  );
  const fields = entries.map((entry) => hostField(writer, entry));
  const startsGroup = (index: number): boolean => items[index]?.parent !== items[index - 1]?.parent;
  const isSingleLine = fields.map(
    (field, index) =>
      startsGroup(index) &&
      startsGroup(index + 1) &&
      !hasComments(field) &&
      (field.children.length === 1 || isOneLine(field, 2)),
  );
  return fields.map((field, index) => {
    const isSeparate = startsGroup(index)
      ? !(isSingleLine[index - 1] === true && isSingleLine[index] === true)
      : items[index] !== items[index - 1] && items[index]?.hasBlankAbove === true;
    return isSeparate ? spaced(field) : field;
  });
}

/** Writes `host_defaults`, or nothing if the hosts share no transport. */
export function defaultsFields(
  writer: ValueWriter,
  transport: readonly PlannedVariable[],
): OutputField[] {
  const children = transportFields(writer, transport, []);
  return children.length === 0 ? [] : [createField('host_defaults:', { children })];
}

function hostField(
  writer: ValueWriter,
  { name, transport, vars, outline }: HostEntry,
): OutputField {
  const members = outline.mentions.filter(({ role }) => role === 'member');
  const files = outline.mentions.filter(({ role }) => role === 'file');
  const fileHead = files.length === 1 ? (files[0]?.item.above ?? []) : [];
  // A commented-out variable at the start of the file stays among the variables.
  const head = writer.comments.take(
    fileHead.some(({ text }) => /^#\s*\w+:/.test(text)) ? [] : fileHead,
  );
  const children = [
    createField('name:', { text: ` ${textToYaml(name)}`, inline: flowText(name) }),
    ...transportFields(writer, transport, outline.variables),
    ...varsFields(writer, vars, outline),
  ];
  const notes = writer.comments.notesOf(members.map(({ item }) => item));
  return collectionField('-', children, {
    ...notes,
    above: [...notes.above, ...head],
    prefersInline: children.length > 1,
  });
}
