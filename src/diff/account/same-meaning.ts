/** Decides whether an edit of a file leaves something that Ansible would notice. */
import { listParameters } from '../../analysis/playbooks/roles.js';
import { itemsOf, stringsIn } from '../../analysis/playbooks/fields.js';
import { isTemplated } from '../../analysis/playbooks/name-pattern.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { mapParts } from '../../formats/yaml/walk.js';
import { mapBoth, type Both } from '../both.js';
import { isSameInOrder } from '../inventory/key-order.js';
import type { PlaySide } from '../plays/play-side.js';
import type { ChangedFile } from '../plays/changed-files.js';

/** True if only comments and layout differ, and what `omit` removes. The order of keys counts. */
export function haveSameMeaning(
  sides: Both<PlaySide>,
  file: ChangedFile,
  omit: (root: Node) => Node = (root) => root,
): boolean {
  if (file.new.endsWith('.cfg')) {
    const texts = mapBoth(sides, ({ inventory }, key) => {
      const source = inventory.files.read(file[key]);
      return source.ok ? source.value.text.replaceAll(/^(?:[#;].*|[ \t\r]*)(?:\n|$)/gm, '') : key;
    });
    return texts.old === texts.new;
  }
  if (!/(?:\.(?:ya?ml|json)|[/\\]main)$/.test(file.new)) return false;
  const { old, new: current } = mapBoth(sides, (side, key) => {
    const { root } = side.plays().project.files.parseIf(file[key]);
    return root && omit(root);
  });
  return old !== undefined && current !== undefined && isSameInOrder(old, current);
}

/** A playbook without the `vars` of its plays and imports, and with `omitsHosts` without `hosts` that no template decides. */
export function omitPlayVars(root: Node, omitsHosts: boolean): Node {
  const isCompared = ({ key, value }: Entry): boolean =>
    key === 'vars' ||
    (key === 'hosts' && omitsHosts && !stringsIn(itemsOf(value)).some(isTemplated));
  return root.kind === 'list' ? mapParts(root, (play) => omitEntries(play, isCompared)) : root;
}

/** A playbook or a `meta/main.yml` without the values that it gives to roles. */
export function omitRoleParameters(root: Node): Node {
  const fromEntry = (entry: Node): Node => {
    const parameters = new Set(listParameters(entry));
    return omitEntries(entry, (own) => own.key === 'vars' || parameters.has(own));
  };
  const fromList = (holder: Node, key: string): Node =>
    holder.kind === 'map'
      ? mapParts(holder, (value, index) =>
          holder.entries[index]?.key === key ? mapParts(value, fromEntry) : value,
        )
      : holder;
  return root.kind === 'list'
    ? mapParts(root, (play) => fromList(play, 'roles'))
    : fromList(root, 'dependencies');
}

function omitEntries(node: Node, isOmitted: (entry: Entry) => boolean): Node {
  return node.kind === 'map'
    ? { ...node, entries: node.entries.filter((entry) => !isOmitted(entry)) }
    : node;
}
