/**
 * Decides whether sources are in Ansible's own formats. Whatever may be a broken inventory in our
 * format is not, so that its errors are still reported.
 * Loads late: `--list` accepts only our format.
 */
import { basename, extname, join, resolve } from 'node:path';
import { readAnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { readBytes } from '../../base/platform/read-bytes.js';
import type { System } from '../../base/platform/system.js';
import { sections as ownSections } from '../../inventory/schema/sections.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { fileVariable, findInventory, type FindRequest } from './find-inventory.js';
import {
  hasOwnSection,
  isInventoryName,
  isList,
  readSections,
  recognize,
} from '../../inventory/load/recognize.js';
import { hasShebang } from '../../base/text/shebang.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';

type Format = 'own' | 'unconverted' | 'unknown';

interface SourcesRequest extends Pick<FindRequest, 'scriptPath'> {
  readonly files: readonly string[];
  readonly isRecursive: boolean;
  /** Without a password, an encrypted `inventory.yaml` counts as ours. */
  readonly hasPassword?: boolean;
}

export interface UnconvertedSources {
  /** Absolute paths, or lists of hosts. */
  readonly sources: readonly string[];
  /** True if they come from Ansible's `inventory` setting. */
  readonly areConfigured: boolean;
}

/** Undefined if any source is in our format, or none is in Ansible's. */
export function findUnconvertedSources(
  system: System,
  { files, scriptPath, isRecursive, hasPassword = false }: SourcesRequest,
): UnconvertedSources | undefined {
  const isLocked = (path: string): boolean =>
    !hasPassword && isInventoryName(basename(path)) && isVaultText(readText(system, path));
  const chosen = findSources(system, { files, scriptPath, isRecursive });
  const paths = chosen?.sources.flatMap((path) => [
    path,
    ...inventoryNames.map((name) => join(path, name)),
  ]);
  return paths?.some(isLocked) === true ? undefined : chosen;
}

/** Whether `lint --recursive` would read these files or folders with Ansible. */
export function isOrdinaryInventory(system: System, files: readonly string[]): boolean {
  return (
    findUnconvertedSources(system, { files, scriptPath: 'inventory-script', isRecursive: true }) !==
    undefined
  );
}

function findSources(
  system: System,
  { files, scriptPath, isRecursive }: SourcesRequest,
): UnconvertedSources | undefined {
  const fromEnvironment = system.env[fileVariable] ?? '';
  const named = files.length > 0 || fromEnvironment === '' ? files : [fromEnvironment];
  const isSearch = isRecursive && named.every((word) => resolve(system.cwd, word) === system.cwd);
  if (named.length > 0 && !isSearch) return accept(system, named, false);
  const own = findInventory(system, { scriptPath });
  if ('cause' in own && own.cause !== 'nothing-named') return undefined;
  const nearby = 'path' in own ? accept(system, [own.path], false) : undefined;
  if ('path' in own && nearby === undefined) return undefined;
  const configured = readAnsibleConfig(system).get(settings.DEFAULT_HOST_LIST)?.value ?? [];
  const chosen = accept(system, configured, true) ?? nearby;
  return chosen && isRecursive && classify(system, system.cwd) === 'own' ? undefined : chosen;
}

function accept(
  system: System,
  words: readonly string[],
  areConfigured: boolean,
): UnconvertedSources | undefined {
  const isHostList = (word: string): boolean =>
    word.includes(',') && !word.includes('/') && !system.kindOf(resolve(system.cwd, word));
  const sources = words.map((word) => (isHostList(word) ? word : resolve(system.cwd, word)));
  const formats = new Set(
    words.map((word) =>
      isHostList(word) ? 'unconverted' : classify(system, resolve(system.cwd, word)),
    ),
  );
  return formats.has('unconverted') && !formats.has('own') ? { sources, areConfigured } : undefined;
}

const skippedNames = /^\.|^(?:node_modules|host_vars|group_vars|vars_plugins)$/;

/** `visited` has the real paths of the folders that were entered. */
function classify(system: System, path: string, visited = new Set<string>()): Format {
  const kind = system.kindOf(path);
  if (kind === 'file') return classifyFile(system, path, visited.size === 0);
  if (kind !== 'folder') return kind === 'other' ? 'own' : 'unknown';
  const real = system.realPath(path);
  if (visited.has(real)) return 'unknown';
  visited.add(real);
  const names = (system.listFolder(path) ?? []).filter((name) => !skippedNames.test(name));
  let format: Format = 'unknown';
  for (const name of new Set([...names.filter(isInventoryName), ...names])) {
    const inner = classify(system, join(path, name), visited);
    if (inner === 'own') return inner;
    if (inner === 'unconverted') format = inner;
  }
  return format;
}

function classifyFile(system: System, path: string, isNamed: boolean): Format {
  if (basename(system.realPath(path)) === 'inventory-script') return 'own';
  const extension = extname(path);
  if (!isNamed && !/^(?:\.(?:ya?ml|json|ini|toml|py|sh))?$/.test(extension)) return 'unknown';
  const text = readText(system, path);
  if (isVaultText(text)) return 'unconverted';
  if (recognize(path, text) !== undefined) return 'own';
  const isYaml = /^\.(?:ya?ml|json)$/.test(extension);
  const isProgram = hasShebang(text) || text.startsWith('\x7fELF');
  if (extension === '.ini' || (!isYaml && (isProgram || looksLikeIni(text)))) return 'unconverted';
  if (isList(text)) return 'unknown';
  const sections = readSections(text);
  if (sections.has('all')) return 'unconverted';
  if (hasOwnSection(text)) return isNamed ? 'own' : 'unknown';
  const isGroup = ([key, value]: readonly [string, string]): boolean =>
    !ownSections.has(key) && !key.startsWith('x-') && /\b(?:hosts|children)["']?\s*:/.test(value);
  return sections.has('plugin') || [...sections].some(isGroup) ? 'unconverted' : 'unknown';
}

function readText(system: System, path: string): string {
  const read = readBytes(system, path);
  return read.ok ? decodeLeniently(read.value) : '';
}

/** Whether the first line that is not a comment is a heading or a host. */
function looksLikeIni(text: string): boolean {
  const line = /^[ \t]*([^\s#;].*)/m.exec(text)?.[1] ?? '';
  return /^(?:\[[^\s\]]+\]|[\p{L}\w:[][\p{L}\w.:[\]-]*(?<!:))(?:\s*$|\s*#|\s+\w+=)/u.test(line);
}
