/** Applies the secrets of an inventory to its diagnostics: to their sentences at once, to their excerpts when printed. */
import { textRedactor } from '../secrecy/redact-text.js';
import { spanConcealer } from '../secrecy/secret-sources.js';
import { overlapTest } from '../text/ranges.js';
import type { Span } from '../text/source.js';
import type { Diagnostic } from './diagnostic.js';

export interface Secrets {
  /** The parts of files that no excerpt may show. */
  readonly spans: readonly Span[];
  /** The values that no message may quote. */
  readonly texts: ReadonlySet<string>;
}

/** One diagnostic for each, in the same order; the same list if there are no secrets. */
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
      related: diagnostic.related.map((other) => ({ ...other, message: redact(other.message) })),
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

/** This warning comes from the text alone, and spells a value in several ways. */
function withoutReadings(diagnostic: Diagnostic, isSecret: (span: Span) => boolean): Diagnostic {
  const { code, span } = diagnostic;
  if (code !== 'syntax/reads-differently' || !isSecret(span)) return diagnostic;
  return {
    ...diagnostic,
    message: 'Ansible and YAML 1.2 read a sensitive value differently',
    help: 'if it is text, put it in quotes',
  };
}

/** Diagnostics whose spans are safe for `excerptOf`. What is secret for one of them is hidden in all. */
export function forExcerpts(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const spans = secretsOf(diagnostics);
  if (spans.length === 0) return diagnostics;
  const conceal = spanConcealer(spans);
  return diagnostics.map((diagnostic) => ({
    ...diagnostic,
    span: conceal(diagnostic.span),
    related: diagnostic.related.map((other) => ({ ...other, span: conceal(other.span) })),
  }));
}

/** The parts of files that are secret for any of the diagnostics. */
export function secretsOf(diagnostics: readonly Diagnostic[]): readonly Span[] {
  return [...new Set(diagnostics.flatMap(({ secrets }) => secrets ?? []))].flat();
}
