/**
 * A result of a template is computed without running the plays, so a real run may get another. A *note* is a sentence
 * that tells the user why, such as "the result assumes that `port` is not defined".
 */
import { lastOfEach } from '../../base/data/distinct.js';

export type ResultNote = { readonly text: string } & (
  | {
      /**
       * `assumption`: the result assumes that the variable, host or group `subject` does not exist.
       * `setter`: a play may set the variable `subject`. `unread-file`: the variables file `subject` was not read.
       */
      readonly kind: 'assumption' | 'setter' | 'unread-file';
      readonly subject: string;
    }
  | {
      /**
       * `gap`: a file of the plays was not read. `old-core`: the installed Ansible may give another result.
       * `run-time`: a run may have other values.
       */
      readonly kind: 'gap' | 'old-core' | 'run-time';
    }
  | {
      /** A run may have another order: that of the hosts of `group`, or else that of a set filter. */
      readonly kind: 'order';
      readonly group?: UnorderedGroup;
    }
);

/** A group whose hosts Ansible does not always list in the same order. */
export interface UnorderedGroup {
  readonly name: string;
  /** The number of hosts at its start whose positions are fixed all the same. */
  readonly orderedHosts: number;
}

export function assumption(subject: string, claim: string): ResultNote {
  return { kind: 'assumption', subject, text: `the result assumes that ${claim}` };
}

export function isOldCoreNote({ kind }: Pick<ResultNote, 'kind'>): boolean {
  return kind === 'old-core';
}

export function includesNote(notes: readonly ResultNote[], { text }: ResultNote): boolean {
  return notes.some((note) => note.text === text);
}

/** Each text once, in the order of first appearance. */
export function distinctNotes<Note extends ResultNote>(notes: readonly Note[]): readonly Note[] {
  return notes.length < 2 ? notes : lastOfEach(notes, (note) => note.text);
}
