/**
 * The part of the engine (`engine.ts`) that keeps track of the expression which is being evaluated. For a template with
 * `{{ port }} on {{ groups.web | first }}`, the calls nest like this:
 *
 *     observe(render the file)     collects the *notes* of both expressions: why a real run may get another result
 *       watch(port)                gives the *inputs* of one expression: the values, files and names that it has read
 *       watch(groups.web | first)
 *
 * `watch` puts a *frame* on the stack of the evaluator, in which these reads and notes are recorded. A *hole* is a part
 * of a text that only a run knows.
 */
import { oncePerObject } from '../../base/data/memo.js';
import type { Unknown } from '../../formats/jinja/expressions.js';
import type { FileHost } from '../../formats/jinja/template-files.js';
import type { Controller } from '../templates/controller.js';
import { unknownFor } from '../templates/convert-value.js';
import { createFrame, type Frame, addInput } from '../templates/frames.js';
import type { ResultNote } from '../templates/notes.js';
import { addOldCoreNote } from '../templates/old-cores.js';
import { listOrderNotes } from '../templates/result-order.js';
import type { Input, Segment } from './model.js';
import type { Effort } from './effort.js';

/** What the expressions of an action have found beside their results. */
interface Observed {
  /** Why a play may get another result, by the text of each note. */
  readonly notes: Map<string, ResultNote>;
  /** The names and keys that `leniently` has turned into holes. */
  readonly excused: Set<string>;
}

export interface Watcher extends Required<Pick<FileHost, 'watch' | 'shareLoop'>> {
  /** Runs the action, and gives what it has found beside its result. */
  readonly observe: <T>(action: () => T) => Observed & { readonly result: T };
  /** During the action, a name that nothing sets is a hole, and no error. */
  readonly leniently: <T>(action: () => T) => T;
  /** Inside `leniently`, gives the unknown value for such a name, and tells the observer of it. */
  readonly excuseLeniently: (name: string) => Unknown | undefined;
}

type RenderedLoop = Observed & { readonly result: readonly Segment[] };

const readsSecret: Input = { kind: 'secret', name: '', text: '' };

export function createWatcher(
  getStack: () => Frame[],
  { oldCore }: Controller,
  effort: Effort,
): Watcher {
  // Where the innermost running `observe` collects. Undefined if none is running.
  let observed: Observed | undefined;
  let isLenient = false;
  const observe: Watcher['observe'] = (action) => {
    const outer = observed;
    const inner: Observed = { notes: new Map(), excused: new Set() };
    observed = inner;
    try {
      return { ...inner, result: action() };
    } finally {
      observed = outer;
    }
  };
  /** A loop over `hostvars` often gives the same text in the files of all hosts, so `shareLoop` caches that text. */
  const renderedLoops = oncePerObject((_hostvars: object) => new Map<object, RenderedLoop>());
  return {
    observe,
    shareLoop(loop, hostvars, render) {
      const shared = renderedLoops(hostvars).get(loop) ?? observe(render);
      // A text in which `leniently` has made holes is not cached, since it would fail outside of `leniently`.
      if (shared.excused.size === 0) renderedLoops(hostvars).set(loop, shared);
      // Whether the text is new or cached, the `observe` around the loop gets what was found in it.
      for (const name of shared.excused) observed?.excused.add(name);
      for (const [text, note] of shared.notes) observed?.notes.set(text, note);
      return shared.result;
    },
    leniently(action) {
      const wasLenient = isLenient;
      isLenient = true;
      try {
        return action();
      } finally {
        isLenient = wasLenient;
      }
    },
    excuseLeniently(name) {
      if (!isLenient) return undefined;
      observed?.excused.add(name);
      return unknownFor('undefined', 'nothing sets it');
    },
    watch(action, node) {
      effort.expressions++;
      const stack = getStack();
      const frame = createFrame();
      const depth = stack.push(frame) - 1;
      try {
        action();
      } finally {
        stack.length = depth;
      }
      // Only two sorts of notes are passed on: that the result depends on an order which differs between runs, and that
      // the installed core is older than 2.19 and may give another result.
      const orderNotes = node ? listOrderNotes(node, frame.notes) : [];
      const notes =
        oldCore && frame.readsDiffering ? addOldCoreNote(orderNotes, oldCore) : orderNotes;
      for (const note of notes) observed?.notes.set(note.text, note);
      if (frame.isSecret || frame.readsHidden || frame.hasPassword) addInput(frame, readsSecret);
      return frame.inputs ?? [];
    },
  };
}
