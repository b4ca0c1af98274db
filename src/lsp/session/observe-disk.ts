/**
 * Detects changes on disk that the editor does not report, by comparing the disk with what the
 * analysis saw. Unlike a watcher, this cannot miss a change made just after a file was read. It
 * also works on network file systems.
 */
import { memo } from '../../base/data/memo.js';
import {
  ask,
  isSameAnswer,
  recordReads,
  type Answer,
  type Question,
} from '../../base/platform/record-reads.js';
import type { System } from '../../base/platform/system.js';

export interface ObservedDisk {
  /** A `System` that records the state of each path it accesses. */
  readonly system: System;
  /** The paths that have changed since `system` first accessed them, or since they were last returned. */
  changedAmong(paths: readonly string[]): readonly string[];
  /** All that `system` has accessed. */
  listPaths(): readonly string[];
}

export function observeDisk(system: System): ObservedDisk {
  const answersByPath = new Map<string, Map<Question, Answer>>();
  const hasChanged = (path: string): boolean => {
    const answers = answersByPath.get(path) ?? new Map<Question, Answer>();
    let isChanged = false;
    for (const [question, previous] of answers) {
      const answer = ask(system, question, path);
      answers.set(question, answer);
      isChanged ||= !isSameAnswer(previous, answer);
    }
    return isChanged;
  };
  return {
    system: recordReads(system, ({ question, path, answer }) => {
      const answers = memo(answersByPath, path, () => new Map<Question, Answer>());
      if (!answers.has(question)) answers.set(question, answer);
    }),
    listPaths: () => [...answersByPath.keys()],
    changedAmong: (paths) => paths.filter(hasChanged),
  };
}
