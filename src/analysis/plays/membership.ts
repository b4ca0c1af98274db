/**
 * Says which groups a host is in at a *step*, which is a task at one place of a run, and whether `groups` may have
 * gained hosts by then. Only `group_by` and `add_host` make the answers differ from the inventory:
 *
 *     - group_by: {key: "size_{{ size }}"}    # web1 has `size: small`
 *     - debug: {var: group_names}             # from here on, web1 is in `size_small` too
 *
 * A *join* is one such group of one host, and a `Membership` has all joins of a host. `run.joins` lists the `group_by`
 * and `add_host` tasks of a play in order, and `run.state.joins` those of the whole playbook.
 *
 * Two caches recur: `keep(owner, key, compute)` computes a result once, and `sharing.share(compute)` once for all hosts
 * that are alike.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import { reachableFrom } from '../../base/data/reachable.js';
import type { ReadInventory } from '../../ansible/output/read-back.js';
import type { NamePattern } from '../jinja/name-pattern.js';
import { canCreate, type Created } from '../playbooks/run-time.js';
import { unknownMembers } from '../templates/members.js';
import type { Members } from '../templates/template-inventory.js';
import type { ByHost } from './by-host.js';
import type { HostView } from './hosts.js';
import {
  keyOfJoin,
  noMembership,
  toJoined,
  type Join,
  type Membership,
  listGroupsBelow,
} from './joins.js';
import { countWrites, listOutOfOrder, visitChanges, withoutConditions } from './state.js';
import type { Condition, Interpreter, PlayRun, Step, Viewpoint } from './trace.js';

/** Returns a function that gives the joins of a host at a step. Steps that see the same joins get the same function. */
export function membershipAt({
  step,
  isTesting = false,
}: Omit<Viewpoint, 'host'>): ByHost<Membership> {
  const { run, scope, time, until } = step;
  // `time` counts the steps. `until` is later only for the start of a play or role, which stands for all its tasks.
  const joinCount = countWrites(run.joins, until);
  const lastJoinStep = run.joins[joinCount - 1]?.step;
  if (lastJoinStep === undefined && !scope.conditions.some(isOutOfOrder)) return run.joinedBefore;
  const { keep, sharing } = run.interpreter;
  // The steps under one deciding condition differ in how many joins lie before them, in how many more they may see up
  // to `until`, and in `isTesting`, which says that an inherited `when` is being evaluated and does not hold yet.
  const key = `joins ${countWrites(run.joins, time)} ${joinCount} ${isTesting}`;
  return keep(findDecidingCondition(step, lastJoinStep) ?? run, key, () =>
    sharing.share((host) => addJoinsOfPlay(run.joinedBefore(host), { step, host, isTesting })),
  );
}

/**
 * Whether a condition leads into a *stretch* of tasks, which is a play or one iteration of an include, in which later
 * tasks may have run already, as with `serial`.
 */
function isOutOfOrder({ stretch }: Condition): boolean {
  return stretch !== undefined && stretch.order !== 'linear';
}

/**
 * The conditions of a step are its play, and the includes and `when`s around it. This finds the innermost one that can
 * change which joins the step sees. All steps under that condition can share their result:
 *
 *     - when: ansible_memtotal_mb > 4000
 *       block:
 *         - group_by: {key: big}
 *         - ping:                  # certainly in `big`; the `when` decides
 *     - ping:                      # only may be in `big`; the play decides
 */
function findDecidingCondition(
  { scope }: Step,
  lastJoinStep: Step | undefined,
): Condition | undefined {
  return scope.conditions.findLast((condition, depth) => {
    // A join under the same condition is certain for this step, but not for the steps outside.
    if (lastJoinStep?.scope.conditions[depth] === condition) return true;
    if (isOutOfOrder(condition)) return true;
    // Any other stretch matters if it had started by the time of the last join.
    const { stretch } = condition;
    return stretch !== undefined && stretch.start <= (lastJoinStep?.time ?? 0);
  });
}

/** Asks the inventory about the host, with the groups that it has at the step. */
export function askView<T>(viewpoint: Viewpoint, question: (view: HostView) => T): T {
  const { run, play } = viewpoint.step;
  const { hosts, sharing } = run.interpreter;
  const membership = membershipAt(viewpoint);
  return sharing.ask(
    (host) => question(hosts.see(play.folder, host, membership(host))),
    viewpoint.host,
  );
}

/** What a host has joined once a play has ended. `before` gives what it had joined in the earlier plays. */
export function membershipAfter(run: PlayRun, before: ByHost<Membership>): ByHost<Membership> {
  const end = run.steps.at(-1);
  if (end === undefined || run.joins.length === 0) return before;
  // A later play cannot assume that the host was in this one, so the conditions of the last step are dropped.
  const step = withoutConditions(end);
  return run.interpreter.sharing.share((host) => addJoinsOfPlay(before(host), { step, host }));
}

const asPossible = oncePerObject((join: Join): Join => ({ ...join, isCertain: false }));

/** Adds the joins of the play up to a step to those of the earlier plays. */
function addJoinsOfPlay(before: Membership, viewpoint: Viewpoint): Membership {
  const { run } = viewpoint.step;
  const joins: Join[] = [];
  // `visitChanges` gives the latest join first, and goes on as long as the callback returns false. A join stays certain
  // only if its task has certainly run on the host by this step.
  visitChanges(run.joins, viewpoint, (join, hasCertainlyRun) => {
    joins.push(join.isCertain && !hasCertainlyRun ? asPossible(join) : join);
    return false;
  });
  const ofHost = [...before.joins, ...joins.reverse()];
  const withLinks = [...ofHost, ...listSharedLinks(ofHost, viewpoint.step)];
  return withLinks.length === before.joins.length
    ? before
    : toMembership(run.interpreter, withLinks, before.joined.groups);
}

/**
 * Lists the parent groups that the joins of a host may get from the joins of other hosts. After
 * `group_by: {key: small, parents: [sized]}` has run on any host, every host in `small` is in `sized` too. Such a join
 * with a parent is called a *link*.
 */
function listSharedLinks(joins: readonly Join[], { run, until }: Step): readonly Join[] {
  if (joins.length === 0) return [];
  const earlierTasks = run.state.joins.slice(0, countWrites(run.state.joins, until));
  const linkFinders = earlierTasks.flatMap(({ listLinks }) =>
    listLinks ? indexLinks(listLinks()) : [],
  );
  if (linkFinders.length === 0) return [];
  const { fits } = run.interpreter.hosts.matcher();
  // Whether a join can mean the group to which a link gives a parent. `group` is undefined if only a run knows the
  // name, and `fits` says whether a join may give a name. If neither name is known, they must be written alike.
  const leadsTo = (join: Join, link: Join): boolean => {
    if (link.group !== undefined) return fits(join, link.group);
    return join.group === undefined
      ? keyOfJoin({ ...join, parents: link.parents }) === keyOfJoin(link)
      : fits({ ...link, parents: [] }, join.group);
  };
  const keysOfHost = new Set(joins.map(keyOfJoin));
  const isNew = (link: Join): boolean => !keysOfHost.has(keyOfJoin(link));
  const reached = reachableFrom(joins, (join) =>
    linkFinders.flatMap((find) => find(join)).filter((link) => isNew(link) && leadsTo(join, link)),
  );
  return [...reached].filter(isNew).map(asPossible);
}

/**
 * Returns a function that narrows the links of a task, which may be one for each host, to those that may fit a join.
 */
const indexLinks = oncePerObject((links: readonly Join[]): ((join: Join) => readonly Join[]) => {
  const byGroup = groupedBy(links, ({ group }) => group);
  const unnamed = links.filter(({ group }) => group === undefined);
  return ({ group, parents }) =>
    group === undefined
      ? links
      : [...[group, ...parents].flatMap((name) => byGroup.get(name) ?? []), ...unnamed];
});

/**
 * Builds the membership for some joins, and gives the same object for equal ones. Of several joins with the same
 * effect, the first certain one stays, or else the first. `required` are groups that the host is in besides.
 */
export function toMembership(
  { keep, sharing }: Interpreter,
  withRepeats: readonly Join[],
  required: readonly string[],
): Membership {
  if (withRepeats.length + required.length === 0) return noMembership;
  const byKey = new Map<string, Join>();
  for (const join of withRepeats) {
    const key = keyOfJoin(join);
    const earlier = byKey.get(key);
    if (!earlier || (join.isCertain && !earlier.isCertain)) byKey.set(key, join);
  }
  const joins = [...byKey.values()];
  const certain = joins.filter(({ isCertain }) => isCertain);
  const joined = toJoined(certain, required);
  return keep(toMembership, [...joins.map(sharing.numberOf), ...joined.groups].join(), () => ({
    joins,
    joined,
    possible: joins.filter(({ isCertain }) => !isCertain),
  }));
}

/** The hosts and groups that `groups` and `hostvars` have at a step, with tests for whether a run may have more. */
export function membersAt(step: Step): Members {
  const { hosts, takesVisible } = step.run.interpreter;
  // `world` is set if the hosts are made up for an unreadable inventory. The members of its groups are not known.
  if (hosts.world) return { ...unknownMembers, read: hosts.read };
  return {
    read: hosts.read,
    mayHaveGained: (group) => mayHaveGained(step, group),
    mayHaveMore(kind) {
      // A source that was not read may add some, unless the caller takes the readable files for the whole truth.
      if (!hosts.isComplete && !takesVisible) return true;
      if (kind === 'host') return mayHaveGained(step, 'all');
      return (
        // A typed inventory may give Ansible extra groups that only carry shared values.
        hosts.hasCarriers() ||
        mayHaveCreated(step, 'new group', (created) => mayBeNewGroup(created, hosts.read()))
      );
    },
  };
}

/**
 * Whether a task may create a group that the inventory lacks. `isOpen` marks a name without fixed text, such as
 * `{{ item }}`.
 */
function mayBeNewGroup({ kind, isOpen, patterns }: Created, { groups }: ReadInventory): boolean {
  // A pattern lists the fixed texts around the templates of a name, so one with several parts is computed.
  const isNew = ([name = '', ...rest]: NamePattern): boolean =>
    rest.length > 0 || !groups.has(name);
  return kind === 'group' && (isOpen || patterns.some(isNew));
}

/** Whether an earlier task may have changed the hosts of a group. */
function mayHaveGained(step: Step, group: string): boolean {
  const { hosts } = step.run.interpreter;
  // A name without fixed text may mean any group. If it reads only facts, the group must fit what they can give.
  const mayName = (created: Created, name: string): boolean =>
    created.isOpen
      ? !created.isOfFacts ||
        hosts.matcher().fits({ ...created, parents: [], isCertain: false }, name)
      : canCreate(created, name);
  return mayHaveCreated(step, `changed ${group}`, (created) => {
    // `all` changes only with a new host. `ungrouped` may gain a new host, or lose a host that joins any group.
    if (group === 'all') return created.kind === 'host';
    if (group === 'ungrouped') return true;
    return (
      created.kind === 'group' &&
      listGroupsBelow(hosts.read(), group).some((name) => mayName(created, name))
    );
  });
}

/** Whether a task before the step may have created a host or group that passes the test. `key` names the test. */
function mayHaveCreated(
  { run, scope, time }: Step,
  key: string,
  test: (created: Created) => boolean,
): boolean {
  const { joins } = run.state;
  if (joins.length === 0) return false;
  const count = countWrites(joins, time);
  const outOfOrderUntil = listOutOfOrder(scope.conditions)[0]?.end ?? 0;
  // With `serial` or in a loop, later tasks may have run too. Their names count as written, and are not evaluated.
  const laterTasks = joins.slice(count, countWrites(joins, outOfOrderUntil));
  return (
    laterTasks.some(({ written }) => written.some(test)) ||
    run.interpreter.keep(run.state, `${count} ${key}`, () =>
      joins.slice(0, count).some(({ listCreated }) => listCreated().some(test)),
    )
  );
}

/** Takes the start of a play or role, and says whether any task in it may add a host to a group. */
export function hasJoinsWithin({ run: { joins }, time, until }: Step): boolean {
  return countWrites(joins, until) > countWrites(joins, time);
}
