/**
 * The codes that only a typed inventory gets. They have no rank, so their findings stay in the order of the files.
 * Each entry names the rules that find a code, and how `lint` and the gate treat it. `record.ts` explains the fields.
 */
import { findUnusedExports } from '../consumers.js';
import { findDoubtfulValues } from '../doubtful-values.js';
import { findEmptyGroups } from '../empty-groups.js';
import { findEmptySections } from '../empty-sections.js';
import { findForeignTemplates } from '../foreign-templates.js';
import { findIdleValues } from '../idle-values.js';
import { findLiteralJinja } from '../literal-jinja.js';
import { findMissingTemplates } from '../missing-templates.js';
import { findMixedScripts } from '../mixed-scripts.js';
import { findNamedJumpHosts } from '../named-jump-hosts.js';
import { findNotExecutable } from '../not-executable.js';
import { listNullFields } from '../null-fields.js';
import { rule } from '../rule.js';
import { findSameAddresses } from '../same-address.js';
import { findUnusedSecretSources } from '../secret-sources.js';
import { findSharedValues } from '../shared-values.js';
import { findSimilarKeys } from '../similar-keys.js';
import { findUnincludedHosts } from '../unincluded-hosts.js';
import { findUnknownNames } from '../unknown-names.js';
import { findUnreadReferences } from '../unread-references.js';
import { findUnsetVariables } from '../unset-variables.js';
import { findUnusedServices, findUnusedTags } from '../unused-tags.js';
import { findUnusedTypes } from '../unused-types.js';
import type { LintRecords } from './record.js';

export const ofTypedInventory = {
  'upstream/unused': {
    rules: [],
    needs: [],
    about: 'unused',
    subject: 'none',
  },
  'source/null-field': {
    rules: [rule(['typed'], listNullFields)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'resolve/marker-no-effect': {
    rules: [],
    needs: [],
    about: 'unused',
    subject: 'none',
  },
  'lint/unused-tag': {
    rules: [rule(['typed'], findUnusedTags)],
    needs: [],
    about: 'unused',
    subject: 'none',
  },
  'lint/unused-service': {
    rules: [rule(['typed'], findUnusedServices)],
    needs: [],
    about: 'unused',
    subject: 'none',
  },
  'lint/missing-template': {
    rules: [rule(['typed'], findMissingTemplates)],
    needs: [],
    about: 'mistake',
    subject: 'place',
  },
  'lint/unincluded-hosts': {
    rules: [rule(['typed', 'files'], findUnincludedHosts)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/unused-secret-source': {
    rules: [rule(['typed'], findUnusedSecretSources)],
    needs: [],
    about: 'unused',
    subject: 'none',
  },
  'lint/unused-type': {
    rules: [rule(['typed'], findUnusedTypes)],
    needs: [],
    about: 'unused',
    subject: 'none',
  },
  'lint/unused-export': {
    rules: [rule(['typed'], findUnusedExports)],
    needs: [],
    about: 'unused',
    subject: 'none',
  },
  'lint/unset-variable': {
    rules: [rule(['typed'], findUnsetVariables)],
    needs: [],
    about: 'unused',
    subject: 'none',
  },
  'lint/overridden-value': {
    rules: [rule(['typed'], findIdleValues)],
    needs: [],
    about: 'unused',
    subject: 'none',
  },
  'lint/redundant-value': {
    rules: [rule(['typed'], findIdleValues)],
    needs: [],
    about: 'unused',
    subject: 'none',
  },
  'lint/similar-key': {
    rules: [rule(['typed'], findSimilarKeys)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/same-address': {
    rules: [rule(['typed'], findSameAddresses)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/jump-host-name': {
    rules: [rule(['typed'], findNamedJumpHosts)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/foreign-template': {
    rules: [rule(['typed'], findForeignTemplates)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/empty-section': {
    rules: [rule(['typed'], findEmptySections)],
    needs: [],
    about: 'unused',
    subject: 'none',
  },
  'lint/empty-group': {
    rules: [rule(['typed'], findEmptyGroups)],
    needs: [],
    about: 'unused',
    subject: 'none',
  },
  'lint/literal-reference': {
    rules: [rule(['typed'], findUnreadReferences)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/shared-values': {
    rules: [rule(['typed'], findSharedValues)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/unknown-name': {
    rules: [rule(['typed'], findUnknownNames)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/option-like-value': {
    rules: [rule(['typed'], findDoubtfulValues)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/mixed-scripts': {
    rules: [rule(['typed'], findMixedScripts)],
    needs: [],
    about: 'mistake',
    subject: 'none',
  },
  'lint/literal-jinja': {
    rules: [rule(['typed'], findLiteralJinja)],
    needs: ['files'],
    about: 'mistake',
    subject: 'none',
  },
  'lint/not-executable': {
    rules: [rule(['typed', 'files'], findNotExecutable)],
    needs: [],
    about: 'machine',
    subject: 'none',
  },
} satisfies LintRecords;
