/**
 * Finds conflicts between tags of the same order on the selected hosts. All tags that set a path
 * are compared together, in time proportional to the size of their values. Hosts that share a cause
 * are listed in one error. For each path, a tag is reported only against the first tag that it
 * conflicts with.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Inventory, Tag } from '../model/inventory.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import { createHostTally, type DescribeHosts, type HostTally } from './host-list.js';
import type { Path } from './overlay.js';
import { variablePath } from './path-text.js';
import type { TagSet } from './tag-sets.js';
import { contradicts, identical, plainMap } from './unify.js';

/** A value at some path, and the tag or other layer that sets it. */
interface Setter<By = Tag> {
  readonly by: By;
  readonly value: Node;
}

interface ConflictCause {
  readonly path: string;
  readonly first: Setter;
  readonly second: Setter;
  readonly hosts: HostTally;
}

/**
 * Reports one error for each cause. `members` maps each tag set to the names of its selected hosts,
 * in file order.
 */
export function findConflicts(
  { tags }: Inventory,
  members: ReadonlyMap<TagSet, { readonly names: readonly string[] }>,
  describeHosts: DescribeHosts,
): Diagnostic[] {
  const contested = contestedEntries(tags.values());
  const causes = new Map<string, ConflictCause>();
  for (const [set, { names }] of contested.size === 0 ? [] : members) {
    for (const [path, setters] of settersOf(set.tags, contested)) {
      for (const { path: clashPath, first, second } of clashesAt(path, setters)) {
        const text = variablePath(clashPath);
        const key = `${first.by.name} ${second.by.name} ${text}`;
        const cause = memo(causes, key, () => ({
          path: text,
          first,
          second,
          hosts: createHostTally(),
        }));
        cause.hosts.add(names);
      }
    }
  }
  return [...causes.values()].map((cause) => describeCause(cause, describeHosts));
}

/**
 * Reports conflicts between the `vars`, or the `defaults`, of different files. They affect every host, so the messages
 * do not list hosts.
 */
export function findFileConflicts(
  section: 'vars' | 'defaults',
  vars: Inventory['vars'],
): Diagnostic[] {
  if (vars.length < 2) return [];
  const entries = vars.flatMap((by) => by.entries.map((entry) => ({ by, entry })));
  return [...byKey(entries, undefined)].flatMap(([path, setters]) =>
    [...clashesAt(path, setters)].map(({ path, first, second }) =>
      diagnostic(
        'resolve/vars-conflict',
        second.value,
        `the \`${section}\` of \`${first.by.source.name}\` and \`${second.by.source.name}\` both set \`${variablePath(path).replace('vars', section)}\``,
        {
          related: [{ span: first.value, message: `\`${first.by.source.name}\` sets it here` }],
          help: `set it in only one file; to override it, use ${section === 'vars' ? 'a tag that `host_defaults` assigns to the hosts' : '`vars`'}`,
        },
      ),
    ),
  );
}

function describeCause(
  { path, first, second, hosts }: ConflictCause,
  describeHosts: DescribeHosts,
): Diagnostic {
  return diagnostic(
    'resolve/equal-order-conflict',
    second.value,
    `tags \`${first.by.name}\` and \`${second.by.name}\` both set \`${path}\` at order ${second.by.order}, on ${describeHosts(hosts)}`,
    {
      related: [{ span: first.value, message: `\`${first.by.name}\` sets it here` }],
      help: `raise the \`order\` of the tag that should win, set the variable in only one of them, or move this value to a tag with \`match: "${second.by.name}:!${first.by.name}"\`; to combine lists, use different orders and \`!append\``,
    },
  );
}

/** A variable's first value among tags of equal order, and whether another of them disagrees. */
interface FirstSetter {
  readonly value: Node;
  isContested: boolean;
}

/**
 * Finds the only entries that can clash: those that another tag of the same order sets differently.
 */
function contestedEntries(tags: Iterable<Tag>): ReadonlyMap<Tag, readonly Entry[]> {
  const setters = new Map<number, Map<string, FirstSetter>>();
  const candidates: Tag[] = [];
  for (const tag of tags) {
    if (tag.vars === undefined || !tag.orderKnown) continue;
    candidates.push(tag);
    const variables = memo(setters, tag.order, () => new Map<string, FirstSetter>());
    for (const { key, value } of tag.vars.entries) {
      const before = variables.get(key);
      if (before === undefined) variables.set(key, { value, isContested: false });
      else before.isContested ||= !identical(before.value, value);
    }
  }
  const contested = new Map<Tag, readonly Entry[]>();
  for (const tag of candidates) {
    const variables = setters.get(tag.order);
    const entries = tag.vars?.entries.filter(({ key }) => variables?.get(key)?.isContested) ?? [];
    if (entries.length > 0) contested.set(tag, entries);
  }
  return contested;
}

/**
 * Yields each contested variable with the tags of equal order that set it. `tags` must be sorted by
 * order.
 */
function* settersOf(
  tags: readonly Tag[],
  contested: ReadonlyMap<Tag, readonly Entry[]>,
): Iterable<readonly [Path, readonly Setter[]]> {
  for (let start = 0, end = 0; start < tags.length; start = end) {
    while (end < tags.length && tags[end]?.order === tags[start]?.order) end++;
    if (end - start === 1) continue;
    const rivals = tags.slice(start, end).filter((tag) => contested.has(tag));
    if (rivals.length < 2) continue;
    yield* byKey(
      rivals.flatMap((tag) => (contested.get(tag) ?? []).map((entry) => ({ by: tag, entry }))),
      undefined,
    );
  }
}

/** Groups entries by path, and yields the paths that have at least two setters. */
function* byKey<By>(
  entries: readonly { readonly by: By; readonly entry: Entry }[],
  parent: Path | undefined,
): Iterable<readonly [Path, readonly Setter<By>[]]> {
  const settersByKey = new Map<string, Setter<By>[]>();
  for (const { by, entry } of entries) {
    memo(settersByKey, entry.key, () => []).push({ by, value: entry.value });
  }
  for (const [key, setters] of settersByKey)
    if (setters.length > 1) yield [{ key, parent }, setters];
}

/** Two values of equal order that contradict each other at a path. */
export interface SetterClash<By = Tag> {
  readonly path: Path;
  readonly first: Setter<By>;
  readonly second: Setter<By>;
}

/**
 * Yields the clashes among values of equal order, at a path and below it. Each round takes the
 * first value and reports the values that contradict it. Values equivalent to the first are then
 * dropped, since they cannot contradict the remaining ones. A clash inside two sensitive maps is
 * reported on the maps themselves.
 */
export function* clashesAt<By>(
  path: Path,
  setters: readonly Setter<By>[],
): Iterable<SetterClash<By>> {
  let rest = setters;
  for (let [first] = rest; first !== undefined; [first] = rest) {
    const agreeing: Setter<By>[] = [];
    for (const second of rest.slice(1)) {
      if (contradicts(first.value, second.value)) yield { path, first, second };
      else if (!areEquivalent(first.value, second.value)) agreeing.push(second);
    }
    rest = agreeing;
  }
  const entries = setters.flatMap(({ by, value }) =>
    (plainMap(value)?.entries ?? []).map((entry) => ({ by, entry })),
  );
  const secrets = new Map(
    setters.filter(({ value }) => isSensitive(value)).map((setter) => [setter.by, setter]),
  );
  const reported = new Set<By>();
  for (const [inner, innerSetters] of byKey(entries, path)) {
    for (const clash of clashesAt(inner, innerSetters)) {
      const first = secrets.get(clash.first.by);
      const second = secrets.get(clash.second.by);
      if (first === undefined || second === undefined) yield clash;
      else if (!reported.has(second.by)) {
        reported.add(second.by);
        yield { path, first, second };
      }
    }
  }
}

/** Whether two compatible values would contradict exactly the same other values. */
function areEquivalent(left: Node, right: Node): boolean {
  if (left.kind !== 'unknown' || right.kind !== 'unknown')
    return left.kind !== 'unknown' && right.kind !== 'unknown';
  return left.isFailed === right.isFailed && left.mayBeMap === right.mayBeMap;
}
