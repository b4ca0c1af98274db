/**
 * Compares two resolved inventories, and returns every change that affects Ansible or the consumers of exports. It
 * ignores comments, layout, the order of a host's tags, an order of keys that no template shows, and which file or
 * layer defines a value. It reads no files.
 */
import { findReason, locateDisabling } from '../../inventory/model/disabled-hosts.js';
import type { Host } from '../../inventory/model/inventory.js';
import { compareAddedHosts } from '../inventory/added-hosts.js';
import { compareExports, type ExportUse } from '../inventory/exports.js';
import { findExposure, noExposure } from '../inventory/exposed-sides.js';
import { compareChildOrder, compareGroupVariables } from '../inventory/group-settings.js';
import { compareGroups, compareOptions } from '../inventory/groups.js';
import { splitReorders } from '../inventory/key-order.js';
import { matchHosts, movedHosts, type HostMatches } from '../inventory/match-hosts.js';
import { findTagRenames, type TagRenames } from '../inventory/match-tags.js';
import { compareMemberOrder } from '../inventory/member-order.js';
import { compareMemberships, compareMergedGroups } from '../inventory/memberships.js';
import { type Change, type Diff, type Side, collectHosts } from '../model/model.js';
import { compareSecretSources, compareServices } from '../inventory/services.js';
import { textValue } from '../inventory/compared-values.js';
import { compareTags } from '../inventory/tags.js';
import { compareUnreadFiles } from '../inventory/unread-files.js';
import { compareUpstreams } from '../inventory/upstreams.js';
import { compareVariables } from '../inventory/variables.js';
import { withRecordPlaces } from '../inventory/record-places.js';
import { addDerivedValues } from '../derived/add-derived.js';
import { mapBoth } from '../model/both.js';
import { createChange, addedOrRemoved } from '../inventory/create-change.js';
import { namesOf } from '../model/lists.js';

/** `uses` are the references from other inventories to the exports, if they were looked up. */
export function compareInventories(old: Side, current: Side, uses?: readonly ExportUse[]): Diff {
  const sides = { old, new: current };
  const resolved = mapBoth(sides, (side) => side.resolved);
  const matches = matchHosts(resolved);
  const { pairs } = matches;
  // A typed inventory is an `inventory.yaml` of this tool, and an ordinary one has Ansible's own formats.
  const isTyped = mapBoth(resolved, ({ ordinaryGroups }) => ordinaryGroups === undefined);
  const isOrdinary = !isTyped.old || !isTyped.new;
  // In a conversion, as when `inventory.yaml` replaces `hosts.ini`, options and the definitions of tags are not compared.
  const isConversion =
    old.documents.length > 0 && current.documents.length > 0 && isTyped.old !== isTyped.new;
  const renames: TagRenames = isConversion ? new Map() : findTagRenames(resolved);
  // `compareAddedHosts`, `compareGroupVariables` and `compareMemberOrder` are given the changes found before them, so
  // that they do not report the same edit again.
  const variables = compareVariables(sides, pairs, renames);
  const ofAddedHosts = compareAddedHosts(sides, {
    matches,
    renames,
    isConversion,
    shown: variables.changes,
  });
  // The formats order their groups in different ways, so across a conversion only the order within the groups counts.
  const ofHosts = [...compareHosts(matches), ...(isConversion ? [] : compareHostOrder(pairs, old))];
  const ofGroups = isConversion
    ? compareMemberships(resolved, pairs)
    : [
        ...compareTags(sides, pairs, renames).flatMap((change) =>
          isOrdinary ? asGroupChange(change) : change,
        ),
        ...compareGroups(sides, pairs, renames),
        ...compareChildOrder(resolved, renames),
        ...compareGroupVariables(resolved, renames, [
          ...variables.changes,
          ...ofAddedHosts.changes,
        ]),
        ...compareMergedGroups(resolved, pairs),
      ];
  const direct = [
    ...(isConversion ? [] : compareOptions(sides)),
    ...ofHosts,
    ...ofGroups,
    ...compareMemberOrder(resolved, pairs, [...ofHosts, ...ofGroups], renames),
    ...compareServices(sides, pairs, renames),
    ...compareSecretSources(sides),
    ...compareExports(old, current, uses),
    ...compareUpstreams(sides),
    ...compareUnreadFiles(sides),
    ...variables.changes,
  ];
  // Each change gets the values that follow from it through templates. A new order of keys without any is set aside.
  const split = splitReorders(addDerivedValues(direct, { ...sides, pairs }));
  const changes = [...split.changes, ...ofAddedHosts.changes];
  const differences = [...variables.differences, ...ofAddedHosts.differences];
  const touched = collectHosts(changes);
  return {
    changes: withRecordPlaces(changes, sides),
    sides,
    reordered: split.reordered,
    // The exposure says where the diff may show a secret as plain text, as after a value was encrypted.
    ...(changes.length === 0 ? noExposure : findExposure(sides, differences)),
    isOrdinary,
    hosts: { touched: touched.size, ...mapBoth(resolved, ({ hosts }) => hosts.length) },
  };
}

/**
 * The groups of an ordinary inventory are compared as tags. This turns the change of such a tag back into that of a
 * group: its `order` becomes `depth`, and any other key becomes `parents`. It drops the changes of `listed`, because a
 * play does not notice whether a group lists a host or has it through a child. If a host joins through several child
 * groups (`tags`), only the first is kept, which is the group that lists the host.
 */
function asGroupChange({ keys: [key], tags, ...change }: Change): readonly Change[] {
  if (key === 'listed') return [];
  const keys = key === undefined ? [] : [key === 'order' ? 'depth' : 'parents'];
  return [{ ...change, subject: 'group', keys, ...(tags && { tags: tags.slice(0, 1) }) }];
}

/** Lists the added, removed and renamed hosts. Enabling or disabling a host counts as adding or removing it. */
function compareHosts({ added, removed, renamed, disabled }: HostMatches): Change[] {
  return [
    ...added.map(({ host, tags }): Change => ({
      ...addedOrRemoved('host', host.name, { new: host.definition.name }),
      hosts: [host.name],
      tags: namesOf(tags),
      ...(disabled.old.has(host.name) && { switched: { to: 'enabled' } }),
    })),
    ...removed.map(({ host, tags }): Change => ({
      ...addedOrRemoved('host', host.name, { old: host.definition.name }),
      tags: namesOf(tags),
      ...describeDisabling(disabled.new.get(host.name)),
    })),
    ...renamed.map(({ old: { host: old }, new: { host }, address }): Change => ({
      ...createChange('host', host.name, [], {
        old: { name: old.name, value: textValue(address), span: old.definition.name },
        new: { value: textValue(address), span: host.definition.name },
      }),
      action: 'renamed',
      hosts: [host.name],
    })),
  ];
}

function describeDisabling(host: Host | undefined): Partial<Change> | undefined {
  return (
    host && {
      switched: { to: 'disabled', reason: findReason(host) },
      new: { span: locateDisabling(host).span },
    }
  );
}

/** Gives one change for all hosts that have moved within the inventory. */
function compareHostOrder(pairs: HostMatches['pairs'], old: Side): Change[] {
  const moved = movedHosts(pairs, old.resolved).map((pair) => pair.new.host);
  if (moved[0] === undefined) return [];
  const hosts = namesOf(moved);
  return [
    { ...addedOrRemoved('host', '', { new: moved[0].definition.name }), action: 'moved', hosts },
  ];
}
