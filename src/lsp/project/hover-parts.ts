/** The values, places and hosts in a hover, as Markdown. A value is hidden if the text of `diff` hides it. */
import { withoutUnsafeMarks } from '../../analysis/templates/evaluate-value.js';
import { maxOf } from '../../base/data/arrays.js';
import { counted } from '../../base/text/counted.js';
import { namesText } from '../../base/text/fold-ranges.js';
import { shorten } from '../../base/text/shorten.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { Node } from '../../formats/yaml/node.js';
import { displayNode } from '../../diff/publish/display.js';
import { hideSecrets } from '../language/hide-secrets.js';

const [maxValueLength, maxHostNames] = [100, 4];

/** Other people's text must not become a link or an image. */
export function code(text: string): string {
  const plain = escapeControls(shorten(text, 200).replaceAll('\n', ' '));
  const longest = maxOf([0, ...(plain.match(/`+/g) ?? []).map(({ length }) => length)]);
  const [fence, gap] = ['`'.repeat(longest + 1), longest > 0 ? ' ' : ''];
  return fence + gap + plain + gap + fence;
}

/** For a message, which has its own quotes. */
export function prose(text: string): string {
  const parts = escapeControls(shorten(text, 200).replaceAll('\n', ' ')).split('`');
  return parts
    .map((part, index) =>
      index % 2 === 1 && part !== '' ? code(part) : part.replace(/[[\]<>*\\]/g, '\\$&'),
    )
    .join('');
}

export function valueText(
  node: Node,
  keys: readonly string[],
  others: readonly (Node | undefined)[],
): string {
  return code(
    shorten(
      displayNode(hideSecrets(withoutUnsafeMarks(node), keys, others), keys).words,
      maxValueLength,
    ),
  );
}

export function countHosts(list: readonly { readonly host: string }[]): number {
  return new Set(list.map(({ host }) => host)).size;
}

export function hostsText(list: readonly { readonly host: string }[]): string {
  const names = [...new Set(list.map(({ host }) => host))];
  return `${counted(names.length, 'host')}: ${code(namesText(names, maxHostNames))}`;
}

/** At most `max` distinct lines, of which the last says how many are left out. */
export function limited(all: readonly string[], max: number): readonly string[] {
  const lines = [...new Set(all)];
  return lines.length > max
    ? [...lines.slice(0, max - 1), `${lines[max - 1] ?? ''} (and ${lines.length - max} more)`]
    : lines;
}

export function withBullets(head: string, lines: readonly string[]): string {
  return [head, ...lines].join('\n- ');
}
