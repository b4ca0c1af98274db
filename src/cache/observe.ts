/**
 * Records the `System` calls (questions) and their results (answers) while an inventory is loaded,
 * so that a later run can repeat them. This includes missing files, folder listings and link
 * targets. `cache.ts` explains why equal answers mean equal output.
 */
import type { Stamp, System, Unreadable } from '../platform/system.js';

/**
 * What a call asks for: a file's `content`, a path's `kind`, the `names` in a folder, or a path's
 * `target` with all links resolved.
 */
export type Question = 'content' | 'kind' | 'names' | 'target';

/** A string, the names in a folder, or null if the path does not exist. */
export type Answer = string | readonly string[] | null;

/**
 * A question and its answer. Includes a content hash if the file changed just before it was read.
 */
export interface Observation {
  readonly question: Question;
  readonly path: string;
  readonly answer: Answer;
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

interface AnswerRecord {
  readonly answer: Answer;
  /** The content of a file whose time stamp is not reliable yet. */
  readonly recentContent: Uint8Array | undefined;
}

/** Records an answer. `recentContent` is the content of a file whose time stamp is not reliable yet. */
type Remember = (
  question: Question,
  path: string,
  answer: Answer,
  recentContent?: Uint8Array,
) => void;

/** A system that answers like `system` and records the answers. */
export function observe(system: System): Observer {
  const records = new Map<string, AnswerRecord>();
  let isComplete = true;
  const remember: Remember = (question, path, answer, recentContent) => {
    const key = `${question} ${path}`;
    const record = records.get(key);
    if (record === undefined) records.set(key, { answer, recentContent });
    else if (!isSame(record.answer, answer)) isComplete = false;
  };
  const unrepeatable = (): System => {
    isComplete = false;
    return system;
  };
  return {
    system: observedSystem(system, remember, unrepeatable),
    observations: () => (isComplete ? [...records].map(observationOf) : undefined),
  };
}

/**
 * Wraps `system` to record its reads. Every other operation except `cwd` goes through
 * `unrepeatable`, which prevents the output from being cached.
 */
function observedSystem(system: System, remember: Remember, unrepeatable: () => System): System {
  return {
    cwd: system.cwd,
    get env() {
      return unrepeatable().env;
    },
    readFile(path) {
      const askedAt = system.now();
      const read = system.readFile(path);
      if ('failure' in read) remember('content', path, contentAnswer(read));
      else
        remember(
          'content',
          path,
          contentAnswer(read.stamp),
          isRecent(read.stamp, askedAt) ? read.bytes : undefined,
        );
      return read;
    },
    stampOf: (path) => unrepeatable().stampOf(path),
    makeTemporaryFolder: () => unrepeatable().makeTemporaryFolder(),
    removeFolder: (path) => {
      unrepeatable().removeFolder(path);
    },
    run: (program, args, options) => unrepeatable().run(program, args, options),
    listFolder(path) {
      const names = system.listFolder(path);
      remember('names', path, names ?? null);
      return names;
    },
    kindOf(path) {
      const kind = system.kindOf(path);
      remember('kind', path, kind ?? null);
      return kind;
    },
    realPath(path) {
      const target = system.realPath(path);
      remember('target', path, target);
      return target;
    },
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
      if (!isSame(ask(system, question, path), answer)) return undefined;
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

/** Whether a file changed so shortly before it was read that another change could go unnoticed. */
function isRecent({ changedAt }: Stamp, readAt: number): boolean {
  return changedAt >= readAt - stampResolutionMilliseconds;
}

function ask(system: System, question: Question, path: string): Answer {
  switch (question) {
    case 'content':
      return contentAnswer(system.stampOf(path));
    case 'kind':
      return system.kindOf(path) ?? null;
    case 'names':
      return system.listFolder(path) ?? null;
    case 'target':
      return system.realPath(path);
  }
}

function contentAnswer(result: Stamp | Unreadable): string {
  return 'failure' in result ? result.failure : result.id;
}

function observationOf([key, { answer, recentContent }]: [string, AnswerRecord]): Observation {
  const space = key.indexOf(' ');
  const observation = {
    question: key.slice(0, space) as Question,
    path: key.slice(space + 1),
    answer,
  };
  return recentContent === undefined
    ? observation
    : { ...observation, sha256: digest(recentContent) };
}

function isSame(left: Answer, right: Answer): boolean {
  if (left === right) return true;
  if (typeof left !== 'object' || typeof right !== 'object' || left === null || right === null)
    return false;
  return left.length === right.length && left.every((name, index) => name === right[index]);
}

/** Loads `node:crypto` on demand: it is slow to load, and only recently changed files need it. */
function digest(bytes: Uint8Array): string {
  return process.getBuiltinModule('node:crypto').createHash('sha256').update(bytes).digest('hex');
}
