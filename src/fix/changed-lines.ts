/**
 * Shows what `validate --fix` changes, without secrets. Suggestions never add or remove a line, so
 * the lines of both versions pair up by number and no diff algorithm is needed.
 */
import { secretsOf } from '../diagnostics/conceal.js';
import { secretRanges } from '../diagnostics/redact.js';
import type { Resolution } from '../pipeline.js';
import { redacted } from '../secrecy/secrecy.js';
import { edited } from '../text/edits.js';
import { lineRange, positionAt } from '../text/position.js';
import type { Source } from '../text/source.js';
import type { FixOutcome } from './apply-suggestions.js';
import type { FixedFile } from './edited-files.js';

/** A file before and after the fixes, each version with its secrets. */
export interface FileChange {
  readonly before: Source;
  readonly after: Source;
}

/** A line of a diff, with its sign and without a line break. */
export type DiffLine = readonly [style: 'title' | '@' | ' ' | '-' | '+', text: string];

const contextLines = 3;

/** Pairs both versions of a fixed file with the secrets that `outcome` found in them. */
export function changeOf(
  { path, name, before, after }: FixedFile,
  outcome: FixOutcome,
): FileChange {
  const sourceOf = (text: string, resolutions: readonly Resolution[]): Source => ({
    path,
    name,
    text,
    secrets: resolutions
      .flatMap(({ loaded, diagnostics }) => [
        ...new Set([...loaded.workspace.secrets.spans, ...secretsOf(diagnostics)]),
      ])
      .filter(({ source }) => outcome.system.realPath(source.path) === path),
  });
  return { before: sourceOf(before, outcome.before), after: sourceOf(after, outcome.after) };
}

/** Whether a line (1-based) contains a secret in either version. */
export function hasSecret({ before, after }: FileChange, line: number): boolean {
  return secretsIn(before, line).length + secretsIn(after, line).length > 0;
}

/** Yields a unified diff for display, with secrets redacted and carriage returns removed. */
export function* unifiedDiff(change: FileChange): Generator<DiffLine> {
  const { before, after } = change;
  const lastLine = positionAt(before, before.text.length - 1).line;
  const isChanged = (line: number): boolean => lineText(before, line) !== lineText(after, line);
  yield ['title', `--- a/${before.name}`];
  yield ['title', `+++ b/${after.name}`];
  for (const { first, last } of hunksOf(lastLine, isChanged)) {
    const range = `${first},${last - first + 1}`;
    yield ['@', `@@ -${range} +${range} @@`];
    for (let line = first; line <= last; line++) {
      for (const sign of isChanged(line) ? (['-', '+'] as const) : ([' '] as const)) {
        yield [
          sign,
          sign +
            (sign === '-' ? redactedLine(before, after, line) : redactedLine(after, before, line)),
        ];
        if (line === lastLine && !before.text.endsWith('\n'))
          yield [' ', '\\ No newline at end of file'];
      }
    }
  }
}

interface Hunk {
  readonly first: number;
  last: number;
}

function hunksOf(lastLine: number, isChanged: (line: number) => boolean): Hunk[] {
  const hunks: Hunk[] = [];
  for (let line = 1; line <= lastLine; line++) {
    if (!isChanged(line)) continue;
    const first = Math.max(1, line - contextLines);
    const last = Math.min(lastLine, line + contextLines);
    const previous = hunks.at(-1);
    if (previous !== undefined && first <= previous.last + 1) previous.last = last;
    else hunks.push({ first, last });
  }
  return hunks;
}

/**
 * Redacts the secrets in a line. If a secret was recognized only in the other version, for example
 * because a fix revealed it, its position here is unknown and the whole line is redacted.
 */
function redactedLine(source: Source, counterpart: Source, line: number): string {
  const secrets = secretsIn(source, line);
  if (secrets.length < secretsIn(counterpart, line).length) return redacted;
  const offset = lineRange(source, line).start;
  return edited(
    lineText(source, line),
    secrets.map(({ start, end }) => ({
      source,
      start: start - offset,
      end: end - offset,
      text: redacted,
    })),
  );
}

function secretsIn(source: Source, line: number): ReturnType<typeof secretRanges> {
  const { start, end } = lineRange(source, line);
  return secretRanges(source, start, end);
}

function lineText(source: Source, line: number): string {
  const { start, end } = lineRange(source, line);
  return source.text.slice(start, end);
}
