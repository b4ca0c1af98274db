/**
 * Records the `System` calls (questions) and their results (answers) while an inventory is loaded,
 * so that a later run can repeat them. This includes missing files, folder listings and link
 * targets. `cache.ts` explains why equal answers mean equal output.
 */
import { listAttributeFiles } from '../../base/git/attribute-files.js';
import { ask, isSameAnswer, recordReads, type Read } from '../../base/platform/record-reads.js';
import type { FileRead, Stamp, System } from '../../base/platform/system.js';

/**
 * A question and its answer. Includes a content hash if the file changed just before it was read.
 */
export interface Observation extends Read {
  readonly sha256?: string;
}

export interface Observer {
  /** A system that gives the same answers as the observed one. */
  readonly system: System;
  /** The questions so far; undefined if one of them cannot be repeated, or had two different answers. */
  observations(): readonly Observation[] | undefined;
}

/**
 * The coarsest time stamp resolution of any file system. Two changes within this time may get the
 * same stamp.
 */
const stampResolutionMilliseconds = 2000;

interface RecordedRead {
  readonly read: Read;
  /** The content of a file whose time stamp is not reliable yet. */
  readonly recentContent: Uint8Array | undefined;
}

/** A system that answers like `system` and records its reads. Other calls are not recorded. */
export function observeReads(system: System): Observer {
  const records = new Map<string, RecordedRead>();
  const startedAt = system.now();
  let isConsistent = true;
  const remember = (read: Read, file?: FileRead): void => {
    const key = `${read.question} ${read.path}`;
    const record = records.get(key);
    if (record === undefined) {
      const isUnreliable = file !== undefined && 'stamp' in file && isRecent(file.stamp, startedAt);
      records.set(key, { read, recentContent: isUnreliable ? file.bytes : undefined });
    } else if (!isSameAnswer(record.read.answer, read.answer)) isConsistent = false;
  };
  return {
    system: recordReads(system, remember),
    observations: () => (isConsistent ? Array.from(records.values(), observationOf) : undefined),
  };
}

/** Like `observeReads`, but every other operation except `cwd` prevents the output from being cached. */
export function observe(system: System): Observer {
  const reads = observeReads(system);
  let isRepeatable = true;
  const unrepeatable = (): System => {
    isRepeatable = false;
    return system;
  };
  return {
    system: guardSystem(reads.system, unrepeatable),
    observations: () => (isRepeatable ? reads.observations() : undefined),
  };
}

/** Lists every member, so that the compiler asks whether a new one can be repeated. */
function guardSystem(system: System, unrepeatable: () => System): System {
  return {
    cwd: system.cwd,
    readFile: (path, maxBytes) => system.readFile(path, maxBytes),
    listFolder: (path) => system.listFolder(path),
    kindOf: (path) => system.kindOf(path),
    realPath: (path) => system.realPath(path),
    get env() {
      return unrepeatable().env;
    },
    stampOf: (path) => unrepeatable().stampOf(path),
    modeOf: (path) => unrepeatable().modeOf(path),
    makeTemporaryFolder: () => unrepeatable().makeTemporaryFolder(),
    removeFolder: (path) => {
      unrepeatable().removeFolder(path);
    },
    run: (program, args, options) => unrepeatable().run(program, args, options),
    createFile: (path, text, mode) => unrepeatable().createFile(path, text, mode),
    makeFolder: (path) => unrepeatable().makeFolder(path),
    now: () => unrepeatable().now(),
    machine: () => unrepeatable().machine(),
  };
}

/**
 * Repeats all recorded calls, and returns undefined if a result has changed. Otherwise returns the
 * observations, minus the hashes of files whose time stamps have become reliable. If no hash was
 * dropped, this is the original array.
 */
export function revalidate(
  system: System,
  observations: readonly Observation[],
): readonly Observation[] | undefined {
  let isRenewed = false;
  const currentObservations: Observation[] = [];
  for (const observation of observations) {
    const { question, path, answer, sha256 } = observation;
    if (sha256 === undefined) {
      if (!isSameAnswer(ask(system, question, path), answer)) return undefined;
      currentObservations.push(observation);
      continue;
    }
    const askedAt = system.now();
    const read = system.readFile(path);
    if (!('stamp' in read) || read.stamp.id !== answer || digest(read.bytes) !== sha256)
      return undefined;
    const isTrusted = !isRecent(read.stamp, askedAt);
    isRenewed ||= isTrusted;
    currentObservations.push(isTrusted ? { question, path, answer } : observation);
  }
  return isRenewed ? currentObservations : observations;
}

/** The paths of the files that were read, without folders and missing files. */
export function listReadFiles(observations: readonly Observation[]): readonly string[] {
  return observations.flatMap(({ question, path, answer }) =>
    question === 'content' && answer !== 'missing' && answer !== 'folder' ? path : [],
  );
}

/** Adds the `.gitattributes` above the files that were read, so that an entry ends when one of those files gets a filter. */
export function withAttributes(
  system: System,
  observations: readonly Observation[],
): readonly Observation[] {
  const added = listAttributeFiles(system, listReadFiles(observations)).map(
    (path): Observation => ({ question: 'content', path, answer: ask(system, 'content', path) }),
  );
  return [...observations, ...added];
}

/** Whether a file changed so shortly before it was read that another change could go unnoticed. */
function isRecent({ changedAt }: Stamp, readAt: number): boolean {
  return changedAt >= readAt - stampResolutionMilliseconds;
}

function observationOf({ read, recentContent }: RecordedRead): Observation {
  return recentContent === undefined ? read : { ...read, sha256: digest(recentContent) };
}

/** Loads `node:crypto` on demand: it is slow to load, and only recently changed files need it. */
function digest(bytes: Uint8Array): string {
  return process.getBuiltinModule('node:crypto').createHash('sha256').update(bytes).digest('hex');
}
