/**
 * Says what a file is, from its name and text. It parses nothing, so that a search can ask about every
 * file, and a file with a syntax error keeps its kind.
 */
import { basename } from 'node:path';
import { oncePerObject } from '../../base/data/memo.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import type { Source } from '../../base/source/source.js';
import { hasShebang } from '../../base/text/shebang.js';
import { hasOwnSection, isList, readSections, recognize } from '../../inventory/load/recognize.js';
import { sections as ownSections } from '../../inventory/schema/sections.js';

/**
 * `typed`: an inventory in our format, or a part of one. `static`: it has the form of an inventory in
 * INI, YAML, JSON or TOML. `dynamic`: an inventory script, or the configuration of a plugin.
 */
export type FileKind = 'typed' | 'static' | 'dynamic' | 'encrypted' | 'playbook' | 'other';

/**
 * How we came to a file. One that the user or a setting calls an inventory needs less evidence than
 * one that a search has `found`: it may have any name, and mistakes.
 */
export type FileOrigin = 'named' | 'in-named-folder' | 'found';

type TextFile = Pick<Source, 'path' | 'text'>;

export function findKind(file: TextFile, origin: FileOrigin = 'found'): FileKind {
  return origin === 'found' ? findKindInSearch(file) : findKindOfSource(file, origin);
}

const findKindInSearch = /* @__PURE__ */ oncePerObject(({ path, text }: TextFile): FileKind => {
  if (isVaultText(text)) return 'encrypted';
  if (/\.ya?ml(?:\.sample)?$/.test(path) && looksLikePlaybook(text)) return 'playbook';
  const name = basename(path);
  if (isNeverInventory(path)) return 'other';
  const mayBeYaml = /^[^.]+$|\.(?:ya?ml|json)\b/.test(name) && !isList(text);
  if (mayBeYaml && recognize(path, text) !== undefined) return 'typed';
  if (text.startsWith('#!'))
    return text.includes('--list') && /--host\b|_meta/.test(text) ? 'dynamic' : 'other';
  if (name.endsWith('.toml'))
    return /^\[.*\bhosts\b|^(?:hosts|children)\b/m.test(text) ? 'static' : 'other';
  if (hasIniForm(path, text)) return 'static';
  if ((mayBeYaml || name.endsWith('.config')) && /^plugin: *["']?\w/m.test(text)) return 'dynamic';
  return mayBeYaml && /(?:^ {0,8}|[{,] *)["']?(?:hosts|children)["']? *:/m.test(text)
    ? 'static'
    : 'other';
});

/** Which of Ansible's plugins would take a source. What may be a broken inventory of ours is never `static`. */
function findKindOfSource({ path, text }: TextFile, origin: FileOrigin): FileKind {
  if (isVaultText(text)) return 'encrypted';
  if (recognize(path, text) !== undefined) return 'typed';
  const name = basename(path);
  if (!/\.(?:ya?ml|json)$/.test(name)) {
    if (hasShebang(text) || text.startsWith('\x7fELF')) return 'dynamic';
    if (name.endsWith('.ini') || startsLikeIni(text)) return 'static';
  }
  if (looksLikePlaybook(text)) return 'playbook';
  if (isList(text)) return 'other';
  const sections = readSections(text);
  if (sections.has('all')) return 'static';
  if (hasOwnSection(text)) return origin === 'named' ? 'typed' : 'other';
  if (sections.has('plugin')) return 'dynamic';
  const isGroup = ([key, value]: readonly [string, string]): boolean =>
    !ownSections.has(key) && !key.startsWith('x-') && /\b(?:hosts|children)["']?\s*:/.test(value);
  return [...sections].some(isGroup) ? 'static' : 'other';
}

/** Whether the first line that is not a comment is a heading or a host. */
function startsLikeIni(text: string): boolean {
  const line = /^[ \t]*([^\s#;].*)/m.exec(text)?.[1] ?? '';
  return /^(?:\[[^\s\]]+\]|[\p{L}\w:[][\p{L}\w.:[\]-]*(?<!:))(?:\s*$|\s*#|\s+\w+=)/u.test(line);
}

/** Documentation, settings and backups. They need not be read to know that. */
export function isNeverInventory(path: string): boolean {
  return /^requirements|^(?:README|LICENSE|Makefile)|\.(?:md|rst|cfg|retry|bak|orig)$|~$/i.test(
    basename(path),
  );
}

const hostLine = /^[\p{L}\w[][\p{L}\w.:[\]-]*(?:$|\s+(?:#|\w+=))|\{[{%]|[$%]\{/u;

export function isHostLine(line: string): boolean {
  return hostLine.test(line) && !line.endsWith(':');
}

/** Other INI files have `key = value` where an inventory has hosts. */
export function hasIniForm(path: string, text: string): boolean {
  const name = basename(path);
  if (/\.(?:ya?ml|json)$/.test(name)) return false;
  if (!/^\[[^\s\]]+\]/m.test(text) && !/^[^.]+$|\.ini$|hosts|inventory/.test(name)) return false;
  let isInVars = false;
  for (const [raw] of text.matchAll(/^.+/gm)) {
    const line = raw.trim();
    if (/^\[[^\s\]]+\]\s*(?:#|$)/.test(line)) isInVars = line.includes(':vars]');
    else if (!isInVars && /^[^#;]/.test(line) && !isHostLine(line)) return false;
  }
  return true;
}

const playKey = String.raw`["']?(?:hosts|(?:ansible\.\w+\.)?import_playbook)["']? *:`;
const keyOfItem = new RegExp(String.raw`^(?: {0,2}- +| {2,4})${playKey}|[{,] *${playKey}`, 'm');
const firstContent = /^[ \t]*(?!---|[#%\s])(.)/m;

export function looksLikePlaybook(text: string): boolean {
  const first = firstContent.exec(text)?.[1];
  if (first !== '-' && first !== '[') return false;
  return keyOfItem.test(text) || hasIndentedPlayKey(text);
}

/** The first item of a list shows how far its dashes and keys are indented. */
function hasIndentedPlayKey(text: string): boolean {
  const [start = '', indent = ''] = /^( {0,80})-(?:\r?\n)? {1,80}(?=\S)/m.exec(text) ?? [];
  const column = start.length - start.lastIndexOf('\n') - 1;
  if (indent.length <= 2 && column <= 4) return false;
  return new RegExp(`^(?:${indent}- +| {${column}})${playKey}`, 'm').test(text);
}
