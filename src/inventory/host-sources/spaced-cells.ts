/**
 * Reports a list field without a `separator` that has split a cell at a space. `web db` may be two
 * items, but `Non Production` is one, and only the author knows.
 * Loads late: most tables have no such cell.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { asLikelyMistake } from '../../base/diagnostics/likely-mistakes.js';
import { classifyName } from '../../base/secrecy/secret-names.js';
import { findWrittenSecrets } from '../../base/secrecy/written-secrets.js';
import { spanOf } from '../../base/source/source.js';
import { shorten } from '../../base/text/shorten.js';
import { describeRecord, type HostSource, type SourceField } from '../model/host-source.js';
import type { RawRecord } from './answer.js';
import { foldColumn } from './check-paths.js';
import { listChoices } from './data-tags.js';
import {
  findMarks,
  mayBePhrase,
  splitCell,
  writeSeparators,
  writeWithoutSpaces,
} from './split-cell.js';

const maxShownItems = 6;

/** The cell `text` was split at a space. `cells` are all that the field has split, which the advice must fit. */
export function warnOfSpacedCell(
  hostSource: HostSource,
  field: SourceField,
  { record, text }: { readonly record: RawRecord; readonly text: string },
  cells: readonly string[],
): Diagnostic {
  const place = describeRecord({ hostSource, id: record.id });
  const problem = mayBeSecret(field, text)
    ? `the cell in ${place} is also split at its spaces`
    : `\`${shorten(text.replace(/\s+/g, ' '), 60)}\` in ${place} is also split at its spaces, into ${listItems(text)}`;
  const withSpaces = writeSeparators([...findMarks(cells), ' ']);
  const enumStep = listChoices(field.type) ? ', and list the whole values in its enum' : '';
  const finding = diagnostic(
    'source/split-at-spaces',
    field,
    `\`${field.name}\` has no \`separator\`, so ${problem}`,
    {
      related: [{ span: spanOf(record), message: 'the record' }],
      help: `to keep the words together, add \`${writeWithoutSpaces(cells)}\` beside the field's \`type\`${enumStep}; if spaces do separate the items, add \`${withSpaces}\``,
    },
  );
  return mayBePhrase(text) ? asLikelyMistake(finding) : finding;
}

function mayBeSecret({ name, from }: SourceField, text: string): boolean {
  return (
    [name, from?.value ?? ''].some((key) => classifyName(foldColumn(key)) !== undefined) ||
    findWrittenSecrets(text).length > 0
  );
}

function listItems(text: string): string {
  const items = splitCell(text);
  const shown = items.slice(0, maxShownItems).map((item) => `\`${shorten(item, 30)}\``);
  const last = items.length > maxShownItems ? `${items.length - maxShownItems} more` : shown.pop();
  return `${shown.join(', ')} and ${last ?? ''}`;
}
