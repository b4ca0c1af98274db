/**
 * Compiles the tree of a regular expression to a backtracking matcher with Python's semantics: `$` matches before a
 * final newline, groups keep their last capture, and classes support Unicode. A budget of steps ensures that no pattern
 * can block a run.
 */
import { fail } from '../error.js';
import { spendRegex, type RegexBudget } from '../limits.js';
import { edgeTest } from './edges.js';
import { fold, type Pattern } from './pattern.js';

/** Start and end offsets of the whole match and of each group, in code points; -1 for a group that did not match. */
export type Captures = readonly number[];

export interface Machine {
  run(input: readonly number[], from: number, mode: MatchOptions): Captures | undefined;
}

export interface MatchOptions {
  /** The match must start at `from`. */
  readonly anchored: boolean;
  /** The match must extend to the end of the input. */
  readonly full: boolean;
  /** An empty match at `from` is rejected. */
  readonly advance: boolean;
  readonly budget: RegexBudget;
}

interface MatchState {
  input: readonly number[];
  captures: number[];
  depth: number;
  start: number;
  end: number;
  mode: MatchOptions;
}
type Matcher = (position: number) => boolean;

/** A compiled pattern, with the state that its matchers share. */
interface Program {
  readonly match: Matcher;
  readonly state: MatchState;
  readonly groups: number;
}

export function machine(pattern: Pattern, groups: number): Machine {
  const state: MatchState = {
    input: [],
    captures: [],
    depth: 0,
    start: 0,
    end: 0,
    mode: { anchored: false, full: false, advance: false, budget: { regexSteps: 0 } },
  };
  const accept: Matcher = (position) => {
    if (state.mode.full && position !== state.input.length) return false;
    if (state.mode.advance && position === state.start) return false;
    state.end = position;
    return true;
  };
  const program: Program = { match: compile(pattern, accept, state), state, groups };
  return { run: (input, from, mode) => run(program, input, from, mode) };
}

function run(
  program: Program,
  input: readonly number[],
  from: number,
  mode: MatchOptions,
): Captures | undefined {
  const { match, state, groups } = program;
  state.input = input;
  const last = mode.anchored ? from : input.length;
  for (let start = from; start <= last; start += 1) {
    spendRegex(mode.budget, 1 + groups);
    state.captures = new Array<number>(2 * groups + 2).fill(-1);
    state.start = start;
    state.depth = 0;
    state.mode = { ...mode, advance: mode.advance && start === from };
    if (!tryMatch(match, start)) continue;
    state.captures[0] = start;
    state.captures[1] = state.end;
    return state.captures;
  }
  return undefined;
}

/**
 * Runs the matcher. Backtracking is recursive, so a stack overflow is reported as a limit error.
 */
function tryMatch(match: Matcher, start: number): boolean {
  try {
    return match(start);
  } catch (error) {
    if (error instanceof RangeError)
      fail('limit', 'the regular expression repeats a group too often on this text');
    throw error;
  }
}

function step(state: MatchState, steps = 1): void {
  spendRegex(state.mode.budget, steps);
}

function compile(pattern: Pattern, continuation: Matcher, state: MatchState): Matcher {
  switch (pattern.type) {
    case 'character': {
      const { test, effort = 1 } = pattern;
      return (position) => {
        step(state, effort);
        const code = state.input[position];
        return code !== undefined && test(code) && continuation(position + 1);
      };
    }
    case 'sequence':
      return pattern.parts.reduceRight<Matcher>(
        (rest, part) => compile(part, rest, state),
        continuation,
      );
    case 'choice': {
      const options = pattern.options.map((option) => compile(option, continuation, state));
      return (position) =>
        options.some((option) => {
          step(state);
          return option(position);
        });
    }
    case 'group':
      return compileGroup(pattern.index, pattern.body, continuation, state);
    case 'atomic':
      return compileAtomic(pattern.body, continuation, state);
    case 'look':
      return compileLook(pattern, continuation, state);
    case 'reference':
      return compileReference(pattern.index, pattern.ignoreCase, continuation, state);
    case 'condition': {
      const yes = compile(pattern.yes, continuation, state);
      const no = compile(pattern.no, continuation, state);
      return (position) =>
        ((state.captures[2 * pattern.index + 1] ?? -1) >= 0 ? yes : no)(position);
    }
    case 'edge': {
      const assertion = edgeTest(pattern.edge, pattern.ascii, () => state.input);
      return (position) => {
        step(state);
        return assertion(position) && continuation(position);
      };
    }
    case 'repeat': {
      const { body } = pattern;
      return body.type === 'character'
        ? compileRun(pattern, body, continuation, state)
        : compileLoop(pattern, continuation, state);
    }
  }
}

function compileGroup(
  index: number,
  body: Pattern,
  continuation: Matcher,
  state: MatchState,
): Matcher {
  const starts: number[] = [];
  const close: Matcher = (position) => {
    const start = starts.pop() ?? 0;
    const savedCapture = [
      state.captures[2 * index] ?? -1,
      state.captures[2 * index + 1] ?? -1,
    ] as const;
    state.captures[2 * index] = start;
    state.captures[2 * index + 1] = position;
    if (continuation(position)) return true;
    [state.captures[2 * index], state.captures[2 * index + 1]] = savedCapture;
    starts.push(start);
    return false;
  };
  const inner = compile(body, close, state);
  return (position) => {
    step(state);
    const depth = starts.length;
    starts.push(position);
    if (inner(position)) return true;
    starts.length = depth;
    return false;
  };
}

/** Matches the body on its own and keeps its first match; captures are reset if the rest fails. */
function compileAtomic(body: Pattern, continuation: Matcher, state: MatchState): Matcher {
  let end = -1;
  const inner = compile(
    body,
    (position) => {
      end = position;
      return true;
    },
    state,
  );
  return (position) => {
    step(state, state.captures.length);
    const savedCaptures = [...state.captures];
    if (inner(position) && continuation(end)) return true;
    state.captures = savedCaptures;
    return false;
  };
}

function compileLook(
  pattern: Extract<Pattern, { type: 'look' }>,
  continuation: Matcher,
  state: MatchState,
): Matcher {
  let requiredEnd = -1;
  const inner = compile(
    pattern.body,
    (position) => pattern.ahead || position === requiredEnd,
    state,
  );
  return (position) => {
    step(state, state.captures.length);
    const savedCaptures = [...state.captures];
    const from = pattern.ahead ? position : position - pattern.width;
    const outer = requiredEnd;
    requiredEnd = position;
    const matched = from >= 0 && inner(from);
    requiredEnd = outer;
    if (pattern.negative) state.captures = [...savedCaptures];
    if (matched !== pattern.negative && continuation(position)) return true;
    state.captures = savedCaptures;
    return false;
  };
}

function compileReference(
  index: number,
  ignoreCase: boolean,
  continuation: Matcher,
  state: MatchState,
): Matcher {
  return (position) => {
    const start = state.captures[2 * index] ?? -1;
    const end = state.captures[2 * index + 1] ?? -1;
    if (end < 0 || position + end - start > state.input.length) return false;
    for (let offset = 0; offset < end - start; offset += 1) {
      step(state);
      const a = state.input[start + offset] ?? 0;
      const b = state.input[position + offset] ?? 0;
      if (a !== b && (!ignoreCase || fold(a) !== fold(b))) return false;
    }
    return continuation(position + end - start);
  };
}

type Repeat = Extract<Pattern, { type: 'repeat' }>;

/** Repeating a single character does not need recursion. */
function compileRun(
  pattern: Repeat,
  { test, effort = 1 }: Extract<Pattern, { type: 'character' }>,
  continuation: Matcher,
  state: MatchState,
): Matcher {
  const { min, max, mode } = pattern;
  const fits = (position: number): boolean => {
    step(state, effort);
    const code = state.input[position];
    return code !== undefined && test(code);
  };
  if (mode === 'lazy') {
    return (position) => {
      let end = position;
      while (end - position < min) {
        if (!fits(end)) return false;
        end += 1;
      }
      for (;;) {
        if (continuation(end)) return true;
        if (end - position >= max || !fits(end)) return false;
        end += 1;
      }
    };
  }
  return (position) => {
    let end = position;
    while (end - position < max && fits(end)) end += 1;
    for (; end - position >= min; end -= 1) {
      if (continuation(end)) return true;
      step(state);
    }
    return false;
  };
}

/** Compiles a repeated group. An iteration with an empty match ends the loop, as in Python. */
function compileLoop(pattern: Repeat, continuation: Matcher, state: MatchState): Matcher {
  const { min, max, mode } = pattern;
  let count = 0;
  let last = -1;
  const body = compile(pattern.body, (position) => iterate(position), state);
  const tryIteration = (position: number, iterations: number, lastStart: number): boolean => {
    count = iterations + 1;
    last = position;
    if (body(position)) return true;
    count = iterations;
    last = lastStart;
    return false;
  };
  const iterate: Matcher = (position) => {
    step(state);
    state.depth += 1;
    if (state.depth > 1_000)
      fail('limit', 'the regular expression repeats a group too often on this text');
    const iterations = count;
    const lastStart = last;
    let matched: boolean;
    if (iterations < min) matched = tryIteration(position, iterations, lastStart);
    else if (mode === 'lazy')
      matched =
        continuation(position) ||
        (iterations < max &&
          position !== lastStart &&
          tryIteration(position, iterations, lastStart));
    else
      matched =
        (iterations < max &&
          position !== lastStart &&
          tryIteration(position, iterations, lastStart)) ||
        continuation(position);
    state.depth -= 1;
    return matched;
  };
  return (position) => {
    const outerCount = count;
    const outerLast = last;
    count = 0;
    last = -1;
    const matched = iterate(position);
    count = outerCount;
    last = outerLast;
    return matched;
  };
}
