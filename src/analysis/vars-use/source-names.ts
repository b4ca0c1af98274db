/**
 * Says which groups and hosts a source of an inventory may provide, judged by its text, so that nothing has to run:
 *
 *     an INI or YAML file with `web[01:02]`      its words, and `web01` and `web02`
 *     `constructed` with `prefix: os`            no host, and any group that starts with `os_`
 *     a script, or any other plugin              any name
 */
import { once } from '../../base/data/memo.js';
import type { Source } from '../../base/source/source.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { expandRange } from '../../inventory/model/host-range.js';
import type { VarsKind } from '../../inventory/resolve/layer.js';
import { findKind } from '../../ansible/files/file-kind.js';
import type { Files } from '../../ansible/files/files.js';
import { itemsAt, stringAt } from '../playbooks/fields.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { parseQuietly } from '../playbooks/read-yaml.js';

/** `kind` is `group_vars` for the name of a group, and `host_vars` for that of a host. */
export interface SourceNames {
  /** Whether the file contains the name outside comments. A source with hosts also has `all`. */
  mentions(kind: VarsKind, name: string): boolean;
  /** Also true for a name that only running the source would show. */
  mayProvide(kind: VarsKind, name: string): boolean;
}

export function readSourceNames(files: Files, source: Source): SourceNames {
  const kind = findKind(source);
  const mayBeConstructed = kind === 'dynamic' && source.text.includes('constructed');
  const root = mayBeConstructed ? parseQuietly(files, source) : undefined;
  if (shortPluginName(stringAt(root, 'plugin') ?? '') === 'constructed')
    return readConstructed(root);
  const words = once(() => listWords(source));
  const mentions: SourceNames['mentions'] = (_kind, name) => name === 'all' || words().has(name);
  const isWrittenOut = kind === 'static' || kind === 'typed';
  return { mentions, mayProvide: isWrittenOut ? mentions : () => true };
}

/** The plugin `constructed` adds no host. Its groups are written out, or start with a prefix. */
function readConstructed(root: Node | undefined): SourceNames {
  const names = new Set(entriesOf(nodeAt(root, 'groups')).map(({ key }) => toGroupName(key)));
  // An empty prefix allows any name.
  const prefixes: string[] = [];
  for (const item of itemsAt(root, 'keyed_groups')) {
    const [prefix = '', separator = '_', parent] = ['prefix', 'separator', 'parent_group'].map(
      (key) => stringAt(item, key),
    );
    prefixes.push(prefix === '' ? '' : toGroupName(prefix + separator));
    if (parent === undefined) continue;
    if (isTemplated(parent)) prefixes.push('');
    else names.add(toGroupName(parent));
  }
  const mentions: SourceNames['mentions'] = (kind, name) =>
    kind === 'group_vars' && names.has(toGroupName(name));
  return {
    mentions,
    mayProvide: (kind, name) =>
      mentions(kind, name) ||
      (kind === 'group_vars' && prefixes.some((prefix) => toGroupName(name).startsWith(prefix))),
  };
}

/** Ansible may replace the characters that a group's name must not have. */
function toGroupName(name: string): string {
  return name.replace(/^\d|\W/g, '_');
}

/** The words of a file outside comments, with the hosts of ranges such as `web[01:20]`. */
function listWords({ path, text }: Source): ReadonlySet<string> {
  // A comment is a line that starts with `;`, or follows a `#` at the start of a word.
  const code = text.replace(/^[ \t]*;.*|(?<=^|\s)#.*/gm, '');
  const words = new Set(code.match(/[\p{L}\w.-]+/gu));
  // Ansible may replace the characters that a group's name must not have.
  for (const word of [...words]) words.add(word.replace(/\W/g, '_'));
  // In TOML, a dot separates names, as in `[web.hosts]`.
  if (path.endsWith('.toml')) for (const word of code.split(/[^\w-]+/)) words.add(word);
  let expanded = 0;
  for (const token of new Set(code.match(/[\w.[\]:-]+/g))) {
    const hasRange = /\[\w{1,8}:\w{1,8}[:\]]/.test(token);
    if (!hasRange || expanded > maxWords) continue;
    // A port, or the colon after a key of YAML, is not part of the name.
    const hosts = expandRange(token.replace(/:\d*$/, ''));
    if (!hosts.ok) continue;
    for (const host of hosts.value) words.add(host);
    expanded += hosts.value.length;
  }
  return words;
}

/** No more ranges are expanded after this many names, counted with their repeats. */
const maxWords = 1_000_000;
