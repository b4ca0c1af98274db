/**
 * Finds the values that a variable may have at a place in a project, as they are written. This shows which groups an
 * expression such as `groups[tier]` may name:
 *
 *     - debug: {msg: "{{ groups[tier] }}"}
 *       vars: {tier: web}
 *
 * A loop or `vars` around the place decides. Without one, all definitions of the variable count, whichever would win,
 * since the search uses no hosts and no plays.
 */
import { oncePerKey } from '../../base/data/memo.js';
import { textAt, type Span } from '../../base/source/source.js';
import type { Item } from '../../formats/inventory-text/item.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { pathAt, type PathStep } from '../../formats/yaml/path-at.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { classifyPath, isTemplateFile } from '../../ansible/files/path-kind.js';
import { listOrdinaryFiles, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import { mapsOf } from '../playbooks/fields.js';
import type { Project } from '../playbooks/model.js';
import { unquote } from '../playbooks/split-arguments.js';
import { findDefinitions, type Definition } from '../search/definitions.js';
import { listEntrances } from '../names/read-surroundings.js';
import { parseUnlessTemplate } from '../playbooks/read-yaml.js';
import { findItemName } from '../playbooks/tasks.js';

/** An undefined item stands for a value that is not written down, such as a fact or one of `-e`. */
export type ValueFinder = (variable: string, place: Span) => readonly (Node | undefined)[];

export function openValueFinder(project: Project, inventory: OpenInventory): ValueFinder {
  const typedMaps = inventory.loaded ? listTypedMaps(inventory.loaded.inventory) : [];
  const inventoryFiles = listOrdinaryFiles(inventory);
  // Other inventories do not count, and neither does the kind `file`: a map of variables that nothing is known to load.
  const isUsable = ({ kind, span }: Definition): boolean =>
    kind === 'inventory' ? inventoryFiles.includes(span.source) : kind !== 'file';
  const listWritten = oncePerKey((variable) => [
    ...typedMaps
      .flatMap((map) => nodeAt(map, variable) ?? [])
      .map((value) => ({ span: value, value })),
    ...findDefinitions(project, variable, inventoryFiles)
      .definitions.filter(isUsable)
      .map((definition) => ({ span: definition.span, value: readValue(project, definition) })),
  ]);
  const roleOf = ({ source }: Span): string | undefined => classifyPath(project, source.path).role;
  return (variable, place) => {
    const around = findAround(project, variable, place);
    if (around !== undefined) return [around];
    const loops = variable === 'item' ? listOuterLoops(project, place) : [];
    if (loops.length > 0) return loops;
    // Many roles use names such as `service`, so if this role sets the name, the values in other roles do not count.
    // A value outside all roles, for which `roleOf` is undefined, always counts.
    const written = listWritten(variable);
    const role = roleOf(place);
    const isSetInRole = role !== undefined && written.some(({ span }) => roleOf(span) === role);
    const relevant = isSetInRole
      ? written.filter(({ span }) => (roleOf(span) ?? role) === role)
      : written;
    return relevant.length === 0 ? [undefined] : relevant.map(({ value }) => value);
  };
}

/** The keys that lead to a place in a YAML file. Empty for any other file. */
export function listStepsTo(project: Project, { source, start }: Span): readonly PathStep[] {
  const root = parseUnlessTemplate(project, source);
  return root ? pathAt(root, start) : [];
}

export function isLoopKey(key: string | number): boolean {
  return /^(?:loop|with_\w+(?:\.\w+)*)$/.test(String(key));
}

/** The innermost loop or `vars` that sets the variable, among the task, blocks and play around the place. */
function findAround(project: Project, variable: string, place: Span): Node | undefined {
  const { root } = isTemplateFile(project, place.source.path)
    ? {}
    : project.files.parseIf(place.source.path);
  if (root?.kind !== 'list') return undefined;
  // Tasks, blocks and plays are the maps that are items of a list.
  return pathAt(root, place.start)
    .flatMap(({ key, node }) => (typeof key === 'number' && node.kind === 'map' ? node : []))
    .map((task) => findLoopOf(task, variable) ?? nodeAt(task, 'vars', variable))
    .findLast((value) => value !== undefined);
}

/**
 * The loops of the tasks that render or include the file of a place. A task without a loop over `item` gives undefined.
 */
function listOuterLoops(project: Project, { source }: Span): readonly (Node | undefined)[] {
  return listEntrances(project, source.path)
    .flat()
    .map((task) => (task.kind === 'map' ? findLoopOf(task, 'item') : undefined));
}

function findLoopOf(task: MapNode, variable: string): Node | undefined {
  const item = findItemName(task);
  return item === variable ? task.entries.find(({ key }) => isLoopKey(key))?.value : undefined;
}

/** The value of a definition. For a loop variable it is the loop, and in an INI inventory the text after `=`. */
function readValue(project: Project, { kind, name, span, value }: Definition): Node | undefined {
  if (kind === 'loop_var') return findAround(project, name, span);
  if (kind !== 'inventory') return value;
  // In YAML, the span of a definition is the node of its value. In INI, it is an `Item` of the scanner, without a
  // `kind`.
  if ('kind' in span) return span as Node;
  const { source, valueStart: start, valueEnd: end } = span as Item;
  return {
    kind: 'string',
    source,
    start,
    end,
    value: unquote(textAt({ source, start, end }).trim()),
  };
}

/** The maps of variables in a typed inventory. */
function listTypedMaps({ vars, defaults, tags, hosts }: Inventory): readonly MapNode[] {
  const ofTags = [...tags.values()].flatMap((tag) => [tag.vars, tag.defaults]);
  const ofHosts = hosts.map(({ definition }) => definition.vars);
  return [...new Set([...vars, ...defaults, ...ofTags, ...ofHosts])].flatMap(mapsOf);
}
