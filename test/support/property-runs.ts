/**
 * The settings of a property test. Mutation testing repeats it for hundreds of mutants, so it gets
 * a tenth of the inputs.
 */
export function propertyRuns(count: number): { numRuns: number; endOnFailure: boolean } {
  const isMutating = process.env.STRYKER_MUTATOR_WORKER !== undefined;
  return { numRuns: isMutating ? count / 10 : count, endOnFailure: isMutating };
}
