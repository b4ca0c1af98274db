/**
 * Hides an inventory's secrets in its diagnostics. Messages are redacted immediately, excerpts when
 * they are printed.
 */
import { textRedactor } from '../secrecy/redact-text.js';
import { redacted } from '../secrecy/secrecy.js';
import { spanConcealer } from '../secrecy/secret-sources.js';
import { overlapTest } from '../source/ranges.js';
import { type Span, textAt } from '../source/source.js';
import type { Diagnostic } from './diagnostic.js';
import { withoutPlainSecrets } from './conceal-plain.js';
import { withoutOwnWords } from '../secrecy/own-words.js';

export interface Secrets {
  /** The parts of files that no excerpt may show. */
  readonly spans: readonly Span[];
  /** The values that no message may quote. */
  readonly texts: ReadonlySet<string>;
  /** The spans that hold the content of sensitive files. Messages about them quote no part of it. */
  readonly templates?: readonly Span[];
}

/** Returns the redacted diagnostics in the same order, or the same list if there are no secrets. */
export function withoutSecrets(
  diagnostics: readonly Diagnostic[],
  { spans, texts, templates = [] }: Secrets,
): readonly Diagnostic[] {
  if (diagnostics.length === 0 || spans.length + texts.size === 0) return diagnostics;
  const isSecret = overlapTest(spans);
  const redact = textRedactor(texts, withoutOwnWords);
  const isTemplate = overlapTest(templates);
  return diagnostics
    .map((diagnostic) => withoutReadings(diagnostic, isSecret))
    .map((diagnostic) => (isTemplate(diagnostic.span) ? withoutQuotes(diagnostic) : diagnostic))
    .map((diagnostic) => ({
      ...diagnostic,
      message: redact(diagnostic.message),
      related: diagnostic.related.map((related) => ({
        ...related,
        message: redact(related.message),
      })),
      ...(diagnostic.help === undefined ? {} : { help: redact(diagnostic.help) }),
      ...(diagnostic.suggestions && {
        suggestions: diagnostic.suggestions.filter(
          ({ span, replacement }) =>
            redact(`\`${replacement}\``) === `\`${replacement}\`` && !isSecret(span),
        ),
      }),
      secrets: [...(diagnostic.secrets ?? []), spans],
    }));
}

/** Redacts each quotation that repeats a word from the text that the diagnostic points at. */
function withoutQuotes(diagnostic: Diagnostic): Diagnostic {
  // A literal would be parsed at every start (see `unicodePattern`).
  const wordsIn = (text: string): readonly string[] =>
    text.replace(/\\[nrt]/g, ' ').match(new RegExp(String.raw`[\p{L}\p{N}]+`, 'gu')) ?? [];
  const words = new Set(wordsIn(textAt(diagnostic.span)));
  const redact = (text: string): string =>
    text.replace(/`[^`]*`/g, (quote) =>
      quote.includes('…') || wordsIn(quote).some((word) => words.has(word))
        ? `\`${redacted}\``
        : quote,
    );
  const { message, help } = diagnostic;
  return {
    ...diagnostic,
    message: redact(message),
    ...(help === undefined ? {} : { help: redact(help) }),
  };
}

/**
 * Replaces the message of a `syntax/reads-differently` diagnostic about a secret. The original
 * message quotes the value in forms that the redactor would not recognize.
 */
function withoutReadings(diagnostic: Diagnostic, isSecret: (span: Span) => boolean): Diagnostic {
  const { code, span } = diagnostic;
  if (code !== 'syntax/reads-differently' || !isSecret(span)) return diagnostic;
  return {
    ...diagnostic,
    message: 'Ansible and YAML 1.2 read a sensitive value differently',
    help: 'if it is text, put it in quotes',
  };
}

/**
 * Makes the spans of diagnostics safe for `excerptOf`. The secrets of each diagnostic are hidden in
 * all excerpts, and unencrypted secrets in the messages too.
 */
export function forExcerpts(reported: readonly Diagnostic[]): readonly Diagnostic[] {
  const diagnostics = reported.length === 0 ? reported : withoutPlainSecrets(reported);
  const spans = secretsOf(diagnostics);
  if (spans.length === 0) return diagnostics;
  const conceal = spanConcealer(spans);
  return diagnostics.map((diagnostic) => ({
    ...diagnostic,
    span: conceal(diagnostic.span),
    related: diagnostic.related.map((related) => ({ ...related, span: conceal(related.span) })),
  }));
}

/** The parts of files that are secret for any of the diagnostics. */
export function secretsOf(diagnostics: readonly Diagnostic[]): readonly Span[] {
  return [...new Set(diagnostics.flatMap(({ secrets }) => secrets ?? []))].flat();
}
