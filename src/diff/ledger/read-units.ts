/**
 * Cuts a YAML file of Ansible into *units*: its plays, role entries, tasks and variables. Each has *leaves*, which are its single
 * values. It reads the text itself, and shares nothing with the comparison of tasks, whose blind spots it is there to catch.
 * Each list of keys names what is allowed, so a forgotten key never gives an all-clear.
 *
 * `flatten(scope, keys, value, role)` makes the leaves of a value. The role `plumbing` is for one that only decides which
 * tasks run or which files are loaded, and `label` for one that only describes.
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

const sections = new Set(['pre_tasks', 'tasks', 'post_tasks', 'handlers']);

/** The units in the order of the file. Undefined if it has none of Ansible's shapes, and so counts by its bytes. */
export function readUnits({ kind, inner }: PathKind, root: Node): readonly Unit[] | undefined {
  if (root.kind === 'null') return [];
  if (root.kind === 'map')
    return kind === 'meta' && /^(?:main|argument_specs)\.\w+$/.test(inner)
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
  const inner: Unit[] = [];
  let kind: Unit['kind'] = 'play';
  for (const entry of play.entries) {
    const { key, value } = entry;
    if (sections.has(key))
      pushAll(
        inner,
        listItems(value).flatMap((task) => readTasks(task, key === 'handlers')),
      );
    else if (key === 'roles') pushAll(inner, listItems(value).flatMap(readRoleEntry));
    else if (key === 'vars' && value.kind === 'map') pushAll(inner, readVariables(value.entries));
    else if (key === 'vars_files') pushAll(leaves, flatten('play', [key], value, 'plumbing'));
    else if (shortName(key) === 'import_playbook') {
      kind = 'import';
      pushAll(leaves, flatten('play', ['import_playbook'], value, 'plumbing'));
    } else pushAll(leaves, readKeyword('play', entry));
  }
  const name = textOf(nodeAt(play, 'name')) || textOf(nodeAt(play, 'hosts'));
  return [{ kind, name, span: play, leaves }, ...inner.map((unit) => ({ ...unit, play }))];
}

/** An item of `roles` or `dependencies`. Its keys that are no keywords are parameters. */
function readRoleEntry(node: Node): readonly Unit[] {
  const role = node.kind === 'map' ? (nodeAt(node, 'role') ?? nodeAt(node, 'name') ?? node) : node;
  const leaves = role.kind === 'map' ? [] : [...flatten('role entry', ['role'], role, 'plumbing')];
  const variables: Entry[] = [];
  for (const entry of entriesOf(node)) {
    const { key, value } = entry;
    if (value === role) continue;
    if (key === 'vars' && value.kind === 'map') pushAll(variables, value.entries);
    else if (taskKeywords.has(key)) pushAll(leaves, readKeyword('role entry', entry));
    else variables.push(entry);
  }
  return [
    { kind: 'role entry', name: textOf(role), span: node, leaves },
    ...readVariables(variables),
  ];
}

/** The keys of `argument_specs` that only `ansible-doc` reads. */
const documentation = new Set(['description', 'short_description', 'author', 'version_added']);

function readMetadata(entry: Entry): readonly Unit[] {
  const { key, value } = entry;
  if (key === 'dependencies') return listItems(value).flatMap(readRoleEntry);
  const isLabel = ({ keys }: Leaf): boolean =>
    key === 'galaxy_info' ||
    (key === 'argument_specs' &&
      documentation.has(keys.findLast((part) => !/^\d+$/.test(part)) ?? ''));
  const leaves = flatten('metadata', [key], value, 'value').map((leaf): Leaf =>
    isLabel(leaf) ? { ...leaf, role: 'label' } : leaf,
  );
  return [{ kind: 'metadata', name: key, span: entry, leaves }];
}
