/** Tells the tasks whose own text a change has edited from those that it only reaches. */
import { keyOfValue } from '../../../ansible/playbooks/nodes.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { once, oncePerObject } from '../../../base/data/memo.js';
import type { Node } from '../../../formats/yaml/node.js';
import { collectFromNodes } from '../../../formats/yaml/walk.js';
import { type Both, mapBoth, otherOf } from '../both.js';
import type { PlaySide } from '../plays/play-side.js';
import type { Edits } from './edits.js';
import type { CallComparer } from './pair-calls.js';

/** A task is edited if the edited files have its text more often on one side. */
export function createEditTest(sides: Both<PlaySide>, { files }: Edits): CallComparer['isEdited'] {
  const counts = mapBoth(sides, (side, key) =>
    once(() => {
      const roots = files.flatMap(({ paths, kind }) =>
        kind !== 'variables' && /\.ya?ml$/.test(paths[key])
          ? (side.plays().project.files.parseIf(paths[key]).root ?? [])
          : [],
      );
      return groupedBy(
        collectFromNodes(roots, (node, entry) =>
          node.kind === 'map' && entry === undefined ? node : undefined,
        ),
        keyOfValue,
      );
    }),
  );
  const tests = mapBoth(counts, (own, key) =>
    oncePerObject(
      (node: Node) =>
        (own().get(keyOfValue(node))?.length ?? 0) >
        (counts[otherOf(key)]().get(keyOfValue(node))?.length ?? 0),
    ),
  );
  const paths = mapBoth(sides, (_side, key) => new Set(files.map((file) => file.paths[key])));
  return ({ node }, key) =>
    paths[key].has(sides[key].inventory.files.system.realPath(node.source.path)) &&
    tests[key](node);
}
