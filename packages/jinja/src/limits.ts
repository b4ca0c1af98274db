/**
 * Limits that keep an expression from hanging or exhausting memory. Exceeding one is an error of
 * kind `limit`.
 */
import { fail } from './error.js';

export const limits = {
  /** Nesting depth of brackets, calls and templates. */
  depth: 100,
  /** Depth of a syntax tree. A chain such as `a + b + c` has one level for each operator. */
  treeDepth: 500,
  /** Nesting depth of values and evaluations. */
  valueDepth: 200,
  /** Nodes evaluated and items visited per evaluation. */
  steps: 500_000,
  /** Values compared or copied per evaluation. Much cheaper than steps, so they have their own limit. */
  visits: 20_000_000,
  /** Characters read and produced per evaluation. */
  characters: 20_000_000,
  /** Length of a string, in UTF-16 code units. */
  text: 1_000_000,
  /** Characters that one search for a substring may compare, in the worst case. */
  search: 1_000_000_000,
  /** Length of a format for reading a time. */
  timeFormat: 1_000,
  /** Number of items in a list. */
  items: 100_000,
  /** Decimal digits in an int. Python has the same limit for printing. */
  digits: 4_300,
  /** Length of an expression or template. */
  source: 100_000,
  /** Total regex steps per evaluation. */
  regexSteps: 5_000_000,
  /** Regex steps guaranteed to each evaluation, even if its `SharedWork` is exhausted. */
  regexStepsForEach: 50_000,
  /** Additional regex steps shared by all evaluations that use the same `SharedWork`. */
  sharedRegexSteps: 50_000_000,
  /** With `pooledWork`: the steps guaranteed to each evaluation, and those that all share. */
  stepsForEach: 200,
  sharedSteps: 20_000_000,
  /** With `pooledWork`: the same for the characters of the strings that are read and produced. */
  charactersForEach: 2_000,
  sharedCharacters: 100_000_000,
  /** With `pooledWork`: the same for visits. */
  visitsForEach: 5_000,
  sharedVisits: 200_000_000,
} as const;

const intLimit = 10n ** BigInt(limits.digits);

export function checkText(length: number): void {
  if (length > limits.text)
    fail(
      'limit',
      `the text would have ${Math.round(length)} characters, more than the limit of ${limits.text}`,
    );
}

export function checkSearch(text: string, part: string): void {
  if ((text.length - part.length) * part.length > limits.search)
    fail('limit', 'the text and the substring are too long to search');
}

export function checkItems(count: number | bigint): void {
  if (count > limits.items)
    fail('limit', `the list would have ${count} items, more than the limit of ${limits.items}`);
}

export function checkInt(value: bigint): bigint {
  if (value >= intLimit || value <= -intLimit)
    fail('limit', `the number has more than ${limits.digits} digits`);
  return value;
}

/** Counts the work of one evaluation. */
export interface Budget extends RegexBudget {
  steps: number;
  characters: number;
  visits: number;
}

/** Counts the work of regular expressions. */
export interface RegexBudget {
  regexSteps: number;
}

/** Creates a full budget. */
export function freshBudget(): Budget {
  const { steps, regexSteps, characters, visits } = limits;
  return { steps, regexSteps, characters, visits };
}

/**
 * A pool of regex steps shared by the evaluations for many hosts. It bounds the total time spent on
 * a pattern that is slow on every host.
 */
export interface SharedWork {
  /** Fills the budget for the next evaluation, after the previous one has ended. */
  readonly refill: (budget: Budget) => void;
}

export function sharedWork(): SharedWork {
  const regexSteps = pool(limits.regexStepsForEach, limits.sharedRegexSteps, limits.regexSteps);
  let last: Budget | undefined;
  return {
    refill: (budget) => {
      budget.regexSteps = regexSteps(last?.regexSteps);
      budget.steps = limits.steps;
      budget.characters = limits.characters;
      budget.visits = limits.visits;
      last = budget;
    },
  };
}

/** Like `sharedWork`, but also pools steps and text, so that it bounds all the time and memory. */
export function pooledWork(): SharedWork {
  const regexSteps = pool(limits.stepsForEach * 10, limits.sharedRegexSteps, limits.regexSteps);
  const steps = pool(limits.stepsForEach, limits.sharedSteps, limits.steps);
  const characters = pool(limits.charactersForEach, limits.sharedCharacters, limits.characters);
  const visits = pool(limits.visitsForEach, limits.sharedVisits, limits.visits);
  let last: Budget | undefined;
  return {
    refill: (budget) => {
      budget.regexSteps = regexSteps(last?.regexSteps);
      budget.steps = steps(last?.steps);
      budget.characters = characters(last?.characters);
      budget.visits = visits(last?.visits);
      last = budget;
    },
  };
}

/** Returns a function that takes what is left of the last allowance, and gives the next one. */
function pool(forEach: number, shared: number, maximum: number): (left?: number) => number {
  let remaining = shared;
  let allowance = 0;
  return (left = 0) => {
    // Work that was refused has overdrawn the allowance, but was not done.
    remaining -= Math.max(0, allowance - Math.max(0, left) - forEach);
    allowance = Math.min(maximum, Math.max(0, remaining) + forEach);
    return allowance;
  };
}

export function spend(budget: Budget, steps = 1): void {
  budget.steps -= steps;
  if (budget.steps < 0) fail('limit', `the evaluation takes more than ${limits.steps} steps`);
}

const longInt = 2n ** 128n;
const negativeLongInt = -longInt;

/** The length of a string, or roughly that of a long int. It is 0 for other values. */
function textSize(value: unknown): number {
  if (typeof value === 'string') return value.length;
  return typeof value === 'bigint' && (value > longInt || value < negativeLongInt)
    ? value.toString(16).length
    : 0;
}

/** Deducts the length of a string or a long int from the budget. Other values cost nothing. */
export function spendText(budget: Budget, value: unknown): void {
  spendCharacters(budget, textSize(value));
}

export function spendCharacters(budget: Budget, count: number): void {
  budget.characters -= count;
  if (budget.characters < 0) fail('limit', 'the evaluations handle too much text');
}

export function spendVisits(budget: Budget, count: number): void {
  budget.visits -= count;
  if (budget.visits < 0) fail('limit', 'the evaluation compares or copies too many values');
}

/** Counts entries that are put into a map, which takes several times as long as a visit. */
export function spendEntries(budget: Budget, count: number): void {
  spendVisits(budget, 4 * count);
}

/** Counts one visit of a value, and more for a long text, which takes longer to compare. */
export function visit(budget: Budget, value: unknown): void {
  spendVisits(budget, 1 + (textSize(value) >> 4));
}

/** Deducts regex steps from the budget, and fails if it is exhausted. */
export function spendRegex(budget: RegexBudget, steps: number): void {
  budget.regexSteps -= steps;
  if (budget.regexSteps < 0)
    fail('limit', 'the regular expression takes too many steps on this text');
}
