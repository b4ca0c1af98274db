/** All lint rules. Each checks a whole inventory. Slow rules yield `undefined` to allow a pause. */
import { findUnusedExports } from './consumers.js';
import { findDoubtfulValues } from './doubtful-values.js';
import { findEmptyGroups } from './empty-groups.js';
import { findEmptySections } from './empty-sections.js';
import type { Finding } from './finding.js';
import { findForeignTemplates } from './foreign-templates.js';
import { findIdleValues } from './idle-values.js';
import type { Linted } from './linted.js';
import { findMissingTemplates } from './missing-templates.js';
import { findMixedScripts } from './mixed-scripts.js';
import { findNamedJumpHosts } from './named-jump-hosts.js';
import { findSameAddresses } from './same-address.js';
import { findUnusedSecretSources } from './secret-sources.js';
import { findSharedValues } from './shared-values.js';
import { findSimilarKeys } from './similar-keys.js';
import { findUnreadReferences } from './unread-references.js';
import { findUnknownNames } from './unknown-names.js';
import { findUnsetVariables } from './unset-variables.js';
import { findUnusedServices, findUnusedTags } from './unused-tags.js';
import { findUnusedTypes } from './unused-types.js';

export type LintRule = (linted: Linted) => Iterable<Finding | undefined>;

export const lintRules: readonly LintRule[] = [
  findUnusedTags,
  findUnusedServices,
  findMissingTemplates,
  findUnusedSecretSources,
  findUnusedTypes,
  findUnusedExports,
  findUnsetVariables,
  findIdleValues,
  findSimilarKeys,
  findSameAddresses,
  findEmptySections,
  findEmptyGroups,
  findUnreadReferences,
  findSharedValues,
  findUnknownNames,
  findDoubtfulValues,
  findMixedScripts,
  findNamedJumpHosts,
  findForeignTemplates,
];
