/**
 * Suggestions: edits that fix a diagnostic. Quick fixes, SARIF, GitHub annotations and `validate --fix` read them; nothing
 * reads the wording of a help text. `formats/yaml/advice.ts` creates them together with their help.
 */
import type { Span } from '../source/source.js';

/** One way to fix a diagnostic: `replacement` takes the place of `span`. */
export interface Suggestion {
  readonly span: Span;
  /** Source text on one line, with any quotes that it needs. */
  readonly replacement: string;
  /** True if the intent is unambiguous, so the edit may be applied without asking. */
  readonly isCertain: boolean;
}

/** A help text together with the edits that it describes. */
export interface Advice {
  readonly text: string;
  /**
   * The alternative edits for a diagnostic at `span`, the most likely first; none if the source
   * text does not allow one.
   */
  readonly suggestionsAt: (span: Span) => readonly Suggestion[];
}

/** How to fix a diagnostic: in words alone, or with edits. */
export type Help = string | Advice;

/** Returns the help text without its edits. */
export function helpText(help: Help | undefined): string | undefined {
  return typeof help === 'object' ? help.text : help;
}

/** The title of a suggestion in menus and reports, such as "Replace with `home`". */
export function titleOf({ replacement }: Suggestion): string {
  return replacement.trim() === ''
    ? 'Replace with ordinary spaces'
    : `Replace with \`${replacement}\``;
}
