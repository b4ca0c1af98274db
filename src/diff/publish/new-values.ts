/** What the review prints as the value of a new variable may be shown in the files and tasks that read it. */
import { memo } from '../../base/data/memo.js';
import { textsIn } from '../../base/secrecy/redact-text.js';
import type { Input } from '../../formats/jinja/template-files.js';
import { maxValueLength } from '../model/change-line.js';
import type { Change } from '../model/model.js';
import { displayChange } from './display.js';

/** Returns a function that says whether an input is a string in a new variable, and is printed with that in full. */
export function createNewValueTest(changes: readonly Change[]): (input: Input) => boolean {
  const textsByVariable = new Map<string, Set<string>>();
  for (const change of changes) {
    if (change.subject !== 'variable' || change.old?.value !== undefined) continue;
    const value = displayChange(change).new?.value;
    if (value?.nodes === undefined) continue;
    const printed = value.words.slice(0, maxValueLength);
    const texts = memo(textsByVariable, change.keys[0] ?? '', () => new Set());
    for (const text of textsIn(value.nodes.shown))
      if (printed.includes(JSON.stringify(text))) texts.add(text);
  }
  return ({ name, text }) => name.split(/\W+/).some((word) => textsByVariable.get(word)?.has(text));
}
