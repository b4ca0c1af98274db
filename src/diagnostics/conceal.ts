/**
 * Hides an inventory's secrets in its diagnostics. Messages are redacted immediately, excerpts when
 * they are printed.
 */
import { textRedactor } from '../secrecy/redact-text.js';
import { spanConcealer } from '../secrecy/secret-sources.js';
import { overlapTest } from '../source/ranges.js';
import type { Span } from '../source/source.js';
import type { Diagnostic } from './diagnostic.js';

export interface Secrets {
  /** The parts of files that no excerpt may show. */
  readonly spans: readonly Span[];
  /** The values that no message may quote. */
  readonly texts: ReadonlySet<string>;
}

/** Returns the redacted diagnostics in the same order, or the same list if there are no secrets. */
export function withoutSecrets(
  diagnostics: readonly Diagnostic[],
  { spans, texts }: Secrets,
): readonly Diagnostic[] {
  if (diagnostics.length === 0 || spans.length + texts.size === 0) return diagnostics;
  const isSecret = overlapTest(spans);
  const redact = textRedactor(texts);
  return diagnostics
    .map((diagnostic) => withoutReadings(diagnostic, isSecret))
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
 * all excerpts.
 */
export function forExcerpts(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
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
