/**
 * Formats a diff for a terminal: what is compared, a summary, and the sections. Control characters in the user's text
 * are escaped.
 */
import { escapeControls } from '../../../base/text/terminal.js';
import type { Review, SideName } from '../review.js';
import { listClosingLines, listSentences } from './doubt-lines.js';
import { sectionsOf, type ChangeLine, type DiffSection } from './lines.js';
import { summaryOf } from './summary.js';

/** Colors a line by its sign, or a heading. */
export type DiffPaint = (style: ChangeLine['sign'] | 'title', text: string) => string;

/** The head is about `review`, and the rest about `body`, which may lack the entries that are printed elsewhere. */
export function renderDiffText(
  review: Review,
  paint: DiffPaint,
  isUnfolded = false,
  body = review,
): string {
  const { old, new: current } = review.names;
  const sections = sectionsOf(body, isUnfolded);
  const head = [
    paint('-', `--- ${sideText(old)}`),
    paint('+', `+++ ${sideText(current)}`),
    summaryOf(review, body === review ? sections : sectionsOf(review)),
    ...listSentences(review, 'opening', escapeControls),
  ];
  const closing = listClosingLines(body);
  if (sections.length === 0) return [...head, ...closing, ''].join('\n');
  const texts = sections.map((section) => sectionText(section, paint));
  const text = [...texts, ...(closing.length === 0 ? [] : [closing.join('\n')])].join('\n\n');
  return `${[...head, '', text].join('\n')}\n`;
}

export function sectionText({ title, blocks }: DiffSection, paint: DiffPaint): string {
  const lines = blocks.flat().map(({ sign, text }) => paint(sign, lineText(sign, text)));
  return [paint('title', title), ...lines].join('\n');
}

/** The line with its sign. */
export function lineText(sign: ChangeLine['sign'], text: string): string {
  return sign === '@' ? `@@ ${text}` : `${sign} ${text}`;
}

/** "HEAD~1 (3f2a9c1)  fleet/inventory.yaml". */
export function sideText(side: SideName): string {
  const { kind, name, commit, otherSources = 0, exists } = side;
  const others = otherSources > 0 ? `, merged with ${otherSources} more` : '';
  const path = side.path === '' ? 'no inventory' : side.path + others;
  const labels = {
    revision: `${name} (${commit?.slice(0, 10) ?? ''})  ${path}`,
    'working tree': `working tree  ${path}`,
    path,
  };
  const label = labels[kind];
  return escapeControls(exists || side.path === '' ? label : `${label} (does not exist)`);
}
