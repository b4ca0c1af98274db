/**
 * The variables that a file defines. These facts depend only on its text, and are computed once. What
 * a plain map of variables is for depends on where it lies and on what loads it.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import { scanIni } from '../../formats/inventory-text/scan-ini.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { walkNodes } from '../../formats/yaml/walk.js';
import type { PlayVarsKind, VarsKind } from '../../inventory/resolve/layer.js';
import { itemsOf, mapsOf, textOf } from './fields.js';
import { fitsPattern, hasFixedText, isTemplated, toPattern } from '../jinja/name-pattern.js';
import { listParameters, nameOfRoleEntry } from './roles.js';
import { listAssigned, listRegistered, readTasks, taskSections, type Task } from './tasks.js';

export interface Definition {
  readonly name: string;
  /** `file` is a map of variables that nothing is known to load, and `inventory` any file with hosts. */
  readonly kind: VarsKind | PlayVarsKind | 'inventory' | 'file';
  /** The group, host or role that it belongs to. */
  readonly owner?: string | undefined;
  /** The value if it is written down, and otherwise the name. */
  readonly span: Span;
  /** The key, if it is that of a map of variables. */
  readonly key?: Span;
  /** Undefined if it is not written down, or if it is in an inventory, which decides what is secret. */
  readonly value?: Node | undefined;
  /** True if a template decides whether this sets the name. */
  readonly isComputed?: boolean;
  /** True for a name of `register` with a map, which need not get the whole result. */
  readonly isPart?: boolean;
}

/** Gives the definitions of a name, in the order of the text. Without a name, all whose name is written down. */
export type Definitions = (name?: string) => readonly Definition[];

type Add = (name: string, definition: Omit<Definition, 'name'>) => void;

/** For a playbook, a file of tasks, or a map of variables. */
export const definitionsIn = oncePerObject((root: Node): Definitions =>
  collect((add) => {
    if (root.kind === 'map') addEntries(add, root.entries, 'file');
    if (root.kind !== 'list') return;
    const plays = mapsOf(root).filter((item) => isImport(item) || nodeAt(item, 'hosts'));
    for (const play of plays) addPlay(add, play);
    if (plays.length === 0) addTasks(add, readTasks(root));
  }),
);

/** For the `meta/main.yml` of a role. */
export const definitionsInMeta = oncePerObject((root: Node): Definitions =>
  collect((add) => {
    addRoleEntries(add, nodeAt(root, 'dependencies'));
  }),
);

/** For an inventory in YAML or JSON, typed or not. */
export const definitionsInInventory = oncePerObject((root: Node): Definitions =>
  collect((add) => {
    const roleOf = new Map<Entry | undefined, string | undefined>();
    walkNodes(root, (node, entry) => {
      for (const item of entry?.key === 'roles' ? mapsOf(node) : [])
        roleOf.set(findEntry(item, 'vars'), textOf(nodeAt(item, 'role')));
      const owner = entry && roleOf.get(entry);
      const kind = owner === undefined ? 'inventory' : 'role_entry_vars';
      const hosts = entry?.key === 'hosts' ? entriesOf(node).map(({ value }) => value) : [];
      for (const map of entry?.key === 'vars' || entry?.key === 'compose' ? [node] : hosts)
        for (const { key, value } of entriesOf(map))
          add(key.replaceAll('-', '_'), { kind, owner, span: value });
    });
  }),
);

export const definitionsInIni = oncePerObject((source: Source): Definitions =>
  collect((add) => {
    for (const { key = '', children: lines } of scanIni(source).root.children) {
      const items = key.endsWith(':vars') ? lines : lines.flatMap(({ children }) => children);
      for (const span of items) add(span.key ?? '', { kind: 'inventory', span });
    }
  }),
);

function collect(read: (add: Add) => void): Definitions {
  const byName = new Map<string, Definition[]>();
  const computed: (readonly [readonly string[], Omit<Definition, 'name'>])[] = [];
  read((name, definition) => {
    if (!isTemplated(name)) memo(byName, name, () => []).push({ ...definition, name });
    else if (definition.kind === 'set_fact' && hasFixedText(toPattern(name)))
      computed.push([toPattern(name), { ...definition, value: undefined, isComputed: true }]);
  });
  return (name) =>
    (name === undefined
      ? [...byName.values()].flat()
      : [
          ...(byName.get(name) ?? []),
          ...computed.flatMap(([pattern, definition]) =>
            fitsPattern(pattern, name) ? { ...definition, name } : [],
          ),
        ]
    ).sort((a, b) => a.span.start - b.span.start);
}

function addEntries(
  add: Add,
  entries: readonly Entry[],
  kind: Definition['kind'],
  owner?: string,
): void {
  for (const entry of entries)
    add(entry.key, { kind, owner, key: entry, span: entry.value, value: entry.value });
}

function addName(add: Add, node: Node | undefined, kind: Definition['kind']): void {
  const name = textOf(node);
  if (node !== undefined && name !== undefined) add(name, { kind, span: node });
}

function isImport({ entries }: MapNode): boolean {
  return entries.some(({ key }) => key.endsWith('import_playbook'));
}

function varsOf(node: Node): readonly Entry[] {
  return mapsOf(nodeAt(node, 'vars')).flatMap(({ entries }) => entries);
}

function addPlay(add: Add, play: MapNode): void {
  addEntries(add, varsOf(play), isImport(play) ? 'import_vars' : 'play_vars');
  for (const prompt of mapsOf(nodeAt(play, 'vars_prompt')))
    addName(add, nodeAt(prompt, 'name'), 'vars_prompt');
  addRoleEntries(add, nodeAt(play, 'roles'));
  for (const key of taskSections) {
    const list = nodeAt(play, key);
    if (list !== undefined) addTasks(add, readTasks(list));
  }
}

function addRoleEntries(add: Add, list: Node | undefined): void {
  for (const node of itemsOf(list)) {
    addEntries(add, listParameters(node), 'role_params', nameOfRoleEntry(node));
    addEntries(add, varsOf(node), 'role_entry_vars', nameOfRoleEntry(node));
  }
}

function addTasks(add: Add, tasks: readonly Task[]): void {
  const seen = new Set<MapNode>();
  for (const task of tasks) {
    const { node, action, args } = task;
    const role = action.endsWith('_role') ? textOf(nodeAt(args, 'name')) : undefined;
    for (const map of [...task.vars, ...mapsOf(nodeAt(args, 'apply', 'vars'))]) {
      if (seen.has(map)) continue;
      seen.add(map);
      if (role === undefined || map !== nodeAt(node, 'vars'))
        addEntries(add, map.entries, 'task vars');
      else addEntries(add, map.entries, 'role_entry_vars', role);
    }
    for (const { name, span, expression } of listRegistered(node))
      add(name, { kind: 'register', span, ...(expression && { isPart: true }) });
    for (const key of ['loop_var', 'index_var'])
      addName(add, nodeAt(node, 'loop_control', key), 'loop_var');
    if (action === 'include_vars') addName(add, nodeAt(args, 'name'), action);
    if (action === 'set_fact' || action === 'add_host') addEntries(add, listAssigned(task), action);
  }
}

/** Only a text that matches can define a variable without having its name. */
export function computesDefinitions(text: string): boolean {
  return text.includes('set_fact') && /[}%]\}\w*["']? *[:=]/.test(text);
}
