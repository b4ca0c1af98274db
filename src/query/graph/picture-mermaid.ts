/**
 * Writes a diagram as a Mermaid flowchart for Markdown pages. Names are escaped, so they never
 * become syntax or markup.
 */
import {
  nodeText,
  pictureText,
  type Picture,
  type PictureKind,
  numberNodes,
  type PictureNode,
} from './picture.js';
import { arrowStyles, nodeStyles, textColour } from './picture-style.js';
import { groupedBy } from '../../base/data/grouped-by.js';

/** With more edges than this, labels would obscure the diagram. */
const maxLabelledEdges = 40;

export function pictureMermaid({ nodes, arrows, remarks }: Picture): string {
  const idOf = numberNodes(nodes);
  const hasLabels = arrows.length <= maxLabelledEdges;
  const listIds = (members: readonly PictureNode[]): string =>
    members.map(({ id }) => idOf(id)).join(',');
  const centre = nodes.filter(({ isCentre }) => isCentre);
  const byKind = groupedBy(nodes, ({ kind }) => kind);
  const lines = [
    ...remarks.map((remark) => `%% ${remark}`),
    ...nodes.map((node) => {
      const { title, about, names } = nodeText(node);
      const [open, close] = nodeStyles[node.kind].brackets;
      const text = [
        `<b>${escaped(title)}</b>`,
        ...[about, names]
          .filter((line) => line !== '')
          .map((line) => `<small>${escaped(line)}</small>`),
      ].join('<br/>');
      return `${idOf(node.id)}${open}"${text}"${close}`;
    }),
    ...arrows.map(
      ({ from, to, kind }) =>
        `${idOf(from)} ${arrowStyles[kind].mermaid}${hasLabels ? arrowStyles[kind].words : ''} ${idOf(to)}`,
    ),
    ...Array.from(byKind.keys(), classLine),
    ...Array.from(byKind, ([kind, members]) => `class ${listIds(members)} ${kind}`),
    ...(centre.length === 0
      ? []
      : ['classDef centre stroke-width:4px', `class ${listIds(centre)} centre`]),
  ];
  return `${['flowchart LR', ...lines].join('\n    ')}\n`;
}

function classLine(kind: PictureKind): string {
  const { fill, line } = nodeStyles[kind];
  return `classDef ${kind} fill:${fill},stroke:${line},color:${textColour}`;
}

/** Replaces every character that could be syntax or markup with a Mermaid entity such as `#34;`. */
function escaped(text: string): string {
  return pictureText(text).replace(
    /["#&<>`\\{}[\]()|;:*_~$%]/g,
    (character) => `#${character.charCodeAt(0)};`,
  );
}
