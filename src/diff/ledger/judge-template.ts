/**
 * Decides whether an edit of a template is explained, although the review shows no file that it changes. Each edited
 * line needs a reason: it renders as before, or no host takes its branch, as here if `tls` is false everywhere:
 *
 *     {% if tls %}
 *     ssl_protocols TLSv1.3;
 *     {% endif %}
 *
 * The answer is a `Fate`: `rewritten` if the result is the same, `idle` if the edit reaches no host, and `unexplained`
 * if the review must report it as not checked. `withoutEffect(…)` and `hangsOnUndefined` are unexplained fates.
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

/**
 * For a comparison with known hosts. `texts` has the template on each side, and `renderings` the text of all files that
 * were rendered with it. `assumedNames` are the variables that were taken for undefined.
 */
export function judgeTemplate(
  texts: Both<string>,
  renderings: Both<string>,
  assumedNames: ReadonlySet<string>,
): Fate {
  const lines = mapBoth(texts, (text) =>
    readLines(text, assumedNames).filter((line) => line.text.trim() !== ''),
  );
  // The edited lines are those that the other side has less often. A move into or out of an assumed branch counts too.
  const edited = keepSurplus(lines, ({ isAssumed, text }) => `${isAssumed} ${text}`);
  if (edited.old.length + edited.new.length > maxSearched) return withoutEffect('only-text');
  const fates = (['new', 'old'] as const).flatMap((side) =>
    edited[side].map(({ text, isAssumed }): Fate => {
      const isRendered = isInRendering(renderings[side], text);
      // The line shows on this side only, so the file seems to change, although the comparison has not said so.
      if (isRendered && !isInRendering(renderings[otherOf(side)], text))
        return withoutEffect('only-text');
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
 * For a comparison whose hosts are not known, so that the real hosts may take any branch. An edit is harmless if it
 * only changes comments, or the layout inside tags. Any other edit is unexplained if it lies in a branch that no
 * rendering has taken. `isShown` says that the review has a file which the template changes, and `isPrinted` says
 * whether a word occurs in the review.
 */
export function judgeWithoutHosts(
  texts: Both<string>,
  renderings: Both<string>,
  isPrinted: (word: string) => boolean,
  isShown: boolean,
): Fate {
  const tidied = mapBoth(texts, (text) =>
    mayHaveLiteralTags.test(text) ? text : tidyTemplate(text.replaceAll(plainComment, '')),
  );
  if (tidied.old === tidied.new) return harmless;
  const lines = mapBoth(texts, (text) => readLines(text, new Set()));
  // A line is edited too if it moves to a branch with another condition.
  const edited = keepSurplus(
    lines,
    ({ branch, text }) => `${tidyTemplate(branch?.guard ?? '')} ${text}`,
  );
  const [untaken] = (['new', 'old'] as const).flatMap((side) =>
    listUntakenBranches(lines[side], edited[side], renderings[side], isPrinted),
  );
  if (untaken) return { kind: 'unexplained', reason: 'untaken-branch', guard: untaken.guard };
  return isShown ? shown : rewritten;
}

/**
 * Lists the branches around edited lines that no host is seen to take, because their fixed text is not in the
 * rendering. A branch of an `if` with nothing but `{{ … }}` has no such text, so it counts as taken if the review
 * prints one of its variables.
 */
function listUntakenBranches(
  lines: readonly TemplateLine[],
  edited: readonly TemplateLine[],
  rendering: string,
  isPrinted: (word: string) => boolean,
): readonly Branch[] {
  const enclosingBranches = reachableFrom(
    edited.flatMap(({ branch }) => branch ?? []),
    ({ outer }) => outer && [outer],
  );
  const linesInside = lines.filter(({ branch }) => branch && enclosingBranches.has(branch));
  const byBranch = groupedBy(linesInside.slice(0, maxSearched), ({ branch }) => branch);
  return [...enclosingBranches].filter((branch) => {
    const texts = byBranch.get(branch)?.map(({ text }) => text) ?? [];
    const branchText = texts.join('\n');
    const hasOnlyTags =
      branchText.replaceAll(jinjaTag, '').trim() === '' && !/^\W*for\b/.test(branch.guard);
    // The first name in each `{{ … }}`. The lines are tidied, so no space stands before it.
    const names = hasOnlyTags && branchText.match(/(?<=\{\{-?)\w+/g);
    if (names) return !names.some(isPrinted);
    return !texts.every((text) => isInRendering(rendering, text));
  });
}

/** Matches `{% raw %}`, and the header `#jinja2:`, which may set other delimiters. Then `{# a #}` may be plain text. */
const mayHaveLiteralTags = /^#jinja2:|\{%[-+]?\s*raw\b/;

/** Matches `{# a #}` and the line break that Ansible drops after it, but not `{#- a -#}`, which removes white space. */
const plainComment = /\{#(?![-+])(?:(?!#\})[^]){0,20000}(?<![-+])#\}\n?/g;

/** Whether a rendered text has all that stands outside the tags of a line. */
function isInRendering(rendering: string, line: string): boolean {
  return line.split(jinjaTag).every((piece) => rendering.includes(piece.trim()));
}

/** These match the tidied tags that start a branch, and those that end one. `elif` and `else` do both. */
const openingTag = /^\{%[-+]?(if|for|elif|else)\b/;
const closingTag = /^\{%[-+]?(?:elif|else|endif|endfor)\b/;

/**
 * Splits a template into tidied lines, and follows its `if` and `for` blocks to give each line its branch:
 *
 *     {% if tls %}    starts branch 1
 *     listen 443      is in branch 1
 *     {% else %}      starts branch 2, which keeps the guard `{% if tls %}`, and is assumed if branch 1 is
 *     {% endif %}     still belongs to branch 2
 */
function readLines(template: string, assumedNames: ReadonlySet<string>): readonly TemplateLine[] {
  const mentionsAssumedName = (code: string): boolean =>
    (code.match(/\w+/g) ?? []).some((word) => assumedNames.has(word));
  const uncommented = template.replaceAll(/\{#[^]{0,20000}?#\}/g, '');
  // The tags as they are written, in the same order as the tidied ones below. The review quotes a guard in this form.
  const writtenTags = uncommented.match(jinjaTag) ?? [];
  let tagCount = 0;
  /** The current branch of each open `if` and `for`. */
  const openBranches: Branch[] = [];
  return tidyTemplate(uncommented)
    .split('\n')
    .map((text) => {
      // A line starts in the current branch. Its tags may start another branch, or name an assumed variable.
      let branch = openBranches.at(-1);
      let isAssumed = branch?.isAssumed ?? false;
      for (const [code] of text.matchAll(jinjaTag)) {
        const asWritten = writtenTags[tagCount++] ?? code;
        const closed = closingTag.test(code) ? openBranches.pop() : undefined;
        const namesAssumed = mentionsAssumedName(code);
        isAssumed ||= namesAssumed;
        const [, keyword] = openingTag.exec(code) ?? [];
        if (keyword === undefined) continue;
        // If the two lists of tags have got out of step, the tidied tag is used.
        const guard = tidyTemplate(asWritten) === code ? asWritten : code;
        branch = {
          outer: openBranches.at(-1),
          guard: keyword === 'else' ? (closed?.guard ?? guard) : guard,
          isAssumed: ((closed ?? openBranches.at(-1))?.isAssumed ?? false) || namesAssumed,
        };
        openBranches.push(branch);
      }
      return { text, isAssumed, branch };
    });
}
