/**
 * Reports a value that wins only because of the names of two groups. If `db` and `web` have the same depth and priority,
 * and both set `port`, a host in both gets the value of `web`, because that name comes later in the alphabet.
 */
import { findAnsibleRule } from '../../ansible/layers/loss-rules.js';
import { isSameData } from '../../ansible/ordinary/host-layers.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { spanOf } from '../../base/source/source.js';
import { pathText } from '../../base/text/path-text.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { asHint, unlessRefuted } from '../seriousness.js';
import type { OverrideContext } from './doubts.js';
import { isLoaded, type Override } from './overrides.js';
import { isTypedLayer } from './typed-layers.js';

/**
 * Checks one override. `high` and `low` are the winning and the losing variable, each with its `layer`, the map of
 * variables of one group. `winner` and `loser` are their values at the path `keys`, which leads into maps that Ansible
 * merges.
 */
export function checkAlphabet(
  override: Override,
  { use, doubts, groups, isTyped }: OverrideContext,
): readonly Foldable[] {
  const { keys, winner, loser, high, low, hosts } = override;
  // The order of the values in a typed inventory itself does not depend on names.
  if (isTypedLayer(high.layer) || isTypedLayer(low.layer)) return [];
  if (findAnsibleRule(high.layer, low.layer).rule !== 'alphabet') return [];
  if (isSameData(winner.node, loser.node)) return [];
  const losingGroup = low.layer.name ?? '';
  const winningGroup = high.layer.name ?? '';
  // Two groups that always have the same hosts are names of one tag of a typed inventory.
  const isOneTag =
    groups.contains(losingGroup, winningGroup) && groups.contains(winningGroup, losingGroup);
  // The keys inside a secret are not shown.
  const name = isSensitive(high.entry.value) ? high.entry.key : pathText(keys);
  const describe = (names: readonly string[], hostNames: readonly string[]): string =>
    `${someNames(names)} of group \`${winningGroup}\` ${agreeing(names, 'overrides the value', 'override the values')} from \`${losingGroup}\` on ${someNames(hostNames)} only because of alphabetical order`;
  const finding = diagnostic('import/alphabetical-order', high.entry, describe([name], hosts), {
    related: [{ span: spanOf(low.entry), message: `\`${losingGroup}\` sets it here` }],
    help: isOneTag
      ? 'both are names of one tag, so keep its values in one file'
      : adviseRank(isTyped, high.layer.isDefaults),
  });
  // Two encrypted values may be equal, and a play that loads one of the files decides the winner itself.
  const isCertain =
    winner.node.kind !== 'vault' && loser.node.kind !== 'vault' && !isLoaded(override, use);
  // The variables that the same two groups set in the same two files become one finding.
  const key = [high.entry.source.path, low.entry.source.path, losingGroup, winningGroup].join('\n');
  return [
    // It is only a hint if a source of the inventory that was not read may change the winner.
    unlessRefuted(
      { diagnostic: isCertain ? finding : asHint(finding), fold: { key, name, hosts, describe } },
      doubts.ofWinner(override),
    ),
  ];
}

function adviseRank(isTyped: boolean, isDefaults = false): string {
  if (isDefaults) return 'set `priority` on the tag that should win';
  return isTyped
    ? 'set `priority` on the tag that should win, or move the values to tags, whose `order` decides'
    : 'set `ansible_group_priority` on the group that should win, in the inventory file';
}
