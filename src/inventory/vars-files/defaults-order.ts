/**
 * Finds `defaults` that Ansible ranks against the written `order` of their tags. Here, `web` wins because its name sorts later:
 *
 *     web:  {order: 10, defaults: {db_host: test}}
 *     prod: {order: 20, defaults: {db_host: live}}
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import type { Entry } from '../../formats/yaml/node.js';
import type { Tag } from '../model/inventory.js';
import { variableName } from '../model/safe-name.js';
import { listDefaults } from '../resolve/defaults.js';
import type { HostWarning, Warn } from '../resolve/host-warnings.js';
import type { RankedGroup } from '../resolve/layer.js';
import type { ResolvedHost } from '../resolve/resolved-host.js';
import { identical } from '../resolve/unify.js';
import type { HostView, HostViews } from './view-hosts.js';

/** One variable in the `defaults` of a tag. */
interface TagDefault {
  readonly name: string;
  readonly entry: Entry;
  readonly tag: Tag;
  readonly group: RankedGroup;
}

interface Reversal {
  readonly winner: TagDefault;
  readonly loser: TagDefault;
}

/** Returns a function that checks one host. */
export function defaultsOrderChecker(
  views: HostViews,
  warn: Warn,
): (host: ResolvedHost, view: HostView) => void {
  const reversals = new Map<readonly RankedGroup[], readonly Reversal[]>();
  return (host, view) => {
    for (const reversal of memo(reversals, view.groups, () => listReversals(host, views))) {
      const final = view.findWinner(reversal.winner.name);
      const isOverridden =
        final === undefined || final.file !== undefined || final.unread !== undefined;
      if (!isOverridden) warn(host.host, describeReversal(reversal));
    }
  };
}

function listReversals(host: ResolvedHost, { inventory, files }: HostViews): readonly Reversal[] {
  const lowestFirst = listDefaults(inventory, host).flatMap(({ tag, group, vars }) =>
    tag
      ? vars.entries.map((entry) => ({
          name: variableName(entry.key, inventory.ansible),
          entry,
          tag,
          group,
        }))
      : [],
  );
  return [...groupedBy(lowestFirst, ({ name }) => name).values()].flatMap((rivals) => {
    const winner = rivals.at(-1) ?? rivals[0];
    if (winner.tag.hasOrder !== true || winner.tag.priority !== undefined) return [];
    const loser = rivals.findLast(({ tag, group, entry }) => {
      const isRankedOnPurpose =
        group.depth === winner.group.depth && group.priority < winner.group.priority;
      const isMerged = entry.value.kind === 'map' && files.mergesMaps();
      const isHigher = tag.hasOrder === true && tag.order > winner.tag.order;
      return (
        isHigher && !isRankedOnPurpose && !isMerged && !identical(entry.value, winner.entry.value)
      );
    });
    return loser ? { winner, loser } : [];
  });
}

function describeReversal({ winner, loser }: Reversal): HostWarning {
  const isDeeper = winner.group.depth > loser.group.depth;
  const reason = isDeeper ? 'its group is deeper' : 'its name sorts later';
  return {
    code: 'resolve/defaults-order',
    span: loser.entry,
    message: (hosts) =>
      `tag \`${loser.tag.name}\` has the higher \`order\`, but its default for \`${loser.name}\` loses to that of \`${winner.tag.name}\` on ${hosts}`,
    related: [{ span: winner.tag, message: `this tag wins, because ${reason}` }],
    help: isDeeper
      ? 'move the variable to the `vars` of both tags, because `priority` only ranks groups of one depth'
      : 'set `priority: 2` on the tag that should win, or move the variable to the `vars` of both tags',
    isLikelyMistake: true,
  };
}
