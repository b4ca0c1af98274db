/**
 * Finds keys of a typed inventory that differ by one letter from a key in another layer, except where `validate` already
 * warns. Only words of seven or more letters are compared.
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
