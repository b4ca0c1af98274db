/** Writes a diagram in Graphviz's DOT language, with hosts on the left and services and upstreams on the right. */
import { maxOf } from '../../base/data/arrays.js';
import { textWidth } from '../../base/text/columns.js';
import {
  nodeText,
  pictureText,
  type ArrowKind,
  type Picture,
  type PictureNode,
  xmlText,
  numberNodes,
} from './picture.js';
import {
  absentColour,
  arrowStyles,
  lineColour,
  nodeStyles,
  quietColour,
  textColour,
} from './picture-style.js';

const font = 'Helvetica,Arial,Liberation Sans,DejaVu Sans,sans-serif';

/** Node IDs in the text are `n1`, `n2` …, in order. */
export function pictureDot(picture: Picture): string {
  const { nodes, arrows, remarks } = picture;
  const idOf = numberNodes(nodes);
  const legend = [legendText(picture), ...remarks].filter((line) => line !== '');
  const lines = [
    'digraph inventory {',
    `  graph [rankdir=LR, bgcolor=transparent, nodesep=0.2, ranksep=0.9, fontname="${font}", fontsize=9, fontcolor="${lineColour}"${legend.length === 0 ? '' : `, labelloc=b, label=${quoted(legend)}`}]`,
    `  node [style=filled, fontname="${font}", fontsize=12, fontcolor="${textColour}", margin="0.14,0.07", penwidth=1.2]`,
    `  edge [color="${lineColour}", arrowsize=0.7, penwidth=1.1]`,
    ...nodes.map((node) => `  ${idOf(node.id)} [${nodeAttributes(node)}]`),
    ...arrows.map(
      ({ from, to, kind }) => `  ${idOf(from)} -> ${idOf(to)} [${arrowAttributes(kind)}]`,
    ),
    ...invisibleEdges(picture).map(([from, to]) => `  ${idOf(from)} -> ${idOf(to)} [style=invis]`),
    '}',
  ];
  return `${lines.join('\n')}\n`;
}

function nodeAttributes(node: PictureNode): string {
  const { title, about, names } = nodeText(node);
  const { fill, line, shape } = nodeStyles[node.kind];
  const small = (text: string): string =>
    `<BR/><FONT POINT-SIZE="9" COLOR="${quietColour}">${markup(text)}</FONT>`;
  const rows = [about, ...wrapped(names)].filter((row) => row !== '');
  const label = `<<B>${markup(title)}</B>${rows.map(small).join('')}>`;
  const width =
    maxOf(
      rows.map((row) => textWidth(row) * 0.078),
      textWidth(title) * 0.118,
    ) + 0.28;
  const round = node.kind === 'tag' ? ', style="filled,rounded"' : '';
  const thick = node.isCentre === true ? ', penwidth=3' : '';
  return `label=${label}, shape=${shape}${round}${thick}, width=${width.toFixed(2)}, fillcolor="${fill}", color="${line}", tooltip=${quoted([title, ...rows])}`;
}

function arrowAttributes(kind: ArrowKind): string {
  const { style, head } = arrowStyles[kind];
  return `style=${style}, arrowhead=${head}${strongArrows[kind] ?? ''}`;
}

const strongArrows: Readonly<Partial<Record<ArrowKind, string>>> = {
  gives: `, color="${nodeStyles.service.line}", penwidth=1.6`,
  removes: `, color="${absentColour}", penwidth=1.4, arrowsize=1`,
};

/**
 * Returns invisible edges that enforce the layout where no visible edge does. From left to right,
 * the order is hosts, tags, then services and upstreams.
 */
function invisibleEdges({ nodes, arrows }: Picture): readonly (readonly [string, string])[] {
  const reached = new Set(arrows.map((arrow) => arrow.to));
  const firstOf = (kind: PictureNode['kind']): string | undefined =>
    nodes.find((node) => node.kind === kind)?.id;
  const [host, tag] = [firstOf('hosts'), firstOf('tag')];
  const left: Readonly<Partial<Record<PictureNode['kind'], string | undefined>>> = {
    tag: host,
    group: host,
    service: tag,
    upstream: tag,
  };
  return nodes.flatMap((node) => {
    const before = left[node.kind];
    return before === undefined || reached.has(node.id) ? [] : [[before, node.id] as const];
  });
}

/** A legend for the kinds of edges in the diagram. */
function legendText({ nodes, arrows }: Picture): string {
  const present = new Set<string>(arrows.map(({ kind }) => kind));
  const names: Readonly<Record<ArrowKind, string>> = {
    has: nodes.some(({ id, kind }) => kind === 'group' && id.startsWith('tag:'))
      ? 'grey: is in the group'
      : 'grey: has the tag',
    includes: 'dashed: includes',
    gives: 'green: assigns the service',
    removes: 'red, with a bar: makes it absent',
    uses: 'dotted: uses a value of',
  };
  return Object.entries(names)
    .flatMap(([kind, text]) => (present.has(kind) ? text : []))
    .join('   ·   ');
}

/** Splits names into lines of similar length. */
function wrapped(names: string): readonly string[] {
  const lines: string[] = [];
  for (const word of names.split(' ')) {
    const last = lines.at(-1);
    if (last === undefined || textWidth(last) + textWidth(word) > 34) lines.push(word);
    else lines[lines.length - 1] = `${last} ${word}`;
  }
  return lines;
}

/** A DOT string with several lines. */
function quoted(lines: readonly string[]): string {
  return `"${lines.map((line) => pictureText(line).replace(/[\\"]/g, '\\$&')).join('\\n')}"`;
}

/**
 * Escapes text for an HTML-like label, in which Graphviz also interprets sequences such as `\N`.
 */
function markup(text: string): string {
  return xmlText(text).replaceAll('\\', '\\\\');
}
