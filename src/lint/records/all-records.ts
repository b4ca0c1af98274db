/** The records of all codes that `lint` reports or must know, and the rules that they name. */
import type { Code } from '../../base/diagnostics/codes.js';
import type { LintRule } from '../rule.js';
import { lostHosts } from './lost-hosts.js';
import { lostValues } from './lost-values.js';
import { type LintRecord, type LintRecords, recordDefaults } from './record.js';
import { refusedInput } from './refused-input.js';
import { ofTypedInventory } from './typed-inventory.js';
import { unranked } from './unranked.js';
import { wrongValues } from './wrong-values.js';
import { firstOfEach } from '../../base/data/distinct.js';

/** The order of these entries is the rank of the codes, by which findings of one severity are printed. */
const ranked = { ...refusedInput, ...lostHosts, ...wrongValues, ...lostValues };

/** A code that starts with `lint/` and has no record is a type error here: add one to a file of this folder. */
const records: LintRecords &
  Readonly<Record<Extract<Code, `lint/${string}`>, Partial<LintRecord>>> = {
  ...ofTypedInventory,
  ...ranked,
  ...unranked,
};

/** A code without a record, such as most of those of `validate`, gets the defaults. */
export function recordOf(code: Code): LintRecord {
  return { ...recordDefaults, ...records[code] };
}

const rankedCodes = Object.keys(ranked);

/** The most serious code has the rank 0. The codes without a rank share the last one. */
export function rankOf(code: Code): number {
  const rank = rankedCodes.indexOf(code);
  return rank < 0 ? rankedCodes.length : rank;
}

/** Every rule once, even if several records name it. */
export const lintRules: readonly LintRule[] = firstOfEach(
  Object.values(records).flatMap(({ rules = [] }) => rules),
  ({ search }) => search,
);
