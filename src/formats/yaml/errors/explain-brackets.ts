/** Explains parse errors caused by unclosed, mismatched or stray brackets. */
import type { Explanation, ErrorContext } from './error-context.js';

/** Explains an unmatched bracket. */
export function explainBracket({ text, refusal, layout }: ErrorContext): Explanation | undefined {
  const { mismatch, openBracket, strayBracket } = layout;
  if (
    !/flow collection|deficient indentation|mapping entry|document separator|multiline key|node content/.test(
      refusal.reason,
    )
  )
    return undefined;
  if (mismatch !== undefined && mismatch.close <= refusal.offset) {
    const open = text.charAt(mismatch.open);
    return {
      start: mismatch.close,
      end: mismatch.close + 1,
      message: `expected \`${closingBracket(open)}\`, got \`${text.charAt(mismatch.close)}\``,
      help: `close the \`${open}\` first`,
      related: { start: mismatch.open, end: mismatch.open + 1, message: `\`${open}\` opens here` },
    };
  }
  if (openBracket >= 0 && openBracket <= refusal.offset) {
    const open = text.charAt(openBracket);
    return {
      start: openBracket,
      end: openBracket + 1,
      message: `the bracket \`${open}\` is never closed`,
      help: `close it with \`${closingBracket(open)}\``,
    };
  }
  if (strayBracket >= 0 && strayBracket === refusal.offset) {
    return {
      start: strayBracket,
      end: strayBracket + 1,
      message: `unexpected \`${text.charAt(strayBracket)}\`: no bracket is open`,
      help: 'remove it, or quote the value if it is text',
    };
  }
  return undefined;
}

function closingBracket(bracket: string): string {
  return bracket === '[' ? ']' : '}';
}
