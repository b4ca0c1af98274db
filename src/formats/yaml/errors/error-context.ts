/** The input and output types of the rules in `explain.ts`. */
import type { Code } from '../../../base/diagnostics/codes.js';
import type { Help } from '../../../base/diagnostics/suggestion.js';
import type { ParseError } from '../read/events.js';
import type { FlowLayout } from '../read/flow-layout.js';
import { endOfLine, skipBlanks, startOfLine } from '../../../base/yaml-tokens/characters.js';
import type { YamlRefusal } from './yaml-refusal.js';

/** A parse error with its context. */
export interface ErrorContext {
  readonly text: string;
  readonly refusal: ParseError;
  readonly layout: FlowLayout;
  /** The error from the `yaml` package, if it was tried too. */
  readonly yamlRefusal: YamlRefusal | undefined;
  /** The failing line's start, end and first non-blank character. */
  readonly lineStart: number;
  readonly lineEnd: number;
  readonly contentStart: number;
}

/** A rule's result, which becomes a diagnostic. */
export interface Explanation {
  readonly start: number;
  readonly end: number;
  readonly message: string;
  readonly help?: Help;
  /** Defaults to `syntax/invalid`. */
  readonly code?: Code;
  readonly related?: { readonly start: number; readonly end: number; readonly message: string };
}

/** Gathers the context of a parse error. */
export function errorContextOf(
  text: string,
  refusal: ParseError,
  layout: FlowLayout,
  yamlRefusal?: YamlRefusal,
): ErrorContext {
  const lineStart = startOfLine(text, refusal.offset);
  const lineEnd = endOfLine(text, lineStart);
  const contentStart = skipBlanks(text, lineStart);
  return { text, refusal, layout, yamlRefusal, lineStart, lineEnd, contentStart };
}
