/** Turns the text of a CSV or JSON source into an answer, whether it is a file or a command's output. */
import { fail, ok, type Result } from '../../base/data/result.js';
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import { readSource } from '../load/read-source.js';
import type { HostRecord, HostSource } from '../model/host-source.js';
import { textAt } from '../model/read.js';
import type { System } from '../../base/platform/system.js';
import { pathFrom } from '../../base/source/path-from.js';
import { spanOf, type Source, type Spanned } from '../../base/source/source.js';
import { whollySecret } from '../../base/secrecy/secret-sources.js';
import { findConflictMarker } from '../../base/text/conflict-marker.js';
import type { Answer, TextFault } from './answer.js';
import { chooseRecords } from './list-records.js';
import { listReadKeys } from './pick-fields.js';
import { readCsv } from './read-csv.js';
import { readJsonRecords } from './read-json-records.js';

/** Reads the `file` of a source. Errors point to the declaration, and show nothing of the file. */
export function readSourceFile(
  system: System,
  hostSource: HostSource,
  { value, span }: Spanned<string>,
): Result<Source, Diagnostic> {
  const path = pathFrom(span.source, value);
  if (/\.(?:xls[xmb]?|ods|numbers)$/i.test(path))
    return fail(
      diagnostic('source/unreadable', span, `\`${value}\` is a workbook, not a text file`, {
        help: 'save the sheet as CSV, and name that file',
      }),
    );
  const read = readSource(system, path, path);
  const [fault] = read.diagnostics;
  if (read.value !== undefined) return ok(read.value);
  if (fault === undefined) throw new Error('a file was neither read nor reported');
  if (fault.code !== 'load/not-text') return fail({ ...fault, span: spanOf(span) });
  const help = hostSource.type === 'csv' ? 'save the sheet as CSV, in UTF-8' : 'save it as UTF-8';
  return fail(diagnostic(fault.code, span, `cannot read \`${value}\`: ${fault.message}`, { help }));
}

export function parseAnswer(hostSource: HostSource, text: Source): Result<Answer, Diagnostic> {
  const answer =
    hostSource.type === 'csv'
      ? readCsv(text, listReadKeys(hostSource))
      : readJsonRecords(text, textAt(hostSource.options, 'records'));
  if (!answer.ok) return fail(reportUnreadable(hostSource, findConflict(text) ?? answer.error));
  // JSON with a conflict is never valid, but a table is. A line of `=` alone may just underline its title.
  const mayHaveConflict = hostSource.type === 'csv' && text.text.includes('<<<<<<< ');
  const conflict = mayHaveConflict ? findConflict(text) : undefined;
  return ok({ ...chooseRecords(hostSource, answer.value), conflict });
}

function findConflict(file: Source): TextFault | undefined {
  const marker = findConflictMarker(file.text);
  if (marker === undefined) return undefined;
  const { start, message, help } = marker;
  return { span: { source: whollySecret(file), start, end: start }, message, help };
}

/**
 * Names the merge conflict of a table in place of the errors that it causes. If there are none, because
 * `where` or `invalid: skip` drops the markers, it is a warning.
 */
export function withConflict(
  hostSource: HostSource,
  { conflict }: Answer,
  picked: Outcome<HostRecord[]>,
): Outcome<HostRecord[]> {
  if (conflict === undefined) return picked;
  if (hasErrors(picked.diagnostics))
    return { value: [], diagnostics: [reportUnreadable(hostSource, conflict)] };
  const { span, message, help } = conflict;
  const warning = diagnostic(
    'source/merge-conflict',
    span,
    `${message}, so \`${hostSource.name}\` has the rows of both sides`,
    { help },
  );
  return { ...picked, diagnostics: [warning, ...picked.diagnostics] };
}

export function reportUnreadable(
  { name }: HostSource,
  { span, message, help }: TextFault,
): Diagnostic {
  return diagnostic('source/unreadable', span, `cannot read the source \`${name}\`: ${message}`, {
    help,
  });
}

export function readFileAnswer(
  system: System,
  hostSource: HostSource,
  file: Spanned<string>,
): Result<Answer, Diagnostic> {
  const text = readSourceFile(system, hostSource, file);
  return text.ok ? parseAnswer(hostSource, text.value) : text;
}
