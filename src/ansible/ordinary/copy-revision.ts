/** Copies the files of a revision that Ansible will read into a private folder. Links become files. */
import { dirname, isAbsolute, join } from 'node:path';
import { readBytes } from '../../base/platform/read-bytes.js';
import type { System, WriteFailure } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { listParentFolders, type PlaySettings } from '../vars-files/play-settings.js';

interface CopyRequest {
  readonly sources: readonly string[];
  readonly runsSources: boolean;
  readonly play: PlaySettings;
  /** The files whose copies are empty. */
  readonly emptiedFiles?: readonly string[];
  /** Each file is written to this, followed by its absolute path. */
  readonly prefix: string;
}

/**
 * The files and folders that Ansible may read, each folder before its contents. Scripts and plugins may read the files
 * beside them, so these count too if they may run.
 */
export function listReadable(
  files: System,
  { sources, runsSources, play }: Omit<CopyRequest, 'prefix'>,
): readonly string[] {
  const parents = listParentFolders(play);
  const roots = runsSources
    ? parents
    : parents.flatMap((folder) => [join(folder, 'group_vars'), join(folder, 'host_vars')]);
  return [...new Set([...sources.filter((source) => isAbsolute(source)), ...roots])].flatMap(
    (root) => listBelow(files, root, []),
  );
}

export function copyRevision(
  system: System,
  files: System,
  request: CopyRequest,
): WriteFailure | undefined {
  const { runsSources, play, prefix } = request;
  const parents = listParentFolders(play);
  const emptied = new Set(request.emptiedFiles);
  const paths = listReadable(files, request).filter((path) => files.kindOf(path) === 'file');
  const contents = new Map(paths.map((path) => [path, readBytes(files, path)]));
  for (const folder of new Set([
    ...parents,
    ...[...contents.keys()].map((path) => dirname(path)),
  ])) {
    const failure = system.makeFolder(prefix + folder);
    if (failure !== undefined) return failure;
  }
  for (const [path, read] of contents) {
    if (!read.ok) return { failure: 'io-error', detail: `${path}: ${read.error.detail}` };
    const text = emptied.has(path) ? '' : decodeLeniently(read.value);
    const mode = runsSources && text.startsWith('#!') ? 0o700 : 0o600;
    const failure = system.createFile(prefix + path, text, mode);
    if (failure !== undefined) return failure;
  }
  return undefined;
}

/** Includes `path`, even if it does not exist. Does not follow a link back to one of `ancestors`. */
function listBelow(system: System, path: string, ancestors: readonly string[]): readonly string[] {
  const kind = system.kindOf(path);
  if (kind !== 'folder') return [path];
  const real = system.realPath(path);
  const names = ancestors.includes(real) ? [] : (system.listFolder(path) ?? []);
  const below = names.flatMap((name) => listBelow(system, join(path, name), [...ancestors, real]));
  return [path, ...below];
}
