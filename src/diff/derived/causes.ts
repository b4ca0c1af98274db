/** Finds the change that makes the result of a template differ, by following what the template reads. */
import { readsIn } from '../../analysis/playbooks/file-reads.js';
import { groupsByHost } from '../../analysis/templates/magic-variables.js';
import { listReads, type Read } from '../../analysis/templates/reads.js';
import { isMagic, type TemplateScope } from '../../analysis/templates/scopes.js';
import type { TemplateInventory } from '../../analysis/templates/template-inventory.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Change } from '../model/model.js';
import { findReadChange } from './change-index.js';
import type { ChangeIndex } from '../model/model.js';
import { createOpenReadComparer, type Start } from './open-reads.js';

interface CauseContext {
  readonly index: ChangeIndex;
  readonly old: TemplateInventory;
  readonly new: TemplateInventory;
  /** The changed variable that each reached variable leads to. */
  readonly roots: ReadonlyMap<string, string>;
  /** False for a variable of the compared hosts whose templates cannot lead to a change. */
  readonly mayReach: (name: string) => boolean;
}

/** Returns a function that gives the first change that a value reads, at any depth. */
export function createCauseFinder(context: CauseContext): (start: Start) => Change | undefined {
  const causeOfRead = createReadComparer(context);
  const causeOfOpenReads = createOpenReadComparer(context.index, context.roots);
  // Many hosts read the same value through `hostvars`, and many values the same variable.
  const causes = new WeakMap<TemplateScope, Map<Node, Change | undefined>>();
  const find = ({ evaluator, scope, node, path }: Start, depth: number): Change | undefined => {
    const ofScope = memo(causes, scope, () => new Map<Node, Change | undefined>());
    if (ofScope.has(node) || depth > maxDepth) return ofScope.get(node);
    ofScope.set(node, undefined);
    for (const read of listReads(evaluator, scope, { node, path })) {
      const isFollowed =
        read.kind === 'variable' && (!read.scope.isTask || context.mayReach(String(read.path[0])));
      const cause =
        causeOfRead(read) ?? (isFollowed ? find({ evaluator, ...read }, depth + 1) : undefined);
      if (cause === undefined) continue;
      ofScope.set(node, cause);
      return cause;
    }
    const cause = causeOfOpenReads({ evaluator, scope, node, path }, (next) =>
      find(next, depth + 1),
    );
    ofScope.set(node, cause);
    return cause;
  };
  return (start) => find(start, 0);
}

/** Ansible cannot follow a longer chain of templates. */
const maxDepth = 200;

/** Returns a function that gives the change of the very value that is read. */
function createReadComparer(context: CauseContext): (read: Read) => Change | undefined {
  const { index, old, new: current, roots } = context;
  const { memberships, structure, variables } = index;
  const firstFor = (hosts: readonly string[], groups: readonly string[]): Change | undefined => {
    const changes = hosts.flatMap((host) => memberships.get(host) ?? []);
    return changes.find(({ name }) => groups.includes(name)) ?? changes[0] ?? structure[0];
  };
  const byGroup = new Map<string, Change | undefined>();
  const causeOfGroup = (group: string): Change | undefined => {
    const hosts = findDiffering(old.read().membersOf(group), current.read().membersOf(group));
    if (hosts !== undefined) return firstFor(hosts, [group]);
    return old.read().groups.has(group) === current.read().groups.has(group)
      ? undefined
      : (structure.find(({ name }) => name === group) ?? structure[0]);
  };
  const causeOfHostList = once(() => structure.find(({ subject }) => subject === 'host'));
  const causeOfMagic = (host: string, name: string): Change | undefined => {
    if (name.startsWith('inventory_hostname') || !old.read().hosts.has(host))
      return memberships.get(host)?.find(({ action }) => action !== 'moved' && action !== 'joined');
    if (!/^(?:group_names|inventory_tags|inventory_services)$/.test(name)) return undefined;
    const [before = [], after = []] = [old, current].map((side) =>
      groupsByHost(side.read()).get(host),
    );
    const groups = findDiffering(before, after);
    return groups && firstFor([host], groups);
  };
  const listComputed = oncePerObject((template: Node) =>
    [...variables.keys(), ...roots.keys()].filter(
      (name) => readsIn(template).find(name).length > 0,
    ),
  );
  const causeOfWords = (template: Node, host: string): Change | undefined => {
    for (const word of [...readsIn(template).words(), ...listComputed(template)]) {
      const byHost = variables.get(word) ?? variables.get(roots.get(word) ?? '');
      const [change] = byHost?.get(host) ?? byHost?.values().next().value ?? [];
      if (change !== undefined) return change;
    }
    return causeOfHostList();
  };
  return (read) => {
    const { scope, path } = read;
    const [name, group] = path;
    if (name === 'groups')
      return typeof group === 'string' ? memo(byGroup, group, causeOfGroup) : structure[0];
    if (read.kind === 'whole') return causeOfWords(read.template, scope.host);
    const change = isMagic(scope, String(name))
      ? undefined
      : findReadChange(index, scope.host, path);
    return change ?? (structure.length === 0 ? undefined : causeOfMagic(scope.host, String(name)));
  };
}

/** The names in only one of the lists, or else those that have moved; undefined if the lists are equal. */
function findDiffering(
  before: readonly string[],
  after: readonly string[],
): readonly string[] | undefined {
  const [inBefore, inAfter] = [new Set(before), new Set(after)];
  const own = [
    ...after.filter((name) => !inBefore.has(name)),
    ...before.filter((name) => !inAfter.has(name)),
  ];
  const names = own.length > 0 ? own : after.filter((name, index) => name !== before[index]);
  return names.length === 0 ? undefined : names;
}
