/** The fate of an edited template whose files are the same on all hosts. It goes by the edited lines. */
import { mapBoth, otherOf, type Both } from '../both.js';
import { hangsOnUndefined, idle, rewritten, unexplained, type Fate } from './model.js';
import { tidyTemplate } from './spelling.js';

interface TemplateLine {
  /** Without comments, and with one spelling of its tags. */
  readonly text: string;
  /** Whether it names an assumed variable, or is inside an `if` or `for` that does. */
  readonly isAssumed: boolean;
}

const tag = /\{\{[^]{0,2000}?\}\}|\{%[^]{0,2000}?%\}/g;

/** Of more edited lines, none is searched in the rendered text, which keeps the work linear. */
const maxSearched = 2000;

/** `renderings` has what the templates in `texts` gave. `assumedNames` are undefined, unless something unread sets them. */
export function judgeTemplate(
  texts: Both<string>,
  renderings: Both<string>,
  assumedNames: ReadonlySet<string>,
): Fate {
  const lines = mapBoth(texts, (text) => readLines(text, assumedNames));
  const edited = findEditedLines(lines);
  if (edited.old.length + edited.new.length > maxSearched)
    return unexplained('its text changes, but no file does');
  const fates = (['new', 'old'] as const).flatMap((side) =>
    edited[side].map(({ text, isAssumed }): Fate => {
      const pieces = text.split(tag).map((piece) => piece.trim());
      const isIn = (rendering: string): boolean =>
        pieces.every((piece) => rendering.includes(piece));
      const isRendered = isIn(renderings[side]);
      if (isRendered && !isIn(renderings[otherOf(side)]))
        return unexplained('its text changes, but no file does');
      if (isAssumed || (!isRendered && assumedNames.size > 0)) return hangsOnUndefined;
      return isRendered ? rewritten : idle('no host renders the edited lines');
    }),
  );
  return (
    fates.find(({ kind }) => kind === 'unexplained') ??
    fates.find(({ kind }) => kind === 'idle') ??
    rewritten
  );
}

/** A line that moves into an assumed branch, or out of one, is edited too. */
function findEditedLines(lines: Both<readonly TemplateLine[]>): Both<readonly TemplateLine[]> {
  const keyOf = ({ text, isAssumed }: TemplateLine): string => `${isAssumed} ${text}`;
  return mapBoth(lines, (list, side) => {
    const spare = new Map<string, number>();
    for (const line of lines[otherOf(side)])
      spare.set(keyOf(line), (spare.get(keyOf(line)) ?? 0) + 1);
    return list.filter((line) => {
      const count = spare.get(keyOf(line)) ?? 0;
      spare.set(keyOf(line), count - 1);
      return count <= 0;
    });
  });
}

function readLines(template: string, assumedNames: ReadonlySet<string>): readonly TemplateLine[] {
  const namesAssumed = (code: string): boolean =>
    (code.match(/\w+/g) ?? []).some((word) => assumedNames.has(word));
  const tidy = tidyTemplate(template.replaceAll(/\{#[^]{0,20000}?#\}/g, '')).replaceAll(
    /\bansible_facts(?:\.(\w+)|\['(\w+)'\])/g,
    'ansible_$1$2',
  );
  /** For each open `if` and `for`, whether it or one around it names an assumed variable. */
  const blocks: boolean[] = [];
  return tidy.split('\n').flatMap((text) => {
    let isAssumed = blocks.at(-1) ?? false;
    for (const [code] of text.matchAll(tag)) {
      const [, word] = /^\{%[-+]?(if|for|elif|endif|endfor)\b/.exec(code) ?? [];
      const closed = word === 'elif' || word?.startsWith('end') ? blocks.pop() : undefined;
      if (word !== undefined && !word.startsWith('end'))
        blocks.push((closed ?? blocks.at(-1) ?? false) || namesAssumed(code));
      isAssumed ||= namesAssumed(code);
    }
    return text.trim() === '' ? [] : { text, isAssumed };
  });
}
