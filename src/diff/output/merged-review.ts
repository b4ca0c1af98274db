/**
 * Merges the reviews of all compared inventories into the one that is printed. A *finding* is anything that a review
 * lists, such as a changed task or a warning. If staging and production both have it, it becomes one finding that names
 * both. This file also words the hosts to which a finding applies, as in "web1 in production and staging".
 */
import { nameHosts, type Quote } from '../model/host-words.js';
import {
  type InventoryReview,
  type ShownDoubt,
  type ShownFile,
  type ShownNotice,
  type ShownRemainder,
  type ShownTask,
  type ShownWarning,
  type ChangeHead,
  splitBy,
  unite,
} from '../model/review.js';
import { nameSome } from '../../base/text/some-names.js';

/** A finding with the names of the inventories that have it. The list is empty if only one inventory is compared. */
export type WithInventories<Finding> = Finding & { readonly inventories: readonly string[] };

export interface MergedReview extends Pick<ShownRemainder, 'idleEdits'> {
  /** True if the tasks of any inventory were compared. */
  readonly comparesTasks: boolean;
  readonly reviews: readonly WithInventories<InventoryReview>[];
  readonly tasks: readonly WithInventories<ShownTask>[];
  readonly files: readonly WithInventories<ShownFile>[];
  readonly taskNotices: readonly WithInventories<ShownNotice>[];
  readonly loadFailures: readonly WithInventories<InventoryReview['loadFailures'][number]>[];
  readonly warnings: readonly WithInventories<ShownWarning>[];
  /** The remarks on what could not be checked. */
  readonly doubts: readonly WithInventories<ShownDoubt>[];
  readonly areHostsKnown: boolean;
  /** True with `-v`. */
  readonly isVerbose: boolean;
}

/** `rest` has the findings that belong to no inventory, such as a changed file that none of them uses. */
export function mergeReviews(
  reviews: MergedReview['reviews'],
  rest: ShownRemainder | undefined,
  isVerbose: boolean,
): MergedReview {
  const remainders = [...reviews, ...(rest ? [{ ...rest, inventories: [] }] : [])];
  const gatherField = <
    Field extends 'tasks' | 'files' | 'taskNotices' | 'loadFailures' | 'warnings',
  >(
    field: Field,
  ): readonly WithInventories<InventoryReview[Field][number]>[] =>
    gather<InventoryReview, InventoryReview[Field][number]>(reviews, (review) => review[field]);
  return {
    reviews,
    comparesTasks: remainders.some(({ comparesTasks }) => comparesTasks),
    idleEdits: rest?.idleEdits ?? [],
    tasks: gatherField('tasks'),
    files: gatherField('files'),
    taskNotices: gatherField('taskNotices'),
    loadFailures: gatherField('loadFailures'),
    warnings: gatherField('warnings'),
    doubts: gather(remainders, ({ doubts }) => doubts),
    areHostsKnown: reviews.every(({ verdict }) => verdict.areHostsKnown),
    isVerbose,
  };
}

/** Collects what `list` gives for each inventory. Findings that differ only in their hosts and causes become one. */
export function gather<Part, Finding extends object>(
  parts: readonly WithInventories<Part>[],
  list: (part: WithInventories<Part>) => readonly Finding[],
): readonly WithInventories<Finding>[] {
  const findings = parts.flatMap((part) =>
    list(part).map((finding) => ({ ...finding, inventories: part.inventories })),
  );
  // With only one inventory, there is nothing to merge.
  if (parts.every(({ inventories }) => inventories.length === 0)) return findings;
  return splitBy(findings, keyOf).map((copies) => joinCopies(copies));
}

/** The fields in which the copies of a finding may differ, at any depth. */
const unitedLists = new Set(['hosts', 'inventories', 'causes']);

/**
 * Gives a key that is equal for the copies of a finding. A changed variable with other values or places on some hosts
 * (`differ`) shows only one host as an example. It is its own key, and so is never merged.
 */
function keyOf(finding: object): unknown {
  if ('differ' in finding && finding.differ !== 'nothing') return finding;
  return JSON.stringify(finding, (key, part: unknown) => (unitedLists.has(key) ? undefined : part));
}

/**
 * Merges the copies of a finding, field by field and at any depth. The `unitedLists` are united, and all else is equal
 * anyway. `key` is the name of the field that the copies come from.
 *
 * The casts are safe because there is at least one copy, and all have the same `keyOf`. So they have the same fields,
 * and the result is rebuilt in the shape of the first.
 */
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

/** The hosts to which a finding applies, and their inventories. */
export interface Scope {
  readonly hosts: readonly string[];
  readonly inventories: readonly string[];
  /** Set for a play that matches no host, and was compared for a made-up one: its `hosts` pattern. */
  readonly standIn?: string | undefined;
}

/** The `name` of each item, without repetitions. */
export function listNames(
  items: readonly { readonly name?: string | undefined }[],
): readonly string[] {
  return unite(items, ({ name = '' }) => name);
}

/** The changes that add, remove, rename or move a host. */
export function listHostChanges({ reviews }: MergedReview): readonly ChangeHead[] {
  return reviews.flatMap(({ changes }) => changes.hosts.flatMap((group) => group.changes));
}

/** The reviews of the inventories in a scope. */
export function selectReviews({ reviews }: MergedReview, scope: Scope): MergedReview['reviews'] {
  return reviews.filter(({ inventories }) =>
    inventories.every((name) => scope.inventories.includes(name)),
  );
}

export function joinScopes(scopes: readonly Scope[]): Scope {
  // The longest list comes first, so that as many hosts as possible keep their order.
  const bySize = scopes.toSorted((left, right) => right.hosts.length - left.hosts.length);
  const hosts = unite(bySize, (scope) => scope.hosts);
  // A scope with a `standIn` and no hosts is a play that matches none. If other scopes have real hosts, only those are
  // named, so the inventories of such a scope are left out.
  const withNamedInventories = scopes.filter(
    (scope) => scope.hosts.length > 0 || !scope.standIn || !hosts.length,
  );
  return {
    hosts,
    inventories: unite(withNamedInventories, ({ inventories }) => inventories),
    standIn:
      unite(scopes, ({ standIn = '' }) => standIn)
        .filter(Boolean)
        .join(' or ') || undefined,
  };
}

/** Such as "web[1:2], db1", or "web1 in production and staging". */
export function describeScope(merged: MergedReview, scope: Scope, quote: Quote = String): string {
  const { hosts, inventories, standIn } = scope;
  const where = inInventories(inventories, quote);
  if (coversAllHosts(merged, scope)) return `all ${hosts.length} hosts${where}`;
  if (hosts.length > 0) return nameHosts(hosts, merged.isVerbose ? 20 : 4, quote) + where;
  if (standIn === undefined) return `no host${where || ' of the inventory'}`;
  return `a host of ${quote(standIn)}${where}${merged.areHostsKnown ? ' (there is none yet)' : ''}`;
}

/**
 * Whether a scope can be called "all N hosts". Equal counts prove that only if no host comes or goes, and none is
 * from outside the inventory.
 */
function coversAllHosts(merged: MergedReview, scope: Scope): boolean {
  if (!merged.areHostsKnown || merged.isVerbose) return false;
  const { hosts } = scope;
  const reviews = selectReviews(merged, scope);
  const isComparable = reviews.every(
    ({ changes, outsideHosts }) =>
      changes.hosts.length === 0 && !outsideHosts.some((host) => hosts.includes(host)),
  );
  const total = reviews.reduce((sum, review) => sum + review.hosts.new, 0);
  return isComparable && hosts.length === total && total > 2 && !hosts.includes('localhost');
}

/** Such as " in production and staging". Empty if only one inventory is compared. */
export function inInventories(inventories: readonly string[], quote: Quote): string {
  const names = inventories.map((path) => quote(path.replace(usualPath, '$1')));
  return names.length === 0 ? '' : ` in ${nameSome(names)}`;
}

/** Captures `production` in `inventories/production` and in `inventories/production/hosts.yml`. */
const usualPath = /^(?:inventor\w+|environments)\/([^/.]+)(?:\/(?:hosts|inventory)(?:\.\w+)?)?$/;
