/**
 * Finds groups in `ansible.groups` whose condition is not true for any host. Skips inventories with
 * upstreams or host sources, because the result may depend on their states and records.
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
      // A condition that fails or has a misspelt name needs to be corrected, not removed.
      const explainedBy = [...findSkipped(expression.span), ...unknownNamesIn(expression, linted)];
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
