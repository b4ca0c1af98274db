/** A file that a play or a service writes on a host. `README.md` in this folder explains the words. */
import type { Doubt } from '../plays/open-conditions.js';
import type { Span } from '../../base/source/source.js';
import type { Unknown } from '../../formats/jinja/expressions.js';
import {
  anything,
  inputsOf,
  type Input,
  type Inputs,
  type Segment,
} from '../../formats/jinja/template-files.js';
import { unknownFor } from '../templates/convert-value.js';

export type { Input, Inputs, Segment };

/** What one task or config writes to one destination. Hosts that get the same share the object. */
export interface FileWrite {
  /** The destination, with its holes in brackets. */
  readonly path: string;
  /** The `dest` of a task, from which `path` is made. */
  readonly dest?: readonly Segment[];
  /** The host of `delegate_to`, likewise. */
  readonly target: string | undefined;
  /** The task or the config. */
  readonly span: Span;
  readonly name: string | undefined;
  /** The path of its template, or of the file that it copies. */
  readonly source: string | undefined;
  readonly content: Content;
  readonly attributes: ReadonlyMap<'mode' | 'owner' | 'group', readonly Segment[]>;
  /** What only a run decides about whether it is written. */
  readonly conditions: readonly OpenCondition[];
  readonly notifies: readonly string[];
  /** True with `no_log`, `diff: false` or `sensitive`. */
  readonly isPrivate: boolean;
  /** True with `no_log`, which also hides the destination. */
  readonly isUnlogged?: boolean;
  /** True for a config that is a secret as a whole. */
  readonly isSensitive?: boolean;
  /** The files that it has read. */
  readonly used: ReadonlySet<string>;
  /** What the holes of its destination depend on. */
  readonly inputs: Inputs;
}

/** `copy` has the content of one file. `not rendered` is one hole. No message quotes a value. */
export type Content =
  | {
      readonly kind: 'text' | 'copy' | 'not rendered';
      readonly segments: readonly Segment[];
      /** Sentences about why a play may write something else. */
      readonly notes?: readonly string[];
      /** The name of its source, if that is absent and Git ignores it. */
      readonly ignoredName?: string;
    }
  | {
      readonly kind: 'fails' | 'missing';
      readonly message: string;
      /** The existing source that a missing one is a slip for. */
      readonly meant?: string | undefined;
      readonly span?: Span | undefined;
      /** True if it only exceeds our limits. */
      readonly isLimited?: boolean;
      /** The names and keys that it needs, and that are not defined. */
      readonly missingNames?: readonly string[];
      /** Set if it fails only because these names are not defined: the content in which they are holes. */
      readonly withHoles?:
        | { readonly names: ReadonlySet<string>; readonly content: Content }
        | undefined;
      /** What may change the result. */ readonly inputs: Inputs;
    };

export interface OpenCondition {
  /** It continues "if …". */
  readonly written: string;
  readonly inputs: Inputs;
  /** Set for a `when`. Each of its inputs then stands for one operand of `and`. */
  readonly when?: Doubt['when'];
  /**
   * - `folder`: a later task has the same destination, and so replaces this file unless that is a folder.
   * - `kept`: with `force: false`, a file that exists stays as it is.
   * - `when`: a `when` of which only the text is kept, such as that of a task which only a run can switch on.
   */
  readonly kind?: Doubt['kind'] | 'folder' | 'loop' | 'kept' | 'when';
}

export interface HostFile {
  readonly host: string;
  readonly path: string;
  /** The playbook whose run writes it; empty for services, and for the playbooks that the user has named. */
  readonly playbook: string;
  /** The last one that certainly happens, and those after it. */
  readonly writes: readonly FileWrite[];
}

export function toHole(written: string, unknown: Unknown, inputs: Inputs): Segment {
  return { kind: 'hole', written, unknown, inputs };
}

/** `unread` says what it may read beside its inputs. */
export function notRendered(
  reason: string,
  inputs: Inputs,
  unread = anything,
): Extract<Content, { segments: unknown }> {
  return {
    kind: 'not rendered',
    segments: [toHole(reason, unknownFor('unsupported', reason), [inputs, unread])],
  };
}

export function inBrackets(written: string): string {
  return `⟦${written}⟧`;
}

/** Undefined if a part is not known. */
export function knownText(segments: readonly Segment[]): string | undefined {
  const texts = segments.flatMap((segment) => ('text' in segment ? segment.text : []));
  return texts.length === segments.length ? texts.join('') : undefined;
}

/** The value of an argument or keyword. A leaf that is one value keeps its type. */
export type Argument =
  | { readonly kind: 'leaf'; readonly segments: readonly Segment[] }
  | { readonly kind: 'list'; readonly items: readonly Argument[] }
  | { readonly kind: 'map'; readonly entries: ReadonlyMap<string, Argument> };

/**
 * Of the short lists in a search, only one in so many keeps its answer, which is enough to cut a long chain of them short.
 * To keep all would hang a large review, because V8 takes minutes to add to a `WeakMap` with over two million keys.
 */
const shortListsPerAnswer = 61;

export const holdsSecret = /* @__PURE__ */ createInputTest(({ kind }) => kind === 'secret');

/** Returns a function that says whether complete inputs have one that passes the test. All items of a loop share long lists, which are searched once. */
export function createInputTest(test: (input: Input) => boolean): (inputs: Inputs) => boolean {
  const answers = new WeakMap<Inputs, boolean>();
  return (inputs) => {
    /** Each list that is reached, with the one that has it. */
    const parents = new Map<Inputs, Inputs | undefined>([[inputs, undefined]]);
    const isWanted = (part: Inputs[number]): boolean =>
      'kind' in part ? test(part) : answers.get(part) === true;
    for (const list of parents.keys())
      for (const part of answers.get(list) === false ? [] : list) {
        if (isWanted(part)) {
          for (let outer: Inputs | undefined = list; outer; outer = parents.get(outer))
            answers.set(outer, true);
          return true;
        }
        if (!('kind' in part) && !parents.has(part)) parents.set(part, list);
      }
    let index = 0;
    for (const list of parents.keys())
      if (list.length > 8 || ++index % shortListsPerAnswer === 0) answers.set(list, false);
    if (parents.size > shortListsPerAnswer) answers.set(inputs, false);
    return false;
  };
}

/** Whether a write only lasts if its destination is a folder. */
export function liesBeside({ conditions }: FileWrite): boolean {
  return conditions.some(({ kind }) => kind === 'folder');
}

/** Whether a path or name has a part that only a run knows. */
export function showsHole(text: string): boolean {
  return text.includes('⟦');
}

/** If a content fails only for undefined names, this gives the one in which they are holes. */
export function withHoles(content: Content): Content {
  return ('withHoles' in content ? content.withHoles?.content : undefined) ?? content;
}

/** Also those of a content that fails only for undefined names. */
export function inputsOfContent(content: Content): Inputs {
  const shown = withHoles(content);
  return 'segments' in shown ? inputsOf(shown.segments) : [];
}
