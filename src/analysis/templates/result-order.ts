/**
 * Finds out whether the result of an expression depends on an order that differs between runs of Ansible. There are two
 * such orders: that of a set filter, as in `a | union(b) | join`, and that of the hosts of nested groups, as in
 * `groups.all | first`. Such a result gets a *note*: a sentence on why a real run may give another value.
 */
import {
  partsOf,
  shortName,
  type ExpressionNode,
  stringOf,
} from '../../formats/jinja/expressions.js';
import type { ResultNote, UnorderedGroup } from './notes.js';

export const setOrderNote: ResultNote = {
  kind: 'order',
  text: 'Ansible may put the result of a set filter, such as `union`, in another order',
};

export function groupOrderNote(group: UnorderedGroup): ResultNote {
  const text = `Ansible may list the hosts of the group \`${group.name}\` in another order`;
  return { kind: 'order', text, group };
}

export function isOrderNote({ kind }: ResultNote): boolean {
  return kind === 'order';
}

/** The group that a note on order is about. Undefined for any other note. */
export function findUnorderedGroup(note: ResultNote): UnorderedGroup | undefined {
  return note.kind === 'order' ? note.group : undefined;
}

/** The notes on order that the result of an expression gets. `notes` are those of the values that it has read. */
export function listOrderNotes(
  node: ExpressionNode,
  notes: readonly ResultNote[],
): readonly ResultNote[] {
  const readsSet = notes.some(({ text }) => text === setOrderNote.text);
  const ofGroups = notes.filter((note) => {
    const group = findUnorderedGroup(note);
    if (group === undefined) return false;
    // If the expression does not read the group itself, any of its variables may hold the hosts of the group.
    return readsGroup(node, group.name)
      ? dependsOnGroupOrder(node, group)
      : dependsOnOrder(node, (part) => (part.type === 'name' ? true : undefined));
  });
  return dependsOnSetOrder(node, readsSet) ? [setOrderNote, ...ofGroups] : ofGroups;
}

const makesSet = /^(?:union|intersect|(?:symmetric_)?difference)$/;
const ignoresOrder = /^(?:sort|length|count|min|max)$/;
const treatsItemsAlike = /^(?:list|unique|map|d|default|(?:select|reject)(?:attr)?)$/;

/**
 * Whether a result depends on the order that a set filter gives. It does for `a | union(b) | join`, but not for
 * `a | union(b) | sort` or `x in a | union(b)`. With `readsSet`, any variable may be the result of a set filter.
 */
export function dependsOnSetOrder(node: ExpressionNode, readsSet = false): boolean {
  return dependsOnOrder(node, (part) => {
    if (part.type === 'name') return readsSet;
    // As in `map('union', b)`.
    if (part.type === 'constant') return makesSet.test(shortName(String(part.value)));
    return isFilter(part, makesSet) ? true : undefined;
  });
}

/**
 * Whether a result depends on the order of the hosts in a group. It does for `groups.all | join`, but not for
 * `x in groups.all`. Without `group`, any group may be unordered.
 */
export function dependsOnGroupOrder(node: ExpressionNode, group?: UnorderedGroup): boolean {
  return dependsOnOrder(node, (part) => {
    // The first `orderedHosts` hosts of a group have fixed positions, so `groups.web[0]` may always be the same.
    const position = findPickedHost(part)?.position ?? -1;
    if (position >= 0 && position < (group?.orderedHosts ?? 0)) return false;
    const read = readGroupName(part);
    // A computed name, as in `groups[name]`, may be that of `group`.
    if (read !== undefined) return group === undefined || (read.name ?? group.name) === group.name;
    return part.type === 'name' ? part.name === 'groups' : undefined;
  });
}

/**
 * Whether a result depends on an order that is left to chance. `isShuffled` says whether a part has such an order, and
 * returns undefined if the parts inside it decide.
 *
 * The search goes from the last operation inwards. In `a | union(b) | join`, `join` leaves the answer to its parts, and
 * `union` is shuffled. In `a | union(b) | sort | join`, it meets `sort` first, and from there on asks only about items.
 */
function dependsOnOrder(
  node: ExpressionNode,
  isShuffled: (part: ExpressionNode) => boolean | undefined,
): boolean {
  const depends = (part: ExpressionNode): boolean => dependsOnOrder(part, isShuffled);
  /**
   * For a list whose own order does not matter: whether its items still depend on some order. They do not in
   * `a | union(b) | sort`, but do in `[a | union(b) | first] | sort`.
   */
  const dependsApartFromOrder = (part: ExpressionNode): boolean =>
    isFilter(part, makesSet) || isFilter(part, treatsItemsAlike)
      ? partsOf(part).some(dependsApartFromOrder)
      : !isVariable(part) && depends(part);
  const parts = partsOf(node);
  const isMembershipTest =
    node.type === 'compare' && node.rest.every(({ operator }) => operator.endsWith('in'));
  const dropsOrder = isFilter(node, ignoresOrder) && parts.length === 1;
  // `x in list`, `list is subset(…)` and `list | sort` give the same for any order of the list.
  if (isMembershipTest || node.type === 'test' || dropsOrder)
    return parts.some(dependsApartFromOrder);
  return isShuffled(node) ?? parts.some(depends);
}

/** Whether an expression reads `groups` under this name, or under a computed name. */
function readsGroup(node: ExpressionNode, group: string): boolean {
  const read = readGroupName(node);
  return read === undefined
    ? partsOf(node).some((part) => readsGroup(part, group))
    : (read.name ?? group) === group;
}

/** Reads `groups.web` and `groups['web']`. The name is undefined if it is computed. */
function readGroupName(node: ExpressionNode): { readonly name: string | undefined } | undefined {
  if (node.type !== 'attribute' && node.type !== 'item') return undefined;
  if (node.object.type !== 'name' || node.object.name !== 'groups') return undefined;
  return { name: node.type === 'attribute' ? node.name : stringOf(node.key) };
}

/** One host that an expression takes from a group by its position. */
interface PickedHost {
  /** Undefined if the name is computed. */
  readonly group: string | undefined;
  /** Counts from the end if it is negative. */
  readonly position: number;
}

/** Reads `groups.web[0]`, `groups['web'].0`, `groups.web[-1]`, and the filters `first` and `last`. */
export function findPickedHost(node: ExpressionNode): PickedHost | undefined {
  const position = readPosition(node);
  if (position === undefined) return undefined;
  const [list] = partsOf(node);
  const group = list && readGroupName(list);
  return group && { group: group.name, position };
}

function readPosition(node: ExpressionNode): number | undefined {
  if (isFilter(node, /^first$/)) return 0;
  if (isFilter(node, /^last$/)) return -1;
  return node.type === 'item' ? readInteger(node.key) : undefined;
}

function readInteger(node: ExpressionNode): number | undefined {
  if (node.type === 'constant')
    return typeof node.value === 'bigint' ? Number(node.value) : undefined;
  const operand =
    node.type === 'unary' && node.operator === '-' ? readInteger(node.operand) : undefined;
  return operand && -operand;
}

/** A name, or a value below it, as in `groups.web` and `groups[name]`. */
function isVariable(node: ExpressionNode): boolean {
  if (node.type === 'attribute') return isVariable(node.object);
  if (node.type !== 'item') return node.type === 'name';
  const { key, object } = node;
  const isName = key.type === 'name' || stringOf(key) !== undefined;
  return isName && isVariable(object);
}

function isFilter(node: ExpressionNode, names: RegExp): boolean {
  return node.type === 'filter' && names.test(shortName(node.name));
}
