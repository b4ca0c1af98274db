/** The codes of files, tasks and expressions that Ansible cannot read. The most serious comes first. */
import { findBrokenFiles } from '../plays/broken-files.js';
import { findIndentedKeywords } from '../plays/indented-keywords.js';
import { findRefusedFiles } from '../plays/refused-files.js';
import { findUnknownWords } from '../plays/unknown-words.js';
import { findUnreadPlayFiles } from '../plays/unread-parts.js';
import { ofPlaybooks, rule } from '../rule.js';
import { findBrokenJinja } from '../syntax/broken-jinja.js';
import { findUnknownFilters } from '../syntax/unknown-filters.js';
import type { LintRecords } from './record.js';

export const refusedInput = {
  'import/skipped-part': {
    rules: [],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'import/skipped-file': {
    rules: [],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/broken-playbook': {
    rules: [rule(['files'], findUnreadPlayFiles)],
    needs: [],
    about: 'unreadable file',
    subject: 'none',
  },
  'lint/broken-file': {
    rules: [rule(['files'], findBrokenFiles)],
    needs: [],
    about: 'unreadable file',
    subject: 'none',
  },
  'lint/refused-file': {
    rules: [ofPlaybooks(rule(['files'], findRefusedFiles))],
    needs: [],
    about: 'mistake',
    subject: 'suggestion',
  },
  'lint/unknown-module': {
    rules: [ofPlaybooks(rule(['files'], findUnknownWords))],
    needs: [],
    about: 'mistake',
    subject: 'place',
  },
  'lint/unknown-argument': {
    rules: [
      ofPlaybooks(rule(['files'], findUnknownWords)),
      ofPlaybooks(rule(['files'], findIndentedKeywords)),
    ],
    needs: [],
    about: 'mistake',
    subject: 'place',
  },
  'lint/unknown-choice': {
    rules: [ofPlaybooks(rule(['files'], findUnknownWords))],
    needs: [],
    about: 'mistake',
    subject: 'suggestion',
  },
  'lint/unknown-filter': {
    rules: [rule(['files'], findUnknownFilters)],
    needs: [],
    about: 'mistake',
    subject: 'place',
  },
  'lint/broken-jinja': {
    rules: [rule(['files'], findBrokenJinja)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
} satisfies LintRecords;
