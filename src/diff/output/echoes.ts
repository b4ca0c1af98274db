/** One cause is one entry. This drops the findings that only repeat another; `-v` and JSON keep them. */
import {
  findMissingName,
  findUncertainty,
  nameModule,
  startsOrStops,
  type ChangeHead,
  type InventoryReview,
  type ShownTask,
  type ShownFile,
  type ShownChange,
} from '../model/review.js';
import { listFailing, isFailing } from './failures.js';
import { listEffects } from './host-sections.js';
import type { Pool } from './pool.js';
import { isUnknown } from './unknowns.js';
import { listVariables } from './variable-entries.js';

export function withoutEchoes(whole: Pool): Pool {
  const pool = foldMovedHosts(whole);
  const missing = new Set(listFailing(pool).map((failing) => findMissingName(failing)?.name));
  const unloaded = new Set(pool.loadFailures.map(({ name }) => name));
  const unread = new Set(pool.tasks.filter(isUnknown).map(({ name }) => name));
  const handed = pool.tasks.flatMap((task) => findUncertainty(task, 'unread part')?.mayRead ?? []);
  const named = new Set([...unloaded, ...handed]);
  const isOfConnection = createConnectionTest(pool);
  const hasEffects = listEffects(pool).some((effect) => !('kind' in effect && isSpecCheck(effect)));
  // The tasks and files show what becomes of the values that read a host or group.
  const withoutDerived = <Item>(item: Item): Item =>
    hasEffects ? { ...item, derived: undefined } : item;
  return {
    ...pool,
    reviews: pool.reviews.map((review) => ({
      ...review,
      changes: {
        ...withoutRemovals(review.changes, missing, unloaded),
        hosts: review.changes.hosts.map(withoutDerived),
        others: withoutBareGroups(review.changes.others)
          .filter(({ subject, name }) => subject !== 'file' || !unread.has(name))
          // The row of an inventory that only one side has stands for its groups and files.
          .filter(({ subject }) => isOnBothSides(review) || !/^(?:group|file)$/.test(subject))
          .map(withoutDerived),
      },
    })),
    tasks: pool.tasks.filter(
      (task) =>
        !isOfConnection(task) &&
        !(isUnknown(task) && unloaded.has(task.name ?? '')) &&
        !(hasEffects && isSpecCheck(task)),
    ),
    doubts: pool.doubts.filter(
      (doubt) => doubt.kind !== 'uncompared-file' || !named.has(doubt.uncompared.file),
    ),
  };
}

function isOnBothSides({ names }: InventoryReview): boolean {
  return names.old.exists && names.new.exists;
}

/** The check of `argument_specs` comes and goes with the tasks of its role. */
function isSpecCheck(task: ShownTask): boolean {
  return (
    nameModule(task) === 'validate_argument_spec' && startsOrStops(task) && task.isOfRole === true
  );
}

/** "Fails" says that these names are no longer defined, and that these files no longer load. */
function withoutRemovals(
  changes: InventoryReview['changes'],
  names: ReadonlySet<string | undefined>,
  files: ReadonlySet<string | undefined>,
): InventoryReview['changes'] {
  const isNews = ({ action, name, old, keys: [variable = name] }: ShownChange): boolean =>
    !files.has(old?.place?.file) && (action !== 'removed' || !names.has(variable));
  const variables = changes.variables
    .map((group) => ({ ...group, changes: group.changes.filter(isNews) }))
    .filter((group) => group.changes.length > 0);
  return { ...changes, variables };
}

/** Returns a test for the plays of which only a variable such as `ansible_host` changes, whose own entry says so. */
function createConnectionTest(pool: Pool): (task: ShownTask) => boolean {
  const shown = new Set(
    listVariables(pool)
      .flatMap(({ change, hosts }) => [
        { name: change.name, hosts },
        ...(change.derived?.results ?? []),
      ])
      .flatMap(({ name, hosts }) =>
        name.startsWith('ansible_') ? hosts.map((host) => `${host} ${name}`) : [],
      ),
  );
  return ({ kind, status, lines, hosts }) =>
    kind === 'play' &&
    status === 'changed' &&
    hosts.length > 0 &&
    lines.every(
      ({ key }) => key !== undefined && hosts.every((host) => shown.has(`${host} ${key}`)),
    );
}

/** An added or removed host is one row with its plays. It leaves all other entries, apart from failures. */
function foldMovedHosts(pool: Pool): Pool {
  const heads = pool.reviews.flatMap(({ changes }) =>
    changes.hosts.flatMap((group) => group.changes),
  );
  const moved = new Set(heads.filter(comesOrGoes).map(({ name }) => name));
  if (moved.size === 0) return pool;
  const withoutMoved = <Item extends { readonly hosts: readonly string[] | undefined }>(
    item: Item,
  ): readonly Item[] => {
    const hosts = item.hosts?.filter((host) => !moved.has(host));
    if (hosts?.length === item.hosts?.length) return [item];
    return hosts?.length === 0 ? [] : [{ ...item, hosts }];
  };
  const unlessFailing = <Item extends ShownTask | ShownFile>(item: Item): readonly Item[] =>
    isFailing(item) ? [item] : withoutMoved(item);
  const reviews = pool.reviews.map((review) => {
    const { hosts, notices, variables } = review.changes;
    const listPlays = (head: ChangeHead): readonly string[] =>
      notices.flatMap((notice) =>
        comesOrGoes(head) && notice.hosts?.includes(head.name) ? notice.name : [],
      );
    const changes = {
      ...review.changes,
      hosts: hosts.map((group) => ({ ...group, plays: listPlays(group.changes[0]) })),
      notices: notices.flatMap(withoutMoved),
      // Without plays, the values are all that there is to say of a host.
      variables: review.comparesTasks ? variables.flatMap(withoutMoved) : variables,
    };
    return { ...review, changes };
  });
  return {
    ...pool,
    reviews,
    tasks: pool.tasks.flatMap(unlessFailing),
    files: pool.files.flatMap(unlessFailing),
  };
}

/** A group that comes or goes with its hosts has one row, which names them. */
function withoutBareGroups(changes: readonly ShownChange[]): readonly ShownChange[] {
  const ofGroups = changes.filter(({ subject, keys }) => subject === 'group' && keys.length === 0);
  const withHosts = new Set(
    ofGroups.flatMap(({ action, name }) => (action === 'joined' || action === 'left' ? name : [])),
  );
  const bare = new Set(
    ofGroups.filter((change) => comesOrGoes(change) && withHosts.has(change.name)),
  );
  return changes.filter((change) => !bare.has(change));
}

function comesOrGoes({ action }: ChangeHead): boolean {
  return action === 'added' || action === 'removed';
}
