/**
 * The regular expressions of the `pattern` constraint: ECMAScript syntax with the `u` flag, not
 * anchored. Matching always takes linear time. Patterns that cannot be matched that way, or are too
 * large, are rejected with a reason.
 */
import { makeAutomaton, type Automaton } from './automaton.js';
import { countStates, parsePattern, type PatternFault, type PatternNode } from './syntax.js';
import { fail, type Failure, type Result } from '../../../base/data/result.js';

export interface Pattern {
  /** True if the pattern matches somewhere in `text`. */
  test(text: string): boolean;
}

/** The maximum number of characters in a pattern. */
const maxLength = 10_000;
/** The maximum number of states in its automaton; `[a-z]{1,63}` has 125. */
const maxStates = 30_000;
/** The maximum number of states in all cached automata. */
const maxCachedStates = 500_000;

/** Returns the error in a pattern, or undefined if it is usable. */
export function patternFault(text: string): PatternFault | undefined {
  const tree = readPattern(text);
  return tree.ok ? undefined : tree.error;
}

/** Compiles a pattern lazily, on its first test. An unusable pattern matches nothing. */
export function compilePattern(text: string): Pattern {
  return { test: (value) => automatonOf(text).matches(value) };
}

function readPattern(text: string): Result<PatternNode, PatternFault> {
  if (text.length > maxLength)
    return refusal(`it is too large (${text.length} characters, at most ${maxLength})`);
  const fault = syntaxFault(text);
  if (fault !== undefined) return fail(fault);
  const tree = parsePattern(text);
  if (!tree.ok) return tree;
  return countStates(tree.value) > maxStates
    ? refusal('it is too large once its repetitions are expanded')
    : tree;
}

function syntaxFault(text: string): PatternFault | undefined {
  try {
    new RegExp(text, 'u');
    return undefined;
  } catch (error) {
    const reason = error instanceof Error ? /: ([^:]+)$/.exec(error.message)?.[1] : undefined;
    const fault = reason ?? 'invalid syntax';
    return { fault: fault.charAt(0).toLowerCase() + fault.slice(1), isRefusal: false };
  }
}

function refusal(fault: string): Failure<PatternFault> {
  return fail({ fault, isRefusal: true });
}

const automata = new Map<string, Automaton>();
let cachedStates = 0;

function automatonOf(text: string): Automaton {
  let automaton = automata.get(text);
  if (automaton !== undefined) return automaton;
  const tree = readPattern(text);
  automaton = tree.ok ? makeAutomaton(tree.value) : { size: 1, matches: () => false };
  cachedStates += automaton.size;
  if (cachedStates > maxCachedStates) {
    automata.clear();
    cachedStates = automaton.size;
  }
  automata.set(text, automaton);
  return automaton;
}
