/**
 * For output that tends to be published: an evaluator whose results count as secret if they have read an unencrypted
 * secret, such as a plain `db_password`.
 */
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
