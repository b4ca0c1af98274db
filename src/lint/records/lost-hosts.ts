/**
 * The codes of mistakes by which a run misses a host, or reaches the wrong one. The most serious comes first.
 * Each entry has the rules that find a code, and says how `lint` and the gate (`diff --fail-on`) treat it.
 * `record.ts` explains the fields, and has the defaults for those that are left out.
 */
import { findImpossibleAddresses } from '../connection/impossible-addresses.js';
import { findIgnoredJumpSettings } from '../connection/jump-settings.js';
import { findMisspelledSettings } from '../connection/misspelled-settings.js';
import { findSharedSockets } from '../connection/shared-sockets.js';
import { findWinningAliases } from '../connection/winning-aliases.js';
import { findDisabledTargets } from '../plays/disabled-targets.js';
import { findRemoteLocalTasks } from '../plays/local-tasks.js';
import { findMissingGroups } from '../plays/missing-groups.js';
import { findPatternRanges } from '../plays/pattern-ranges.js';
import { findUnloadedVars } from '../plays/unloaded-vars.js';
import { findUnmatchedNames } from '../plays/unmatched-names.js';
import { rule } from '../rule.js';
import { findIgnoredPorts } from '../written/ignored-ports.js';
import { findImpossibleNames } from '../written/impossible-names.js';
import { findMisreadLines } from '../written/ini-values.js';
import { findMergedGroups } from '../written/merged-groups.js';
import type { LintRecords } from './record.js';

export const lostHosts = {
  'lint/unloaded-vars': {
    rules: [rule(['files', 'hosts'], findUnloadedVars)],
    needs: ['all plays'],
  },
  'lint/impossible-name': { rules: [rule(['files'], findImpossibleNames)] },
  'lint/host-in-vars': { rules: [rule(['files'], findMisreadLines)] },
  'lint/ignored-port': { rules: [rule(['files', 'hosts'], findIgnoredPorts)] },
  'lint/merged-group': { rules: [rule(['files'], findMergedGroups)] },
  'lint/range-in-pattern': {
    rules: [rule(['files', 'hosts'], findPatternRanges)],
    needs: ['all plays'],
  },
  'lint/local-task-on-host': {
    rules: [rule(['files', 'hosts'], findRemoteLocalTasks)],
    needs: ['all plays'],
  },
  'ansible/shared-socket': {
    rules: [rule(['hosts', 'files'], findSharedSockets)],
    // Only `validate` compares the sockets of several typed inventories.
    needs: ['another command'],
  },
  'lint/disabled-host': {
    rules: [rule(['files', 'hosts'], findDisabledTargets)],
    needs: ['all plays'],
    subject: 'fold',
    ifInstalled: { remedy: 'enable the host' },
  },
  'lint/impossible-address': {
    rules: [rule(['hosts'], findImpossibleAddresses)],
    needs: ['all hosts'],
  },
  'lint/misspelled-setting': {
    rules: [rule(['files'], findMisspelledSettings)],
    subject: 'place',
  },
  'lint/alias-wins': {
    rules: [rule(['files', 'hosts'], findWinningAliases)],
    needs: ['all hosts'],
    subject: 'place',
  },
  'lint/ignored-by-jump': {
    rules: [rule(['hosts'], findIgnoredJumpSettings)],
    needs: ['all hosts'],
  },
  'lint/unmatched-name': {
    rules: [rule(['files', 'hosts'], findUnmatchedNames)],
    needs: ['all plays'],
    about: 'absence',
    subject: 'place',
  },
  'lint/missing-group': {
    rules: [rule(['files', 'hosts'], findMissingGroups)],
    needs: ['all plays'],
    about: 'absence',
    subject: 'place',
    ifInstalled: 'keep the help',
  },
} satisfies LintRecords;
