/** The state of a template file while it is rendered. */
import { JinjaError } from '../error.js';
import { spendEntries } from '../limits.js';
import type { FileStatement, Statement } from '../nodes.js';
import { joinOutput } from '../render.js';
import type { Layout } from '../split-template.js';
import type { Raw, Value } from '../values.js';
import { stopAt } from '../interpreter.js';
import type { Context } from './capture.js';
import type { FileText } from './parse-file.js';
import { failedFiles, inputsOf, type NamedText, type Segment } from './segments.js';

export interface Frame extends Context {
  readonly locals: Map<string, Raw>;
  readonly output: Segment[];
  /** The name of the file that has `text`. */
  readonly name: string;
  readonly layout: Layout;
  /** The definitions of each block, that of the last child first. */
  readonly blocks: Map<string, Macro[]>;
  readonly parse: (file: NamedText, layout: Layout, isInner: boolean) => FileText;
  readonly renderBody: (frame: Frame, statements: readonly Statement[]) => void;
}

/** A macro or a block, with the frame in which it is defined. */
export interface Macro {
  readonly frame: Frame;
  readonly definition: Extract<FileStatement, { type: 'macro' | 'block' }>;
}

/** The names that it sets end with it. */
export function innerFrame(frame: Frame, output = frame.output): Frame {
  spendEntries(frame.run.budget, frame.locals.size);
  return { ...frame, locals: new Map(frame.locals), output };
}

/** The value of an output that an expression uses. It stops if a part is not known. No output is null, or on an old core the empty text. */
export function joinSegments({ run, host }: Context, segments: readonly Segment[]): Value {
  host.inputs().push(inputsOf(segments));
  const parts = segments.map((segment) => {
    if (segment.kind === 'text') return segment.text;
    return segment.kind === 'value' ? segment.value : stopAt(segment.unknown);
  });
  return joinOutput(run, parts) ?? (host.core?.isOld === true ? '' : null);
}

export function inFile<T>({ name, text }: NamedText, action: () => T): T {
  try {
    return action();
  } catch (error) {
    if (error instanceof JinjaError && !failedFiles.has(error))
      failedFiles.set(error, { name, text });
    throw error;
  }
}
