/**
 * Writes a diagram as a Mermaid flowchart for Markdown pages. Names are escaped, so they never
 * become syntax or markup.
 */
import { nodeText, pictureText, type Picture, type PictureKind } from './picture.js';
import { arrowStyles, nodeStyles, textColour } from './picture-style.js';

/** With more edges than this, labels would obscure the diagram. */
const maxLabelledEdges = 40;

export function pictureMermaid({ nodes, arrows, remarks }: Picture): string {
  const ids = new Map(nodes.map((node, index) => [node.id, `n${index + 1}`]));
  const hasLabels = arrows.length <= maxLabelledEdges;
  const centre = nodes
    .filter((node) => node.isCentre === true)
    .map((node) => ids.get(node.id) ?? '');
  const kinds = [...new Set(nodes.map((node) => node.kind))];
  const lines = [
    'flowchart LR',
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
      return `${ids.get(node.id) ?? ''}${open}"${text}"${close}`;
    }),
    ...arrows.map(
      ({ from, to, kind }) =>
        `${ids.get(from) ?? ''} ${arrowStyles[kind].mermaid}${hasLabels ? arrowStyles[kind].words : ''} ${ids.get(to) ?? ''}`,
    ),
    ...kinds.map(classLine),
    ...kinds.map(
      (kind) =>
        `class ${nodes
          .filter((node) => node.kind === kind)
          .map((node) => ids.get(node.id) ?? '')
          .join(',')} ${kind}`,
    ),
    ...(centre.length === 0
      ? []
      : ['classDef centre stroke-width:4px', `class ${centre.join(',')} centre`]),
  ];
  return `${lines.map((line, index) => (index === 0 ? line : `    ${line}`)).join('\n')}\n`;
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
