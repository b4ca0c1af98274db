/** The records of all codes that `lint` reports or must know, and the rules that they name. */
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Code } from '../../base/diagnostics/codes.js';
import type { LintRule } from '../rule.js';
import { lostHosts } from './lost-hosts.js';
import { lostValues } from './lost-values.js';
import type { LintRecord, LintRecords } from './record.js';
import { refusedInput } from './refused-input.js';
import { ofTypedInventory } from './typed-inventory.js';
import { unranked } from './unranked.js';
import { wrongValues } from './wrong-values.js';

const ranked = { ...refusedInput, ...lostHosts, ...wrongValues, ...lostValues };

/** A code that starts with `lint/` and has no record is a type error here: add one to a file of this folder. */
const records: LintRecords & Readonly<Record<Extract<Code, `lint/${string}`>, LintRecord>> = {
  ...ofTypedInventory,
  ...ranked,
  ...unranked,
};

/** Stands for the other codes that `lint` passes on, such as those of `validate`. */
const passedOn: LintRecord = { rules: [], needs: [], about: 'mistake', subject: 'none' };

export function recordOf(code: Code): LintRecord {
  return records[code] ?? passedOn;
}

/** The codes that have a rank, the most serious first. */
export const rankedCodes: readonly string[] = Object.keys(ranked);

/** Every rule once, even if several records name it. */
export const lintRules: readonly LintRule[] = Array.from(
  groupedBy(
    Object.values(records).flatMap(({ rules }) => rules),
    ({ search }) => search,
  ).values(),
  ([first]) => first,
);
