/**
 * The style of diagrams: a shape and a colour for each kind of node, and a line for each kind of edge. Fills are light and text
 * is dark, so that nodes are readable on any background; the grey of lines is visible on both black and white. The hues are
 * from the Okabe-Ito palette, which is suitable for colour-blind readers, and no two kinds differ only by colour.
 */
import type { ArrowKind, PictureKind } from './picture.js';

interface NodeStyle {
  readonly fill: string;
  readonly line: string;
  /** For Graphviz. */
  readonly shape: string;
  /** The brackets around the text in Mermaid. */
  readonly brackets: readonly [string, string];
}

export const nodeStyles: Readonly<Record<PictureKind, NodeStyle>> = {
  hosts: { fill: '#e3effa', line: '#0072b2', shape: 'box', brackets: ['[', ']'] },
  group: { fill: '#ececec', line: '#5f6670', shape: 'folder', brackets: ['{{', '}}'] },
  tag: { fill: '#fdf0d0', line: '#b57a00', shape: 'box', brackets: ['([', '])'] },
  service: { fill: '#d9f2e7', line: '#00795a', shape: 'component', brackets: ['[[', ']]'] },
  upstream: { fill: '#f6e2ee', line: '#a8487f', shape: 'cylinder', brackets: ['[(', ')]'] },
  inventory: { fill: '#ececec', line: '#5f6670', shape: 'note', brackets: ['>', ']'] },
};

export const textColour = '#1c2128';
export const quietColour = '#4a525c';
export const lineColour = '#7a828c';
export const absentColour = '#d1495b';

interface ArrowStyle {
  /** For Graphviz. */
  readonly style: 'solid' | 'dashed' | 'dotted';
  readonly head: string;
  readonly mermaid: string;
  /** The label of the edge in Mermaid, which has no legend. */
  readonly words: string;
}

export const arrowStyles: Readonly<Record<ArrowKind, ArrowStyle>> = {
  has: { style: 'solid', head: 'normal', mermaid: '-->', words: '' },
  includes: { style: 'dashed', head: 'normal', mermaid: '-.->', words: '|includes|' },
  gives: { style: 'solid', head: 'normal', mermaid: '==>', words: '' },
  removes: { style: 'dashed', head: 'tee', mermaid: '--x', words: '|absent|' },
  uses: { style: 'dotted', head: 'open', mermaid: '--o', words: '|uses|' },
};
