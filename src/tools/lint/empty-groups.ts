/**
 * Finds groups in `ansible.groups` whose condition is not true for any host. Skips inventories with
 * upstreams or host sources, because the result may depend on their states and records.
 */
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { constructedGroup } from '../../inventory/model/safe-name.js';
import { memo } from '../../base/data/memo.js';
import type { Span, Spanned } from '../../base/source/source.js';
import { removable, type Finding, plain } from './finding.js';
import { hasHosts, inventoryOf, type Linted } from './linted.js';
import { unknownNamesIn } from './unknown-names.js';
import { countBefore } from '../../base/data/arrays.js';

export function findEmptyGroups(linted: Linted): Finding[] {
  const { ansible, upstreams } = inventoryOf(linted);
  if (!hasHosts(linted) || upstreams.length > 0 || linted.resolution.loaded.hostSources) return [];
  const { groups } = linted.resolution.resolved;
  const hasError = containsStartOf(
    linted.resolution.diagnostics
      .filter(({ code }) => code === 'resolve/expression-skipped')
      .map(({ span }) => span),
  );
  return ansible.groups
    .filter(
      ({ name, expression }) => !groups.has(constructedGroup(name)) && !hasError(expression.span),
    )
    .filter(({ expression }) => !hasUnknownName(expression, linted))
    .map((group) => {
      const message = `group \`${group.name}\` is empty: its condition is not true for any host`;
      const finding = diagnostic('lint/empty-group', group, message, {
        help: 'remove the group, or correct its condition',
      });
      return linted.project?.findTarget(constructedGroup(group.name)) === undefined
        ? removable(finding, `Remove the group \`${group.name}\``)
        : plain(finding);
    });
}

/**
 * A condition with a misspelt name needs to be corrected, so its group is not reported as empty.
 */
function hasUnknownName(expression: Spanned<string>, linted: Linted): boolean {
  return unknownNamesIn(expression, linted).length > 0;
}

/** Returns a function that checks whether any of `spans` starts inside a given span. */
function containsStartOf(spans: readonly Span[]): (span: Span) => boolean {
  const starts = new Map<Span['source'], number[]>();
  for (const { source, start } of spans) {
    memo(starts, source, () => []).push(start);
  }
  for (const sorted of starts.values()) sorted.sort((left, right) => left - right);
  return ({ source, start, end }) => {
    const sorted = starts.get(source) ?? [];
    const low = countBefore(sorted, (other) => other < start);
    return (sorted[low] ?? Infinity) <= end;
  };
}
