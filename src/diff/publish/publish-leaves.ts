/**
 * Words the change of one *leaf*, which is a scalar in an argument of a task, without the secrets that `hiding` names.
 * The two leaves are compared like small files, and the layout depends on how many lines differ:
 *
 *     state  present → latest      one short line is replaced
 *     content                      more lines follow below the label
 *     -   listen 80
 *     +   listen 443
 *     +   ssl on
 *
 * A leaf is a list of *segments*: plain text, the value of a `{{ … }}`, or a hole whose value only a run knows.
 * `nameOf` gives the text of a leaf, with the code in place of each hole and secret.
 */
import type { Segment } from '../../formats/jinja/template-files.js';
import { typedValue } from '../../query/tasks/show-arguments.js';
import { mapBoth, type Both } from '../model/both.js';
import {
  arrowLine,
  line,
  remarkLine,
  maxValueLength,
  type ChangeLine,
} from '../model/change-line.js';
import { nameOf } from '../../analysis/host-files/contents.js';
import type { HidingRules } from './hiding-rules.js';
import { publishLines } from './publish-lines.js';
import { openTemplates } from './looked-up-templates.js';
import { typeOfLeaf } from '../files/call-parts.js';
import { onOneLine } from '../../base/text/shorten.js';

/** A longer pair of values takes a line for each. */
const maxPairLength = 90;

/** The lines for two leaves that differ. */
export function publishLeaves(
  label: string,
  leaves: Both<readonly Segment[]>,
  hiding: HidingRules,
): readonly ChangeLine[] {
  const { shown, remarks } = openTemplates(mapBoth(leaves, asYaml), hiding);
  const lines = layOutChangedLines(label, leaves, shown, hiding);
  return lines.length === 0 ? [] : [...lines, ...remarks.map(remarkLine)];
}

/**
 * Lays out the changed lines of a leaf: beside its label if they are few and short, and else below it. `shown` are the
 * `leaves` in which each result of `lookup('template', …)` is replaced with the lines of that template. `hiddenRemark`
 * is empty, or says something like "db_password changed (not shown)".
 */
function layOutChangedLines(
  label: string,
  leaves: Both<readonly Segment[]>,
  shown: Both<readonly Segment[]>,
  hiding: HidingRules,
): readonly ChangeLine[] {
  const { lines, hiddenRemark } = publishLines(shown, hiding, maxValueLength);
  const types = mapBoth(leaves, typeOfLeaf);

  // The cases go by the number of changed lines: none, one, two, and more.
  const [first, second, third] = lines;
  if (first === undefined) {
    // No line differs. What remains is another type, as with `80` and `"80"`, or the newline at the end.
    if (types.old !== types.new) return [line(' ', [label, `${types.old} → ${types.new}`])];
    return nameOf(shown.old) === nameOf(shown.new)
      ? []
      : [line(' ', [label, 'its last newline changes'])];
  }
  if (hiddenRemark === '' && changesOnlyLineEnds(lines))
    return [line(' ', [label, 'only spaces at the ends of lines change'])];
  if (second === undefined)
    return [line(first.sign === '~' ? ' ' : first.sign, [label, first.text, hiddenRemark])];
  const isReplacement = third === undefined && first.sign === '-' && second.sign === '+';
  if (isReplacement && first.text.length + second.text.length <= maxPairLength)
    return [arrowLine(label, onOneLine(first.text), onOneLine(second.text))];
  if (third === undefined && hiddenRemark === '')
    return lines.map(({ sign, text }) => line(sign, [label, text]));
  return [
    line(' ', [label, hiddenRemark]),
    ...lines.map(({ sign, text }) => ({ sign, text: `  ${text}` })),
  ];
}

/** Whether only trailing spaces differ, which a reader could not see in the lines. */
function changesOnlyLineEnds(lines: readonly ChangeLine[]): boolean {
  // The old text is all lines but those with `+`, and the new text all but those with `-`.
  const textWithout = (droppedSign: ChangeLine['sign']): string =>
    lines.flatMap(({ sign, text }) => (sign === droppedSign ? [] : `${text}\n`)).join('');
  const old = textWithout('+');
  const current = textWithout('-');
  // The lookbehind lets a match start only at the first of several blanks, which keeps the search linear.
  const trim = (text: string): string => text.replaceAll(/(?<![ \t])[ \t]+\n/g, '\n');
  return old !== current && trim(old) === trim(current);
}

/** Spells a boolean or null as YAML does. Jinja would write `True`, and nothing for null. */
export function asYaml(segments: readonly Segment[]): readonly Segment[] {
  const value = typedValue(segments);
  return typeof value === 'boolean' || value === null
    ? [{ kind: 'text', text: String(value) }]
    : segments;
}
