/**
 * Says what a file is, from its name and text. It parses nothing, so that a search can ask about every
 * file, and a file with a syntax error keeps its kind.
 */
import { basename } from 'node:path';
import { oncePerObject } from '../../base/data/memo.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import type { Source } from '../../base/source/source.js';
import { hasShebang } from '../../base/text/shebang.js';
import { hasOwnShape, isList, readSections, recognize } from '../../inventory/load/recognize.js';
import { sections as ownSections } from '../../inventory/schema/sections.js';

/**
 * `typed`: a typed inventory, or a part of one. `static`: it has the form of an inventory in
 * INI, YAML, JSON or TOML. `dynamic`: an inventory script, or the configuration of a plugin.
 */
export type FileKind = 'typed' | 'static' | 'dynamic' | 'encrypted' | 'playbook' | 'other';

interface Identity {
  readonly kind: FileKind;
  /**
   * False if the file has that kind only when the user or a setting calls it an inventory. It may
   * then have any name, and mistakes.
   */
  readonly isEvident: boolean;
  /** It may as well be a broken inventory of ours, or a part of one, whose errors must be reported. */
  readonly mayBeTyped?: boolean;
}

type TextFile = Pick<Source, 'path' | 'text'>;

/** The kind of a file that a search has come across. */
export function findKind(file: TextFile): FileKind {
  const { kind, isEvident } = identify(file);
  return isEvident ? kind : 'other';
}

/** The kind of a file that is said to be an inventory. */
export function findKindOfSource(file: TextFile): FileKind {
  const { kind, mayBeTyped = false } = identify(file);
  return mayBeTyped ? 'other' : kind;
}

const other: Identity = { kind: 'other', isEvident: true };

const identify = /* @__PURE__ */ oncePerObject(({ path, text }: TextFile): Identity => {
  if (isVaultText(text)) return { kind: 'encrypted', isEvident: true };
  const name = basename(path);
  if (/\.ya?ml(?:\.sample)?$/.test(name) && looksLikePlaybook(text))
    return { kind: 'playbook', isEvident: true };
  const isCandidate = !isNeverInventory(path);
  const mayBeYaml = /^[^.]+$|\.(?:ya?ml|json)\b/.test(name) && !isList(text);
  if (recognize(path, text) !== undefined)
    return { kind: 'typed', isEvident: isCandidate && mayBeYaml };
  const isData = isCandidate && !text.startsWith('#!');
  const isToml = name.endsWith('.toml');
  if (!/\.(?:ya?ml|json)$/.test(name)) {
    if (hasShebang(text) || text.startsWith('\x7fELF'))
      return { kind: 'dynamic', isEvident: isCandidate && answersAnsible(text) };
    const isEvident = isData && (isToml ? hasTomlGroups(text) : hasIniForm(path, text));
    const isIni = name.endsWith('.ini') || startsLikeIni(text);
    if (isIni || isEvident) return { kind: 'static', isEvident, mayBeTyped: !isIni };
  }
  if (looksLikePlaybook(text)) return { kind: 'playbook', isEvident: false };
  return identifyMap(text, isData && (mayBeYaml || name.endsWith('.config')));
});

const groupKey = /(?:^ {0,8}|[{,] *)["']?(?:hosts|children)["']? *:/m;

/** An inventory in YAML or JSON, or the configuration of a plugin. */
function identifyMap(text: string, hasFittingName: boolean): Identity {
  // Most files of a search end here, without being scanned.
  if (!/\b(?:all|plugin|hosts|children)["']?\s*:/.test(text) || isList(text)) return other;
  const sections = readSections(text);
  const isLikeOurs = !sections.has('all') && hasOwnShape(sections);
  const namesPlugin = /^plugin: *["']?\w/m.test(text);
  if (namesPlugin || (sections.has('plugin') && !sections.has('all')))
    return { kind: 'dynamic', isEvident: hasFittingName && namesPlugin, mayBeTyped: isLikeOurs };
  const hasGroup = [...sections].some(
    ([key, value]) =>
      key === 'all' ||
      (!ownSections.has(key) &&
        !key.startsWith('x-') &&
        /\b(?:hosts|children)["']?\s*:/.test(value)),
  );
  const isEvident = hasFittingName && groupKey.test(text);
  return { kind: 'static', isEvident, mayBeTyped: isLikeOurs || !hasGroup };
}

function answersAnsible(script: string): boolean {
  return script.startsWith('#!') && script.includes('--list') && /--host\b|_meta/.test(script);
}

function hasTomlGroups(text: string): boolean {
  return /^\[.*\bhosts\b|^(?:hosts|children)\b/m.test(text);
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
  // A key of YAML ends with a colon, but so may the address in `web1 v6=2001:db8::`.
  return hostLine.test(line) && (!line.endsWith(':') || /^\S+\s+\w+=/.test(line));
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

const sectionOfItem = /^(?:- +| {1,3})(?:(?:pre_|post_)?tasks|roles) *:/m;

/** Whether a text is a list with `tasks` or `roles`, as a playbook is whose `hosts` is misspelled or indented wrongly. */
export function hasPlaySections(text: string): boolean {
  return firstContent.exec(text)?.[1] === '-' && sectionOfItem.test(text);
}

/** The first item of a list shows how far its dashes and keys are indented. */
function hasIndentedPlayKey(text: string): boolean {
  const [start = '', indent = ''] = /^( {0,80})-(?:\r?\n)? {1,80}(?=\S)/m.exec(text) ?? [];
  const column = start.length - start.lastIndexOf('\n') - 1;
  if (indent.length <= 2 && column <= 4) return false;
  return new RegExp(`^(?:${indent}- +| {${column}})${playKey}`, 'm').test(text);
}
