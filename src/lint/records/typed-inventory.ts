/**
 * The codes that only a typed inventory gets. Their findings of one severity are printed in the order of the files.
 * Each entry has the rules that find a code, and says how `lint` and the gate (`diff --fail-on`) treat it.
 * `record.ts` explains the fields, and has the defaults for those that are left out.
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
  'upstream/unused': { about: 'unused' },
  'source/null-field': { rules: [rule(['typed'], listNullFields)] },
  'resolve/marker-no-effect': { about: 'unused' },
  'lint/unused-tag': {
    rules: [rule(['typed'], findUnusedTags)],
    about: 'unused',
  },
  'lint/unused-service': {
    rules: [rule(['typed'], findUnusedServices)],
    about: 'unused',
  },
  'lint/missing-template': {
    rules: [rule(['typed'], findMissingTemplates)],
    subject: 'place',
  },
  'lint/unincluded-hosts': { rules: [rule(['typed', 'files'], findUnincludedHosts)] },
  'lint/unused-secret-source': {
    rules: [rule(['typed'], findUnusedSecretSources)],
    about: 'unused',
  },
  'lint/unused-type': {
    rules: [rule(['typed'], findUnusedTypes)],
    about: 'unused',
  },
  'lint/unused-export': {
    rules: [rule(['typed'], findUnusedExports)],
    about: 'unused',
  },
  'lint/unset-variable': {
    rules: [rule(['typed'], findUnsetVariables)],
    about: 'unused',
  },
  'lint/overridden-value': {
    rules: [rule(['typed'], findIdleValues)],
    about: 'unused',
  },
  'lint/redundant-value': {
    rules: [rule(['typed'], findIdleValues)],
    about: 'unused',
  },
  'lint/similar-key': { rules: [rule(['typed'], findSimilarKeys)] },
  'lint/same-address': { rules: [rule(['typed'], findSameAddresses)] },
  'lint/jump-host-name': { rules: [rule(['typed'], findNamedJumpHosts)] },
  'lint/foreign-template': { rules: [rule(['typed'], findForeignTemplates)] },
  'lint/empty-section': {
    rules: [rule(['typed'], findEmptySections)],
    about: 'unused',
  },
  'lint/empty-group': {
    rules: [rule(['typed'], findEmptyGroups)],
    about: 'unused',
  },
  'lint/literal-reference': { rules: [rule(['typed'], findUnreadReferences)] },
  'lint/shared-values': { rules: [rule(['typed'], findSharedValues)] },
  'lint/unknown-name': { rules: [rule(['typed'], findUnknownNames)] },
  'lint/option-like-value': { rules: [rule(['typed'], findDoubtfulValues)] },
  'lint/mixed-scripts': { rules: [rule(['typed'], findMixedScripts)] },
  'lint/literal-jinja': {
    rules: [rule(['typed'], findLiteralJinja)],
    needs: ['files'],
  },
  'lint/not-executable': {
    rules: [rule(['typed', 'files'], findNotExecutable)],
    about: 'machine',
  },
} satisfies LintRecords;
