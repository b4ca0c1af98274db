/**
 * Limits that keep an expression from hanging or exhausting memory. Exceeding one is an error of
 * kind `limit`.
 */
import { fail } from './error.js';

export const limits = {
  /** Nesting depth of brackets, calls and templates. */
  depth: 100,
  /** Nesting depth of values and evaluations. */
  valueDepth: 200,
  /** Nodes evaluated and items visited per evaluation. */
  steps: 500_000,
  /** Length of a string, in UTF-16 code units. */
  text: 1_000_000,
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
} as const;

const intLimit = 10n ** BigInt(limits.digits);

export function checkText(length: number): void {
  if (length > limits.text)
    fail(
      'limit',
      `the text would have ${Math.round(length)} characters, more than the limit of ${limits.text}`,
    );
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
}

/** Counts the work of regular expressions. */
export interface RegexBudget {
  regexSteps: number;
}

/** Creates a full budget. */
export function freshBudget(): Budget {
  return { steps: limits.steps, regexSteps: limits.regexSteps, characters: Infinity };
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
      last = budget;
    },
  };
}

/** Like `sharedWork`, but also pools steps and text, so that it bounds all the time and memory. */
export function pooledWork(): SharedWork {
  const regexSteps = pool(limits.stepsForEach * 10, limits.sharedRegexSteps, limits.regexSteps);
  const steps = pool(limits.stepsForEach, limits.sharedSteps, limits.steps);
  const characters = pool(limits.charactersForEach, limits.sharedCharacters, Infinity);
  let last: Budget | undefined;
  return {
    refill: (budget) => {
      budget.regexSteps = regexSteps(last?.regexSteps);
      budget.steps = steps(last?.steps);
      budget.characters = characters(last?.characters);
      last = budget;
    },
  };
}

/** Returns a function that takes what is left of the last allowance, and gives the next one. */
function pool(forEach: number, shared: number, maximum: number): (left?: number) => number {
  let remaining = shared;
  let allowance = 0;
  return (left = 0) => {
    remaining -= Math.max(0, allowance - left - forEach);
    allowance = Math.min(maximum, Math.max(0, remaining) + forEach);
    return allowance;
  };
}

export function spend(budget: Budget, steps = 1): void {
  budget.steps -= steps;
  if (budget.steps < 0) fail('limit', `the evaluation takes more than ${limits.steps} steps`);
}

/** Deducts the length of a string from the budget. Other values cost nothing. */
export function spendText(budget: Budget, value: unknown): void {
  if (typeof value !== 'string') return;
  budget.characters -= value.length;
  if (budget.characters < 0) fail('limit', 'the evaluations handle too much text');
}

/** Deducts regex steps from the budget, and fails if it is exhausted. */
export function spendRegex(budget: RegexBudget, steps: number): void {
  budget.regexSteps -= steps;
  if (budget.regexSteps < 0)
    fail('limit', 'the regular expression takes too many steps on this text');
}
