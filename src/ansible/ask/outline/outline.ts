/**
 * Records where the sources mention each group, host and variable. The outline provides locations,
 * comments, order and notation, but never values or memberships: these come from Ansible.
 */
import { expandRange } from '../../../inventory/model/host-range.js';
import { safeName } from '../../../inventory/model/safe-name.js';
import type { Span } from '../../../base/source/source.js';
import { createItem, subtreeOf, type Item } from '../../../formats/inventory-text/item.js';

/** A group or a host. */
export interface Owner {
  readonly kind: 'group' | 'host';
  readonly name: string;
}

export interface SourceMention {
  /**
   * - `definition`: the key of a YAML group.
   * - `member`: a host or a bare group name listed in `group`.
   * - `hosts`, `children`, `vars`: the YAML key or INI heading of that section.
   * - `file`: the root of a variables file.
   */
  readonly role: 'definition' | 'member' | 'hosts' | 'children' | 'vars' | 'file';
  readonly item: Item;
  readonly group?: string | undefined;
}

/** Both lists follow Ansible's reading order, so the last item that sets a variable wins. */
export interface OwnerOutline {
  readonly mentions: SourceMention[];
  readonly variables: Item[];
}

export interface OutlinedFile {
  readonly root: Item;
  /** The syntax of an inventory, or the owner of a variables file. */
  readonly content: 'ini' | 'yaml' | Owner;
}

export class Outline {
  private readonly owners = {
    group: new Map<string, OwnerOutline>(),
    host: new Map<string, OwnerOutline>(),
  };
  private readonly winners = new Map<OwnerOutline, ReadonlyMap<string | undefined, Item>>();
  /** The anchors of the file that is being added. */
  private anchors = new Map<string | undefined, Item>();

  /** `groups` are the names that Ansible reports, possibly with invalid characters replaced. */
  constructor(
    readonly files: readonly OutlinedFile[],
    private readonly groups: ReadonlySet<string>,
    private readonly renamesVariables: boolean,
  ) {
    const inventories = files.filter(({ content }) => typeof content === 'string');
    if (inventories.length > 1) for (const { root } of inventories) moveHeadToFirstItem(root);
    for (const { root, content } of files) {
      const anchored = subtreeOf(root).filter(({ anchor }) => anchor !== undefined);
      this.anchors = new Map(anchored.map((item) => [item.anchor, item]));
      if (typeof content !== 'string') this.add(content, { role: 'file', item: root }, root);
      else if (content === 'yaml') for (const item of root.children) this.addGroup(item, undefined);
      else
        for (const item of root.children) {
          const [group, role = 'hosts'] = (item.key ?? '').split(':');
          this.addSection(this.groupName(group), role, item);
        }
    }
  }

  /** Returns the outline of a group or host; empty if only a script or plugin defines it. */
  of({ kind, name }: Owner): OwnerOutline {
    let outline = this.owners[kind].get(name);
    if (outline === undefined)
      this.owners[kind].set(name, (outline = { mentions: [], variables: [] }));
    return outline;
  }

  /** The first mention of a group or host. */
  spanOf(owner: Owner): Span | undefined {
    return this.of(owner).mentions[0]?.item;
  }

  /** Returns the item with the highest precedence that sets a variable of a group or host. */
  variableOf(owner: Owner, variable: string): Item | undefined {
    const outline = this.of(owner);
    if (!this.winners.has(outline))
      this.winners.set(outline, new Map(outline.variables.map((item) => [item.key, item])));
    return this.winners.get(outline)?.get(this.renamesVariables ? safeName(variable) : variable);
  }

  private groupName(key = ''): string {
    return this.groups.has(key) ? key : key.replace(/^\d|\W/g, '_');
  }

  private addGroup(item: Item, parent: string | undefined): void {
    const name = this.groupName(item.key);
    const role =
      item.children.length === 0 && (parent ?? 'all') !== 'all' ? 'member' : 'definition';
    this.add({ kind: 'group', name }, { role, item, group: parent });
    for (const section of item.children) this.addSection(name, section.key, section);
  }

  private addSection(group: string, role: string | undefined, item: Item): void {
    if (role !== 'hosts' && role !== 'children' && role !== 'vars') return;
    this.add({ kind: 'group', name: group }, { role, item }, role === 'vars' ? item : undefined);
    if (role === 'children') for (const child of item.children) this.addGroup(child, group);
    if (role !== 'hosts') return;
    for (const child of item.children)
      for (const name of hostsOf(child))
        this.add({ kind: 'host', name }, { role: 'member', item: child, group }, child);
  }

  private add(owner: Owner, mention: SourceMention, variables?: Item): void {
    this.of(owner).mentions.push(mention);
    if (variables === undefined) return;
    // If a host and a group share a name, Ansible sets the host's inline variables on the group.
    const namesake = mention.role === 'member' ? this.owners.group.get(owner.name) : undefined;
    const outline = namesake ?? this.of(owner);
    for (const item of [...this.inheritedBy(variables), ...variables.children]) {
      const isRenamed = this.renamesVariables && item.key !== '<<';
      outline.variables.push(isRenamed ? { ...item, key: safeName(item.key ?? '') } : item);
    }
  }

  /** Copies of the one-line entries that a map gets from an alias or a merge key. Comments stay with the originals. */
  private inheritedBy(map: Item): readonly Item[] {
    if (this.anchors.size === 0) return [];
    const keys = new Set<string | undefined>(['<<', ...map.children.map(({ key }) => key)]);
    return [map, ...map.children.filter(({ key }) => key === '<<').flatMap(subtreeOf)]
      .flatMap(({ alias }) => this.anchors.get(alias)?.children ?? [])
      .flatMap((item) => {
        const { key, form, valueStart, valueEnd } = item;
        const isOverridden = keys.has(key);
        keys.add(key);
        if (isOverridden || /[\n&]/.test(item.source.text.slice(valueStart, valueEnd))) return [];
        return [createItem(item, { key, form, valueStart, valueEnd })];
      });
  }
}

/**
 * If there are several inventory files, a file's header comment describes that file's content
 * rather than the whole inventory.
 */
function moveHeadToFirstItem(root: Item): void {
  const first = subtreeOf(root).find(
    ({ key, start, end }) => end > start && !['all', 'children', 'hosts'].includes(key ?? ''),
  );
  if (first !== undefined) first.above = [...root.above.splice(0), ...first.above];
}

/** The name or range of a host line, without its port. */
export function patternOf({ key = '' }: { readonly key?: string | undefined }): string {
  const match = /^\[([^\]]*:[^\]]*:[^\]]*)\]:\d+$|^((?:[^:[\]]|\[[^\]]*\])+):\d+$/.exec(key);
  return match?.[1] ?? match?.[2] ?? key;
}

/** The hosts that a host line defines. */
export function hostsOf(item: Item): readonly string[] {
  const expansion = expandRange(patternOf(item));
  return expansion.ok ? expansion.value : [];
}
