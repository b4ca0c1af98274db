/**
 * Says which groups a host is in at a step, and whether `groups` may have gained hosts by then. Both differ from the
 * inventory only through *joins*, which are the groups that `group_by` and `add_host` put hosts into.
 *
 * Each such task leaves a *write* in `run.joins`, and a step sees the writes with a smaller time. A *stretch* is a play,
 * or one iteration of an include. If its order is not `linear`, as with `serial`, a step may see later writes too.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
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
import type { Interpreter, PlayRun, Step, Viewpoint } from './trace.js';

/**
 * Returns a function that gives the joins of a host at a step. Steps that see the same joins in the same way get the same
 * function.
 */
export function membershipAt({
  step,
  isTesting = false,
}: Omit<Viewpoint, 'host'>): ByHost<Membership> {
  const { run, scope, time, until } = step;
  const count = countWrites(run.joins, until);
  const lastJoinStep = run.joins[count - 1]?.step;
  const isOutOfOrder = scope.conditions.some(
    ({ stretch }) => stretch && stretch.order !== 'linear',
  );
  if (lastJoinStep === undefined && !isOutOfOrder) return run.joinedBefore;
  // The function is cached under the innermost condition of the step that can change which joins it sees, so that the
  // steps below share it. That is a condition which the last join has too, or one whose stretch has a join or is not
  // linear.
  const innermost = scope.conditions.findLast((condition, depth) => {
    if (lastJoinStep?.scope.conditions[depth] === condition) return true;
    const { stretch } = condition;
    return (
      stretch !== undefined &&
      (stretch.order !== 'linear' || stretch.start <= (lastJoinStep?.time ?? 0))
    );
  });
  const { keep, sharing } = run.interpreter;
  const key = `joins ${countWrites(run.joins, time)} ${count} ${isTesting}`;
  return keep(innermost ?? run, key, () =>
    sharing.share((host) => extend(run.joinedBefore(host), { step, host, isTesting })),
  );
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

/** What a host has joined once a play has ended, for a reader in a later play. `before` is without this play. */
export function membershipAfter(run: PlayRun, before: ByHost<Membership>): ByHost<Membership> {
  const end = run.steps.at(-1);
  if (end === undefined || run.joins.length === 0) return before;
  const step = withoutConditions(end);
  return run.interpreter.sharing.share((host) => extend(before(host), { step, host }));
}

const asPossible = oncePerObject((join: Join): Join => ({ ...join, isCertain: false }));

/** Adds the joins of the play up to a step to those of the earlier plays. */
function extend(before: Membership, viewpoint: Viewpoint): Membership {
  const { run } = viewpoint.step;
  const joins: Join[] = [];
  // This visits the latest join first. Returning false asks for all of them.
  visitChanges(run.joins, viewpoint, (join, isCertain) => {
    joins.push(isCertain || !join.isCertain ? join : asPossible(join));
    return false;
  });
  const ofHost = [...before.joins, ...joins.reverse()];
  const all = [...ofHost, ...listSharedLinks(ofHost, viewpoint.step)];
  return all.length === before.joins.length
    ? before
    : toMembership(run.interpreter, all, before.joined.groups);
}

/**
 * A *link* is a join that gives its group a parent. The parent belongs to the group, so a host may get it from the link of
 * any other host. This lists those links for the groups in `joins`.
 */
function listSharedLinks(joins: readonly Join[], { run, until }: Step): readonly Join[] {
  if (joins.length === 0) return [];
  const writes = run.state.joins.slice(0, countWrites(run.state.joins, until));
  const finders = writes.flatMap(({ listLinks }) => (listLinks ? finderIn(listLinks()) : []));
  if (finders.length === 0) return [];
  const { fits } = run.interpreter.hosts.matcher();
  // Whether a join can mean the group that a link gives a parent. If neither name is known, they must be written alike.
  const leadsTo = (join: Join, link: Join): boolean => {
    if (link.group !== undefined) return fits(join, link.group);
    return join.group === undefined
      ? keyOfJoin({ ...join, parents: link.parents }) === keyOfJoin(link)
      : fits({ ...link, parents: [] }, join.group);
  };
  const keys = new Set(joins.map(keyOfJoin));
  const isNew = (link: Join): boolean => !keys.has(keyOfJoin(link));
  const reached = reachableFrom(joins, (join) =>
    finders.flatMap((find) => find(join)).filter((link) => isNew(link) && leadsTo(join, link)),
  );
  return [...reached].filter(isNew).map(asPossible);
}

/** Returns a function that gives the links which a join may lead to. A task can have a link for each host. */
const finderIn = oncePerObject((links: readonly Join[]): ((join: Join) => readonly Join[]) => {
  const named = groupedBy(links, ({ group }) => group);
  const unnamed = links.filter(({ group }) => group === undefined);
  return ({ group, parents }) =>
    group === undefined
      ? links
      : [...[group, ...parents].flatMap((name) => named.get(name) ?? []), ...unnamed];
});

/**
 * Equal joins give the same object. Of the joins with the same effect, the first certain one stays, or else the first.
 * `required` are groups that the host is in besides.
 */
export function toMembership(
  { keep, sharing }: Interpreter,
  all: readonly Join[],
  required: readonly string[],
): Membership {
  if (all.length + required.length === 0) return noMembership;
  const byKey = new Map<string, Join>();
  for (const join of all) {
    const earlier = memo(byKey, keyOfJoin(join), () => join);
    if (join.isCertain && !earlier.isCertain) byKey.set(keyOfJoin(join), join);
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

/** What `groups` and `hostvars` have at a step. */
export function membersAt(step: Step): Members {
  const { hosts, takesVisible } = step.run.interpreter;
  // `world` is set if the hosts are made up for an unreadable inventory. The members of its groups are not known.
  if (hosts.world) return { ...unknownMembers, read: hosts.read };
  return {
    read: hosts.read,
    mayHaveGained: (group) => mayHaveGained(step, group),
    mayHaveMore(kind) {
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

function mayBeNewGroup({ kind, isOpen, patterns }: Created, { groups }: ReadInventory): boolean {
  const isNew = ([name = '', ...rest]: NamePattern): boolean =>
    rest.length > 0 || !groups.has(name);
  return kind === 'group' && (isOpen || patterns.some(isNew));
}

/** Whether an earlier task may have changed the hosts of a group. */
function mayHaveGained(step: Step, group: string): boolean {
  const { hosts } = step.run.interpreter;
  // A name without fixed text (`isOpen`) may mean any group, unless it is made of facts.
  const mayName = (created: Created, name: string): boolean =>
    created.isOpen
      ? !created.isOfFacts ||
        hosts.matcher().fits({ ...created, parents: [], isCertain: false }, name)
      : canCreate(created, name);
  return mayHaveCreated(step, `changed ${group}`, (created) => {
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
  const end = listOutOfOrder(scope.conditions)[0]?.end ?? 0;
  // With `serial` or in a loop, later tasks may have run too. Only their written names count, so that none is evaluated.
  const early = joins.slice(count, countWrites(joins, end));
  return (
    early.some(({ written }) => written.some(test)) ||
    run.interpreter.keep(run.state, `${count} ${key}`, () =>
      joins.slice(0, count).some(({ listCreated }) => listCreated().some(test)),
    )
  );
}

/** Takes the start of a play or role, and says whether any task in it may add a host to a group. */
export function hasJoinsWithin({ run: { joins }, time, until }: Step): boolean {
  return countWrites(joins, until) > countWrites(joins, time);
}
