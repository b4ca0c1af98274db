/**
 * The types for a file that a play or a service writes on a host, and for the arguments of a task, with small functions
 * that build and inspect them. A *config* is a file that a service of the inventory declares.
 *
 * A rendered text is a list of *segments*: fixed text, the values of expressions, and *holes* for what only a run
 * knows. So `port {{ 80 }} on {{ ansible_fqdn }}` is shown as `port 80 on ⟦ansible_fqdn⟧`. The *inputs* of a segment
 * are the values and files that its code has read. They tell whether it may be a secret, and whether two holes are
 * equal.
 */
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
  /** The host of `delegate_to`, also with its holes in brackets. */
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
  /** The files that were read to make it. */
  readonly used: ReadonlySet<string>;
  /** What the holes of its destination depend on. */
  readonly inputs: Inputs;
}

/**
 * The content of a file, or why there is none. No message quotes a value.
 * - `text`: a rendered template or argument.
 * - `copy`: the bytes of one file.
 * - `not rendered`: one hole that stands for the whole content.
 * - `fails`: the template cannot be rendered.
 * - `missing`: the source was not found.
 */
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
      /** The existing source that was probably meant, if the missing one looks like a typo. */
      readonly meant?: string | undefined;
      readonly span?: Span | undefined;
      /** True if the template fails only because it exceeds our limits. */
      readonly isLimited?: boolean;
      /** The names and keys that it needs, and that are not defined. */
      readonly missingNames?: readonly string[];
      /** Set if it fails only because these names are not defined: the content in which they are holes. */
      readonly withHoles?:
        | { readonly names: ReadonlySet<string>; readonly content: Content }
        | undefined;
      /** What may change the result. */
      readonly inputs: Inputs;
    };

/** A condition that only a run decides. */
export interface OpenCondition {
  /** Words that continue "if …", such as `result is changed`. */
  readonly written: string;
  readonly inputs: Inputs;
  /**
   * Set for a `when`: its node, and the task or other step whose variables it reads. That step may belong to another
   * playbook with the same plays (`../plays/repeated-runs.ts`). Each of `inputs` then stands for one operand of `and`.
   */
  readonly when?: Doubt['when'];
  /**
   * Where the condition comes from. Beside the kinds of `Doubt`, such as `handler` or `rescue`, there are:
   * - `loop`: only a run knows whether the loop has items.
   * - `folder`: a later task has the same destination, and so replaces this file unless that is a folder.
   * - `kept`: with `force: false`, a file that exists stays as it is.
   * - `when`: a `when` of which only the text is kept, such as that of a task which only a run can switch on.
   */
  readonly kind?: Doubt['kind'] | 'folder' | 'loop' | 'kept' | 'when';
}

/** One destination on one host, with the tasks that write it. */
export interface HostFile {
  readonly host: string;
  readonly path: string;
  /** The playbook whose run writes it; empty for services, and for the playbooks that the user has named. */
  readonly playbook: string;
  /** The last write that certainly happens, and those after it. */
  readonly writes: readonly FileWrite[];
}

/** The segment for an expression whose result is a text, an integer or null. */
export function toValueSegment(
  written: string,
  value: string | bigint | null,
  inputs: Inputs,
): Segment {
  return { kind: 'value', text: String(value ?? ''), value, written, inputs };
}

export function toHole(written: string, unknown: Unknown, inputs: Inputs): Segment {
  return { kind: 'hole', written, unknown, inputs };
}

/**
 * A content that is one hole. `unread` is a marker for what it may read beside `inputs`, by default anything at all.
 */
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

/** The text of the segments, or undefined if one of them is a hole. */
export function knownText(segments: readonly Segment[]): string | undefined {
  const texts = segments.flatMap((segment) => ('text' in segment ? segment.text : []));
  return texts.length === segments.length ? texts.join('') : undefined;
}

/** The value of an argument or keyword. A leaf that is one value keeps its type. */
export type Argument =
  | { readonly kind: 'leaf'; readonly segments: readonly Segment[] }
  | { readonly kind: 'list'; readonly items: readonly Argument[] }
  | { readonly kind: 'map'; readonly entries: ReadonlyMap<string, Argument> };

export const holdsSecret = /* @__PURE__ */ createInputTest(({ kind }) => kind === 'secret');

/**
 * Returns a function that says whether any input passes the test. `Inputs` is a nested list, in which a part with a
 * `kind` is an input, and any other part is a list. All items of a loop share long lists, so answers are cached for
 * each list. The lists must therefore not grow afterwards.
 */
export function createInputTest(test: (input: Input) => boolean): (inputs: Inputs) => boolean {
  const answers = new WeakMap<Inputs, boolean>();
  return (inputs) => {
    /** Maps each list that is reached to the list that contains it. */
    const parents = new Map<Inputs, Inputs | undefined>([[inputs, undefined]]);
    const isKnownMatch = (part: Inputs[number]): boolean | undefined =>
      'kind' in part ? test(part) : answers.get(part);
    // A search by breadth: the loop also visits the lists that it adds to `parents`. It skips the parts of a list that
    // is cached as having no match. A match is cached for its list, and for each list around that.
    for (const list of parents.keys())
      for (const part of answers.get(list) === false ? [] : list) {
        if (isKnownMatch(part)) {
          for (let outer: Inputs | undefined = list; outer; outer = parents.get(outer))
            answers.set(outer, true);
          return true;
        }
        if (!('kind' in part) && !parents.has(part)) parents.set(part, list);
      }
    cacheMisses(answers, inputs, parents);
    return false;
  };
}

const maxShortLength = 8;
const shortListsPerAnswer = 61;

/**
 * Records that the lists which a search has `reached` have no match. To cache all would hang a large review, because V8
 * takes minutes to add to a `WeakMap` with over two million keys. So this caches each long list, a sample of the short
 * ones, which is enough to cut a long chain of them short, and the `start` of a search that has reached many.
 */
function cacheMisses(
  answers: WeakMap<Inputs, boolean>,
  start: Inputs,
  reached: ReadonlyMap<Inputs, unknown>,
): void {
  let shortListCount = 0;
  for (const list of reached.keys())
    if (list.length > maxShortLength || ++shortListCount % shortListsPerAnswer === 0)
      answers.set(list, false);
  if (reached.size > shortListsPerAnswer) answers.set(start, false);
}

/** Whether a later task has the same destination, so that this file only lasts if the destination is a folder. */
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

/** What the segments of a content have read. A content that fails has none, unless it only lacks some names. */
export function inputsOfContent(content: Content): Inputs {
  const shown = withHoles(content);
  return 'segments' in shown ? inputsOf(shown.segments) : [];
}

/** A map of the pairs that have a value, such as the arguments that are not `omit`. */
export function definedEntries<Key, Value>(
  pairs: Iterable<readonly [Key, Value | undefined]>,
): Map<Key, Value> {
  const map = new Map<Key, Value>();
  for (const [key, value] of pairs) if (value !== undefined) map.set(key, value);
  return map;
}

/**
 * A *formula* is an input that describes code whose result is not known, with the known parts replaced by their values.
 * If a list has a formula, only that counts when holes are compared.
 */
export function findFormula(inputs: Inputs): Input | Inputs | undefined {
  return inputs.findLast((input) => 'kind' in input && input.kind === 'formula');
}
