/**
 * Turns a parse error into one `syntax/invalid` diagnostic that points at the real cause and
 * suggests a fix. Rules are tried in order and the first match wins. The parser's own message is
 * the last resort.
 */
import type { Source, Span } from '../../../base/source/source.js';
import { diagnostic, type Diagnostic, type Related } from '../../../base/diagnostics/diagnostic.js';
import { tooDeep } from '../read/events.js';
import { explainBracket } from './explain-brackets.js';
import {
  explainColon,
  explainConflictMarker,
  explainIni,
  explainKeyLine,
  explainListItem,
  explainMisalignment,
} from './explain-lines.js';
import { explainEscape, explainQuote, explainTextAfterQuote } from './explain-quotes.js';
import {
  explainComma,
  explainDirective,
  explainForbiddenStart,
  explainTab,
  explainTemplate,
  rewordParserError,
} from './explain-values.js';
import { explainOddBlank } from './odd-blanks.js';
import type { Explanation, ErrorContext } from './error-context.js';

type Rule = (context: ErrorContext, source: Source) => Explanation | undefined;

const rules: readonly Rule[] = [
  explainConflictMarker,
  explainIni,
  explainOddBlank,
  explainTab,
  explainTemplate,
  explainQuote,
  explainEscape,
  explainDirective,
  explainForbiddenStart,
  explainBracket,
  explainComma,
  explainListItem,
  explainTextAfterQuote,
  explainColon,
  explainKeyLine,
  rewordParserError,
  explainMisalignment,
];

/** Returns the diagnostic for a document that failed to parse. */
export function explainRefusal(source: Source, context: ErrorContext): Diagnostic {
  const { refusal, text } = context;
  if (refusal.reason === tooDeep) {
    return diagnostic(
      'syntax/too-deep',
      spanOf(source, text, refusal.offset, refusal.offset + 1),
      'values are nested more than 100 levels deep here',
      {
        help: 'flatten the value',
      },
    );
  }
  for (const rule of rules) {
    const explanation = rule(context, source);
    if (explanation !== undefined) return toDiagnostic(source, text, explanation);
  }
  const reason =
    refusal.reason.charAt(0).toLowerCase() + refusal.reason.slice(1).replace(/[.:]?\s*$/, '');
  return diagnostic(
    'syntax/invalid',
    spanOf(source, text, refusal.offset, refusal.offset + 1),
    reason,
  );
}

function toDiagnostic(source: Source, text: string, explanation: Explanation): Diagnostic {
  const { related } = explanation;
  const relatedNotes: Related[] =
    related === undefined
      ? []
      : [{ span: spanOf(source, text, related.start, related.end), message: related.message }];
  return diagnostic(
    explanation.code ?? 'syntax/invalid',
    spanOf(source, text, explanation.start, explanation.end),
    explanation.message,
    {
      help: explanation.help,
      related: relatedNotes,
    },
  );
}

function spanOf(source: Source, text: string, start: number, end: number): Span {
  const first = Math.min(start, text.length);
  return { source, start: first, end: Math.max(first, Math.min(end, text.length)) };
}
