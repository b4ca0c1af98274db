/**
 * The other codes without a rank: advice, the warnings that only the gate finds, and what `lint` says about its own run.
 * Each entry names the rules that find a code, and how `lint` and the gate treat it. `record.ts` explains the fields.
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

export const unranked = {
  'upstream/no-state': {
    rules: [],
    needs: [],
    about: 'machine',
    subject: 'none',
  },
  'upstream/unknown-group': {
    rules: [],
    needs: [],
    about: 'machine',
    subject: 'none',
  },
  'source/newer-state': {
    rules: [],
    needs: ['another command'],
    about: 'mistake',
    subject: 'none',
  },
  'source/not-checked': {
    rules: [],
    needs: [],
    about: 'machine',
    subject: 'none',
  },
  'lint/version-as-number': {
    rules: [
      rule(['typed'], findDoubtfulValues),
      rule(['files'], findMisreadLines),
      rule(['files'], findDoubtfulSettings),
      rule(['files'], findVersionsInPlays),
    ],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/plain-secret': {
    rules: [rule(['typed'], findDoubtfulValues), rule(['files'], findDoubtfulSettings)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/vault-order': {
    rules: [],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/shallow-match': {
    rules: [rule(['files', 'hosts'], findShallowMatches)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/lost-keyword': {
    rules: [rule(['files', 'hosts'], findLostKeywords)],
    needs: ['all plays'],
    about: 'mistake',
    subject: 'none',
    ifInstalled: { remedy: 'set the variable that wins only where it is needed' },
  },
  'lint/misdirected-task': {
    rules: [rule(['files', 'hosts'], findMisdirectedTasks)],
    needs: ['all plays'],
    about: 'mistake',
    subject: 'none',
    ifInstalled: 'keep the help',
  },
  'lint/installed-condition': {
    rules: [rule(['files'], findBrokenConditions)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/dead-setting': {
    rules: [rule(['files'], findRetiredWords)],
    needs: [],
    about: 'mistake',
    subject: 'place',
  },
  'lint/injected-fact': {
    rules: [rule(['files'], findRetiredWords)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/deprecated': {
    rules: [rule(['files'], findBrokenConditions), rule(['files'], findRetiredWords)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/left-undefined': {
    rules: [],
    needs: ['another command'],
    about: 'absence',
    subject: 'none',
  },
  'lint/conditional-failure': {
    rules: [],
    needs: ['another command'],
    about: 'absence',
    subject: 'none',
  },
  'lint/unparsable-output': {
    rules: [],
    needs: ['another command'],
    about: 'mistake',
    subject: 'none',
  },
  'lint/lost-inventory': {
    rules: [],
    needs: ['another command'],
    about: 'mistake',
    subject: 'none',
  },
  'lint/uncommitted-role': {
    rules: [],
    needs: ['another command'],
    about: 'mistake',
    subject: 'none',
  },
  'lint/not-checked': {
    rules: [rule(['files'], findUnreadPlayFiles)],
    needs: [],
    about: 'machine',
    subject: 'none',
  },
  'lint/not-written': {
    rules: [],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/unused-ignore': {
    rules: [],
    needs: [],
    about: 'unused',
    subject: 'none',
  },
  'lint/unknown-code': {
    rules: [],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'ansible/vars-file-type': {
    rules: [rule(['typed', 'hosts', 'files'], findWrongTypesInFiles)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'ansible/unread-vars-file': {
    rules: [rule(['files'], findUnreadFiles)],
    needs: ['all hosts'],
    about: 'unreadable file',
    subject: 'none',
  },
  'ansible/uncertain-value': {
    rules: [],
    needs: [],
    about: 'machine',
    subject: 'none',
  },
  'import/ansible-failed': {
    rules: [],
    needs: [],
    about: 'machine',
    subject: 'none',
  },
  'import/needs-running': {
    rules: [rule(['files'], findUnreadFiles)],
    needs: [],
    about: 'machine',
    subject: 'none',
  },
} satisfies LintRecords;
