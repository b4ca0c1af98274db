/**
 * Hides unencrypted secrets in diagnostics that are about to be printed. They are found in the text
 * of the files, so this holds for every check, and for files that cannot be parsed.
 * Loads late: only runs that print a diagnostic need it.
 */
import type { Diagnostic } from './diagnostic.js';
import { memo } from '../data/memo.js';
import { findWrittenSecrets } from '../secrecy/written-secrets.js';
import { findCopies, redactCopies, redactRanges } from '../secrecy/redact-text.js';
import { redacted } from '../secrecy/secrecy.js';
import { lineRange, positionAt } from '../source/position.js';
import { overlapTest, overlappingRanges, type OffsetRange } from '../source/ranges.js';
import { textAt, type Source, type Span } from '../source/source.js';
import { scanSections } from '../yaml-tokens/sections.js';
import { withoutOwnWords } from '../secrecy/own-words.js';

/** A message may quote what stands on the lines of its span, up to this distance from its start. */
const reach = 1000;

interface FileSecrets {
  readonly spans: readonly Span[];
  readonly keyByStart: ReadonlyMap<number, string>;
}

const secretsBySource = new WeakMap<Source, FileSecrets>();

export function withoutPlainSecrets(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return diagnostics.map(conceal);
}

/** For text that another program wrote. */
export function withoutWrittenSecrets(text: string): string {
  return redactRanges(text, findWrittenSecrets(text));
}

function conceal(diagnostic: Diagnostic): Diagnostic {
  const { span, related, message, help, suggestions } = diagnostic;
  const places = [span, ...related.map((note) => note.span)];
  const files = [...new Set(places.map(({ source }) => scan(source).spans))].filter(
    (spans) => spans.length > 0,
  );
  if (files.length === 0) return diagnostic;
  const secrets = [...(diagnostic.secrets ?? []), ...files];
  const near = places.flatMap(findNear);
  // This finding quotes only the key.
  if (near.length === 0 || diagnostic.code === 'lint/plain-secret')
    return { ...diagnostic, secrets };
  const isSecret = overlapTest(near);
  const redact = createRedactor(
    near,
    places.some((place) => isInside(place, near)),
  );
  return {
    ...diagnostic,
    secrets,
    message: redact(message),
    related: related.map((note) => ({ ...note, message: redact(note.message) })),
    ...(help !== undefined && { help: redact(help) }),
    ...(suggestions && {
      suggestions: suggestions.filter(
        (edit) =>
          edit.replacement === '' ||
          (!isSecret(edit.span) && redact(`\`${edit.replacement}\``) === `\`${edit.replacement}\``),
      ),
    }),
  };
}

function scan(source: Source): FileSecrets {
  return memo(secretsBySource, source, () => {
    const declarations = findDeclarations(source);
    const written = findWrittenSecrets(source.text).filter(
      (secret) => overlappingRanges(declarations, secret).length === 0,
    );
    return {
      spans: written.map(({ start, end }) => ({ source, start, end })),
      keyByStart: new Map(written.map(({ start, key }) => [start, key])),
    };
  });
}

/** The sections of an inventory in which a name is followed by a type, not by a value. */
function findDeclarations({ path, text }: Source): readonly OffsetRange[] {
  if (/(?:group|host)_vars[\\/]/.test(path) || !/^(?:variables|types):/m.test(text)) return [];
  return scanSections(text).filter(({ key }) => key === 'variables' || key === 'types');
}

function findNear({ source, start, end }: Span): readonly Span[] {
  const lineOf = (offset: number): OffsetRange =>
    lineRange(source, positionAt(source, offset).line);
  const { spans } = scan(source);
  if (spans.length === 0) return [];
  return overlappingRanges(spans, {
    start: Math.max(lineOf(start).start, start - reach),
    end: Math.min(lineOf(end).end, start + reach),
  }).map((range) => ({ ...range, source }));
}

/** A span may include the quotes of the secret. */
function isInside({ source, start, end }: Span, secrets: readonly Span[]): boolean {
  return secrets.some(
    (secret) => secret.source === source && secret.start - 1 <= start && end <= secret.end + 1,
  );
}

/**
 * Replaces each secret and each of its words, unless it is part of a longer name. A message about
 * the value itself may also quote it shortened, or as the number that it means.
 */
function createRedactor(secrets: readonly Span[], isAboutValue: boolean): (text: string) => string {
  const keys = new Set(secrets.map(({ source, start }) => scan(source).keyByStart.get(start)));
  const texts = secrets
    .flatMap((secret) => [textAt(secret), ...textAt(secret).split(/[\s"']+|^[*[{]/)])
    .filter((text) => text !== '' && !keys.has(text));
  const isName = (character = ''): boolean => /[\p{L}\p{N}_]/u.test(character);
  return (message) => {
    const ranges = [...new Set(texts)]
      .flatMap((text) => findCopies(message, text))
      .filter(({ start, end }) => !isName(message[start - 1]) && !isName(message[end]));
    const hidden = redactCopies(message, withoutOwnWords(message, ranges)).replace(
      /`[^`]*`/g,
      (quote) => (quote.includes('…') ? withoutWrittenSecrets(quote.slice(0, -1)) + '`' : quote),
    );
    return isAboutValue
      ? hidden.replace(/`[^`]*…[^`]*`|(?<![\w.:/]|order -?)-?\d[\d.e+]*(?![\w:])/g, (part) =>
          part.startsWith('`') ? `\`${redacted}\`` : redacted,
        )
      : hidden;
  };
}
