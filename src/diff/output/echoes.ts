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
  // What the section "Fails" names: the variables that are no longer defined, and the files that no longer load.
  const undefinedNames = new Set(
    listFailing(merged).map((failing) => findMissingName(failing)?.name),
  );
  const unloadedFiles = new Set(namesOf(merged.loadFailures));
  // What the section "Not known" names: the tasks, roles and files that could not be read or evaluated, and the changed
  // variables and files that these may read.
  const namesOfUnknownTasks = new Set(namesOf(merged.tasks.filter(isUnknown)));
  const readByUnknownTasks = merged.tasks.flatMap(
    (task) => findUncertainty(task, 'unread part')?.mayRead ?? [],
  );
  const filesNamedElsewhere = new Set([...unloadedFiles, ...readByUnknownTasks]);
  const repeatsConnectionChange = createConnectionTest(merged);
  // An *effect* is a task or file that changes on some host. Of the two, only a task has a `kind`.
  const hasEffects = listEffects(merged).some(
    (effect) => !('kind' in effect && isSpecCheck(effect)),
  );
  // `derived` has the results of the templates in variables that read a changed host or group. If tasks or files
  // change, they show that effect already.
  const withoutDerived = <Item>(item: Item): Item =>
    hasEffects ? { ...item, derived: undefined } : item;
  const isEcho = (task: ShownTask): boolean =>
    repeatsConnectionChange(task) ||
    // "Fails" already names the file that could not be read.
    (isUnknown(task) && unloadedFiles.has(task.name ?? '')) ||
    (hasEffects && isSpecCheck(task));
  return {
    ...merged,
    reviews: merged.reviews.map((review) => ({
      ...review,
      changes: {
        ...review.changes,
        variables: withoutRemovals(review.changes.variables, undefinedNames, unloadedFiles),
        hosts: review.changes.hosts.map(withoutDerived),
        // `others` has the changes of tags, groups, services and the like, and of the files that cannot be read.
        others: withoutBareGroups(review.changes)
          .filter(({ subject, name }) => subject !== 'file' || !namesOfUnknownTasks.has(name))
          // The row of an inventory that only one side has stands for its groups and files.
          .filter(({ subject }) => isOnBothSides(review) || !/^(?:group|file)$/.test(subject))
          .map(withoutDerived),
      },
    })),
    tasks: merged.tasks.filter((task) => !isEcho(task)),
    // A file that is named elsewhere is not listed as "not compared" too.
    doubts: merged.doubts.filter(
      (doubt) =>
        doubt.kind !== 'uncompared-file' || !filesNamedElsewhere.has(doubt.uncompared.file),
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
  const isNotCovered = ({ action, name, old, keys: [variable = name] }: ShownChange): boolean =>
    !files.has(old?.place?.file) && (action !== 'removed' || !names.has(variable));
  return variables
    .map((group) => ({ ...group, changes: group.changes.filter(isNotCovered) }))
    .filter((group) => group.changes.length > 0);
}

/**
 * Returns a test for the entry of a play whose connection changes, if each of its lines only repeats the change of a
 * variable such as `ansible_host`, which the page shows for all of its hosts.
 */
function createConnectionTest(merged: MergedReview): (task: ShownTask) => boolean {
  const shownHostVariables = new Set(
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
      ({ key }) =>
        key !== undefined && hosts.every((host) => shownHostVariables.has(`${host} ${key}`)),
    );
}

/**
 * Gives each added or removed host one row with its plays. All tasks of such a host start or stop with it, so it is
 * taken out of the other entries, except failures.
 */
function foldAddedHosts(merged: MergedReview): MergedReview {
  const foldedHosts = new Set(namesOf(listHostChanges(merged).filter(isAddedOrRemoved)));
  if (foldedHosts.size === 0) return merged;
  // Takes the folded hosts out of an item, and drops the item if it had no other hosts.
  const keepOtherHosts = <Item extends { readonly hosts?: readonly string[] | undefined }>(
    item: Item,
  ): readonly Item[] => {
    const hosts = item.hosts?.filter((host) => !foldedHosts.has(host));
    if (hosts?.length === item.hosts?.length) return [item];
    return hosts?.length === 0 ? [] : [{ ...item, hosts }];
  };
  const unlessFailing = <Item extends ShownTask | ShownFile>(item: Item): readonly Item[] =>
    isFailing(item) ? [item] : keepOtherHosts(item);
  const reviews = merged.reviews.map((review) => {
    const { hosts, notices, variables } = review.changes;
    // A notice says that a play gains or loses hosts, and has the name of that play.
    const listPlays = (head: ChangeHead): readonly string[] =>
      notices.flatMap((notice) =>
        isAddedOrRemoved(head) && notice.hosts?.includes(head.name) ? notice.name : [],
      );
    const changes = {
      ...review.changes,
      hosts: hosts.map((row) => ({ ...row, plays: listPlays(row.changes[0]) })),
      notices: notices.flatMap(keepOtherHosts),
      // The `cause` of a row says where its values are set. What a host sets itself, as in `host_vars`, comes and goes
      // with that host. An edited value of a group stays, even if only new hosts get it.
      variables: variables.flatMap((row) =>
        review.comparesTasks && row.cause?.kind.startsWith('host') ? keepOtherHosts(row) : row,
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
  const groupsNamedWithHosts = new Set([
    ...listNames(
      changes.filter(
        (change) => isOfGroup(change) && (change.action === 'joined' || change.action === 'left'),
      ),
    ),
    ...hosts.flatMap(({ changes: [{ tags = [] }] }) => tags),
  ]);
  return changes.filter(
    (change) =>
      !(isOfGroup(change) && isAddedOrRemoved(change) && groupsNamedWithHosts.has(change.name)),
  );
}

function isAddedOrRemoved({ action }: ChangeHead): boolean {
  return action === 'added' || action === 'removed';
}
