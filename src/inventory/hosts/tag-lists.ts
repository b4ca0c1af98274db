/**
 * Gives each host the tags that list it in their `hosts`, as if the host named them itself. A list never
 * creates a host. An unknown name is an error, or a warning if a host source may have lost the host.
 * Loads late: only inventories in which a tag lists hosts need it.
 */
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { counted } from '../../base/text/counted.js';
import { nearestName } from '../../formats/yaml/advice.js';
import { asWritten } from '../model/host-owner.js';
import { countRange, hasRange, maxHostsOfRanges } from '../model/host-range.js';
import type { Host, HostDefinition, Inventory, Name, NameList, Tag } from '../model/inventory.js';
import { findListItem } from '../model/list-items.js';
import { adviseOnLostHost, expandName } from './named-hosts.js';

export interface ListOptions {
  /** False if a missing file or an unread source may have more hosts. Unknown names are then not reported. */
  readonly hasAllHosts: boolean;
  readonly hasSources: boolean;
}

/** A host with the tags that list it. */
interface Member {
  readonly host: Host;
  readonly tags: Tag[];
}

interface Matching extends ListOptions {
  readonly members: ReadonlyMap<string, Member>;
  readonly tags: Inventory['tags'];
  readonly diagnostics: Diagnostic[];
}

/** Returns the inventory with the completed hosts, and with `listedHosts`. */
export function addListingTags(inventory: Inventory, options: ListOptions): Outcome<Inventory> {
  const { tags } = inventory;
  const excess = findExcessRange(tags);
  if (excess !== undefined) return { value: inventory, diagnostics: [excess] };
  const members = new Map<string, Member>();
  const inFileOrder = inventory.hosts.map((host) => {
    const member: Member = { host, tags: [] };
    members.set(host.name, member);
    return member;
  });
  const matching: Matching = { ...options, members, tags, diagnostics: [] };
  const listedHosts = new Map<string, readonly string[]>();
  for (const tag of tags.values())
    if (tag.hosts !== undefined) listedHosts.set(tag.name, matchList(tag, tag.hosts, matching));
  const hosts = completeHosts(inFileOrder);
  return { value: { ...inventory, hosts, listedHosts }, diagnostics: matching.diagnostics };
}

/** Reports the range that exceeds the limit for all lists, before any of them is expanded. */
function findExcessRange(tags: Inventory['tags']): Diagnostic | undefined {
  let count = 0;
  for (const { hosts } of tags.values()) {
    const excess = hosts?.names.findIndex(
      (name) => hasRange(name) && (count += countRange(name)) > maxHostsOfRanges,
    );
    const item = excess === undefined || excess < 0 ? undefined : hosts?.withSpans()[excess];
    if (item !== undefined)
      return diagnostic(
        'check/host-range',
        item,
        `with \`${item.name}\`, the ranges in the lists of tags expand to more than ${maxHostsOfRanges} hosts`,
        { help: 'use smaller ranges, or let one tag include the others' },
      );
  }
  return undefined;
}

/** Adds the tag to each member that it lists, and returns their names. */
function matchList(tag: Tag, list: NameList, matching: Matching): readonly string[] {
  const listed: string[] = [];
  const add = (name: string): boolean => {
    const member = matching.members.get(name);
    if (member === undefined) return false;
    if (member.tags.at(-1) !== tag) {
      member.tags.push(tag);
      listed.push(name);
    }
    return true;
  };
  // Most items are the name of a host, and need no span.
  let items: readonly Name[] | undefined;
  list.names.forEach((name, index) => {
    const item = add(name) ? undefined : (items ??= list.withSpans())[index];
    if (item === undefined) return;
    const [first, ...others] = expandName(item, matching.diagnostics).filter((host) => !add(host));
    if (first !== undefined && matching.hasAllHosts)
      matching.diagnostics.push(
        reportUnknown({ tag, item, name: first, others: others.length }, matching),
      );
  });
  return listed;
}

/** The hosts that one item of a list does not find. */
interface UnknownHost {
  readonly tag: Tag;
  readonly item: Name;
  /** The first of them. */
  readonly name: string;
  /** The number of further ones. */
  readonly others: number;
}

function reportUnknown(
  { tag, item, name, others }: UnknownHost,
  { members, tags, hasSources }: Matching,
): Diagnostic {
  const more = others === 0 ? '' : `; ${counted(others, 'other host')} cannot be found either`;
  const message = `unknown host \`${name}\` in \`hosts\` of tag \`${tag.name}\`${more}`;
  const tagHelp =
    tags.has(name) && name !== tag.name
      ? `\`${name}\` is a tag: write \`includes: [${tag.name}]\` in it`
      : undefined;
  if (hasSources)
    return diagnostic('source/host-gone', item, message, {
      help: tagHelp ?? adviseOnLostHost(name, members, 'it from the list'),
    });
  return diagnostic('check/listed-host', item, message, {
    help:
      tagHelp ??
      (item.name === name ? nearestName(name, members) : undefined) ??
      'correct the name, or define the host below the top-level `hosts`: the list of a tag never creates one',
  });
}

function completeHosts(members: readonly Member[]): readonly Host[] {
  let last: { readonly member: Member; readonly definition: HostDefinition } | undefined;
  return members.map((member) => {
    const { host, tags } = member;
    if (tags.length === 0) return host;
    // The hosts of a range keep sharing one definition, and with it their merged variables.
    if (last === undefined || !areListedAlike(last.member, member))
      last = { member, definition: withListingTags(member) };
    return { name: host.name, definition: last.definition, address: host.address };
  });
}

/** Whether two hosts come from one entry, and are named by the same items. */
function areListedAlike(left: Member, right: Member): boolean {
  return (
    left.host.definition === right.host.definition &&
    left.tags.length === right.tags.length &&
    left.tags.every(
      (tag, index) =>
        tag === right.tags[index] &&
        findListItem(tag, left.host.name) === findListItem(tag, right.host.name),
    )
  );
}

/** Names each field, because a copy with `...` makes large inventories noticeably slower. */
function withListingTags(member: Member): {
  readonly [Field in keyof Required<HostDefinition>]: HostDefinition[Field];
} {
  const { definition } = member.host;
  return {
    name: definition.name,
    tags: new TagsOfMember(member),
    transport: definition.transport,
    vars: definition.vars,
    optOut: definition.optOut,
    disabled: definition.disabled,
    written: asWritten(definition),
    inherited: definition.inherited,
    entry: definition.entry,
    record: definition.record,
    amended: definition.amended,
  };
}

/** The tags that a host has anyway, followed by those that only list it. A class, to save memory. */
class TagsOfMember implements NameList {
  readonly names: readonly string[];

  constructor(private readonly member: Member) {
    const own = member.host.definition.tags.names;
    const added = this.listAdded().map(({ name }) => name);
    this.names = own.length === 0 ? added : [...own, ...added];
  }

  withSpans(): readonly Name[] {
    const { name: host, definition } = this.member.host;
    return [
      ...definition.tags.withSpans(),
      ...this.listAdded().map((tag) => {
        const { source, start, end } = findListItem(tag, host) ?? tag;
        return { name: tag.name, source, start, end };
      }),
    ];
  }

  places(): readonly Name[] {
    return this.withSpans();
  }

  private listAdded(): readonly Tag[] {
    const { host, tags } = this.member;
    if (host.definition.tags.names.length === 0) return tags;
    const own = new Set(host.definition.tags.names);
    return tags.filter(({ name }) => !own.has(name));
  }
}
