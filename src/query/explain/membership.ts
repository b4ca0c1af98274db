/**
 * Explains why a host has its tags and services: where each one is assigned, and the chain of
 * included tags that leads to it. Prints one line for each, or JSON.
 */
import { describePriority } from '../../inventory/model/describe-priority.js';
import type { Host, Inventory, Name, Tag } from '../../inventory/model/inventory.js';
import { findListItem } from '../../inventory/model/list-items.js';
import { patternText } from '../../inventory/model/tag-patterns.js';
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import { includeChains } from '../../inventory/resolve/tag-sets.js';
import { plural } from '../../base/text/counted.js';
import { oncePerObject } from '../../base/data/memo.js';
import { formatLocation } from '../../base/source/position.js';
import type { Span } from '../../base/source/source.js';
import { joinEscaped } from '../../base/text/terminal.js';
import {
  recordOriginData,
  recordOriginFinder,
  recordOriginText,
  type RecordOrigin,
} from './record-origins.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { locationData } from './explain-text.js';

export type MembershipKind = 'tags' | 'services';

/** `list` is the `hosts` of the tag itself, and `pattern` the text of its `match`. */
type Assigner = 'host' | 'host_defaults' | 'list' | { readonly pattern: string };

/** One tag or service of a host. */
interface ExplainedMembership {
  readonly name: string;
  readonly order: number;
  readonly priority?: number | undefined;
  /** The state of a service; undefined for a tag. */
  readonly state?: string;
  /** Where the host, or the last tag of `through`, refers to it. */
  readonly span: Span;
  /**
   * The chain of tags that leads to this tag or service, starting with a tag that the host lists.
   * Empty for a direct assignment.
   */
  readonly through: readonly string[];
  /** What gives the host this tag, or the first tag of `through`. */
  readonly assigner: Assigner;
  /** The field of a record that selected it, or the first tag of `through`. */
  readonly records: readonly RecordOrigin[];
}

export function membershipText(
  kind: MembershipKind,
  resolved: ResolvedHost,
  { inventory, ordinaryGroups }: ResolvedInventory,
): string {
  const memberships = membershipsOf(kind, resolved, inventory);
  const isOrdinary = ordinaryGroups !== undefined;
  if (memberships.length === 0) return `no ${isOrdinary && kind === 'tags' ? 'groups' : kind}\n`;
  const lines = memberships.flatMap((membership) => {
    const { name, order, priority, state, span, through, assigner, records } = membership;
    const source = isOrdinary ? describeListing(through) : describeAssigner(through, assigner);
    const rank = `${isOrdinary ? 'depth' : 'order'} ${order}${describePriority({ priority })}`;
    return [
      `${name} (${rank}${state === undefined ? '' : `, ${state}`})  ${formatLocation(span)}  ${source}`,
      ...records.map((origin) => `  ${recordOriginText(origin)}`),
    ];
  });
  return joinEscaped(lines);
}

const assignerNames: Readonly<Record<Extract<Assigner, string>, string>> = {
  host: 'the host itself',
  host_defaults: 'host_defaults',
  list: 'the list of the tag',
};

/** Describes what assigns a tag or service: the host, `host_defaults`, the tag's list or pattern, or a chain of tags. */
export function describeAssigner(through: readonly string[], assigner: Assigner): string {
  const tags = `${plural(through.length, 'tag')} ${through.join(', which includes ')}`;
  if (typeof assigner !== 'string')
    return `${through.length === 0 ? '' : `${tags}, by `}the pattern ${assigner.pattern}`;
  if (through.length === 0) return assignerNames[assigner];
  return assigner === 'host_defaults' ? `${tags} of host_defaults` : tags;
}

/** Describes why a host is in a group of an ordinary inventory. */
export function describeListing(through: readonly string[]): string {
  return through.length === 0
    ? 'listed in the group'
    : `through group ${through.join(', a child of ')}`;
}

/** `{"host", "tags": [{"name", "order", "priority"?, "state"?, "place", "through", "default"?, "match"?}]}`, and the same with `services`. */
export function membershipJson(
  kind: MembershipKind,
  resolved: ResolvedHost,
  { inventory }: ResolvedInventory,
): string {
  const data = membershipsOf(kind, resolved, inventory).map(
    ({ name, order, priority, state, span, through, assigner, records }) => ({
      name,
      order,
      priority,
      state,
      place: locationData(span),
      through,
      ...(assigner === 'host_defaults' ? { default: true } : {}),
      ...(typeof assigner === 'string' ? {} : { match: assigner.pattern }),
      records: recordOriginData(records),
    }),
  );
  return `${JSON.stringify({ host: resolved.host.name, [kind]: data }, null, 2)}\n`;
}

/** The tags or services of a host, by order. */
export function membershipsOf(
  kind: MembershipKind,
  { host, tags, services }: ResolvedHost,
  inventory: Inventory,
): readonly ExplainedMembership[] {
  const { tags: listed, name: hostName, record } = host.definition;
  const recordsAt = recordOriginFinder(host.definition);
  /** Takes the tag of the host at which a chain of tags starts. */
  const originOf = (tag: string): Pick<ExplainedMembership, 'assigner' | 'records'> => ({
    assigner: findAssigner(host, inventory.tags.get(tag)),
    records: (record === undefined ? [] : listed.withSpans())
      .filter(({ name }) => name === tag)
      .flatMap(recordsAt),
  });
  const chainTo = includeChains(listed.names, inventory.tags);
  if (kind === 'services') {
    return services.map(({ service, tagService, tag }) => {
      const through = chainTo(tag);
      return {
        name: service.name,
        order: service.order ?? 0,
        state: tagService.state,
        span: tagService,
        through,
        ...originOf(through[0] ?? ''),
      };
    });
  }
  const listedNames = listed.withSpans();
  const indexOf = oncePerObject(
    (names: readonly Name[]) => new Map(names.map((entry) => [entry.name, entry])),
  );
  return tags.map((tag) => {
    const through = chainTo(tag).slice(0, -1);
    const names = inventory.tags.get(through.at(-1) ?? '')?.includes ?? listedNames;
    return {
      name: tag.name,
      order: tag.order,
      priority: tag.priority,
      span: indexOf(names).get(tag.name) ?? hostName,
      through,
      ...originOf(through[0] ?? tag.name),
    };
  });
}

/** If several give a host the same tag, the host itself counts first, and the tag's list and pattern last. */
function findAssigner({ name: host, definition }: Host, tag: Tag | undefined): Assigner {
  const { written, amended, tags } = definition;
  if (tag === undefined || written === undefined) return 'host';
  if ([written, ...(amended?.by ?? [])].some((own) => own.tags.names.includes(tag.name)))
    return 'host';
  const place = tags.withSpans().find(({ name }) => name === tag.name);
  const isPlace = (span: Span | undefined): boolean =>
    span !== undefined && span.source === place?.source && span.start === place.start;
  const pattern = tag.patterns?.find(isPlace);
  if (pattern !== undefined) return { pattern: patternText(pattern) };
  return isPlace(findListItem(tag, host)) ? 'list' : 'host_defaults';
}
