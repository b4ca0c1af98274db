/**
 * Shows what `validate --fix` changes, without secrets. Suggestions never add or remove a line, so
 * the lines of both versions pair up by number and no diff algorithm is needed.
 */
import { secretsOf } from '../../base/diagnostics/conceal.js';
import { secretRanges } from '../../base/diagnostics/redact.js';
import type { Resolution } from '../pipeline.js';
import { redactRanges } from '../../base/secrecy/redact-text.js';
import { redacted } from '../../base/secrecy/secrecy.js';
import { lineRange, positionAt } from '../../base/source/position.js';
import type { Source } from '../../base/source/source.js';
import type { FixOutcome } from './apply-suggestions.js';
import type { FixedFile } from './edited-files.js';

/** A file before and after the fixes, each version with its secrets. */
interface FileChange {
  readonly before: Source;
  readonly after: Source;
}

/** A line of a diff, with its sign and without the final line feed. */
type DiffLine = readonly [style: 'title' | '@' | ' ' | '-' | '+', text: string];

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

/**
 * Yields the unified diff of a file, which is an exact patch unless a secret is redacted in it. `byteOrderMark` is the
 * mark at the start of the file, or an empty string.
 */
export function* unifiedDiff(change: FileChange, byteOrderMark: string): Generator<DiffLine> {
  const { before, after } = change;
  const lastLine = positionAt(before, before.text.length - 1).line;
  const isChanged = (line: number): boolean => lineText(before, line) !== lineText(after, line);
  yield ['title', `--- ${headerName(`a/${before.name}`)}`];
  yield ['title', `+++ ${headerName(`b/${after.name}`)}`];
  for (const { first, last } of hunksOf(lastLine, isChanged)) {
    const range = `${first},${last - first + 1}`;
    yield ['@', `@@ -${range} +${range} @@`];
    for (let line = first; line <= last; line++) {
      const prefix = line === 1 ? byteOrderMark : '';
      const suffix = before.text[lineRange(before, line).end] === '\r' ? '\r' : '';
      for (const sign of isChanged(line) ? (['-', '+'] as const) : ([' '] as const)) {
        const text =
          sign === '-' ? redactedLine(before, after, line) : redactedLine(after, before, line);
        yield [sign, sign + prefix + text + suffix];
        if (line === lastLine && !before.text.endsWith('\n'))
          yield [' ', '\\ No newline at end of file'];
      }
    }
  }
}

/** Writes a file name as Git does: quoted if it has special characters, and followed by a tab if it has spaces. */
function headerName(name: string): string {
  const escaped = name.replace(/[\p{Cc}"\\]/gu, (character) =>
    Array.from(Buffer.from(character), (byte) => `\\${byte.toString(8).padStart(3, '0')}`).join(''),
  );
  if (escaped !== name) return `"${escaped}"`;
  return name.includes(' ') ? `${name}\t` : name;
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
  return redactRanges(
    lineText(source, line),
    secrets.map(({ start, end }) => ({ start: start - offset, end: end - offset })),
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
