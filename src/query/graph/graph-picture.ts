/**
 * The diagram that `graph` prints: of the whole inventory, or of one part and its surroundings.
 * Loads late: only `graph` with a format needs it.
 */
import { around, findFocus, nodesOf, type Focus } from './picture-focus.js';
import { buildPicture, type PictureSource } from './picture-build.js';
import { pictureDot } from './picture-dot.js';
import { foldPicture } from './picture-fold.js';
import { pictureMermaid } from './picture-mermaid.js';
import { polishSvg } from './picture-svg.js';
import type { Picture } from './picture.js';

export type { Focus, Picture };

type DiagramSource = Omit<PictureSource, 'groups' | 'alone'>;

/** A diagram, simplified as far as necessary. */
export function drawPicture(source: DiagramSource, focus: readonly Focus[]): Picture {
  const picture = focusedPicture(source, focus);
  const centre = picture.nodes.filter(({ isCentre }) => isCentre === true);
  return foldPicture(picture, new Set(centre.map(({ id }) => id)));
}

/** Prints the diagram as JSON, `{nodes, edges}`, without simplifying it. */
export function pictureJson(source: DiagramSource, focus: readonly Focus[]): string {
  const picture = focusedPicture(source, focus);
  const nodes = picture.nodes.map(({ id, kind, names, hosts, order }) => ({
    id,
    kind,
    names,
    hosts,
    order,
  }));
  return `${JSON.stringify({ nodes, edges: picture.arrows }, undefined, 2)}\n`;
}

function focusedPicture(source: DiagramSource, focus: readonly Focus[]): Picture {
  const named = (kind: Focus['kind']): readonly string[] =>
    focus.filter((target) => target.kind === kind).map(({ name }) => name);
  const groups = named('group').filter((name) => name !== 'all');
  const fullPicture = buildPicture({ ...source, groups, alone: new Set(named('host')) });
  if (focus.length === 0 || named('group').includes('all')) return fullPicture;
  const centre = nodesOf(focus, fullPicture);
  const surroundings = around(fullPicture, centre);
  return {
    ...surroundings,
    nodes: surroundings.nodes.map((node) =>
      centre.has(node.id) ? { ...node, isCentre: true } : node,
    ),
  };
}

export { findFocus, pictureDot as writeDot, pictureMermaid as writeMermaid, polishSvg as writeSvg };
