/**
 * The codes of mistakes by which a task fails, or gets a wrong value. The most serious comes first.
 * Each entry has the rules that find a code, and says how `lint` and the gate (`diff --fail-on`) treat it.
 * `record.ts` explains the fields, and has the defaults for those that are left out.
 */
import { findMisreadResults } from '../conditions/misread-results.js';
import { findDecimalModes } from '../plays/decimal-modes.js';
import { findHostlessReads } from '../plays/hostless-reads.js';
import { findMissingFiles } from '../plays/missing-files.js';
import { findMissingHandlers } from '../plays/missing-handlers.js';
import { findMisspelledKeys } from '../plays/misspelled-keys.js';
import { findMisspelledPaths } from '../plays/misspelled-paths.js';
import { findNeverSet } from '../plays/never-set.js';
import { findOverwrittenResults } from '../plays/overwritten-results.js';
import { findRefusedOptions } from '../plays/refused-options.js';
import { findUnlistedHosts } from '../plays/unlisted-hosts.js';
import { findUnusableArguments } from '../plays/unusable-arguments.js';
import { rule } from '../rule.js';
import { findDamagedTemplates } from '../syntax/damaged-templates.js';
import { findListsAsText } from '../syntax/lists-as-text.js';
import { findWrongFactKeys } from '../syntax/wrong-fact-keys.js';
import { findSelfReferences } from '../templates/self-references.js';
import { findUndefinedVariables } from '../templates/undefined-variables.js';
import { findDottedNames } from '../written/dotted-names.js';
import type { LintRecords } from './record.js';

export const wrongValues = {
  'lint/self-reference': {
    rules: [rule(['files', 'hosts'], findSelfReferences)],
    needs: ['all plays'],
    subject: 'place',
  },
  'lint/undefined-variable': {
    rules: [rule(['files', 'hosts'], findUndefinedVariables)],
    needs: ['all plays'],
    about: 'absence',
    subject: 'place',
    ifInstalled: { remedy: 'set the missing variable in your inventory' },
  },
  'lint/never-set': {
    rules: [rule(['files'], findNeverSet)],
    about: 'absence',
    subject: 'place',
    dependsOnCaller: true,
  },
  'lint/missing-file': {
    rules: [rule(['code'], findMissingFiles)],
    subject: 'place',
  },
  'lint/misspelled-path': {
    rules: [rule(['files'], findMisspelledPaths)],
    subject: 'place',
  },
  'lint/missing-handler': {
    rules: [rule(['code'], findMissingHandlers)],
    about: 'absence',
    subject: 'handler',
    dependsOnCaller: true,
  },
  'lint/read-without-host': {
    rules: [rule(['files'], findHostlessReads)],
    needs: ['all plays'],
    subject: 'place',
  },
  'lint/unlisted-host': {
    rules: [rule(['files', 'hosts'], findUnlistedHosts)],
    needs: ['all plays'],
    subject: 'place',
    ifInstalled: 'keep the help',
  },
  'lint/unusable-argument': {
    rules: [rule(['code'], findUnusableArguments), rule(['files', 'hosts'], findRefusedOptions)],
    needs: ['all plays'],
  },
  'lint/damaged-template': { rules: [rule(['files'], findDamagedTemplates)] },
  'lint/misread-result': { rules: [rule(['files'], findMisreadResults)] },
  'lint/overwritten-result': {
    rules: [rule(['code'], findOverwrittenResults)],
    subject: 'place',
  },
  'lint/misspelled-key': {
    rules: [rule(['files'], findMisspelledKeys)],
    subject: 'place',
  },
  'lint/wrong-fact-key': {
    rules: [rule(['files'], findWrongFactKeys)],
    subject: 'fold',
  },
  'lint/list-as-text': { rules: [rule(['files'], findListsAsText)] },
  'lint/decimal-mode': { rules: [rule(['files'], findDecimalModes)] },
  'lint/dotted-name': {
    rules: [rule(['files'], findDottedNames)],
    subject: 'place',
  },
} satisfies LintRecords;
