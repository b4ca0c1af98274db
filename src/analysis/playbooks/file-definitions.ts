/**
 * Lists the variables that one file sets: through `vars`, `set_fact`, `register`, the parameters of roles, and so on.
 *
 *     - hosts: web
 *       vars: {port: 80}                          # `port`, of the kind `play_vars`
 *       tasks: [{command: id, register: probe}]   # `probe`, of the kind `register`
 *
 * The result depends only on the text of the file, and is computed once. So the keys of a plain map of variables get
 * the kind `file`. A caller that knows where the file lies, and what loads it, may replace that kind.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import { scanIni } from '../../formats/inventory-text/scan-ini.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { walkNodes } from '../../formats/yaml/walk.js';
import type { PlayVarsKind, VarsKind } from '../../inventory/resolve/layer.js';
import { entriesIn, itemsOf, mapsOf, stringAt, textOf } from './fields.js';
import { fitsPattern, hasFixedText, isTemplated, toPattern } from '../jinja/name-pattern.js';
import { listParameters, nameOfRoleEntry } from './roles.js';
import { listAssigned, listRegistered, readTasks, type Task, listSections } from './tasks.js';
import { addIfNew } from '../../base/data/arrays.js';

export interface Definition {
  readonly name: string;
  /** `file` is a map of variables that nothing is known to load, and `inventory` any file with hosts. */
  readonly kind: VarsKind | PlayVarsKind | 'inventory' | 'file';
  /** The group, host or role that it belongs to. */
  readonly owner?: string | undefined;
  /** The value if it is written down, and otherwise the name. */
  readonly span: Span;
  /** The place of the key, if the definition is an entry in a map of variables. */
  readonly key?: Span;
  /** Undefined if it is not written down, or if it is in an inventory, which decides what is secret. */
  readonly value?: Node | undefined;
  /** True if the name is a template that may give this name, as in `set_fact: {"{{ kind }}_port": 80}`. */
  readonly isComputed?: boolean;
  /** True if `register` is a map from names to expressions, so that the name may get only a part of the result. */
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
    // A service of a typed inventory may have `roles: [{role: nginx, vars: {port: 80}}]`. The walk visits each node
    // with the `entry` whose value it is, outermost first. At `roles`, it notes in this map that the entry `vars`
    // belongs to `nginx`. At that `vars`, it then adds `port` with this owner.
    const roleOf = new Map<Entry | undefined, string | undefined>();
    walkNodes(root, (node, entry) => {
      if (entry?.key === 'roles')
        for (const item of mapsOf(node))
          roleOf.set(findEntry(item, 'vars'), stringAt(item, 'role'));
      const owner = entry && roleOf.get(entry);
      const kind = owner === undefined ? 'inventory' : 'role_entry_vars';
      // Variables are the keys directly below `vars` or `compose`, and the keys below each host of `hosts`.
      const varsOfHosts = entry?.key === 'hosts' ? entriesOf(node).map(({ value }) => value) : [];
      const holdsVariables = entry?.key === 'vars' || entry?.key === 'compose';
      // A key such as `app-port` is listed as `app_port`, as a typed inventory may pass it to Ansible.
      for (const map of holdsVariables ? [node] : varsOfHosts)
        for (const { key, value } of entriesOf(map))
          add(key.replaceAll('-', '_'), { kind, owner, span: value });
    });
  }),
);

/** For an INI inventory: the lines of a section such as `[web:vars]`, and each `key=value` on the line of a host. */
export const definitionsInIni = oncePerObject((source: Source): Definitions =>
  collect((add) => {
    for (const { key = '', children: lines } of scanIni(source).root.children) {
      const items = key.endsWith(':vars') ? lines : lines.flatMap(({ children }) => children);
      for (const span of items) add(span.key ?? '', { kind: 'inventory', span });
    }
  }),
);

/**
 * Runs `read`, and indexes the definitions that it adds. A templated name counts only in `set_fact`, and only if it has
 * fixed text: `{{ kind }}_port` is then a definition of any name that ends in `_port`.
 */
function collect(read: (add: Add) => void): Definitions {
  const byName = new Map<string, Definition[]>();
  const computed: (readonly [pattern: readonly string[], definition: Omit<Definition, 'name'>])[] =
    [];
  read((name, definition) => {
    if (!isTemplated(name)) memo(byName, name, () => []).push({ ...definition, name });
    else if (definition.kind === 'set_fact' && hasFixedText(toPattern(name)))
      computed.push([toPattern(name), { ...definition, value: undefined, isComputed: true }]);
  });
  const listOfName = (name: string): Definition[] => [
    ...(byName.get(name) ?? []),
    ...computed.flatMap(([pattern, definition]) =>
      fitsPattern(pattern, name) ? { ...definition, name } : [],
    ),
  ];
  return (name) =>
    (name === undefined ? [...byName.values()].flat() : listOfName(name)).sort(
      (a, b) => a.span.start - b.span.start,
    );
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

function addPlay(add: Add, play: MapNode): void {
  addEntries(add, entriesIn(nodeAt(play, 'vars')), isImport(play) ? 'import_vars' : 'play_vars');
  for (const prompt of mapsOf(nodeAt(play, 'vars_prompt')))
    addName(add, nodeAt(prompt, 'name'), 'vars_prompt');
  addRoleEntries(add, nodeAt(play, 'roles'));
  for (const list of listSections(play)) addTasks(add, readTasks(list));
}

function addRoleEntries(add: Add, list: Node | undefined): void {
  for (const node of itemsOf(list)) {
    addEntries(add, listParameters(node), 'role_params', nameOfRoleEntry(node));
    addEntries(add, entriesIn(nodeAt(node, 'vars')), 'role_entry_vars', nameOfRoleEntry(node));
  }
}

function addTasks(add: Add, tasks: readonly Task[]): void {
  const seen = new Set<MapNode>();
  for (const task of tasks) {
    const { node, action, args } = task;
    const role = action.endsWith('_role') ? stringAt(args, 'name') : undefined;
    for (const map of [...task.vars, ...mapsOf(nodeAt(args, 'apply', 'vars'))]) {
      // The `vars` of a block come up with each of its tasks.
      if (!addIfNew(seen, map)) continue;
      // The `vars` of a task that calls a role count like those of an entry in `roles`. Those of its blocks do not.
      if (role !== undefined && map === nodeAt(node, 'vars'))
        addEntries(add, map.entries, 'role_entry_vars', role);
      else addEntries(add, map.entries, 'task vars');
    }
    for (const { name, span, expression } of listRegistered(node))
      add(name, { kind: 'register', span, ...(expression && { isPart: true }) });
    for (const key of ['loop_var', 'index_var'])
      addName(add, nodeAt(node, 'loop_control', key), 'loop_var');
    if (action === 'include_vars') addName(add, nodeAt(args, 'name'), action);
    if (action === 'set_fact' || action === 'add_host') addEntries(add, listAssigned(task), action);
  }
}

/**
 * Whether a text may have a `set_fact` with a templated name. Only such a text can set a variable whose name it does
 * not contain.
 */
export function computesDefinitions(text: string): boolean {
  return text.includes('set_fact') && computedKey.test(text);
}

/** Matches `"{{ kind }}_port":`, `{{ kind }}_port=`, and `port_{{ kind }}` at the start of a line. */
const computedKey = /[}%]\}\w*(?:["'] *:|["']? *=)|^[ \t-]*\w+\{[{%]/m;
