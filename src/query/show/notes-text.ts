/** The notes on the results of templates, for the standard error of `get` and `hosts`. */
import { type ResultNote, distinctNotes, isOldCoreNote } from '../../analysis/templates/notes.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { joinEscaped } from '../../base/text/terminal.js';
import { limitLines } from '../../analysis/playbooks/first-few.js';

const maxNotes = 20;

/** `isOfInventory` says that a template was evaluated without a play. The notes do not repeat the `warnings`. */
export function notesText(
  notes: readonly ResultNote[],
  isOfInventory: boolean,
  warnings: readonly Diagnostic[],
): string {
  const isRepeated = (note: ResultNote): boolean =>
    warnings.some(
      ({ message, span }) =>
        message === note.text || (note.kind === 'unread-file' && note.subject === span.source.name),
    );
  const distinct = distinctNotes([...notes.filter(isOldCoreNote), ...notes]).filter(
    (note) => !isRepeated(note),
  );
  const lines = [
    ...(isOfInventory
      ? ["evaluated with the inventory's values; add --playbook for those of a play"]
      : []),
    ...limitLines(
      distinct.map(({ text }) => text),
      maxNotes,
      (rest) => `and ${rest} more notes`,
    ),
  ];
  return joinEscaped(lines.map((line) => `inventory-script: ${line}`));
}
