/**
 * Finds the groups in which a static inventory lists hosts, without asking Ansible. A mistake in a
 * file must fail a check, and not hide the file from it, so the file need not be valid.
 */
import { basename } from 'node:path';
import type { Source, Span } from '../../base/source/source.js';
import { scanIni } from '../../formats/inventory-text/scan-ini.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { findKind, hasIniForm, isHostLine } from '../files/file-kind.js';
import type { Files } from '../files/files.js';

/** Empty for a file without hosts, for a template of an inventory, and for data that only resembles one. */
export function listFilledGroups(files: Files, source: Source): readonly string[] {
  const { path, text } = source;
  const kind = findKind(source);
  if (kind === 'other') return mayBeBrokenIni(source) ? listIniGroups(source) : [];
  if (kind !== 'static') return [];
  if (path.endsWith('.toml'))
    return [
      ...new Set(Array.from(text.matchAll(/^\[([\w-]+)\.hosts\b/gm), ([, name = '']) => name)),
    ];
  if (hasIniForm(path, text)) return listIniGroups(source);
  const parsed = files.parse(source);
  const isEvident = hasUsualName(path) || /^["']?all["']? *:/m.test(text);
  if (!parsed.ok)
    return !/\{%|[$%]\{/.test(text) && (isEvident || startsWithGroup(text)) ? [path] : [];
  const top = entriesOf(parsed.value);
  const groups = top.filter(({ value }) => isGroup(value));
  const hasGroups =
    groups.some(({ value }) => value.kind === 'map') && groups.length * 2 > top.length;
  return isEvident || hasGroups ? listYamlGroups(top) : [];
}

/** Whether a file with the usual name shows no hosts only because it is encrypted, or has a mistake. */
export function mayHideHosts(files: Files, source: Source): boolean {
  const { path, text } = source;
  const kind = findKind(source);
  if (!/^(?:hosts(?:\.(?:ini|ya?ml|json))?|inventory(?:\.ini)?)$/.test(basename(path)))
    return false;
  if (kind === 'encrypted') return true;
  if ((kind !== 'static' && kind !== 'other') || hasIniForm(path, text)) return false;
  if (/^#!|\{%|[$%]\{/.test(text)) return false;
  const parsed = files.parse(source);
  if (!parsed.ok) return true;
  if (parsed.value.kind !== 'map') return parsed.value.kind === 'string';
  const groups = new Set(parsed.value.entries);
  for (const { value } of groups) {
    if (value.kind === 'string' || !entriesOf(value).every(isPartOfGroup)) return true;
    for (const child of entriesOf(nodeAt(value, 'children'))) groups.add(child);
  }
  return false;
}

function hasUsualName(path: string): boolean {
  return /^hosts\b|^inventory(?:\.ini)?$/.test(basename(path));
}

function mayBeBrokenIni({ path, text }: Source): boolean {
  return (
    /^[^.]+$|\.ini$|hosts/.test(basename(path)) && !text.startsWith('#!') && /^\[\w/m.test(text)
  );
}

function startsWithGroup(text: string): boolean {
  return /^[\w-]+: *\r?\n +(?:hosts|children): *$/m.test(text);
}

function listIniGroups(source: Source): readonly string[] {
  const filled = scanIni(source).root.children.filter(
    ({ key = '', children }) => children.length > 0 && !key.includes(':'),
  );
  const lines = filled.flatMap(({ children }) => children);
  const isTemplate = lines.some(({ key = '' }) => /[{}$%]/.test(key));
  // Any list of words is a valid INI inventory, so without a heading the name has to suggest one.
  const isPlausible =
    /^\[/m.test(source.text) || /(?:hosts|inventory)[^/]*$|\.ini$/.test(source.path);
  const hostCount = lines
    .map(readLine)
    .filter((line) => isHostLine(line) && !/^[^\s=]+\s*=/.test(line)).length;
  const hasHosts = hasUsualName(source.path) || hostCount * 2 >= lines.length;
  return isPlausible && hasHosts && !isTemplate
    ? [...new Set(filled.map(({ key = '' }) => key))]
    : [];
}

function readLine({ source: { text }, start }: Span): string {
  const rest = /.*/y;
  rest.lastIndex = start;
  return rest.exec(text)?.[0].trim() ?? '';
}

function isGroup(node: Node): boolean {
  return node.kind === 'null' || (node.kind === 'map' && node.entries.some(isPartOfGroup));
}

function isPartOfGroup({ key, value }: Entry): boolean {
  return /^(?:hosts|children|vars)$/.test(key) && value.kind !== 'list';
}

function listYamlGroups(top: readonly Entry[]): readonly string[] {
  const filled = new Set<string>();
  const groups = new Set(top);
  for (const { key, value } of groups) {
    const hosts = nodeAt(value, 'hosts');
    if (hosts?.kind === 'string' || hosts?.kind === 'list' || entriesOf(hosts).length > 0)
      filled.add(key);
    for (const child of entriesOf(nodeAt(value, 'children'))) groups.add(child);
  }
  return [...filled];
}
