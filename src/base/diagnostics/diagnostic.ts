/** Diagnostics: one for each cause, always with a location. */
import { spanOf, isNowhere, type Span } from '../source/source.js';
import { codes, type Code, type Severity } from './codes.js';
import type { Suggestion, Help } from './suggestion.js';
import { byCodeUnit } from '../data/order.js';

/** A second location that a diagnostic refers to, such as the other side of a conflict. */
export interface Related {
  readonly span: Span;
  readonly message: string;
}

/**
 * One finding. `message` is one factual sentence in lower case without a final period, with the user's names in backticks.
 * `help` says how to fix it, as an imperative or a question.
 */
export interface Diagnostic {
  readonly code: Code;
  readonly severity: Severity;
  readonly span: Span;
  readonly message: string;
  readonly related: readonly Related[];
  readonly help?: string;
  /** Parts of files that excerpts must not show, in lists that many diagnostics share (`conceal.ts`). */
  readonly secrets?: readonly (readonly Span[])[];
  /** Alternative edits that fix it, the most likely first; absent if there are none. */
  readonly suggestions?: readonly Suggestion[];
  readonly forGate?: GateWords;
  /** Set for a likely mistake that nobody has accepted; see `likely-mistakes.ts`. */
  readonly mistake?: { readonly liveHosts: readonly string[] };
}

/**
 * What `diff --fail-on warning` prints in place of the message, which may quote values and hosts. Without these words, it
 * prints the code's first sentence in the catalogue. So a code with several causes needs them for each.
 */
interface GateWords {
  /** One or two full sentences that are true for this finding. They quote no value and no host. */
  readonly cause: string;
  /** The name of the variable, argument or file that it is about, if that is not the text at its place. */
  readonly subject?: string;
}

/** A result that is usable even if there are diagnostics. */
export interface Outcome<T> {
  readonly value: T;
  readonly diagnostics: readonly Diagnostic[];
}

interface Details {
  readonly related?: readonly Related[];
  readonly help?: Help | undefined;
  readonly forGate?: GateWords | undefined;
}

/** Creates a diagnostic with the severity of its code. */
export function diagnostic(
  code: Code,
  span: Span,
  message: string,
  details: Details = {},
): Diagnostic {
  const base = {
    code,
    severity: codes[code].severity,
    span: spanOf(span),
    message,
    related: details.related ?? [],
    ...(details.forGate && { forGate: details.forGate }),
  };
  const { help } = details;
  if (help === undefined) return base;
  if (typeof help === 'string') return { ...base, help };
  const suggestions = help.suggestionsAt(base.span);
  return { ...base, help: help.text, ...(suggestions.length > 0 && { suggestions }) };
}

/** Whether any diagnostic is an error. */
export function hasErrors(diagnostics: readonly Diagnostic[]): boolean {
  return diagnostics.some((diagnostic) => diagnostic.severity === 'error');
}

/** The most severe has the lowest number. */
export const severityRanks: Readonly<Record<Severity, number>> = { error: 0, warning: 1, hint: 2 };

/** Sorts by path, offset and code; at the same location errors come before warnings, and hints last. Stable. */
export function inFileOrder(
  diagnostics: readonly Diagnostic[],
  files: readonly string[] = [],
): Diagnostic[] {
  const rank = new Map(files.map((path, index) => [path, index]));
  const fileRank = ({ span }: Diagnostic): number =>
    isNowhere(span) ? -1 : (rank.get(span.source.path) ?? files.length);
  return [...diagnostics].sort(
    (a, b) =>
      fileRank(a) - fileRank(b) ||
      byCodeUnit(a.span.source.path, b.span.source.path) ||
      a.span.start - b.span.start ||
      severityRanks[a.severity] - severityRanks[b.severity] ||
      byCodeUnit(a.code, b.code),
  );
}

/** Drops each diagnostic that says the same as the one before it, in the same place. */
export function withoutRepeats(sorted: readonly Diagnostic[]): Diagnostic[] {
  return sorted.filter(({ code, span, message }, index) => {
    const previous = sorted[index - 1];
    return (
      previous?.code !== code ||
      previous.span.start !== span.start ||
      previous.span.source !== span.source ||
      previous.message !== message
    );
  });
}
