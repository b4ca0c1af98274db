/**
 * Cuts a YAML file of Ansible into the pieces whose edits the review must account for. The *units* are its plays, role
 * entries, tasks and variables, and the *leaves* of a unit are its single values:
 *
 *     - hosts: web           # a play, with the leaf `hosts: web`
 *       vars: {port: 80}     # a variable, with the leaf `80`
 *       roles: [nginx]       # a role entry, with the leaf `role: nginx`
 *
 * This file shares nothing with the comparison of tasks, because it is there to catch the edits which that overlooks. A
 * leaf is marked as `plumbing` if it only decides which tasks run or which files are loaded, and `label` if it only
 * describes. A key that no list here names counts as a real value, so forgetting one never hides an edit.
 */
import { pushAll } from '../../base/data/arrays.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import {
  flatten,
  listItems,
  readKeyword,
  readVariables,
  shortName,
  taskKeywords,
} from './leaves.js';
import type { Leaf, Unit } from './model.js';
import { readTasks } from './read-tasks.js';
import type { PathKind } from '../../ansible/files/path-kind.js';
import { textOf } from './spelling.js';

const taskSections = new Set(['pre_tasks', 'tasks', 'post_tasks', 'handlers']);

/** The units in the order of the file. Undefined if it has none of Ansible's shapes, and so counts by its bytes. */
export function readUnits(
  { kind, inner: innerPath }: PathKind,
  root: Node,
): readonly Unit[] | undefined {
  if (root.kind === 'null') return [];
  // A map is the `meta/main.yml` or `meta/argument_specs.yml` of a role, or else a file of variables.
  if (root.kind === 'map')
    return kind === 'meta' && /^(?:main|argument_specs)\.\w+$/.test(innerPath)
      ? root.entries.flatMap(readMetadata)
      : readVariables(root.entries);
  if (root.kind !== 'list') return undefined;
  const maps = root.items.filter((item) => item.kind === 'map');
  if (maps.length < root.items.length) return undefined;
  return maps.flatMap((map) => (isPlay(map) ? readPlay(map) : readTasks(map, kind === 'handlers')));
}

function isPlay({ entries }: MapNode): boolean {
  return entries.some(({ key }) => key === 'hosts' || shortName(key) === 'import_playbook');
}

function readPlay(play: MapNode): readonly Unit[] {
  const leaves: Leaf[] = [];
  const innerUnits: Unit[] = [];
  let kind: Unit['kind'] = 'play';
  for (const entry of play.entries) {
    const { key, value } = entry;
    if (taskSections.has(key))
      pushAll(
        innerUnits,
        listItems(value).flatMap((task) => readTasks(task, key === 'handlers')),
      );
    else if (key === 'roles') pushAll(innerUnits, listItems(value).flatMap(readRoleEntry));
    else if (key === 'vars' && value.kind === 'map')
      pushAll(innerUnits, readVariables(value.entries));
    else if (key === 'vars_files') pushAll(leaves, flatten('play', [key], value, 'plumbing'));
    else if (shortName(key) === 'import_playbook') {
      kind = 'import';
      pushAll(leaves, flatten('play', ['import_playbook'], value, 'plumbing'));
    } else pushAll(leaves, readKeyword('play', entry));
  }
  const name = textOf(nodeAt(play, 'name')) || textOf(nodeAt(play, 'hosts'));
  return [{ kind, name, span: play, leaves }, ...innerUnits.map((unit) => ({ ...unit, play }))];
}

/** An item of `roles` or `dependencies`. Its keys that are no keywords are parameters. */
function readRoleEntry(node: Node): readonly Unit[] {
  const roleName =
    node.kind === 'map' ? (nodeAt(node, 'role') ?? nodeAt(node, 'name') ?? node) : node;
  const leaves =
    roleName.kind === 'map' ? [] : [...flatten('role entry', ['role'], roleName, 'plumbing')];
  const variables: Entry[] = [];
  for (const entry of entriesOf(node)) {
    const { key, value } = entry;
    if (value === roleName) continue;
    if (key === 'vars' && value.kind === 'map') pushAll(variables, value.entries);
    else if (taskKeywords.has(key)) pushAll(leaves, readKeyword('role entry', entry));
    else variables.push(entry);
  }
  return [
    { kind: 'role entry', name: textOf(roleName), span: node, leaves },
    ...readVariables(variables),
  ];
}

/** The keys of `argument_specs` that only `ansible-doc` reads. */
const documentation = new Set(['description', 'short_description', 'author', 'version_added']);

function readMetadata(entry: Entry): readonly Unit[] {
  const { key, value } = entry;
  if (key === 'dependencies') return listItems(value).flatMap(readRoleEntry);
  // The last key that is no index decides, since a `description` may be a list of lines.
  const isLabel = ({ keys }: Leaf): boolean =>
    key === 'galaxy_info' ||
    (key === 'argument_specs' &&
      documentation.has(keys.findLast((part) => !/^\d+$/.test(part)) ?? ''));
  const leaves = flatten('metadata', [key], value, 'value').map((leaf): Leaf =>
    isLabel(leaf) ? { ...leaf, role: 'label' } : leaf,
  );
  return [{ kind: 'metadata', name: key, span: entry, leaves }];
}
