/**
 * Finds a group under `ansible.groups` of a typed inventory whose condition is not true for any host:
 *
 *     ansible:
 *       groups:
 *         legacy: release == 'buster'    # no host has that value
 *
 * Skips an inventory that takes values from other inventories (upstreams) or hosts from data (host sources), because
 * the group may then be empty only for now.
 */
import { diagnostic, inFileOrder, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import { constructedGroup } from '../inventory/model/safe-name.js';
import { groupedBy } from '../base/data/grouped-by.js';
import type { Span } from '../base/source/source.js';
import { removable, type RuleFinding } from './finding.js';
import { findGroupTarget, hasHosts, inventoryOf, type Linted } from './linted.js';
import { unknownNamesIn } from './unknown-names.js';
import { countBefore } from '../base/data/arrays.js';

export function findEmptyGroups(linted: Linted): RuleFinding[] {
  const { ansible, upstreams } = inventoryOf(linted);
  if (!hasHosts(linted) || upstreams.length > 0 || linted.resolution.loaded.hostSources) return [];
  const { groups } = linted.resolution.resolved;
  // Finds the warnings that the condition at a span could not be evaluated.
  const findSkipped = finderWithin(
    linted.resolution.diagnostics.filter(({ code }) => code === 'resolve/expression-skipped'),
  );
  return ansible.groups
    .filter(({ name }) => !groups.has(constructedGroup(name)))
    .map((group) => {
      const message = `group \`${group.name}\` is empty: its condition is not true for any host`;
      const finding = diagnostic('lint/empty-group', group, message, {
        help: 'remove the group, or correct its condition',
      });
      const { expression } = group;
      // A condition that fails or has a misspelt name needs to be corrected, not removed. The findings in `explainedBy`
      // say so, and can replace this one.
      const explainedBy = [...findSkipped(expression.span), ...unknownNamesIn(expression, linted)];
      // A group that a play may rely on gets no fix that removes it either.
      const isTargeted = findGroupTarget(linted, constructedGroup(group.name)) !== undefined;
      return explainedBy.length > 0 || isTargeted
        ? { diagnostic: finding, explainedBy }
        : removable(finding, `Remove the group \`${group.name}\``);
    });
}

/** Returns a function that lists the diagnostics which start inside a given span. */
function finderWithin(diagnostics: readonly Diagnostic[]): (span: Span) => readonly Diagnostic[] {
  const bySource = groupedBy(inFileOrder(diagnostics), ({ span }) => span.source);
  return ({ source, start, end }) => {
    const sorted: readonly Diagnostic[] = bySource.get(source) ?? [];
    return sorted.slice(
      countBefore(sorted, ({ span }) => span.start < start),
      countBefore(sorted, ({ span }) => span.start <= end),
    );
  };
}
