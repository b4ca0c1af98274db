/** Turns the text of a CSV or JSON source into an answer, whether it is a file or a command's output. */
import { fail, ok, type Result } from '../../base/data/result.js';
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import { asLikelyMistake } from '../../base/diagnostics/likely-mistakes.js';
import type { HostRecord, HostSource } from '../model/host-source.js';
import { textAt } from '../model/read.js';
import type { System } from '../../base/platform/system.js';
import { readBytes } from '../../base/platform/read-bytes.js';
import { displayName } from '../../base/source/display-name.js';
import { pathFrom } from '../../base/source/path-from.js';
import { type Source, type Spanned } from '../../base/source/source.js';
import { whollySecret } from '../../base/secrecy/secret-sources.js';
import { findConflictMarker } from '../../base/text/conflict-marker.js';
import {
  refuseMore,
  refuseTooLarge,
  startTally,
  type Tally,
} from '../../formats/yaml/read/too-large.js';
import { refuseManyRows, weighRecords } from './weigh-records.js';
import { reportUnreadable, type Answer, type TextFault } from './answer.js';
import { chooseRecords } from './list-records.js';
import { listReadKeys } from './pick-fields.js';
import { readCsv } from './read-csv.js';
import { readJsonRecords } from './read-json-records.js';
import { decodeSource, type SourceText } from './decode-source.js';

/** Reads the `file` of a source. Errors point to the declaration, and show nothing of the file. */
export function readSourceFile(
  system: System,
  hostSource: HostSource,
  { value, span }: Spanned<string>,
): Result<SourceText, Diagnostic> {
  const path = pathFrom(span.source, value);
  if (/\.(?:xls[xmb]?|ods|numbers)$/i.test(path))
    return fail(
      diagnostic('source/unreadable', span, `\`${value}\` is a workbook, not a text file`, {
        help: 'save the sheet as CSV, and name that file',
      }),
    );
  const name = displayName(system, path);
  const read = readBytes(system, path);
  if (!read.ok) {
    const code = read.error.failure === 'missing' ? 'load/not-found' : 'load/unreadable';
    return fail(diagnostic(code, span, `cannot read \`${name}\`: ${read.error.detail}`));
  }
  const text = decodeSource(hostSource, read.value, { path, name });
  if (text.ok) return text;
  const { reason, help } = text.error;
  return fail(
    diagnostic('load/not-text', span, `cannot read \`${value}\`: the file is ${reason}`, { help }),
  );
}

/** `tally` has what else is in memory, and gains the records. */
export function parseAnswer(
  hostSource: HostSource,
  text: SourceText,
  tally = startTally(),
): Result<Answer, Diagnostic> {
  const isTable = hostSource.type === 'csv';
  const tooLarge = isTable ? refuseManyRows(hostSource, text, tally) : refuseTooLarge(text, tally);
  if (tooLarge !== undefined) return fail(tooLarge);
  const answer = isTable
    ? readCsv(text, listReadKeys(hostSource))
    : readJsonRecords(text, textAt(hostSource.options, 'records'));
  if (!answer.ok) return fail(reportUnreadable(hostSource, findConflict(text) ?? answer.error));
  // JSON with a conflict is never valid, but a table is. A line of `=` alone may just underline its title.
  const mayHaveConflict =
    isTable && ['<<<<<<< ', '>>>>>>> '].some((sign) => text.text.includes(sign));
  const conflict = mayHaveConflict ? findConflict(text) : undefined;
  const chosen = chooseRecords(hostSource, answer.value);
  const tooMany = isTable
    ? undefined
    : refuseMore(text, tally, weighRecords(hostSource, chosen.records.length));
  return tooMany === undefined ? ok({ ...chosen, conflict }) : fail(tooMany);
}

function findConflict(file: Source): TextFault | undefined {
  const marker = findConflictMarker(file.text);
  if (marker === undefined) return undefined;
  const { start, message, help } = marker;
  return { span: { source: whollySecret(file), start, end: start }, message, help };
}

/**
 * Names the merge conflict of a table in place of the errors that it causes. If there are none, because
 * `where` or `invalid: skip` drops the markers, it is a likely mistake.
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
  // It stands at the declaration, because a table cannot have the comment that accepts it.
  const finding = diagnostic(
    'source/merge-conflict',
    hostSource,
    `${message}, so \`${hostSource.name}\` has the rows of both sides`,
    { help, related: [{ span, message: 'the marker' }] },
  );
  return { ...picked, diagnostics: [asLikelyMistake(finding), ...picked.diagnostics] };
}

export function readFileAnswer(
  system: System,
  hostSource: HostSource,
  file: Spanned<string>,
  tally: Tally,
): Result<Answer, Diagnostic> {
  const text = readSourceFile(system, hostSource, file);
  return text.ok ? parseAnswer(hostSource, text.value, tally) : text;
}
