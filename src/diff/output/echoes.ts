/**
 * Drops the findings that only repeat another one, so that one cause has one entry on the page. For example, if
 * "Fails" says that `port` is no longer defined, the removal of `port` is not listed again. `-v` and JSON keep all
 * findings.
 */
import {
  namesOf,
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
import { listNames, type MergedReview, listHostChanges } from './merged-review.js';
import { isUnknown } from './unknowns.js';
import { listVariables } from './variable-entries.js';

export function withoutEchoes(whole: MergedReview): MergedReview {
  const merged = foldAddedHosts(whole);
  const undefinedNames = new Set(
    listFailing(merged).map((failing) => findMissingName(failing)?.name),
  );
  const unloadedFiles = new Set(namesOf(merged.loadFailures));
  const unreadNames = new Set(namesOf(merged.tasks.filter(isUnknown)));
  const mayBeRead = merged.tasks.flatMap(
    (task) => findUncertainty(task, 'unread part')?.mayRead ?? [],
  );
  // The files that a failure or an unread task names already.
  const named = new Set([...unloadedFiles, ...mayBeRead]);
  const isOfConnection = createConnectionTest(merged);
  // An *effect* is a task or file that changes on some host. Only a task has a `kind`.
  const hasEffects = listEffects(merged).some(
    (effect) => !('kind' in effect && isSpecCheck(effect)),
  );
  // `derived` has the results of the templates in variables that read a changed host or group. If tasks or files
  // change, they show that effect already.
  const withoutDerived = <Item>(item: Item): Item =>
    hasEffects ? { ...item, derived: undefined } : item;
  return {
    ...merged,
    reviews: merged.reviews.map((review) => ({
      ...review,
      changes: {
        ...review.changes,
        variables: withoutRemovals(review.changes.variables, undefinedNames, unloadedFiles),
        hosts: review.changes.hosts.map(withoutDerived),
        others: withoutBareGroups(review.changes)
          .filter(({ subject, name }) => subject !== 'file' || !unreadNames.has(name))
          // The row of an inventory that only one side has stands for its groups and files.
          .filter(({ subject }) => isOnBothSides(review) || !/^(?:group|file)$/.test(subject))
          .map(withoutDerived),
      },
    })),
    tasks: merged.tasks.filter(
      (task) =>
        !isOfConnection(task) &&
        !(isUnknown(task) && unloadedFiles.has(task.name ?? '')) &&
        !(hasEffects && isSpecCheck(task)),
    ),
    doubts: merged.doubts.filter(
      (doubt) => doubt.kind !== 'uncompared-file' || !named.has(doubt.uncompared.file),
    ),
  };
}

function isOnBothSides({ names }: InventoryReview): boolean {
  return names.old.exists && names.new.exists;
}

/** Whether a task is the check of `argument_specs`, which comes and goes with the other tasks of its role. */
function isSpecCheck(task: ShownTask): boolean {
  return (
    nameModule(task) === 'validate_argument_spec' && startsOrStops(task) && task.isOfRole === true
  );
}

/** Drops the variables that "Fails" covers: the removed `names`, and those of the `files` that no longer load. */
function withoutRemovals(
  variables: InventoryReview['changes']['variables'],
  names: ReadonlySet<string | undefined>,
  files: ReadonlySet<string | undefined>,
): InventoryReview['changes']['variables'] {
  const isNews = ({ action, name, old, keys: [variable = name] }: ShownChange): boolean =>
    !files.has(old?.place?.file) && (action !== 'removed' || !names.has(variable));
  return variables
    .map((group) => ({ ...group, changes: group.changes.filter(isNews) }))
    .filter((group) => group.changes.length > 0);
}

/** Returns a test for the entries of plays that only repeat the change of a variable such as `ansible_host`. */
function createConnectionTest(merged: MergedReview): (task: ShownTask) => boolean {
  const shown = new Set(
    listVariables(merged)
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

/** Gives each added or removed host one row with its plays, and takes it out of all other entries, except failures. */
function foldAddedHosts(merged: MergedReview): MergedReview {
  const addedOrRemoved = new Set(namesOf(listHostChanges(merged).filter(comesOrGoes)));
  if (addedOrRemoved.size === 0) return merged;
  const keepOtherHosts = <Item extends { readonly hosts?: readonly string[] | undefined }>(
    item: Item,
  ): readonly Item[] => {
    const hosts = item.hosts?.filter((host) => !addedOrRemoved.has(host));
    if (hosts?.length === item.hosts?.length) return [item];
    return hosts?.length === 0 ? [] : [{ ...item, hosts }];
  };
  const unlessFailing = <Item extends ShownTask | ShownFile>(item: Item): readonly Item[] =>
    isFailing(item) ? [item] : keepOtherHosts(item);
  const reviews = merged.reviews.map((review) => {
    const { hosts, notices, variables } = review.changes;
    const listPlays = (head: ChangeHead): readonly string[] =>
      notices.flatMap((notice) =>
        comesOrGoes(head) && notice.hosts?.includes(head.name) ? notice.name : [],
      );
    const changes = {
      ...review.changes,
      hosts: hosts.map((group) => ({ ...group, plays: listPlays(group.changes[0]) })),
      notices: notices.flatMap(keepOtherHosts),
      // What a host sets itself comes and goes with it. An edited value of a group stays, even if only new hosts get it.
      variables: variables.flatMap((group) =>
        review.comparesTasks && group.cause?.kind.startsWith('host')
          ? keepOtherHosts(group)
          : group,
      ),
    };
    return { ...review, changes };
  });
  return {
    ...merged,
    reviews,
    tasks: merged.tasks.flatMap(unlessFailing),
    files: merged.files.flatMap(unlessFailing),
  };
}

/** Drops "group added" and "group removed" if another row names a host that comes to that group or goes from it. */
function withoutBareGroups({
  others: changes,
  hosts,
}: InventoryReview['changes']): readonly ShownChange[] {
  const isOfGroup = ({ subject, keys }: ShownChange): boolean =>
    subject === 'group' && keys.length === 0;
  const withHosts = new Set([
    ...listNames(
      changes.filter((change) => isOfGroup(change) && /joined|left/.test(change.action)),
    ),
    ...hosts.flatMap(({ changes: [{ tags = [] }] }) => tags),
  ]);
  return changes.filter(
    (change) => !(isOfGroup(change) && comesOrGoes(change) && withHosts.has(change.name)),
  );
}

function comesOrGoes({ action }: ChangeHead): boolean {
  return action === 'added' || action === 'removed';
}
