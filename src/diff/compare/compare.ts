/**
 * Compares two inventories and returns every change that affects Ansible or the consumers of
 * exports. It ignores comments, layout, an order of keys that no template shows, the order of a host's tags, and which file or
 * layer defines a value. It does no I/O: both sides are already resolved.
 */
import { findReason, locateDisabling } from '../../inventory/model/disabled-hosts.js';
import type { Host } from '../../inventory/model/inventory.js';
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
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
import type { Change, Diff, Side } from '../model/model.js';
import { compareSecretSources, compareServices } from '../inventory/services.js';
import { textValue } from '../inventory/compared-values.js';
import { compareTags } from '../inventory/tags.js';
import { compareUnreadFiles } from '../inventory/unread-files.js';
import { compareUpstreams } from '../inventory/upstreams.js';
import { compareVariables } from '../inventory/variables.js';
import { withRecordPlaces } from '../inventory/record-places.js';
import { addDerivedValues } from '../derived/add-derived.js';

/** `uses` are the references from other inventories to the exports, if they were looked up. */
export function compareInventories(old: Side, current: Side, uses?: readonly ExportUse[]): Diff {
  const matches = matchHosts(old.resolved, current.resolved);
  const isConversion = haveOtherFormats(old, current);
  const isOrdinary = [old, current].some(({ resolved }) => resolved.ordinaryGroups !== undefined);
  const renames: TagRenames = isConversion
    ? new Map()
    : findTagRenames(old.resolved, current.resolved);
  const { pairs } = matches;
  const variables = compareVariables(old, current, pairs, renames);
  const ofAdded = compareAddedHosts(old, current, {
    matches,
    renames,
    isConversion,
    shown: variables.changes,
  });
  const sides = { old: old.resolved, new: current.resolved };
  // The formats order their groups in different ways, so across a conversion only the order within the groups counts.
  const ofHosts = compareHosts(matches, old).filter(
    ({ action }) => !isConversion || action !== 'moved',
  );
  const compareDefinitions = (): readonly Change[] => {
    const tags = compareTags(old, current, pairs, renames);
    return [
      ...(isOrdinary ? tags.flatMap(asGroupChange) : tags),
      ...compareGroups(old, current, pairs, renames),
      ...compareChildOrder(old, current, renames),
      ...compareGroupVariables(old, current, renames, [...variables.changes, ...ofAdded.changes]),
      ...compareMergedGroups(sides, pairs),
    ];
  };
  const ofGroups = isConversion ? compareMemberships(sides, pairs) : compareDefinitions();
  let changes: readonly Change[] = [
    ...(isConversion ? [] : compareOptions(old, current)),
    ...ofHosts,
    ...ofGroups,
    ...compareMemberOrder(sides, pairs, [...ofHosts, ...ofGroups], renames),
    ...compareServices(old, current, pairs, renames),
    ...compareSecretSources(old, current),
    ...compareExports(old, current, uses),
    ...compareUpstreams(old, current),
    ...compareUnreadFiles(old, current),
    ...variables.changes,
  ];
  const split = splitReorders(addDerivedValues(changes, { old, new: current, pairs }));
  changes = [...split.changes, ...ofAdded.changes];
  const differences = [...variables.differences, ...ofAdded.differences];
  const exposure = changes.length === 0 ? noExposure : findExposure(old, current, differences);
  const touched = new Set(changes.flatMap(({ hosts }) => hosts ?? []));
  return {
    changes: withRecordPlaces(changes, old, current),
    sides: { old, new: current },
    reordered: split.reordered,
    ...exposure,
    isOrdinary,
    hosts: {
      touched: touched.size,
      old: old.resolved.hosts.length,
      new: current.resolved.hosts.length,
    },
  };
}

/**
 * Whether only one side is typed, as when `inventory.yaml` replaces `hosts.ini`. Options and the definitions of tags
 * are then not compared.
 */
function haveOtherFormats(old: Side, current: Side): boolean {
  const formats = new Set(
    [old, current].flatMap(({ resolved, documents }) =>
      documents.length === 0 ? [] : resolved.ordinaryGroups === undefined,
    ),
  );
  return formats.size === 2;
}

/** A play does not notice whether a group lists a host, or only contains it. */
function asGroupChange({ keys: [key], tags, ...change }: Change): readonly Change[] {
  if (key === 'listed') return [];
  const keys = key === undefined ? [] : [key === 'order' ? 'depth' : 'parents'];
  return [{ ...change, subject: 'group', keys, ...(tags && { tags: tags.slice(0, 1) }) }];
}

function compareHosts(matches: HostMatches, old: Side): Change[] {
  const { pairs, added, removed, renamed, disabled } = matches;
  const base = { subject: 'host' as const, keys: [], cause: undefined };
  const moved = movedHosts(pairs, old.resolved);
  return [
    ...added.map((resolvedHost): Change => ({
      ...base,
      action: 'added',
      name: resolvedHost.host.name,
      old: undefined,
      new: { span: resolvedHost.host.definition.name },
      hosts: [resolvedHost.host.name],
      tags: tagsOf(resolvedHost),
      ...(disabled.old.has(resolvedHost.host.name) && { switched: { to: 'enabled' } }),
    })),
    ...removed.map((resolvedHost): Change => ({
      ...base,
      action: 'removed',
      name: resolvedHost.host.name,
      old: { span: resolvedHost.host.definition.name },
      new: undefined,
      hosts: undefined,
      tags: tagsOf(resolvedHost),
      ...describeDisabling(disabled.new.get(resolvedHost.host.name)),
    })),
    ...renamed.map(({ old: oldHost, new: newHost, address }): Change => ({
      ...base,
      action: 'renamed',
      name: newHost.host.name,
      old: {
        name: oldHost.host.name,
        value: textValue(address),
        span: oldHost.host.definition.name,
      },
      new: { value: textValue(address), span: newHost.host.definition.name },
      hosts: [newHost.host.name],
    })),
    ...(moved.length === 0
      ? []
      : [
          {
            ...base,
            action: 'moved' as const,
            name: '',
            old: undefined,
            new: { span: moved[0]?.new.host.definition.name },
            hosts: moved.map(({ new: newHost }) => newHost.host.name),
          },
        ]),
  ];
}

function describeDisabling(host: Host | undefined): Partial<Change> {
  return host === undefined
    ? {}
    : {
        switched: { to: 'disabled', reason: findReason(host) },
        new: { span: locateDisabling(host).span },
      };
}

function tagsOf({ tags }: ResolvedHost): readonly string[] {
  return tags.map(({ name }) => name);
}
