/**
 * Decides the *fate* of an edited template, which says whether the review must doubt the edit (see `model.ts`). It is asked when
 * the comparison has found no file that changes. Each edited line then needs a reason: it renders as before, or it lies in a
 * branch that no host takes.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { reachableFrom } from '../../base/data/reachable.js';
import { mapBoth, otherOf, type Both, keepSurplus } from '../model/both.js';
import {
  hangsOnUndefined,
  harmless,
  idle,
  rewritten,
  shown,
  withoutEffect,
  type Fate,
} from './model.js';
import { tidyTemplate, jinjaTag } from './spelling.js';

interface TemplateLine {
  /** Without comments, and with one spelling of its tags. */
  readonly text: string;
  /**
   * Whether it names an *assumed* variable, or is inside an `if` or `for` that does. Such a variable is taken for
   * undefined, although an unread file or a missing role may set it.
   */
  readonly isAssumed: boolean;
  /** The innermost branch that it is in or starts. The lines of one branch share the object. */
  readonly branch: Branch | undefined;
}

interface Branch {
  /** Its `if`, `elif` or `for`, as it is written. An `else` has that of the branch before it. */
  readonly guard: string;
  readonly outer: Branch | undefined;
  /** Whether it, or a branch before or around it, names an assumed variable. */
  readonly isAssumed: boolean;
}

/** The most lines that are searched in the rendered text, which keeps the work linear. */
const maxSearched = 2000;

/** `renderings` has what the templates in `texts` gave. `assumedNames` are undefined, unless something unread sets them. */
export function judgeTemplate(
  texts: Both<string>,
  renderings: Both<string>,
  assumedNames: ReadonlySet<string>,
): Fate {
  const lines = mapBoth(texts, (text) =>
    readLines(text, assumedNames).filter((line) => line.text.trim() !== ''),
  );
  // A line is edited too if it moves into or out of an assumed branch.
  const edited = keepSurplus(lines, ({ isAssumed, text }) => `${isAssumed} ${text}`);
  if (edited.old.length + edited.new.length > maxSearched) return withoutEffect('only-text');
  const fates = (['new', 'old'] as const).flatMap((side) =>
    edited[side].map(({ text, isAssumed }): Fate => {
      const isRendered = isIn(renderings[side], text);
      // The line shows on this side only, so the file seems to change, although the comparison has not said so.
      if (isRendered && !isIn(renderings[otherOf(side)], text)) return withoutEffect('only-text');
      // The line may take effect if something unread sets one of the assumed variables.
      if (isAssumed || (!isRendered && assumedNames.size > 0)) return hangsOnUndefined;
      return isRendered ? rewritten : idle('unrendered-lines');
    }),
  );
  // The worst fate of a line is that of the file.
  return (
    fates.find(({ kind }) => kind === 'unexplained') ??
    fates.find(({ kind }) => kind === 'idle') ??
    rewritten
  );
}

/**
 * If the hosts are not known, the unseen inventory may take any branch. Only an edit of comments and of the layout
 * inside tags is harmless then. `isShown` says that the review has a file which the template changes, and
 * `isPrinted` whether it has a word.
 */
export function judgeWithoutHosts(
  texts: Both<string>,
  renderings: Both<string>,
  isPrinted: (word: string) => boolean,
  isShown: boolean,
): Fate {
  const plain = mapBoth(texts, (text) =>
    keepsTags.test(text) ? text : tidyTemplate(text.replaceAll(plainComment, '')),
  );
  if (plain.old === plain.new) return harmless;
  const lines = mapBoth(texts, (text) => readLines(text, new Set()));
  // A line is edited too if it moves to a branch with another condition.
  const edited = keepSurplus(
    lines,
    ({ branch, text }) => `${tidyTemplate(branch?.guard ?? '')} ${text}`,
  );
  const [hidden] = (['new', 'old'] as const).flatMap((side) =>
    listHiddenBranches(lines[side], edited[side], renderings[side], isPrinted),
  );
  if (hidden !== undefined)
    return { kind: 'unexplained', reason: 'untaken-branch', guard: hidden.guard };
  return isShown ? shown : rewritten;
}

/**
 * Lists the branches around edited lines that no host is seen to take, because their fixed text is not in the
 * rendering. A branch of an `if` with nothing but `{{ … }}` has no such text, so it counts as taken if the review
 * prints one of its variables.
 */
function listHiddenBranches(
  lines: readonly TemplateLine[],
  edited: readonly TemplateLine[],
  rendering: string,
  isPrinted: (word: string) => boolean,
): readonly Branch[] {
  const around = reachableFrom(
    edited.flatMap(({ branch }) => branch ?? []),
    ({ outer }) => outer && [outer],
  );
  const inside = lines.filter(({ branch }) => branch !== undefined && around.has(branch));
  const byBranch = groupedBy(inside.slice(0, maxSearched), ({ branch }) => branch);
  return [...around].filter((branch) => {
    const texts = byBranch.get(branch)?.map(({ text }) => text) ?? [];
    const whole = texts.join('\n');
    const hasOnlyTags =
      whole.replaceAll(jinjaTag, '').trim() === '' && !/^\W*for\b/.test(branch.guard);
    const names = hasOnlyTags ? whole.match(/(?<=\{\{-?)\w+/g) : null;
    return !(names?.some(isPrinted) ?? texts.every((text) => isIn(rendering, text)));
  });
}

/** In `raw`, and with other delimiters, what looks like a tag or a comment is text. */
const keepsTags = /^#jinja2:|\{%[-+]?\s*raw\b/;

/** A comment that removes no white space, with the line break that Ansible drops after it. */
const plainComment = /\{#(?![-+])(?:(?!#\})[^]){0,20000}(?<![-+])#\}\n?/g;

/** Whether a rendered text has all that stands outside the tags of a line. */
function isIn(rendering: string, line: string): boolean {
  return line.split(jinjaTag).every((piece) => rendering.includes(piece.trim()));
}

/** Splits a template into tidied lines, and follows its `if` and `for` blocks to give each line its branch. */
function readLines(template: string, assumedNames: ReadonlySet<string>): readonly TemplateLine[] {
  const namesAssumed = (code: string): boolean =>
    (code.match(/\w+/g) ?? []).some((word) => assumedNames.has(word));
  const uncommented = template.replaceAll(/\{#[^]{0,20000}?#\}/g, '');
  // The tags as they are written, in the same order as the tidied ones below. The review quotes a guard in this form.
  const written = uncommented.match(jinjaTag) ?? [];
  let tagCount = 0;
  /** The current branch of each open `if` and `for`. */
  const blocks: Branch[] = [];
  return tidyTemplate(uncommented)
    .split('\n')
    .map((text) => {
      let branch = blocks.at(-1);
      let isAssumed = branch?.isAssumed ?? false;
      for (const [code] of text.matchAll(jinjaTag)) {
        const asWritten = written[tagCount++] ?? code;
        const [, word] = /^\{%[-+]?(if|for|elif|else|endif|endfor)\b/.exec(code) ?? [];
        // `elif`, `else`, `endif` and `endfor` close the current branch. The first two then open the next one.
        const closed = word?.startsWith('e') ? blocks.pop() : undefined;
        isAssumed ||= namesAssumed(code);
        if (word === undefined || word.startsWith('end')) continue;
        // If the two lists of tags have got out of step, the tidied tag is used.
        const guard = tidyTemplate(asWritten) === code ? asWritten : code;
        branch = {
          outer: blocks.at(-1),
          guard: word === 'else' ? (closed?.guard ?? guard) : guard,
          isAssumed: ((closed ?? blocks.at(-1))?.isAssumed ?? false) || namesAssumed(code),
        };
        blocks.push(branch);
      }
      return { text, isAssumed, branch };
    });
}
