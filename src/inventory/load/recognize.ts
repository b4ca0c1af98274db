/**
 * Decides what an inventory is, for every command and for the editor. Files are recognized by their
 * lines, so that an inventory with a syntax error or in a wrong encoding is still found and reported.
 * Section names are not enough: GitLab CI and Compose also use `include`, `services` and
 * `variables`. Nor is the file name: `inventory.yaml` is often in Ansible's own format.
 */
import { basename } from 'node:path';
import { readBytes } from '../../base/platform/read-bytes.js';
import type { System } from '../../base/platform/system.js';
import { sections as ownSections } from '../schema/sections.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { textAt } from '../../base/source/source.js';
import { entriesOf, itemsOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { parseDocument } from '../../formats/yaml/read/parse.js';
import { readLine } from '../../base/yaml-tokens/lines.js';
import { scanSections } from '../../base/yaml-tokens/sections.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { nearest } from '../../base/text/suggest.js';

/**
 * `marked`: an inventory by its `plugin` line, its shebang or its name, even if another file includes it.
 * `possible`: an inventory if no other file includes it, and it or one of its parts `listsHosts`.
 */
export type Likelihood = 'marked' | 'possible';

const pluginName = 'inventory-script';

export function isInventoryName(name: string): boolean {
  return (inventoryNames as readonly string[]).includes(name);
}

/** True for YAML files, and for files without an extension, which may have a shebang. */
export function mayBeInventory(path: string): boolean {
  return /^[^.]+$|\.ya?ml$/.test(basename(path));
}

/** Recognizes a file on disk. One that cannot be read counts by its name. */
export function recognizeFile(system: System, path: string): Likelihood | undefined {
  return mayBeInventory(path) ? recognize(path, readForSearch(system, path)) : undefined;
}

export function recognize(path: string, text: string): Likelihood | undefined {
  if (/^#!.*\binventory-script\b/.test(text)) return 'marked';
  const hasUsualName = isInventoryName(basename(path));
  // Most files of a search end here, without being scanned.
  if (!hasUsualName && !/\b(?:plugin|hosts|include)["']?[ \t]*:/.test(text)) return undefined;
  const sections = readSections(text);
  const plugin = /^\s*["']?([\w.-]+)/.exec(sections.get('plugin') ?? '')?.[1];
  // Tolerate a misspelt plugin name: a typo must fail the check, not hide the inventory from it.
  if (plugin === pluginName || nearest(plugin ?? '', [pluginName]) !== undefined) return 'marked';
  if (plugin !== undefined)
    return hasUsualName && (pluginName.startsWith(plugin) || listsHosts(text))
      ? 'marked'
      : undefined;
  if (hasUsualName) return fitsUsualName(text, sections) ? 'marked' : undefined;
  return hasEntrySections(sections) && !/\/(?:defaults|vars)\/main\.ya?ml$/.test(path)
    ? 'possible'
    : undefined;
}

type Sections = ReadonlyMap<string, string>;

/** Whether a file with the usual name is ours. Ansible's own inventories have groups at the top. */
function fitsUsualName(text: string, sections: Sections): boolean {
  if (hasOwnShape(sections)) return true;
  const keys = ownKeysOf(sections);
  if (keys.length === 0) return !isList(text);
  if (keys.includes('all')) return false;
  const isMisspelt = (key: string): boolean => nearest(key, ownSections) !== undefined;
  // Groups are never lists.
  const hasMisspeltHosts = [...sections].some(
    ([key, value]) => /^\s*[-[]/.test(value) && nearest(key, ['hosts']) !== undefined,
  );
  const hasGroups = [...sections.values()].some((value) => /\b(?:hosts|children):/.test(value));
  return (
    keys.some((key) => ownSections.has(key)) ||
    hasMisspeltHosts ||
    (!hasGroups && keys.every(isMisspelt))
  );
}

function hasEntrySections(sections: Sections): boolean {
  const keys = ownKeysOf(sections);
  const ownCount = keys.filter((key) => ownSections.has(key)).length;
  return (
    (sections.has('hosts') || sections.has('include')) &&
    !sections.has('all') &&
    ownCount * 2 >= keys.length
  );
}

/** The keys without those that only hold anchors. */
function ownKeysOf(sections: Sections): readonly string[] {
  return [...sections.keys()].filter((key) => !key.startsWith('x-'));
}

/** True if `hosts` is an empty list or an alias, or if its first item starts with a host field. */
export function listsHosts(text: string): boolean {
  const hosts = readSections(text).get('hosts')?.replace(/#.*/g, '') ?? '';
  return /^\s*(?:&\S+\s+)?(?:\[\s*\]|\*|[-[]\s*(?:&\S+)?[\s{]*(?:\*|["']?(?:name|tags|vars|transport|<<)["']?:))/.test(
    hosts,
  );
}

/** Whether a file has a section whose name and content both match this format. */
export function hasOwnSection(text: string): boolean {
  return hasOwnShape(readSections(text));
}

export function hasOwnShape(sections: Sections): boolean {
  return [...ownSections].some(([name, { typicalText }]) =>
    typicalText?.test(sections.get(name) ?? ''),
  );
}

const hostField = /^(?:name|each|amends|disabled|tags|default_tags|transport|vars|<<)$/;

/**
 * Whether a file with our usual name holds somebody else's data: it has neither our shebang nor a
 * `plugin` line, and is a list, or its `hosts` are maps of maps without our fields.
 */
export function isForeignData(text: string): boolean {
  if (/^#!.*\binventory-script\b|^["']?plugin["']?[ \t]*:/m.test(text)) return false;
  if (isList(text)) return true;
  if (listsHosts(text)) return false;
  const sections = new Map(readSections(text));
  if (!sections.delete('hosts') || sections.has('plugin') || sections.has('include')) return false;
  if (hasOwnShape(sections)) return false;
  const hosts = nodeAt(parseDocument({ path: '', name: '', text }).value.root, 'hosts');
  const outer = listInnerEntries(hosts);
  const inner = outer.flatMap(({ value }) => listInnerEntries(value));
  return (
    inner.length > 0 &&
    itemsOf(hosts).every(({ kind }) => kind === 'map') &&
    outer.every(({ value }) => value.kind === 'null' || value.kind === 'map' || isMapList(value)) &&
    ![...outer, ...inner].some(({ key }) => hostField.test(key))
  );
}

/** The entries of a map, or of the maps in a list. */
function listInnerEntries(node: Node | undefined): readonly Entry[] {
  return node?.kind === 'list' ? node.items.flatMap(entriesOf) : entriesOf(node);
}

function isMapList(node: Node): boolean {
  return node.kind === 'list' && node.items.every(({ kind }) => kind === 'map');
}

/** Whether a text is a list, as plays and tasks are. */
export function isList(text: string): boolean {
  return /^(?:- |\w)/m.exec(text)?.[0] === '- ';
}

/** The text after each top-level key. */
export function readSections(text: string): Sections {
  const root = /^\{/m.test(text)
    ? parseDocument({ path: '', name: '', text }).value.root
    : undefined;
  if (root?.kind === 'map')
    return new Map(root.entries.map(({ key, value }) => [key, textAt(value)]));
  const body = text.replace(/^\uFEFF/, '');
  return new Map(
    scanSections(body).map(({ key, start, end }) => [
      key,
      body.slice(start + readLine(body, start).value, end),
    ]),
  );
}

/** The text of a file, or '' if it is unreadable. Of a file without an extension, only the shebang counts. */
export function readForSearch(system: System, path: string): string {
  const read = readBytes(system, path);
  if (!read.ok) return '';
  if (basename(path).includes('.')) return decodeLeniently(read.value);
  return /^#!.*/.exec(decodeLeniently(read.value.subarray(0, 256)))?.[0] ?? '';
}
