/**
 * A *frame* is the record of one evaluation of a template: what it has read, whether any of that is secret, and its
 * result. The evaluator keeps a stack of frames, innermost last:
 *
 *     url: "https://{{ host }}"
 *     host: "{{ name }}.org"
 *
 * While `url` is evaluated, the frame of `host` lies above that of `url`. It then passes on its secrecy and its
 * *notes*, which are sentences about why a real run may get another result.
 */
import type { Input, Inputs, Raw, Unknown, Value } from '../../formats/jinja/expressions.js';
import type { Path } from './convert-value.js';
import type { Origin } from './origin.js';
import type { Evaluation, Lookup } from './template-inventory.js';
import { distinctNotes, includesNote, isOldCoreNote, type ResultNote } from './notes.js';

/** The evaluation of one template on one host, or on all hosts that give it the same values. */
export interface Frame {
  /** The variable, and the keys within it, that lead to the template. */
  readonly path: Path;
  /** Set if the template is evaluated for `hostvars`. */
  readonly host: string | undefined;
  /** The names that it has read, with their values. Together they decide the result. */
  lookups: { readonly name: string; readonly value: Raw | undefined }[];
  /** What it has read from `hostvars`, `groups` and `vars`. */
  indirect: Lookup[] | undefined;
  /** All that it has read, also through other templates. Only the engine of `../host-files/` collects these. */
  inputs: (Input | Inputs)[] | undefined;
  /** True if it has read a secret. Its notes, and why it fails, are then secret too. */
  isSecret: boolean;
  /** True if it has read an unencrypted secret under a key that names a password. */
  hasPassword: boolean;
  /** True if it has read an unencrypted secret of any form. Output that tends to be published hides the result. */
  readsHidden: boolean;
  /** Whether its own result looks like a secret. Undefined until another template reads it. */
  isHidden: boolean | undefined;
  /** True if it has read a variable of a host whose files were not all read. */
  hasUnreadFiles: boolean;
  /** True if a lookup in it has searched for files, so that it may give another result in another role. */
  hasSearched: boolean;
  /** True if it has read a value whose Python type this program does not model. */
  hasOpaqueType: boolean;
  /** True if its own text only sorts or counts the hosts of groups. */
  ignoresGroupOrder: boolean;
  /** True if a template that it has read may return text from a filter such as `escape`. */
  readsEscaped: boolean;
  /** True if it may return such text itself. */
  isEscaped: boolean;
  /** True if ansible-core is older than 2.19, and may give another result for a template that this one has read. */
  readsDiffering: boolean;
  /** True if that older version may give another result for this template itself. */
  differs: boolean;
  notes: readonly ResultNote[];
  /** Undefined until the template is evaluated. Templates inside the value are still placeholders. */
  value: Value | undefined;
  /** Set if the result is not known. */
  unknown: Unknown | undefined;
  /** The complete result, once it was asked for. */
  evaluation: Evaluation | undefined;
}

const noNotes: readonly ResultNote[] = [];

/** More notes than this help nobody, and would make `hostvars` of many hosts quadratic. */
const maxNotes = 20;

export function createFrame(path: Path = [], host?: string): Frame {
  return {
    path,
    host,
    lookups: [],
    indirect: undefined,
    inputs: undefined,
    isSecret: false,
    hasPassword: false,
    readsHidden: false,
    isHidden: undefined,
    hasUnreadFiles: false,
    hasSearched: false,
    hasOpaqueType: false,
    ignoresGroupOrder: false,
    readsEscaped: false,
    isEscaped: false,
    readsDiffering: false,
    differs: false,
    notes: noNotes,
    value: undefined,
    unknown: undefined,
    evaluation: undefined,
  };
}

/** The frame of the template that is being evaluated. Outside an evaluation, it is one that nobody reads. */
export function innermost(stack: readonly Frame[]): Frame {
  return stack.at(-1) ?? createFrame();
}

/** Records that the template of the frame has read something. */
export function addInput(frame: Frame, input: Input | Inputs | undefined): void {
  if (input !== undefined) (frame.inputs ??= []).push(input);
}

export function addNotes(frame: Frame, notes: readonly ResultNote[]): void {
  if (notes.length === 0 || notes === frame.notes) return;
  if (frame.notes.length === 0) frame.notes = notes;
  else if (frame.notes.length < maxNotes && notes.some((note) => !includesNote(frame.notes, note)))
    frame.notes = distinctNotes([...frame.notes, ...notes]);
}

/** Passes the secrecy, notes and inputs of a template on to the template that reads it. */
export function inherit(reader: Frame, read: Frame): void {
  reader.isSecret ||= read.isSecret;
  reader.hasPassword ||= read.hasPassword;
  reader.readsHidden ||= read.readsHidden;
  reader.hasUnreadFiles ||= read.hasUnreadFiles;
  reader.hasOpaqueType ||= read.hasOpaqueType;
  reader.readsEscaped ||= read.isEscaped;
  reader.readsDiffering ||= read.readsDiffering || read.differs;
  addNotes(reader, read.notes);
  addInput(reader, read.inputs);
}

/** Reading a computed value, such as the result of a `set_fact`, counts as reading what it was made from. */
export function inheritOrigin(reader: Frame, { inputs, readsHidden, notes }: Origin): void {
  reader.readsHidden ||= readsHidden;
  reader.readsDiffering ||= notes.some(isOldCoreNote);
  addNotes(reader, notes);
  addInput(reader, inputs);
}

/**
 * Whether two evaluations of a template have got the same secrecy and notes from what they read, so that one host can
 * reuse the `earlier` result of another. `isSecret` is not compared, since a secret frame is never reused.
 */
export function hasSameMarks(frame: Frame, earlier: Frame): boolean {
  return (
    frame.hasPassword === earlier.hasPassword &&
    frame.readsHidden === earlier.readsHidden &&
    frame.readsEscaped === earlier.readsEscaped &&
    frame.readsDiffering === earlier.readsDiffering &&
    frame.notes.length === earlier.notes.length &&
    frame.notes.every((note) => includesNote(earlier.notes, note))
  );
}
