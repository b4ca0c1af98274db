/**
 * Lists diagnostic codes that are printed after the more serious ones of the same severity: advice, the warnings that
 * only `diff --fail-on` finds, and what `lint` says about its own run. Each entry has the rules that find the code, and
 * says how `lint` and `diff --fail-on` treat it. `rule(['files'], find)` calls `find` with the inputs that it names.
 * `record.ts` explains the fields, and has the defaults for those that are left out.
 */
import { findBrokenConditions } from '../conditions/broken-conditions.js';
import { findDoubtfulValues } from '../doubtful-values.js';
import { findLostKeywords } from '../plays/lost-keywords.js';
import { findMisdirectedTasks } from '../plays/misdirected-tasks.js';
import { findUnreadPlayFiles } from '../plays/unread-parts.js';
import { findShallowMatches } from '../precedence/shallow-match.js';
import { findRetiredWords } from '../retired/retired-words.js';
import { rule } from '../rule.js';
import { findDoubtfulSettings } from '../written/doubtful-settings.js';
import { findVersionsInPlays } from '../plays/numeric-versions.js';
import { findMisreadLines } from '../written/ini-values.js';
import { findUnreadFiles } from '../written/vars-files.js';
import { findWrongTypesInFiles } from '../wrong-types.js';
import type { LintRecords } from './record.js';

const retiredWords = rule(['files', 'code'], findRetiredWords);

export const unranked = {
  'upstream/no-state': { about: 'machine' },
  'upstream/unknown-group': { about: 'machine' },
  'source/newer-state': { needs: ['another command'] },
  'source/not-checked': { about: 'machine' },
  'lint/version-as-number': {
    rules: [
      rule(['typed'], findDoubtfulValues),
      rule(['files'], findMisreadLines),
      rule(['files'], findDoubtfulSettings),
      rule(['files'], findVersionsInPlays),
    ],
  },
  'lint/plain-secret': {
    rules: [rule(['typed'], findDoubtfulValues), rule(['files'], findDoubtfulSettings)],
  },
  'lint/vault-order': {},
  'lint/shallow-match': { rules: [rule(['files', 'hosts'], findShallowMatches)] },
  'lint/lost-keyword': {
    rules: [rule(['files', 'hosts'], findLostKeywords)],
    needs: ['all plays'],
    ifInstalled: { remedy: 'set the variable that wins only where it is needed' },
  },
  'lint/misdirected-task': {
    rules: [rule(['files', 'hosts'], findMisdirectedTasks)],
    needs: ['all plays'],
    ifInstalled: 'keep the help',
  },
  'lint/installed-condition': { rules: [rule(['files'], findBrokenConditions)] },
  'lint/dead-setting': {
    rules: [retiredWords],
    subject: 'place',
  },
  'lint/injected-fact': { rules: [retiredWords] },
  'lint/deprecated': {
    rules: [rule(['files'], findBrokenConditions), retiredWords],
  },
  'lint/left-undefined': {
    needs: ['another command'],
    about: 'absence',
  },
  'lint/conditional-failure': {
    needs: ['another command'],
    about: 'absence',
  },
  'lint/unparsable-output': { needs: ['another command'] },
  'lint/lost-inventory': { needs: ['another command'] },
  'lint/uncommitted-role': { needs: ['another command'] },
  'lint/not-checked': {
    rules: [rule(['files'], findUnreadPlayFiles)],
    about: 'machine',
  },
  'lint/not-written': {},
  'lint/unused-ignore': { about: 'unused' },
  'lint/unknown-code': {},
  'ansible/vars-file-type': { rules: [rule(['typed', 'hosts', 'files'], findWrongTypesInFiles)] },
  'ansible/unread-vars-file': {
    rules: [rule(['files'], findUnreadFiles)],
    needs: ['all hosts'],
    about: 'unreadable file',
  },
  'ansible/uncertain-value': { about: 'machine' },
  'import/ansible-failed': { about: 'machine' },
  'import/needs-running': {
    rules: [rule(['files'], findUnreadFiles)],
    about: 'machine',
  },
} satisfies LintRecords;
