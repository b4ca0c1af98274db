/**
 * Where inventory files mention groups and hosts and set their variables, in the order in which
 * Ansible reads them. The values themselves come from Ansible.
 */
import { memo } from '../../base/data/memo.js';
import { createItem, type Item } from '../../formats/inventory-text/item.js';
import { hostsOf, patternOf } from '../ask/outline/outline.js';
import { entriesOf } from '../../formats/yaml/look-up.js';
import { spanOf, type Source, type Span } from '../../base/source/source.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';

/** A variable as it is written. The span covers its name. */
export interface Written extends Span {
  readonly key: string;
  readonly value: Node | Span;
}

export class Positions {
  private readonly variables = new Map<string, Written[]>();
  private readonly mentions = new Map<string, Span>();
  private readonly concealed = new Set<string>();
  private readonly blanks = new Map<Source, Source>();

  /** `groups` are the names that Ansible reports, possibly with invalid characters replaced. */
  constructor(private readonly groups: ReadonlySet<string>) {}

  /** Marks a file as encrypted. */
  conceal(path: string): void {
    this.concealed.add(path);
  }

  isConcealed(path: string): boolean {
    return this.concealed.has(path);
  }

  /** The span without the text of an encrypted file, so that no excerpt can show it. */
  publish({ source, start, end }: Span): Span {
    if (!this.concealed.has(source.path)) return { source, start, end };
    const blank = (): Source => ({ ...source, text: source.text.replace(/[^\r\n]/g, ' ') });
    return { source: memo(this.blanks, source, blank), start, end };
  }

  /** Removes and returns the last place where a file sets a variable. */
  takeLast(path: string, owner: string, variable: string): Written | undefined {
    return this.variables.get(`${path}\0${owner}\0${variable}`)?.pop();
  }

  /** The first mention of a group or host; with `parent`, as a member of that group. */
  findMention(kind: 'group' | 'host', name: string, parent = ''): Span | undefined {
    const span = this.mentions.get(`${kind}\0${name}\0${parent}`);
    return span && this.publish(span);
  }

  addIni({ children: sections }: Item): void {
    const describe = (item: Item): Written => {
      const { source, key = '', valueStart, valueEnd: end } = item;
      const start = end - source.text.slice(valueStart, end).trimStart().length;
      return { ...spanOf(item), key, value: { source, start, end } };
    };
    for (const section of sections) {
      const [name = '', role] = (section.key ?? '').split(':');
      const group = this.addGroup(name, section, '');
      for (const line of section.children) {
        if (role === 'vars') this.addVariable(group, describe(line));
        else if (role === 'children') this.addGroup(line.key ?? '', line, group);
        else {
          const distinct = new Map(line.children.map((item) => [item.key, describe(item)]));
          this.addHosts(line, group, [...distinct.values()]);
        }
      }
    }
  }

  addYaml({ entries }: Pick<MapNode, 'entries'>, parent = ''): void {
    for (const entry of entries) {
      const group = this.addGroup(entry.key, entry, parent);
      for (const { key: role, value } of entriesOf(entry.value)) {
        const members = entriesOf(value);
        if (role === 'children') this.addYaml({ entries: members }, group);
        if (role === 'vars') for (const member of members) this.addVariable(group, member);
        if (role === 'hosts')
          for (const member of members)
            this.addHosts(createItem(member, { key: member.key }), group, entriesOf(member.value));
      }
    }
  }

  private addGroup(written: string, span: Span, parent: string): string {
    const name = this.groups.has(written) ? written : written.replace(/^\d|\W/g, '_');
    this.mention('group', name, parent, span);
    return name;
  }

  private addHosts(line: Item, group: string, variables: readonly Written[]): void {
    const hasPort = patternOf(line) !== line.key;
    for (const host of hostsOf(line)) {
      // The port after a name counts only where the host is first mentioned.
      if (hasPort && this.findMention('host', host) === undefined)
        this.addVariable(host, { ...spanOf(line), key: 'ansible_port', value: spanOf(line) });
      this.mention('host', host, group, line);
      for (const variable of variables) this.addVariable(host, variable);
    }
  }

  private mention(kind: 'group' | 'host', name: string, parent: string, span: Span): void {
    for (const within of ['', parent])
      memo(this.mentions, `${kind}\0${name}\0${within}`, () => span);
  }

  /** Groups and hosts share the names, as they do when Ansible sets a variable. */
  private addVariable(owner: string, written: Written): void {
    const key = `${written.source.path}\0${owner}\0${written.key}`;
    memo(this.variables, key, () => []).push(written);
  }
}
