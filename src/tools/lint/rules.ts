/** All lint rules, for both kinds of inventory. A rule runs if what it needs is there. */
import { findBrokenConditions } from './conditions/broken-conditions.js';
import { findImpossibleAddresses } from './connection/impossible-addresses.js';
import { findIgnoredJumpSettings } from './connection/jump-settings.js';
import { findMisspelledSettings } from './connection/misspelled-settings.js';
import { findWinningAliases } from './connection/winning-aliases.js';
import { findUnusedExports } from './consumers.js';
import { findDoubtfulValues } from './doubtful-values.js';
import { findEmptyGroups } from './empty-groups.js';
import { findEmptySections } from './empty-sections.js';
import type { RuleFinding } from './finding.js';
import { findForeignTemplates } from './foreign-templates.js';
import { findIdleValues } from './idle-values.js';
import type { ProjectInputs } from './inputs.js';
import type { Linted } from './linted.js';
import { findLiteralJinja } from './literal-jinja.js';
import { findMissingTemplates } from './missing-templates.js';
import { findMixedScripts } from './mixed-scripts.js';
import { findNamedJumpHosts } from './named-jump-hosts.js';
import { findNotExecutable } from './not-executable.js';
import { listNullFields } from './null-fields.js';
import { findBrokenFiles } from './plays/broken-files.js';
import { findDecimalModes } from './plays/decimal-modes.js';
import { findDisabledTargets } from './plays/disabled-targets.js';
import { findHostlessReads } from './plays/hostless-reads.js';
import { findRemoteLocalTasks } from './plays/local-tasks.js';
import { findLostKeywords } from './plays/lost-keywords.js';
import { findMisdirectedTasks } from './plays/misdirected-tasks.js';
import { findMissingFiles } from './plays/missing-files.js';
import { findMissingGroups } from './plays/missing-groups.js';
import { findMissingHandlers } from './plays/missing-handlers.js';
import { findMissingVarsFiles } from './plays/missing-vars-files.js';
import { findMisspelledKeys } from './plays/misspelled-keys.js';
import { findNeverSet } from './plays/never-set.js';
import { findOverriddenByPlay } from './plays/overridden-by-play.js';
import { findOverwrittenResults } from './plays/overwritten-results.js';
import { findPatternRanges } from './plays/pattern-ranges.js';
import { findRefusedFiles } from './plays/refused-files.js';
import { findUnknownWords } from './plays/unknown-words.js';
import { findUnlistedHosts } from './plays/unlisted-hosts.js';
import { findUnloadedVars } from './plays/unloaded-vars.js';
import { findUnmatchedNames } from './plays/unmatched-names.js';
import { findPicksByChance } from './plays/unordered-hosts.js';
import { findUnreadPlayFiles } from './plays/unread-parts.js';
import { findUnreadVariables } from './plays/unread-variables.js';
import { findLosingValues } from './precedence/lint-values.js';
import {
  findMisplacedPriorities,
  findOutrankedPriorities,
  findPrioritiesInVars,
} from './precedence/priorities.js';
import { findReversedVaults } from './precedence/vault-order.js';
import { findRetiredWords } from './retired/retired-words.js';
import { findSameAddresses } from './same-address.js';
import { findUnusedSecretSources } from './secret-sources.js';
import { findSharedValues } from './shared-values.js';
import { findSimilarKeys } from './similar-keys.js';
import { findBrokenJinja } from './syntax/broken-jinja.js';
import { findListsAsText } from './syntax/lists-as-text.js';
import { findUnknownFilters } from './syntax/unknown-filters.js';
import { findWrongFactKeys } from './syntax/wrong-fact-keys.js';
import { findSelfReferences } from './templates/self-references.js';
import { findUndefinedVariables } from './templates/undefined-variables.js';
import { findUnknownNames } from './unknown-names.js';
import { findUnreadReferences } from './unread-references.js';
import { findUnsetVariables } from './unset-variables.js';
import { findUnusedServices, findUnusedTags } from './unused-tags.js';
import { findUnusedTypes } from './unused-types.js';
import { findDottedNames } from './written/dotted-names.js';
import { findDoubtfulSettings } from './written/doubtful-settings.js';
import { findDuplicateHosts } from './written/duplicate-hosts.js';
import { findDuplicateKeys } from './written/duplicate-keys.js';
import { findIgnoredPorts } from './written/ignored-ports.js';
import { findImpossibleNames } from './written/impossible-names.js';
import { findIneffectiveNames } from './written/ineffective-names.js';
import { findMisreadLines } from './written/ini-values.js';
import { findLostText } from './written/lost-text.js';
import { findMergedGroups } from './written/merged-groups.js';
import { findUnreadFiles } from './written/vars-files.js';

export type LintInputs = Partial<ProjectInputs> & { readonly typed?: Linted | undefined };

type Need = keyof LintInputs;

/** A slow rule yields `undefined` to allow a pause. */
type Findings = Iterable<RuleFinding | undefined>;

export interface LintRule {
  readonly needs: readonly Need[];
  /** Finds nothing if an input that it needs is absent. */
  readonly find: (inputs: LintInputs) => Findings;
  /** True if it finds the same for all inventories that have the same playbooks. */
  readonly isOfPlaybooks?: boolean;
}

export const lintRules: readonly LintRule[] = [
  ...[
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
    findLiteralJinja,
    findPrioritiesInVars,
    listNullFields,
  ].map((find) => rule(['typed'], find)),
  rule(['typed', 'files'], findNotExecutable),
  rule(['files', 'hosts'], findUnmatchedNames),
  rule(['files', 'hosts'], findMissingGroups),
  rule(['files', 'hosts'], findUnloadedVars),
  rule(['files', 'hosts'], findIgnoredPorts),
  rule(['files'], findMisplacedPriorities),
  rule(['files', 'hosts'], findOutrankedPriorities),
  rule(['files', 'hosts'], findReversedVaults),
  rule(['files'], findDuplicateKeys),
  rule(['files'], findDuplicateHosts),
  rule(['files'], findMisreadLines),
  rule(['files'], findLostText),
  rule(['files'], findImpossibleNames),
  rule(['files'], findIneffectiveNames),
  rule(['files'], findMisspelledSettings),
  rule(['hosts'], findImpossibleAddresses),
  rule(['files', 'hosts'], findWinningAliases),
  rule(['hosts'], findIgnoredJumpSettings),
  rule(['files'], findMergedGroups),
  rule(['files', 'hosts'], findPatternRanges),
  rule(['files', 'hosts'], findPicksByChance),
  ofPlaybooks(rule(['files'], findMissingVarsFiles)),
  rule(['files', 'hosts'], findLosingValues),
  rule(['files', 'hosts', 'playbooks'], findOverriddenByPlay),
  rule(['files', 'playbooks'], findUnreadVariables),
  rule(['files', 'hosts'], findSelfReferences),
  rule(['files', 'hosts'], findUndefinedVariables),
  ofPlaybooks(rule(['files'], findRefusedFiles)),
  rule(['files'], findBrokenConditions),
  rule(['files'], findBrokenJinja),
  rule(['files'], findBrokenFiles),
  ofPlaybooks(rule(['files'], findUnknownWords)),
  rule(['files'], findUnknownFilters),
  rule(['files'], findDecimalModes),
  rule(['files'], findDottedNames),
  rule(['files'], findListsAsText),
  rule(['files'], findWrongFactKeys),
  rule(['files'], findRetiredWords),
  ofPlaybooks(rule(['files'], findMissingHandlers)),
  rule(['files'], findNeverSet),
  rule(['files'], findOverwrittenResults),
  ofPlaybooks(rule(['files'], findMissingFiles)),
  rule(['files'], findMisspelledKeys),
  rule(['files'], findHostlessReads),
  rule(['files', 'hosts'], findUnlistedHosts),
  rule(['files', 'hosts'], findLostKeywords),
  rule(['files', 'hosts'], findRemoteLocalTasks),
  rule(['files', 'hosts'], findMisdirectedTasks),
  rule(['files', 'hosts'], findDisabledTargets),
  rule(['files'], findUnreadPlayFiles),
  rule(['files'], findDoubtfulSettings),
  rule(['files'], findUnreadFiles),
];

function ofPlaybooks(lintRule: LintRule): LintRule {
  return { ...lintRule, isOfPlaybooks: true };
}

/** `find` gets the inputs in the order of `needs`, and then all that the run has. */
function rule<const Needs extends readonly Need[]>(
  needs: Needs,
  find: (
    ...inputs: [...{ [Index in keyof Needs]: NonNullable<LintInputs[Needs[Index]]> }, LintInputs]
  ) => Findings,
): LintRule {
  return {
    needs,
    find(inputs) {
      const needed = needs.map((need) => inputs[need]);
      return needed.includes(undefined)
        ? []
        : find(...([...needed, inputs] as unknown as Parameters<typeof find>));
    },
  };
}
