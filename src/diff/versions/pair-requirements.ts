/**
 * Compares the old and the new version of one file such as `requirements.yml`, and tells the changed versions from all
 * other edits. Entries are paired by their type and name. This entry is *bumped*:
 *
 *     old:  - { name: geerlingguy.nginx, version: 3.1.0 }
 *     new:  - { name: geerlingguy.nginx, version: 3.2.0 }
 */
import { stringsIn } from '../../analysis/playbooks/fields.js';
import {
  readRequirements,
  requirementKeys,
  type Requirement,
} from '../../analysis/playbooks/requirement-entries.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Node } from '../../formats/yaml/node.js';
import { mapParts } from '../../formats/yaml/walk.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import { isSameInOrder } from '../inventory/key-order.js';
import { entriesOf } from '../../formats/yaml/look-up.js';
import { spanOf } from '../../base/source/source.js';

interface PairedRequirements {
  /** The entries that both sides have, with another version or source. */
  readonly bumped: readonly Both<Requirement>[];
  /** The names of the entries that only one side has. */
  readonly lone: Both<readonly string[]>;
  /** True if anything else differs, such as a new entry. */
  readonly hasOtherEdits: boolean;
}

export function pairRequirements(roots: Both<Node>): PairedRequirements {
  // Only entries with a plain name, such as `geerlingguy.nginx`, are paired.
  const byName = mapBoth(roots, (root) =>
    groupedBy(
      readRequirements(root).filter(({ name }) => /^[\w.-]{1,200}$/.test(name)),
      ({ type, name }) => `${type} ${name}`,
    ),
  );
  const bumped = [...byName.new].flatMap(([key, entries]) =>
    entries.flatMap((current, index) => {
      const old = byName.old.get(key)?.[index];
      const isSame = old?.version === current.version && old?.source === current.source;
      return old === undefined || isSame ? [] : { old, new: current };
    }),
  );
  const withoutBumps = mapBoth(roots, (root, side) =>
    omitVersions(root, new Set(bumped.map((pair) => pair[side].node))),
  );
  const hasOtherLogin = bumped.some((pair) => listLogins(pair.old) !== listLogins(pair.new));
  const lone = mapBoth(byName, (entries, side) =>
    [...entries].flatMap(([key, [{ name }]]) => (byName[otherOf(side)].has(key) ? [] : name)),
  );
  return {
    bumped,
    lone,
    hasOtherEdits: hasOtherLogin || !isSameInOrder(withoutBumps.old, withoutBumps.new),
  };
}

/** The credentials in the URLs of an entry, such as `https://user:token@`. Its `source` does not include them. */
function listLogins({ node }: Requirement): string {
  return stringsIn([node])
    .map((text) => text.slice(0, text.lastIndexOf('@') + 1))
    .join('');
}

/** The file without the names, sources and versions of the `bumped` entries. */
function omitVersions(root: Node, bumped: ReadonlySet<Node>): Node {
  const fromEntry = (node: Node): Node => {
    if (!bumped.has(node)) return node;
    return {
      ...spanOf(node),
      kind: 'map',
      entries: entriesOf(node).filter(({ key }) => !requirementKeys.has(key)),
    };
  };
  const fromList = (list: Node): Node => mapParts(list, fromEntry);
  // The file is a map with the lists `roles` and `collections`, or just a list of roles.
  return root.kind === 'map' ? mapParts(root, fromList) : fromList(root);
}
