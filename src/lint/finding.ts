/** A lint finding: a diagnostic and, optionally, a fix that does not affect any host. */
import type { Diagnostic } from '../base/diagnostics/diagnostic.js';
import type { Explainable, Foldable } from '../base/diagnostics/folding.js';
import type { Span } from '../base/source/source.js';

/** A map entry to remove, identified by its key, or a range of text. */
export type Removal =
  | { readonly kind: 'key'; readonly key: Span }
  | { readonly kind: 'text'; readonly span: Span };

export interface Fix {
  /** The title of the fix, e.g. "Remove the tag `old`". */
  readonly title: string;
  readonly removals: readonly Removal[];
}

export interface Finding extends Explainable {
  readonly fix: Fix | undefined;
}

/** What a rule returns. Findings with the same `fold.key` are later joined into one, which has no fix. */
export interface RuleFinding extends Foldable {
  readonly fix?: Fix | undefined;
  /** True if a play fails on it, with every version of Ansible. Its warning is then an error, unless the user sets a level. */
  readonly isCertainFailure?: boolean;
  /** True if it is a mistake only from ansible-core 2.19 on. */
  readonly needsNewCore?: boolean;
  /** For a variable that nothing reads: the similar one that was probably meant. */
  readonly pair?: { readonly meant: string } | undefined;
  /** The name that may be meant, also if the help suggests none. */
  readonly meant?: string | undefined;
}

/** Creates a finding whose fix removes the reported key and its value. */
export function removable(diagnostic: Diagnostic, title: string): Finding {
  return {
    diagnostic,
    fix: { title, removals: [{ kind: 'key', key: diagnostic.span }] },
  };
}

/** Creates a finding without a fix. */
export function plain(diagnostic: Diagnostic): Finding {
  return { diagnostic, fix: undefined };
}
