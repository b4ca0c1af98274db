/**
 * Finds the other inventories of a project that read the same `group_vars` or `host_vars`, and the
 * names that they may have. It only looks at their words, so that nothing has to run.
 */
import { basename, dirname, join } from 'node:path';
import { memo, once } from '../../base/data/memo.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import type { Source } from '../../base/source/source.js';
import { isList, recognize } from '../../inventory/load/recognize.js';
import { expandRange } from '../../inventory/model/host-range.js';
import type { Project } from '../playbooks/model.js';
import { listProjectFiles } from '../playbooks/all-files.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';

export interface OtherInventory {
  readonly source: Source;
  /** True for a script, the configuration of a plugin, and an encrypted file. They can have any name. */
  readonly isDynamic: boolean;
  /** Whether the file contains the name outside comments. */
  mentions(name: string): boolean;
}

export interface Sharing {
  readonly others: readonly OtherInventory[];
  /** The inventory that seems to be the source of an import. It is not among `others`. */
  readonly replaced?: OtherInventory | undefined;
}

const foreignFolder =
  /(?:^|\/)(?:roles|templates|files|ansible_collections|group_vars|host_vars)\//;
const foreignFile =
  /^requirements|^(?:README|LICENSE|Makefile)|\.(?:md|rst|cfg|retry|bak|orig)$|~$/i;

/**
 * Returns a function that lists the inventories that read a variables folder, except `sources`. Every
 * inventory reads the folders beside a playbook.
 */
export function findOtherInventories(
  project: Project,
  sources: readonly string[],
  importedHosts: readonly string[],
): (folder: string) => Sharing {
  const { root, files, plays } = project;
  const { system } = files;
  const own = sources.map((source) => system.realPath(source));
  const besideOwn = new Set(own.map((path) => dirname(path)));
  const listAll = once(() =>
    listProjectFiles(project).flatMap((path): readonly OtherInventory[] => {
      const isForeign =
        foreignFolder.test(relativePath(root, path)) && !besideOwn.has(dirname(path));
      if (isForeign || foreignFile.test(basename(path))) return [];
      const source = files.readIf(path, (content) => classify(path, content) !== undefined);
      if (source === undefined || own.some((ours) => isWithin(ours, path))) return [];
      const words = once(() => listWords(source));
      const isDynamic = classify(path, source.text) === 'dynamic';
      return [{ source, isDynamic, mentions: (name) => words().has(name) }];
    }),
  );
  const sharing = new Map<string, Sharing>();
  return (folder) =>
    memo(sharing, system.realPath(folder), (target) => {
      const hasFolder = (parent: string): boolean =>
        system.realPath(join(parent, basename(folder))) === target;
      const others = plays.some((play) => hasFolder(play.folder.path))
        ? listAll()
        : listAll().filter(({ source }) => pathAndParents(dirname(source.path)).some(hasFolder));
      const [replaced, ...rivals] = others.filter((other) => mayBeSourceOf(other, importedHosts));
      return rivals.length > 0
        ? { others }
        : { others: others.filter((other) => other !== replaced), replaced };
    });
}

function mayBeSourceOf(other: OtherInventory, hosts: readonly string[]): boolean {
  const { path, text } = other.source;
  return (
    hosts.length > 0 &&
    recognize(path, text) === undefined &&
    hosts.every((host) => other.mentions(host))
  );
}

function classify(path: string, text: string): 'static' | 'dynamic' | undefined {
  const name = basename(path);
  if (isVaultText(text)) return /hosts|inventory|^[^.]+$|\.ini$/.test(name) ? 'dynamic' : undefined;
  if (text.startsWith('#!'))
    return text.includes('--list') && /--host\b|_meta/.test(text) ? 'dynamic' : undefined;
  if (name.endsWith('.toml'))
    return /^\[.*\bhosts\b|^(?:hosts|children)\b/m.test(text) ? 'static' : undefined;
  if (!/\.(?:ya?ml|json)$/.test(name) && isIni(name, text)) return 'static';
  if (!/^[^.]+$|\.(?:ya?ml|json)\b/.test(name) || isList(text)) return undefined;
  if (/^plugin: *["']?(?!inventory-script)\w/m.test(text)) return 'dynamic';
  return /(?:^ {0,8}|[{,] *)["']?(?:hosts|children)["']? *:/m.test(text) ? 'static' : undefined;
}

const hostLine = /^[\p{L}\w[][\p{L}\w.:[\]-]*(?:$|\s+(?:#|\w+=))|\{[{%]|[$%]\{/u;

/** Other INI files have `key = value` where an inventory has hosts. */
function isIni(name: string, text: string): boolean {
  if (!/^\[[^\s\]]+\]/m.test(text) && !/^[^.]+$|\.ini$|hosts|inventory/.test(name)) return false;
  let isInVars = false;
  for (const [raw] of text.matchAll(/^.+/gm)) {
    const line = raw.trim();
    if (/^\[[^\s\]]+\]\s*(?:#|$)/.test(line)) isInVars = line.includes(':vars]');
    else if (!isInVars && /^[^#;]/.test(line) && (!hostLine.test(line) || line.endsWith(':')))
      return false;
  }
  return true;
}

function listWords({ path, text }: Source): ReadonlySet<string> {
  const code = text.replace(/^[ \t]*;.*|(?<=^|\s)#.*/gm, '');
  const words = new Set(code.match(/[\p{L}\w.-]+/gu));
  // Ansible may replace the characters that a group's name must not have.
  for (const word of [...words]) words.add(word.replace(/\W/g, '_'));
  if (path.endsWith('.toml')) for (const word of code.split(/[^\w-]+/)) words.add(word);
  let expanded = 0;
  for (const token of new Set(code.match(/[\w.[\]:-]+/g))) {
    if (!/\[\w{1,8}:\w{1,8}[:\]]/.test(token) || expanded > maxWords) continue;
    const hosts = expandRange(token.replace(/:\d*$/, ''));
    for (const host of hosts.ok ? hosts.value : []) words.add(host);
    expanded += hosts.ok ? hosts.value.length : 0;
  }
  return words;
}

/** No more ranges are expanded after this many names, counted with their repeats. */
const maxWords = 1_000_000;
