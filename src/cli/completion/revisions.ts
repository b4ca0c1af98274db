/**
 * Lists the branches and tags of the repository that contains a folder. It reads Git's files
 * directly, so that completion does not have to start Git. Unreadable files are skipped.
 */
import { dirname, join, resolve } from 'node:path';
import type { System } from '../../base/platform/system.js';
import { byCodePoint } from '../../base/data/order.js';
import { decodeLeniently } from '../../base/source/decode.js';

const kinds = ['heads', 'tags', 'remotes'] as const;

/** `HEAD`, then every branch and tag by its short name. */
export function revisionsAround(system: System, folder: string): readonly string[] {
  const gitDir = gitFolder(system, folder);
  if (gitDir === undefined) return [];
  const names = new Set(
    kinds.flatMap((kind) => [...namesBelow(system, join(gitDir, 'refs', kind), '', 0)]),
  );
  for (const line of textOf(system, join(gitDir, 'packed-refs')).split('\n')) {
    const [, kind, name] = /^[0-9a-f]+ refs\/(heads|tags|remotes)\/(.+)$/.exec(line) ?? [];
    if (kind !== undefined && name !== undefined) names.add(name);
  }
  return ['HEAD', ...[...names].sort(byCodePoint)];
}

/**
 * Finds the Git folder that contains the refs. In a linked worktree, `.git` is a file that points
 * to it.
 */
function gitFolder(system: System, folder: string): string | undefined {
  const gitPath = join(folder, '.git');
  const kind = system.kindOf(gitPath);
  if (kind === undefined)
    return dirname(folder) === folder ? undefined : gitFolder(system, dirname(folder));
  if (kind === 'folder') return gitPath;
  const linkTarget = /^gitdir: (.+)/.exec(textOf(system, gitPath))?.[1];
  if (linkTarget === undefined) return undefined;
  const gitDir = resolve(folder, linkTarget);
  const common = textOf(system, join(gitDir, 'commondir')).trim();
  return common === '' ? gitDir : resolve(gitDir, common);
}

const maxDepth = 8;

function* namesBelow(
  system: System,
  folder: string,
  prefix: string,
  depth: number,
): Generator<string> {
  if (depth > maxDepth) return;
  for (const name of system.listFolder(join(folder, prefix)) ?? []) {
    const path = prefix === '' ? name : `${prefix}/${name}`;
    if (system.kindOf(join(folder, path)) === 'folder')
      yield* namesBelow(system, folder, path, depth + 1);
    else yield path;
  }
}

function textOf(system: System, path: string): string {
  const read = system.readFile(path);
  return 'failure' in read ? '' : decodeLeniently(read.bytes);
}
