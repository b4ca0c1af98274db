/**
 * Gives each host the tags that list it in their `hosts` or select it with `match`, as if the host named them itself.
 * A list never creates a host. An unknown name is an error, or a warning if a host source may have lost the host.
 * It is a likely mistake if the source has renamed the host, which then lacks the tag.
 * Loads late: only inventories in which a tag chooses its hosts need it.
 */
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { counted } from '../../base/text/counted.js';
import { anyOf, nearestName } from '../../formats/yaml/advice.js';
import { asWritten } from '../model/host-owner.js';
import { countRange, hasRange, maxHostsOfRanges } from '../model/host-range.js';
import type { Host, HostDefinition, Inventory, Name, NameList, Tag } from '../model/inventory.js';
import { findListItem } from '../model/list-items.js';
import { asMistakeOn } from '../resolve/host-warnings.js';
import { isPattern } from '../resolve/pattern-help.js';
import { hasPatterns } from '../model/tag-patterns.js';
import type { Choice, ListOptions, Member } from './members.js';
import { adviseOnLostHost, expandName } from '../patterns/named-hosts.js';
import { matchTags, type Match } from './match/match-tags.js';
import { renamedHostFinder, type FindRenamed } from './renamed-hosts.js';

interface Matching extends ListOptions {
  readonly members: ReadonlyMap<string, Member>;
  readonly tags: Inventory['tags'];
  readonly findRenamed: FindRenamed;
  readonly diagnostics: Diagnostic[];
}

/** Returns the inventory with the completed hosts, and with `listedHosts`. */
export function addListingTags(inventory: Inventory, options: ListOptions): Outcome<Inventory> {
  const { tags } = inventory;
  const excess = findExcessRange(tags);
  if (excess !== undefined) return { value: inventory, diagnostics: [excess] };
  const members = new Map<string, Member>();
  const inFileOrder = inventory.hosts.map((host) => {
    const member: Member = { host, choices: [] };
    members.set(host.name, member);
    return member;
  });
  const findRenamed = renamedHostFinder(inventory.hosts, options.renames);
  const matching: Matching = { ...options, members, tags, findRenamed, diagnostics: [] };
  const listedHosts = new Map<string, readonly string[]>();
  for (const tag of tags.values())
    if (tag.hosts !== undefined) listedHosts.set(tag.name, matchList(tag, tag.hosts, matching));
  const matched = hasPatterns(inventory) ? matchTags(inventory, members, options) : undefined;
  addMatches(matched?.value ?? [], listedHosts);
  return {
    value: { ...inventory, hosts: completeHosts(inFileOrder), listedHosts },
    diagnostics: [...matching.diagnostics, ...(matched?.diagnostics ?? [])],
  };
}

/** Adds each tag to the hosts that it matches but does not list. The matches of one tag follow each other. */
function addMatches(
  matches: readonly Match[],
  listedHosts: ReadonlyMap<string, readonly string[]>,
): void {
  for (const { tag, pattern, members } of matches) {
    const choice: Choice = { tag, pattern };
    const listed = new Set(listedHosts.get(tag.name));
    for (const { host, choices } of members)
      if (choices.at(-1)?.tag !== tag && !listed.has(host.name)) choices.push(choice);
  }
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
  const choice: Choice = { tag };
  const add = (name: string): boolean => {
    const member = matching.members.get(name);
    if (member === undefined) return false;
    if (member.choices.at(-1) !== choice) {
      member.choices.push(choice);
      listed.push(name);
    }
    return true;
  };
  // Most items are the name of a host, and need no span.
  let items: readonly Name[] | undefined;
  const unknown: (readonly [Name, readonly string[]])[] = [];
  list.names.forEach((name, index) => {
    const item = add(name) ? undefined : (items ??= list.withSpans())[index];
    if (item === undefined) return;
    unknown.push([item, expandName(item, matching.diagnostics).filter((host) => !add(host))]);
  });
  const lacksTag = ({ name, definition }: Host): boolean =>
    matching.members.get(name)?.choices.at(-1) !== choice &&
    !definition.tags.names.includes(tag.name);
  for (const [item, names] of matching.hasAllHosts ? unknown : []) {
    const listRenamed = (name: string): readonly Host[] =>
      matching.findRenamed(name).filter(lacksTag);
    const name = names.find((each) => listRenamed(each).length > 0) ?? names[0];
    if (name === undefined) continue;
    const renamed = names.flatMap(listRenamed);
    const finding = reportUnknown(
      { tag, item, name, others: names.length - 1, newName: renamed[0]?.name },
      matching,
    );
    matching.diagnostics.push(renamed.length > 0 ? asMistakeOn(finding, renamed) : finding);
  }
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
  /** What its source calls the first one now. */
  readonly newName: string | undefined;
}

function reportUnknown(
  { tag, item, name, others, newName }: UnknownHost,
  { members, tags, hasSources }: Matching,
): Diagnostic {
  const more = others === 0 ? '' : `; ${counted(others, 'other host')} cannot be found either`;
  const message = `unknown host \`${name}\` in \`hosts\` of tag \`${tag.name}\`${more}`;
  const otherField = adviseOnOtherField(name, tag, tags);
  if (hasSources)
    return diagnostic('source/host-gone', item, message, {
      help:
        otherField ??
        `${adviseOnLostHost(name, members, 'it from the list', newName)}, or define a new one below the top-level \`hosts\``,
    });
  const creation =
    'define the host below the top-level `hosts`: the list of a tag never creates one';
  const near = item.name === name ? nearestName(name, members) : undefined;
  return diagnostic('check/listed-host', item, message, {
    help:
      otherField ??
      (near
        ? anyOf(`${near.text} Otherwise, ${creation}`, near)
        : `correct the name, or ${creation}`),
  });
}

/** Help for an item of a list that is a tag or a pattern. */
function adviseOnOtherField(name: string, tag: Tag, tags: Inventory['tags']): string | undefined {
  if (tags.has(name) && name !== tag.name)
    return `\`${name}\` is a tag: write \`includes: [${tag.name}]\` in it`;
  return isPattern(name) ? 'a pattern belongs below `match` of the tag' : undefined;
}

function completeHosts(members: readonly Member[]): readonly Host[] {
  let last: { readonly member: Member; readonly definition: HostDefinition } | undefined;
  return members.map((member) => {
    const { host, choices } = member;
    if (choices.length === 0) return host;
    // The hosts of a range keep sharing one definition, and with it their merged variables.
    if (last === undefined || !areListedAlike(last.member, member))
      last = { member, definition: withListingTags(member) };
    return { name: host.name, definition: last.definition, address: host.address };
  });
}

/** Whether two hosts come from one entry, and are chosen by the same items and patterns. */
function areListedAlike(left: Member, right: Member): boolean {
  return (
    left.host.definition === right.host.definition &&
    left.choices.length === right.choices.length &&
    left.choices.every(
      (choice, index) =>
        choice === right.choices[index] &&
        findListItem(choice.tag, left.host.name) === findListItem(choice.tag, right.host.name),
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

/** The tags that a host has anyway, followed by those that only choose it. A class, to save memory. */
class TagsOfMember implements NameList {
  readonly names: readonly string[];

  constructor(private readonly member: Member) {
    const own = member.host.definition.tags.names;
    const added = this.listAdded().map(({ tag }) => tag.name);
    this.names = own.length === 0 ? added : [...own, ...added];
  }

  withSpans(): readonly Name[] {
    const { name: host, definition } = this.member.host;
    return [
      ...definition.tags.withSpans(),
      ...this.listAdded().map(({ tag, pattern }) => {
        const { source, start, end } = pattern ?? findListItem(tag, host) ?? tag;
        return { name: tag.name, source, start, end };
      }),
    ];
  }

  private listAdded(): readonly Choice[] {
    const { host, choices } = this.member;
    if (host.definition.tags.names.length === 0) return choices;
    const named = new Set(host.definition.tags.names);
    return choices.filter(({ tag }) => !named.has(tag.name));
  }
}
