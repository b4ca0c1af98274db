/**
 * Exposes a work tree as a commit of it would be, where Git keeps other files than the disk has: those that a
 * sparse checkout leaves out, and those that git-crypt encrypts. No filter is run.
 */
import { join, resolve } from 'node:path';
import { fail, ok, type Result } from '../data/result.js';
import { overlay, type FileRead, type System } from '../platform/system.js';
import { gitCryptHeader, isGitCrypt } from '../source/git-crypt.js';
import type { Blobs } from './blobs.js';
import { isGitCryptFilter, readFilters } from './filters.js';
import type { GitFailure, Repository } from './repository.js';
import { openListing } from './revision-tree.js';

interface CommitView {
  /** It is the disk itself if nothing differs. */
  readonly system: System;
  /** False if Git ignores the executable bits of the disk. */
  readonly trustsModes: boolean;
}

export async function openCommitView(
  disk: System,
  { root, run }: Repository,
  blobs: Blobs,
): Promise<Result<CommitView, GitFailure>> {
  const failure = fail({ problem: `git cannot read the working tree of \`${root}\`` });
  const config = await run(['config', '-z', '--list']);
  if (!config.ok) return failure;
  const settings = new Map(
    config.value.stdout
      .split('\0')
      .map((line) => [line.replace(/\n.*/s, ''), !/\n(?:false|no|off|0|)$/i.test(line)]),
  );
  const trustsModes = settings.get('core.filemode') !== false;
  const isSparse = settings.get('core.sparsecheckout') === true;
  const isUnlocked = [...settings.keys()].some((key) => /^filter\.git-crypt.*\.clean$/.test(key));
  if (!isSparse && !isUnlocked) return ok({ system: disk, trustsModes });
  const staged = await run(['ls-files', '-z', '-t', '--stage', '--deleted', '--cached']);
  if (!staged.ok) return failure;
  const index = openListing(disk, root, toTreeListing(staged.value.stdout), blobs).system;
  const whole = isSparse ? addLeftOut(disk, index) : disk;
  if (!isUnlocked) return ok({ system: whole, trustsModes });
  const listed = await run(['ls-files', '-z', '--debug', '-c', '-o', '--exclude-standard']);
  if (!listed.ok) return failure;
  const records = readRecords(listed.value.stdout);
  const filters = readFilters(disk, root, [...records.keys()]);
  if (filters === undefined) return failure;
  const encrypted = [...records].flatMap(([name, record]) =>
    isGitCryptFilter(filters.get(name)) ? [[join(root, name), record] as const] : [],
  );
  return ok({ system: lockFiles(whole, index, new Map(encrypted)), trustsModes });
}

/**
 * The index in the form of `git ls-tree`. It lacks the files that the user has deleted (`R`), and the submodules that
 * no sparse checkout leaves out (`S`).
 */
function toTreeListing(staged: string): string {
  const rows = [...staged.matchAll(/(\w) (\d+) (\w+) \d\t([^\0]*)\0/gy)];
  const deleted = new Set(rows.flatMap(([, tag, , , path]) => (tag === 'R' ? path : [])));
  return rows
    .filter(([, tag, mode, , path]) => !deleted.has(path) && (tag === 'S' || mode !== '160000'))
    .map(([, , mode, id, path]) => `${mode} blob ${id}\t${path}\0`)
    .join('');
}

/** Reads from the index what the disk lacks. A link that is left out may lead to a file of the disk. */
function addLeftOut(disk: System, index: System): System {
  const locate = (path: string): readonly [System, string] => {
    if (disk.kindOf(path) !== undefined) return [disk, path];
    const target = index.realPath(path);
    return [disk.kindOf(target) === undefined ? index : disk, target];
  };
  const asking =
    <Method extends 'readFile' | 'stampOf' | 'kindOf' | 'realPath' | 'listFolder'>(
      method: Method,
    ) =>
    (path: string): ReturnType<System[Method]> => {
      const [system, target] = locate(path);
      return system[method](target) as ReturnType<System[Method]>;
    };
  return overlay(disk, {
    readFile: asking('readFile'),
    stampOf: asking('stampOf'),
    kindOf: asking('kindOf'),
    realPath: asking('realPath'),
    listFolder(path) {
      const names = asking('listFolder')(path);
      return names && [...new Set([...names, ...(index.listFolder(path) ?? [])])].sort();
    },
  });
}

/**
 * Maps the name of each file to its size and times when Git last read it, written as at the end of the ID
 * of a `Stamp`. An untracked file has none.
 */
function readRecords(listing: string): ReadonlyMap<string, string | undefined> {
  const record =
    /([^\0]+)\0(?: {2}ctime: (\d+):(\d+)\n {2}mtime: (\d+):(\d+)\n.*\n.*\n {2}size: (\d+).*\n)?/gy;
  const toTime = (seconds = '', fraction = ''): string => seconds + fraction.padStart(9, '0');
  return new Map(
    [...listing.matchAll(record)].map(([, name = '', ctime, ctimeNs, mtime, mtimeNs, size]) => [
      name,
      size && ` ${size} ${toTime(mtime, mtimeNs)} ${toTime(ctime, ctimeNs)}`,
    ]),
  );
}

/** A file that is untouched since Git read it has the bytes of the index. Any other gets bytes that equal none. */
function lockFiles(
  disk: System,
  index: System,
  records: ReadonlyMap<string, string | undefined>,
): System {
  const readFile = (path: string): FileRead => {
    const read = disk.readFile(path);
    const target = disk.realPath(resolve(disk.cwd, path));
    if (!('bytes' in read) || !records.has(target) || isGitCrypt(read.bytes)) return read;
    const record = records.get(target);
    const isUntouched =
      read.stamp.id.startsWith('git ') || (record && read.stamp.id.endsWith(record));
    return isUntouched
      ? index.readFile(target)
      : { ...read, bytes: Buffer.from(`${gitCryptHeader}edited`) };
  };
  return overlay(disk, { readFile });
}
