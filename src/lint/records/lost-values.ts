/**
 * The codes of values that are lost, followed by those of values that are right by chance. The most serious comes first.
 * Each entry has the rules that find a code, and says how `lint` and the gate (`diff --fail-on`) treat it.
 * `record.ts` explains the fields, and has the defaults for those that are left out.
 */
import { findBrokenConditions } from '../conditions/broken-conditions.js';
import { findMissingVarsFiles } from '../plays/missing-vars-files.js';
import { findOverriddenByPlay } from '../plays/overridden-by-play.js';
import { findPicksByChance } from '../plays/unordered-hosts.js';
import { findUnmatchedNames } from '../plays/unmatched-names.js';
import { findUnreadVariables } from '../plays/unread-variables.js';
import { findLosingValues } from '../precedence/lint-values.js';
import {
  findMisplacedPriorities,
  findOutrankedPriorities,
  findPrioritiesInVars,
} from '../precedence/priorities.js';
import { rule } from '../rule.js';
import { findDuplicateHosts } from '../written/duplicate-hosts.js';
import { findDuplicateKeys } from '../written/duplicate-keys.js';
import { findIneffectiveNames } from '../written/ineffective-names.js';
import { findMisreadLines, findQuotedFlags } from '../written/ini-values.js';
import { findLostText } from '../written/lost-text.js';
import type { LintRecords } from './record.js';

const misreadLines = rule(['files'], findMisreadLines);
const losingValues = rule(['files', 'hosts'], findLosingValues);

export const lostValues = {
  'lint/duplicate-host': {
    rules: [rule(['files'], findDuplicateHosts)],
    subject: 'place',
  },
  'lint/duplicate-key': {
    rules: [rule(['files'], findDuplicateKeys)],
    subject: 'top key',
  },
  'lint/vault-in-ini': { rules: [misreadLines] },
  'lint/lost-text': { rules: [rule(['files'], findLostText)] },
  'lint/comment-in-value': { rules: [misreadLines] },
  'lint/false-as-string': {
    rules: [misreadLines, rule(['typed', 'files'], findQuotedFlags)],
    subject: 'fold',
  },
  'lint/missing-vars-file': {
    rules: [rule(['code'], findMissingVarsFiles)],
    subject: 'place',
  },
  'lint/replaced-by-ansible': {
    rules: [rule(['files'], findIneffectiveNames)],
    subject: 'place',
  },
  'lint/missing-prefix': {
    rules: [rule(['files'], findIneffectiveNames)],
    subject: 'place',
  },
  'lint/always-true-condition': { rules: [rule(['files'], findBrokenConditions)] },
  'lint/overridden-by-play': {
    rules: [rule(['files', 'hosts', 'playbooks'], findOverriddenByPlay)],
    needs: ['all plays'],
    subject: 'place',
    namesHosts: true,
  },
  'lint/ineffective-priority': {
    rules: [
      rule(['typed'], findPrioritiesInVars),
      rule(['files'], findMisplacedPriorities),
      rule(['files', 'hosts'], findOutrankedPriorities),
    ],
    needs: ['all hosts'],
    subject: 'place',
  },
  'import/unused-value': {
    rules: [losingValues],
    needs: ['all hosts'],
    subject: 'place',
  },
  'lint/unread-variable': {
    rules: [rule(['files', 'playbooks'], findUnreadVariables)],
    needs: ['all plays'],
    about: 'absence',
    subject: 'place',
  },
  'lint/broken-condition': { rules: [rule(['files'], findBrokenConditions)] },
  'import/unused-vars-file': {
    rules: [rule(['files', 'hosts'], findUnmatchedNames)],
    needs: ['all hosts'],
  },
  'ansible/unfixed-order': {
    rules: [rule(['files', 'hosts'], findPicksByChance)],
    needs: ['all plays'],
    subject: 'fold',
  },
  'import/alphabetical-order': {
    rules: [losingValues],
    needs: ['all hosts'],
    namesHosts: true,
  },
  'import/replaced-map': {
    rules: [losingValues],
    needs: ['all hosts'],
    namesHosts: true,
  },
} satisfies LintRecords;
