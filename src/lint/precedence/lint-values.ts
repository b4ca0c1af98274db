/**
 * The rule for values that lose to others by Ansible's precedence. It reports values that win only by the alphabetical
 * order of two groups, maps that lose keys, and values that no host ends up with.
 *
 * In an `Override`, the variable `high` wins over the variable `low` on some hosts, as `port` in `host_vars/web1` does
 * over `port` in `group_vars/web`. Each side is a `Setting`: a YAML `entry`, and the `layer`, or map of variables, that
 * has it.
 */
import { relateGroups } from '../../analysis/vars-use/other-uses.js';
import { memo } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { spanOf } from '../../base/source/source.js';
import { identical } from '../../inventory/resolve/unify.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { listWarningsOfCopies } from '../written/duplicate-hosts.js';
import { openDoubts } from './doubts.js';
import { typedOverrideChecker } from './overridden-by-typed.js';
import { identify, type Setting, type Override } from './overrides.js';
import { findReplacedMaps } from './replaced-maps.js';
import { checkAlphabet } from './alphabetical-order.js';
import { checkUnusedValue } from './unused-values.js';

export function findLosingValues(files: LintedFiles, hosts: LintedHosts): readonly Foldable[] {
  const { overrides, unused } = hosts.listOverrides();
  if (overrides.length === 0) return [];
  const { use, scanned } = files;
  const { inventory } = hosts;
  const groups = relateGroups(inventory.listGroups(), use);
  // Finds the sources of the inventory that were not read, and that may prove a finding wrong.
  const doubts = openDoubts(files, hosts);
  const context = { use, groups, doubts, isTyped: inventory.format === 'typed' };
  // A value that loses by the alphabet is not also reported as unused. This keeps those findings by the losing value.
  const alphabetByLoser = new Map<string, Diagnostic[]>();
  const winsByAlphabet = overrides.flatMap((override) => {
    const findings = checkAlphabet(override, context);
    for (const { diagnostic } of findings)
      memo(alphabetByLoser, identify(override.low), () => []).push(diagnostic);
    return findings;
  });
  // Checks a value of a variables file that the typed inventory overrides. It gives undefined for any other value.
  const checkTyped = typedOverrideChecker(context, inventory.listHosts());
  // Other inventories may need the `defaults` of a file that this one includes.
  const mayBeShared = ({ layer, entry }: Setting): boolean =>
    layer.isDefaults === true && entry.source.path !== inventory.path;
  const unusedValues = unused
    .filter((value) => !mayBeShared(value))
    .flatMap((value) =>
      (checkTyped(value) ?? checkUnusedValue(value, context)).map((finding) => ({
        ...finding,
        // The finding is dropped if one of these is printed: that of the alphabet, or that of a duplicate host.
        explainedBy: [
          ...(alphabetByLoser.get(identify(value)) ?? []),
          ...listWarningsOfCopies(scanned, value.entry),
        ],
      })),
    );
  const lostSharedDefaults = overrides
    .filter(({ low }) => mayBeShared(low))
    .flatMap(checkSharedDefault);
  return [
    ...winsByAlphabet,
    ...findReplacedMaps(files, hosts, context),
    ...unusedValues,
    ...lostSharedDefaults,
  ];
}

/**
 * Reports a value in `group_vars/all` that overrides the `defaults` of a tag from an included file. That surprises,
 * because the tag's value would have won if it were in the `group_vars` of the tag's group.
 */
function checkSharedDefault({ high, low }: Override): readonly Foldable[] {
  const { entry, layer } = low;
  const isOfAll = high.layer.kind === 'group_vars' && high.layer.name === 'all';
  if (!isOfAll || layer.name === 'all' || identical(high.entry.value, entry.value)) return [];
  const finding = diagnostic(
    'import/unused-value',
    high.entry,
    `\`${entry.key}\` in \`group_vars/all\` overrides the shared default of the narrower group \`${layer.name}\``,
    {
      related: [{ span: spanOf(entry), message: 'every variables file overrides `defaults`' }],
      help: `move this value to the top-level \`defaults\`; if it is meant for these hosts too, also set it in \`group_vars/${layer.name}\``,
    },
  );
  return [
    // Either value may be a secret, so the excerpts of the finding hide both.
    { diagnostic: { ...finding, secrets: [[spanOf(entry.value), spanOf(high.entry.value)]] } },
  ];
}
