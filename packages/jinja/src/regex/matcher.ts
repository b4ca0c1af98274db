/** Python's regular expressions for use outside of Jinja expressions. */
import { JinjaError } from '../error.js';
import { limits, type RegexBudget } from '../limits.js';
import { compileRegex, firstMatch } from './regex.js';

/** Returns whether a string matches, or undefined if matching takes too many steps. */
export type RegexMatcher = (text: string) => boolean | undefined;

/** The number of steps added to the shared budget for each input string. */
const stepsPerText = 2_000;

/**
 * Compiles a pattern that matches at the start of a string (`match`) or anywhere in it (`search`).
 * Returns the error message if the pattern is invalid.
 */
export function regexMatcher(
  pattern: string,
  mode: 'match' | 'search' = 'match',
): RegexMatcher | { readonly fault: string } {
  const compiled = attempt(() => compileRegex(pattern, { ignorecase: false, multiline: false }));
  if ('fault' in compiled) return compiled;
  const budget: RegexBudget = { regexSteps: limits.regexSteps };
  return (text) => {
    budget.regexSteps = Math.min(budget.regexSteps + stepsPerText, limits.regexSteps);
    const result = attempt(() => ({ match: firstMatch(compiled, text, budget, mode) }));
    return 'fault' in result ? undefined : result.match !== undefined;
  };
}

function attempt<T extends object>(action: () => T): T | { readonly fault: string } {
  try {
    return action();
  } catch (error) {
    if (error instanceof JinjaError) return { fault: error.message };
    throw error;
  }
}
