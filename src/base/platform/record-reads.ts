/**
 * Reports what is read through a `System`. The cache, `--watch`, `affected` and the editor use the
 * reports to learn what a result depends on, and `ask` to learn whether that has changed.
 */
import { overlay, type FileRead, type Stamp, type System, type Unreadable } from './system.js';

/**
 * What a call asks for: a file's `content`, a path's `kind`, the `names` in a folder, or a path's
 * `target` with all links resolved.
 */
export type Question = 'content' | 'kind' | 'names' | 'target';

/** A string, the names in a folder, or null if the path does not exist. Content is answered by its stamp. */
export type Answer = string | readonly string[] | null;

export interface Read {
  readonly question: Question;
  readonly path: string;
  readonly answer: Answer;
}

/** Returns a system that calls `onRead` after each read. For content, `file` is what was read. */
export function recordReads(system: System, onRead: (read: Read, file?: FileRead) => void): System {
  return overlay(system, {
    readFile(path, maxBytes) {
      const file = system.readFile(path, maxBytes);
      const answer = identifyContent('failure' in file ? file : file.stamp);
      onRead({ question: 'content', path, answer }, file);
      return file;
    },
    listFolder(path) {
      const names = system.listFolder(path);
      onRead({ question: 'names', path, answer: names ?? null });
      return names;
    },
    kindOf(path) {
      const kind = system.kindOf(path);
      onRead({ question: 'kind', path, answer: kind ?? null });
      return kind;
    },
    realPath(path) {
      const target = system.realPath(path);
      onRead({ question: 'target', path, answer: target });
      return target;
    },
  });
}

/** Returns the current answer to a question, without reading any content. */
export function ask(system: System, question: Question, path: string): Answer {
  switch (question) {
    case 'content':
      return identifyContent(system.stampOf(path));
    case 'kind':
      return system.kindOf(path) ?? null;
    case 'names':
      return system.listFolder(path) ?? null;
    case 'target':
      return system.realPath(path);
  }
}

export function isSameAnswer(left: Answer, right: Answer): boolean {
  if (left === right) return true;
  if (typeof left !== 'object' || typeof right !== 'object' || left === null || right === null)
    return false;
  return left.length === right.length && left.every((name, index) => name === right[index]);
}

function identifyContent(result: Stamp | Unreadable): string {
  return 'failure' in result ? result.failure : result.id;
}
