/** Puts the findings of all compared inventories together, so that an edit which several of them have becomes one entry. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { nameHosts, type Quote } from '../model/host-words.js';
import type {
  InventoryReview,
  ShownDoubt,
  ShownFile,
  ShownNotice,
  ShownRemainder,
  ShownTask,
  ShownWarning,
} from '../model/review.js';
import { nameSome } from './page.js';

/** A finding with the names of the inventories that have it. There are none if only one inventory is compared. */
export type Pooled<Finding> = Finding & { readonly inventories: readonly string[] };

export type Group<Item> = readonly [Item, ...Item[]];

export interface Pool extends Pick<ShownRemainder, 'idleEdits'> {
  /** True if those of any inventory were compared. */
  readonly comparesTasks: boolean;
  readonly reviews: readonly Pooled<InventoryReview>[];
  readonly tasks: readonly Pooled<ShownTask>[];
  readonly files: readonly Pooled<ShownFile>[];
  readonly taskNotices: readonly Pooled<ShownNotice>[];
  readonly loadFailures: readonly Pooled<InventoryReview['loadFailures'][number]>[];
  readonly warnings: readonly Pooled<ShownWarning>[];
  readonly doubts: readonly Pooled<ShownDoubt>[];
  readonly areHostsKnown: boolean;
  /** True with `-v`. */
  readonly isUnfolded: boolean;
}

/** `rest` has what belongs to no inventory. */
export function openPool(
  reviews: Pool['reviews'],
  rest: ShownRemainder | undefined,
  isUnfolded: boolean,
): Pool {
  const remainders = [...reviews, ...(rest ? [{ ...rest, inventories: [] }] : [])];
  return {
    reviews,
    comparesTasks: remainders.some(({ comparesTasks }) => comparesTasks),
    idleEdits: remainders.flatMap(({ idleEdits }) => idleEdits),
    tasks: gather(reviews, ({ tasks }) => tasks),
    files: gather(reviews, ({ files }) => files),
    taskNotices: gather(reviews, ({ taskNotices }) => taskNotices),
    loadFailures: gather(reviews, ({ loadFailures }) => loadFailures),
    warnings: gather(reviews, ({ warnings }) => warnings),
    doubts: gather(remainders, ({ doubts }) => doubts),
    areHostsKnown: reviews.every(({ verdict }) => verdict.areHostsKnown),
    isUnfolded,
  };
}

/** One list of each part. Findings of several parts that differ only in their hosts and causes become one. */
export function gather<Part, Finding extends object>(
  parts: readonly Pooled<Part>[],
  list: (part: Pooled<Part>) => readonly Finding[],
): readonly Pooled<Finding>[] {
  const all = parts.flatMap((part) =>
    list(part).map((finding) => ({ ...finding, inventories: part.inventories })),
  );
  if (parts.every(({ inventories }) => inventories.length === 0)) return all;
  return Array.from(groupedBy(all, keyOf).values(), (copies) => joinCopies(copies));
}

const unitedLists = new Set(['hosts', 'inventories', 'causes']);

/** A finding that shows the values of one host as an example stays alone. */
function keyOf(finding: object): unknown {
  if ('differ' in finding && finding.differ !== 'nothing') return finding;
  return JSON.stringify(finding, (key, part: unknown) => (unitedLists.has(key) ? undefined : part));
}

/** The copies are plain data with the same key. The result is like them, and each list of hosts is their union. */
function joinCopies<Value>(copies: readonly Value[], key = ''): Value {
  const [first] = copies as [Value];
  if (copies.length === 1 || typeof first !== 'object' || first === null) return first;
  if (unitedLists.has(key)) return [...new Set(copies.flat())] as Value;
  const joinField = (field: string): unknown =>
    joinCopies(
      copies.map((copy) => (copy as Record<string, unknown>)[field]),
      field,
    );
  const fields = Object.keys(first).map((field) => [field, joinField(field)] as const);
  return (
    Array.isArray(first) ? fields.map(([, part]) => part) : Object.fromEntries(fields)
  ) as Value;
}

export function selectDoubts<Doubt extends ShownDoubt, Kind extends ShownDoubt['kind']>(
  { doubts }: { readonly doubts: readonly Doubt[] },
  kind: Kind,
): readonly Extract<Doubt, { readonly kind: Kind }>[] {
  return doubts.filter(
    (doubt): doubt is Extract<Doubt, { readonly kind: Kind }> => doubt.kind === kind,
  );
}

/** Where something happens. */
export interface Scope {
  readonly hosts: readonly string[];
  readonly inventories: readonly string[];
  /** The pattern of a play without hosts. */
  readonly standIn?: string | undefined;
}

/** The names that any of the items has, each once. */
export function unite<Item>(
  items: readonly Item[],
  namesOf: (item: Item) => readonly string[],
): readonly string[] {
  return [...new Set(items.flatMap(namesOf))];
}

export function joinScopes(scopes: readonly Scope[]): Scope {
  // The longest list has the most hosts in their order.
  const bySize = scopes.toSorted((left, right) => right.hosts.length - left.hosts.length);
  const hosts = unite(bySize, (scope) => scope.hosts);
  // Real hosts are named in place of a made-up one, and must not seem to be in its inventory.
  const named = scopes.filter((scope) => scope.hosts.length > 0 || !scope.standIn || !hosts.length);
  return {
    hosts,
    inventories: unite(named, ({ inventories }) => inventories),
    standIn: unite(scopes, ({ standIn }) => (standIn ? [standIn] : [])).join(' or ') || undefined,
  };
}

/** Such as "web[1:2], db1", or "web1 in production and staging". */
export function describeScope(pool: Pool, scope: Scope, quote: Quote = String): string {
  const { hosts, inventories, standIn } = scope;
  const where = inventories.length === 0 ? '' : ` in ${nameSome(inventories.map(quote))}`;
  if (areAll(pool, scope)) return `all ${hosts.length} hosts${where}`;
  if (hosts.length > 0) return nameHosts(hosts, pool.isUnfolded ? 20 : 4, quote) + where;
  if (standIn === undefined) return `no host${where || ' of the inventory'}`;
  return `a host of ${quote(standIn)}${where}${pool.areHostsKnown ? ' (there is none yet)' : ''}`;
}

/** Whether these are all hosts of their inventories, and too many to name. */
function areAll(
  { reviews, areHostsKnown, isUnfolded }: Pool,
  { hosts, inventories }: Scope,
): boolean {
  const inScope = reviews.filter((review) =>
    review.inventories.every((name) => inventories.includes(name)),
  );
  const isSameFleet = inScope.every(
    ({ changes, outsideHosts }) =>
      changes.hosts.length === 0 && !outsideHosts.some((host) => hosts.includes(host)),
  );
  const total = inScope.reduce((sum, review) => sum + review.hosts.new, 0);
  return (
    areHostsKnown &&
    !isUnfolded &&
    isSameFleet &&
    hosts.length === total &&
    total > 2 &&
    !hosts.includes('localhost')
  );
}
