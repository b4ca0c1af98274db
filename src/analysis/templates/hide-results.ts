/** A result that was computed from a hidden value is hidden too. */
import type { Evaluator } from './evaluator.js';

export function hidingResults(evaluator: Evaluator): Evaluator {
  return {
    ...evaluator,
    evaluate(...question) {
      const evaluation = evaluator.evaluate(...question);
      return evaluation.readsHidden ? { ...evaluation, isSecret: true } : evaluation;
    },
  };
}
