/**
 * Finds keys that differ by one letter from a key elsewhere in a typed inventory (one in this tool's own format), such
 * as `max_conmections` on a host beside `max_connections` for its groups. Only words of seven or more letters are
 * compared, and the typos that `validate` already warns of are left out.
 */
import { findMistypedVariables } from '../inventory/check/similar-variables.js';
import { plain, type Finding } from './finding.js';
import { filesOf, type Linted } from './linted.js';

export function findSimilarKeys(linted: Linted): Finding[] {
  return findMistypedVariables(
    filesOf(linted),
    linted.resolution.loaded.declarations?.variables,
  ).map(plain);
}
