/**
 * Finds the change that is to blame if a template gives another result. It follows what the template reads, through
 * other variables, until it meets a changed value, group or host. For `url: "http://{{ domain }}/"`, the cause is the
 * change of `domain`.
 *
 * A *structural* change is one of hosts, tags, groups, services or options. If a template reads something that depends
 * on the structure, such as `groups`, but no single change fits, the first structural change is blamed.
 */
import { readsIn } from '../../analysis/playbooks/file-reads.js';
import { groupsByHost } from '../../analysis/templates/magic-variables.js';
import { listReads, type Read } from '../../analysis/templates/reads.js';
import { isMagic, type TemplateScope } from '../../analysis/templates/scopes.js';
import type { TemplateInventory } from '../../analysis/templates/template-inventory.js';
import { memo, once, oncePerKey, oncePerObject } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Change } from '../model/model.js';
import { findReadChange } from './change-index.js';
import type { ChangeIndex } from '../model/model.js';
import { createOpenReadComparer, type Start, type CauseFinder } from './open-reads.js';
import { keepUnshared, mapBoth, type Both } from '../model/both.js';

/** The inventory of each side, and what is known to differ between them. */
interface CauseContext extends Both<TemplateInventory> {
  /**
   * The changes of the diff. `variables` has those of values, by name and then by host. `structure` has all structural
   * changes, and `memberships` has them by host.
   */
  readonly index: ChangeIndex;
  /** Maps each variable whose templates read a changed variable, at any depth, to that changed variable. */
  readonly roots: ReadonlyMap<string, string>;
  /** False for a variable whose templates cannot lead to a change, so that the search need not follow it. */
  readonly mayReach: (name: string) => boolean;
}

/**
 * Returns a function that gives the first change that a value reads, at any depth. It takes a `Start`: a value, with
 * the variables of the host for which it is evaluated.
 */
export function createCauseFinder(context: CauseContext): CauseFinder {
  const directCauseOf = createDirectCauseFinder(context);
  // An *open* read has a computed name, as in `lookup('vars', prefix ~ '_port')`. Such reads are tried last.
  const causeOfOpenReads = createOpenReadComparer(context.index, context.roots);
  // Many hosts read the same value through `hostvars`, so the answers are cached. A *scope* holds the variables of one
  // host, either as its own tasks see them or as `hostvars` does.
  const causes = new WeakMap<TemplateScope, Map<Node, Change | undefined>>();
  const findCause = (start: Start, depth: number): Change | undefined => {
    const ofScope = memo(causes, start.scope, () => new Map<Node, Change | undefined>());
    if (ofScope.has(start.node) || depth > maxDepth) return ofScope.get(start.node);
    // While the value is being searched, it counts as having no cause. This ends a cycle of templates.
    ofScope.set(start.node, undefined);
    const follow: CauseFinder = (next) => findCause(next, depth + 1);
    const cause =
      causeOfNamedReads(context, start, directCauseOf, follow) ?? causeOfOpenReads(start, follow);
    ofScope.set(start.node, cause);
    return cause;
  };
  return (start) => findCause(start, 0);
}

/** The first change behind what a value reads by name. `follow` searches the value of a variable that is read. */
function causeOfNamedReads(
  context: CauseContext,
  start: Start,
  directCauseOf: (read: Read) => Change | undefined,
  follow: CauseFinder,
): Change | undefined {
  const { evaluator, scope } = start;
  for (const read of listReads(evaluator, scope, start)) {
    // `mayReach` only speaks for the host's own variables, so one that is read through `hostvars` is always followed.
    const isThroughHostvars = !read.scope.isTask;
    const isFollowed =
      read.kind === 'variable' && (isThroughHostvars || context.mayReach(String(read.path[0])));
    const cause = directCauseOf(read) ?? (isFollowed ? follow({ evaluator, ...read }) : undefined);
    if (cause !== undefined) return cause;
  }
  return undefined;
}

/** Ansible cannot follow a longer chain of templates. */
const maxDepth = 200;

/** Returns a function that gives the change of the very value that a template reads, without following it further. */
function createDirectCauseFinder(context: CauseContext): (read: Read) => Change | undefined {
  const { index } = context;
  const causeOfGroup = oncePerKey((group) => findCauseOfGroup(context, group));
  const causeOfAnyEntry = createEntryCauseFinder(context);
  return (read) => {
    // The path of `groups.web` is `['groups', 'web']`. Its `scope` has the host whose variable is read.
    const { scope, path } = read;
    const name = String(path[0]);
    const group = path[1];
    // If it is not known which group is read, any structural change may be the cause.
    if (name === 'groups')
      return typeof group === 'string' ? causeOfGroup(group) : index.structure[0];
    // The template reads `hostvars` or `vars` as a whole.
    if (read.kind === 'whole') return causeOfAnyEntry(read.template, scope.host);
    // A magic variable, such as `inventory_hostname`, gets its value from Ansible. A change of a host variable with the
    // same name therefore does not count.
    const change = isMagic(scope, name) ? undefined : findReadChange(index, scope.host, path);
    return (
      change ??
      (index.structure.length === 0 ? undefined : findCauseOfMagic(context, scope.host, name))
    );
  };
}

/** For `groups.NAME`: the change that gives the group other members or another order, or that adds or removes it. */
function findCauseOfGroup(context: CauseContext, group: string): Change | undefined {
  const { index } = context;
  const hosts = findDiffering(mapBoth(context, (side) => side.read().membersOf(group)));
  if (hosts !== undefined) return findCauseOfMove(index, hosts, [group]);
  const exists = mapBoth(context, (side) => side.read().groups.has(group));
  if (exists.old === exists.new) return undefined;
  return index.structure.find(({ name }) => name === group) ?? index.structure[0];
}

/** For a variable that follows from the name or the groups of a host, such as `group_names`. */
function findCauseOfMagic(context: CauseContext, host: string, name: string): Change | undefined {
  const { index, old } = context;
  // The name of a host changes with a rename, and all its variables are new if the host is. The cause is that rename
  // or addition, and not that the host has moved or joined a group.
  if (name.startsWith('inventory_hostname') || !old.read().hosts.has(host))
    return index.memberships
      .get(host)
      ?.find(({ action }) => action !== 'moved' && action !== 'joined');
  if (!/^(?:group_names|inventory_tags|inventory_services)$/.test(name)) return undefined;
  const groups = findDiffering(
    mapBoth(context, (side) => groupsByHost(side.read()).get(host) ?? []),
  );
  return groups && findCauseOfMove(index, [host], groups);
}

/** The change that has added, removed or moved one of the hosts. A change of one of the `groups` is preferred. */
function findCauseOfMove(
  index: ChangeIndex,
  hosts: readonly string[],
  groups: readonly string[],
): Change | undefined {
  const changes = hosts.flatMap((host) => index.memberships.get(host) ?? []);
  return changes.find(({ name }) => groups.includes(name)) ?? changes[0] ?? index.structure[0];
}

/**
 * Returns a function for a template that reads entries of `hostvars` or `vars` without saying which. It gives a change
 * of any variable that the template mentions, or else of the list of hosts.
 */
function createEntryCauseFinder({
  index: { structure, variables },
  roots,
}: CauseContext): (template: Node, host: string) => Change | undefined {
  const causeOfHostList = once(() => structure.find(({ subject }) => subject === 'host'));
  /** The changed variables, and their readers, that a template may read through a computed name. */
  const listComputedReads = oncePerObject((template: Node) =>
    [...variables.keys(), ...roots.keys()].filter(
      (name) => readsIn(template).find(name).length > 0,
    ),
  );
  return (template, host) => {
    for (const name of [...readsIn(template).words(), ...listComputedReads(template)]) {
      // The name is that of a changed variable, or of a variable that reads a changed one.
      const byHost = variables.get(name) ?? variables.get(roots.get(name) ?? '');
      // A change on this host is preferred to one on any other.
      const [change] = byHost?.get(host) ?? byHost?.values().next().value ?? [];
      if (change !== undefined) return change;
    }
    return causeOfHostList();
  };
}

/** The names in only one of the lists, or else those that have moved; undefined if the lists are equal. */
function findDiffering(lists: Both<readonly string[]>): readonly string[] | undefined {
  const unshared = keepUnshared(lists);
  const addedOrLost = [...unshared.new, ...unshared.old];
  const names =
    addedOrLost.length > 0
      ? addedOrLost
      : lists.new.filter((name, index) => name !== lists.old[index]);
  return names.length === 0 ? undefined : names;
}
