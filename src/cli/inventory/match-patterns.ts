/** Selects the hosts of a pattern and of `--limit`, as `ansible --list-hosts` does. */
import { carrierNames } from '../../ansible/output/host-carriers.js';
import { matchHosts } from '../../ansible/output/host-pattern.js';
import { findPicksInPatterns, reportPick } from '../../ansible/output/picks-by-chance.js';
import { readBack } from '../../ansible/output/read-back.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Spanned } from '../../base/source/source.js';
import { splitPattern } from '../../inventory/patterns/split-pattern.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { argumentSource } from './limit-patterns.js';

/**
 * The names of the hosts that both the pattern and the limits select. Without a pattern, the hosts keep the order of
 * the inventory.
 */
export function matchPatterns(
  resolved: ResolvedInventory,
  pattern: string | undefined,
  limits: readonly Spanned<string>[],
): Outcome<readonly string[]> {
  const read = readBack(resolved, carrierNames(resolved));
  const parts = pattern === undefined ? [] : splitPattern(argumentSource('PATTERN', pattern));
  const selected =
    pattern === undefined
      ? { value: resolved.hosts.map(({ host }) => host.name), diagnostics: [] }
      : matchHosts(read, parts);
  const limited = limits.length === 0 ? undefined : matchHosts(read, limits);
  const allowed = limited && new Set(limited.value);
  const warnings = findPicksInPatterns(read, [...parts, ...limits]).map((pick) =>
    reportPick(read, pick),
  );
  return {
    value: selected.value.filter((name) => allowed?.has(name) !== false),
    diagnostics: [...selected.diagnostics, ...(limited?.diagnostics ?? []), ...warnings],
  };
}
