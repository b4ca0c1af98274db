/**
 * The hidden copies that `write-files.ts` puts beside the files that it writes, and what becomes of those of a killed run.
 * A copy is called `.NAME.MACHINE-PROCESS.ID.new`, so that a later run can tell whether its writer is still at work.
 */
import { basename, dirname, join } from 'node:path';
import { groupedBy } from '../data/grouped-by.js';
import type { System } from './system.js';

interface Copy {
  readonly path: string;
  /** The start of the name of the file that it was to become. */
  readonly stem: string;
  /** `MACHINE-PROCESS`. */
  readonly writer: string;
  /** The start of the digest of its full text. */
  readonly digest: string;
}

/** The name of a copy has to fit in 255 bytes. */
const stemOf = (path: string): string => basename(path).slice(0, 64);

/** A process on another machine or in another container counts as dead if its copy is this old. */
const maxAgeMilliseconds = 10 * 60 * 1000;

const digestOf = (system: System, text: string): string =>
  system.machine().sha256(text).slice(0, 8);

/** A new path for a copy of `path` with this text. */
export function nameCopy(system: System, path: string, text = ''): string {
  const machine = system.machine();
  const writer = `${digestOf(system, machine.processSpace)}-${machine.processId}`;
  const id = digestOf(system, text) + machine.randomId().slice(-8);
  return join(dirname(path), `.${stemOf(path)}.${writer}.${id}.new`);
}

/** The copies of these files that killed runs have left. */
export function listAbandoned(system: System, paths: readonly string[]): readonly Copy[] {
  const stems = new Set(paths.map((path) => join(dirname(path), stemOf(path))));
  return [...new Set(paths.map((path) => dirname(path)))].flatMap((folder) =>
    listCopies(system, folder).filter(
      (copy) => stems.has(join(folder, copy.stem)) && isAbandoned(system, copy),
    ),
  );
}

function listCopies(system: System, folder: string): readonly Copy[] {
  return (system.listFolder(folder) ?? []).flatMap((name) => {
    const [, stem, writer = '', digest = ''] =
      /^\.(.+)\.([\da-f]{8}-\d+)\.([\da-f]{8})[\da-f]{8}\.new$/s.exec(name) ?? [];
    return stem === undefined ? [] : { path: join(folder, name), stem, writer, digest };
  });
}

function isAbandoned(system: System, { path, writer }: Copy): boolean {
  const machine = system.machine();
  const [space, processId] = writer.split('-');
  if (space === digestOf(system, machine.processSpace))
    return !machine.isRunning(Number(processId));
  const stamp = system.stampOf(path);
  return 'changedAt' in stamp && system.now() - stamp.changedAt > maxAgeMilliseconds;
}

/**
 * Removes what a killed run has written of a set of new files, so that it can be run again. `last` is the last file of the
 * set, and the others are in or below its folder. If the run got as far as `last`, only its copies are removed.
 */
export function undoKilledWrite(system: System, last: string): void {
  for (const { path, writer } of listAbandoned(system, [last])) {
    const keepsFiles = system.kindOf(last) !== undefined;
    undoIn(
      system,
      dirname(last),
      (copy) => copy.writer === writer && copy.path !== path,
      keepsFiles,
    );
    system.machine().remove(path);
  }
}

/** Returns whether it has removed anything. */
function undoIn(
  system: System,
  folder: string,
  isOfRun: (copy: Copy) => boolean,
  keepsFiles: boolean,
): boolean {
  const machine = system.machine();
  const copies = listCopies(system, folder).filter(isOfRun);
  const paths = (system.listFolder(folder) ?? []).map((name) => join(folder, name));
  const byStem = groupedBy(paths, stemOf);
  for (const copy of copies) {
    for (const file of byStem.get(copy.stem) ?? [])
      if (!keepsFiles && isMadeFrom(system, file, copy)) machine.remove(file);
    machine.remove(copy.path);
  }
  const tidied = paths
    .filter((path) => system.kindOf(path) === 'folder' && machine.linkTarget(path) === undefined)
    .filter((path) => undoIn(system, path, isOfRun, keepsFiles));
  for (const path of tidied) machine.removeEmptyFolder(path);
  return copies.length + tidied.length > 0;
}

/** Whether a file is a hard link of the copy, and nobody has edited it since. */
function isMadeFrom(system: System, path: string, copy: Copy): boolean {
  const [file, stamp] = [system.readFile(path), system.stampOf(copy.path)];
  return (
    'bytes' in file &&
    'id' in stamp &&
    file.stamp.id === stamp.id &&
    digestOf(system, Buffer.from(file.bytes).toString()) === copy.digest
  );
}

/** Whether a path is a folder with no file in or below it, such as one that a killed run has just made. */
export function isWithoutFiles(system: System, folder: string): boolean {
  const isEmpty = (path: string): boolean =>
    system.machine().linkTarget(path) === undefined && isWithoutFiles(system, path);
  return system.listFolder(folder)?.every((name) => isEmpty(join(folder, name))) === true;
}
