/**
 * The codes of files, tasks and expressions that Ansible cannot read. The most serious comes first.
 * Each entry has the rules that find a code, and says how `lint` and the gate (`diff --fail-on`) treat it.
 * `record.ts` explains the fields, and has the defaults for those that are left out.
 */
import { findBrokenFiles } from '../plays/broken-files.js';
import { findIndentedKeywords } from '../plays/indented-keywords.js';
import { findRefusedFiles } from '../plays/refused-files.js';
import { findUnknownWords } from '../plays/unknown-words.js';
import { findUnreadPlayFiles } from '../plays/unread-parts.js';
import { rule } from '../rule.js';
import { findBrokenJinja } from '../syntax/broken-jinja.js';
import { findUnknownFilters } from '../syntax/unknown-filters.js';
import type { LintRecords } from './record.js';

const unknownWords = rule(['code'], findUnknownWords);

export const refusedInput = {
  'import/skipped-part': {},
  'import/skipped-file': {},
  'lint/broken-playbook': {
    rules: [rule(['files'], findUnreadPlayFiles)],
    about: 'unreadable file',
  },
  'lint/broken-file': {
    rules: [rule(['files'], findBrokenFiles)],
    about: 'unreadable file',
  },
  'lint/refused-file': {
    rules: [rule(['code'], findRefusedFiles)],
    subject: 'suggestion',
  },
  'lint/unknown-module': {
    rules: [unknownWords],
    subject: 'place',
  },
  'lint/unknown-argument': {
    rules: [unknownWords, rule(['code'], findIndentedKeywords)],
    subject: 'place',
  },
  'lint/unknown-choice': {
    rules: [unknownWords],
    subject: 'suggestion',
  },
  'lint/unknown-filter': {
    rules: [rule(['files', 'code'], findUnknownFilters)],
    subject: 'place',
  },
  'lint/broken-jinja': { rules: [rule(['files'], findBrokenJinja)] },
} satisfies LintRecords;
