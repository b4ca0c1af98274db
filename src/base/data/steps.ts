/** Long work that can be interrupted, so that the language server stays responsive. */

/** Yields after each step, and returns the result. It may be abandoned after any step. */
export type Steps<Result = void> = Generator<undefined, Result>;

/** Runs all steps at once. */
export function runSteps<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
