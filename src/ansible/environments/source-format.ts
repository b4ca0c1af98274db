/**
 * Decides whether sources are ordinary. Whatever may be a broken inventory in our
 * format is not, so that its errors are still reported.
 */
import { basename, join, resolve } from 'node:path';
import { readBytes } from '../../base/platform/read-bytes.js';
import type { System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { relativePath } from '../../base/source/relative-path.js';
import type { Source } from '../../base/source/source.js';
import { hasOwnSection, isInventoryName, isList } from '../../inventory/load/recognize.js';
import { findKind, findKindOfSource, hasIniForm, type FileKind } from '../files/file-kind.js';
import { listConfiguredFiles } from './configured-files.js';

/** `typed` if any file is in our format, or else `ordinary` if any is in one of Ansible's. */
export type SourceFormat = 'typed' | 'ordinary' | 'unknown';

/** Makes the words after `-i` absolute, except lists of hosts such as `web1,web2`. */
export function resolveSources(system: System, words: readonly string[]): readonly string[] {
  return words.map((word) => (isHostList(system, word) ? word : resolve(system.cwd, word)));
}

function isHostList(system: System, word: string): boolean {
  return word.includes(',') && !word.includes('/') && !system.kindOf(resolve(system.cwd, word));
}

export function findFormat(system: System, sources: readonly string[]): SourceFormat {
  return combine(sources, (source) => {
    if (isHostList(system, source)) return 'ordinary';
    const path = resolve(system.cwd, source);
    const format = classify(system, path);
    return format === 'unknown' && holdsOtherSources(system, path) ? 'ordinary' : format;
  });
}

export function formatOf(kind: FileKind): SourceFormat {
  if (kind === 'typed') return kind;
  return kind === 'playbook' || kind === 'other' ? 'unknown' : 'ordinary';
}

/** An inventory in a wrong encoding keeps its kind. The text of an unreadable file is empty. */
export function readLeniently(
  system: System,
  path: string,
): { readonly path: string; readonly text: string } {
  const read = readBytes(system, path);
  return { path, text: read.ok ? decodeLeniently(read.value) : '' };
}

export function isProgramLink(system: System, path: string): boolean {
  return basename(system.realPath(path)) === 'inventory-script';
}

function combine(paths: Iterable<string>, find: (path: string) => SourceFormat): SourceFormat {
  let format: SourceFormat = 'unknown';
  for (const path of paths) {
    const own = find(path);
    if (own === 'typed') return own;
    if (own === 'ordinary') format = own;
  }
  return format;
}

const skippedNames = /^\.|^(?:node_modules|ansible_collections|host_vars|group_vars|vars_plugins)$/;
const sourceName = /^[^.]+$|\.(?:ya?ml|json|ini|toml|py|sh)$/;

/** `visited` has the real paths of the folders that were entered. */
function classify(system: System, path: string, visited = new Set<string>()): SourceFormat {
  const kind = system.kindOf(path);
  if (kind === 'file') {
    if (isProgramLink(system, path)) return 'typed';
    const isNamed = visited.size === 0;
    if (!isNamed && !sourceName.test(basename(path))) return 'unknown';
    const file = readLeniently(system, path);
    const fileKind = findKindOfSource(file);
    // In a folder, a file with some of our sections may be a part of an inventory elsewhere.
    const isPart =
      isNamed && fileKind === 'other' && !isList(file.text) && hasOwnSection(file.text);
    return isPart ? 'typed' : formatOf(fileKind);
  }
  // A pipe can be read only once, and only by us.
  if (kind !== 'folder') return kind === 'other' ? 'typed' : 'unknown';
  const real = system.realPath(path);
  if (visited.has(real)) return 'unknown';
  visited.add(real);
  const names = (system.listFolder(path) ?? []).filter((name) => !skippedNames.test(name));
  return combine(new Set([...names.filter(isInventoryName), ...names]), (name) =>
    classify(system, join(path, name), visited),
  );
}

/** The files of a project that may look like an inventory, but are meant for its hosts or its readers. */
const notOwnSource =
  /(?:^|\/)(?:node_modules|roles|collections|templates|files)\/|\.(?:j2|tm?pl|sample|example|dist)$/;

/** Whether Ansible finds an inventory with an ending of its owner's choice in a folder, such as `hosts.prod`. */
function holdsOtherSources(system: System, folder: string): boolean {
  if (system.kindOf(folder) !== 'folder') return false;
  return listConfiguredFiles(system, folder).some(
    (path) =>
      !sourceName.test(basename(path)) &&
      !notOwnSource.test(relativePath(folder, path)) &&
      system.kindOf(path) === 'file' &&
      isOtherSource(readLeniently(system, path)),
  );
}

/** Many other files start like INI, so either the whole text or the name has to suggest an inventory. */
function isOtherSource(file: Pick<Source, 'path' | 'text'>): boolean {
  if (formatOf(findKindOfSource(file)) !== 'ordinary') return false;
  return (
    /hosts|\binv(?:entory)?\b/.test(basename(file.path)) ||
    findKind(file) === 'dynamic' ||
    hasIniForm('hosts', file.text)
  );
}
