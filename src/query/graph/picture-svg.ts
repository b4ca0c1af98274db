/**
 * Prepares Graphviz's SVG for web pages: adds a role and titles that describe the nodes, and
 * removes generator comments.
 */
import { maxOf, minOf } from '../../base/data/arrays.js';
import { counted, nodeText, type Picture, xmlText } from './picture.js';

/** `svg` must have been rendered from the output of `pictureDot` for the same diagram. */
export function polishSvg(svg: string, { nodes }: Picture, name: string): string {
  const titles = new Map(
    nodes.map((node, index) => [
      `n${index + 1}`,
      Object.values(nodeText(node))
        .filter((part) => part !== '')
        .join(' – '),
    ]),
  );
  const title = `${name}: ${counted(nodes.length, 'node')}`;
  const start = svg.indexOf('<svg');
  return centred(svg)
    .slice(Math.max(start, 0))
    .replace(/<!--[^]*?-->\n?/g, '')
    .replace(/^<svg /, '<svg role="img" ')
    .replace(
      /(<g id="graph0"[^>]*>\n)(?:<title>[^<]*<\/title>\n)?/,
      (_, open: string) => `${open}<title>${xmlText(title)}</title>\n`,
    )
    .replace(/<g id="a_(?:node|edge)\d+"><a xlink:title="[^"]*">\n([^]*?)<\/a>\n<\/g>\n/g, '$1')
    .replace(
      /<title>(n\d+)<\/title>/g,
      (_, id: string) => `<title>${xmlText(titles.get(id) ?? id)}</title>`,
    )
    .replace(
      /<title>(n\d+)&#45;&gt;(n\d+)<\/title>/g,
      (_, from: string, to: string) =>
        `<title>${xmlText(`${shortTitle(titles.get(from))} → ${shortTitle(titles.get(to))}`)}</title>`,
    );
}

/** Centres the labels of each node, so that they fit with any font. */
function centred(svg: string): string {
  return svg.replace(/<g id="node\d+" class="node">[^]*?<\/g>/g, (node) => {
    const [, points = ''] = / (?:points|d)="([^"]*)"/.exec(node) ?? [];
    const xValues = [...points.matchAll(/(-?[\d.]+),-?[\d.]+/g)].map((match) => Number(match[1]));
    const middle = ((minOf(xValues) + maxOf(xValues)) / 2).toFixed(2);
    return xValues.length === 0
      ? node
      : node.replace(/text-anchor="start" x="[^"]*"/g, `text-anchor="middle" x="${middle}"`);
  });
}

function shortTitle(title: string | undefined): string {
  return (title ?? '').split(' – ', 1)[0] ?? '';
}
