/**
 * Records which groups and hosts `group_by` and `add_host` create, so that later tasks and plays see them:
 *
 *     - group_by: {key: "os_{{ os }}", parents: [linux]}    # the host that runs it joins
 *     - add_host: {name: db9, groups: [db], port: 5432}     # runs once; `db9` joins, and gets `port`
 *
 * A `Join` is one group that a host joins. Each task leaves a *write*, which describes its joins in two ways:
 * - `effects` evaluates the task for a host. Each join comes with its *doubts*, the conditions that only a run decides.
 * - `guesses` goes by the text of the task alone. It serves an earlier task that may see the joins, as with `serial`.
 *
 * `sharing.once` caches one result for all hosts, and `sharing.share` one for all hosts that are alike. A shared
 * function must learn about its host through `sharing.ask`. `keep` is a plain cache.
 */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { Entry, Node } from '../../../formats/yaml/node.js';
import { itemsAt, stringsIn } from '../../playbooks/fields.js';
import { fitsPattern, isTemplated, mayBe, toPattern } from '../../jinja/name-pattern.js';
import { resolveName, type ResolvedName } from '../../playbooks/resolve-name.js';
import {
  describeCreated,
  readCreated,
  splitNames,
  type Created,
  canCreate,
} from '../../playbooks/run-time.js';
import { listAssigned } from '../../playbooks/tasks.js';
import { nodeOf } from '../../playbooks/value.js';
import type { Variables } from '../../playbooks/variables.js';
import type { ByHost } from '../by-host.js';
import { noteComputedArguments } from '../computed-names.js';
import { hasFlag, ownDoubt, withDoubt } from '../conditions.js';
import type { Join } from '../joins.js';
import { findDoubtsIn, mapIterations } from '../loops.js';
import type { Effect, JoinWrite, TaskStep } from '../trace.js';
import { countWrite, listArriving, runOnce, shareEffects, type Effects } from '../writes.js';
import type { PlayLayer } from '../written-layers.js';
import { assign, guessLayer, toLayer } from './set-fact.js';

export function groupBy(step: TaskStep): void {
  const { sharing, hosts } = step.run.interpreter;
  const isForFirstHost = hasFlag(step, 'run_once');
  const joinsOf = forEachIteration(step, (variables) => listJoins(step, variables, isForFirstHost));
  // The joins of all hosts that get to the task. Hosts that are alike share a list, which the inner set keeps once.
  const listJoinsOfAllHosts = sharing.once(() => [
    ...new Set([...new Set(listArriving(step).map(joinsOf))].flat().map(({ change }) => change)),
  ]);
  const hasParents = nodeAt(step.task.args, 'parents') !== undefined;
  const listJoinsWithParents = sharing.once(() =>
    listJoinsOfAllHosts().filter(({ parents }) => parents.length > 0),
  );
  const listJoinsOfInventoryGroups = sharing.once(() =>
    listJoinsWithParents().filter(({ group = '' }) => hosts.read().groups.has(group)),
  );
  // Once any host has run `group_by: {key: web, parents: [linux]}`, the hosts that the inventory has in `web` are in
  // `linux` too, without running the task. `ownDoubt` marks such a join as one that may not happen.
  const joinsWithInherited: Effects<Join> = (host) => [
    ...joinsOf(host),
    ...listJoinsOfInventoryGroups()
      .filter(({ group = '' }) =>
        sharing.ask((name) => hosts.listGroups(name).includes(group), host),
      )
      .map((change) => ({ change, doubts: [ownDoubt] })),
  ];
  const written = readCreated(step.play, step.task);
  const guesses = written.map(asGuess);
  appendJoins({
    step,
    effects: hasParents ? sharing.share(joinsWithInherited) : joinsOf,
    listLinks: hasParents ? listJoinsWithParents : undefined,
    guesses: () => guesses,
    isShared: false,
    written,
    // A name without fixed text (`isOpen`) says nothing, so the names that the hosts evaluate it to are used.
    listCreated: () =>
      written.some(({ isOpen }) => isOpen)
        ? listJoinsOfAllHosts().flatMap((join) => [
            join,
            ...join.parents.map((name) => describeGroup(step, name)),
          ])
        : written,
  });
}

/** The groups that a host joins in one iteration of `group_by`. `isForFirstHost` is true with `run_once`. */
function listJoins(step: TaskStep, variables: Variables, isForFirstHost: boolean): readonly Join[] {
  const parents = resolveArguments(step, variables, ['parents']);
  const certainParents = parents.filter(({ isCertain }) => isCertain);
  // The host may get into any group that an uncertain parent can be, so each is a join of its own.
  const possibleParents = parents.filter(({ isCertain }) => !isCertain);
  // If only the first host joins, the join is not certain for any host.
  const isCertain = possibleParents.length === 0 && !isForFirstHost;
  return [
    ...resolveArguments(step, variables, ['key']).map((key) =>
      toJoin(step, { ...key, isCertain: key.isCertain && isCertain }, certainParents),
    ),
    ...possibleParents.map((name) => toJoin(step, name)),
  ];
}

/** What one iteration of `add_host` does for one name. */
interface Addition {
  readonly name: Argument;
  readonly joins: readonly Join[];
  /** The variables that the host gets, one map for each. */
  readonly layers: readonly PlayLayer[];
}

/** Records two writes: one for the groups of the added hosts, and one for their variables. */
export function addHost(step: TaskStep): void {
  const { sharing } = step.run.interpreter;
  const entries = listAssigned(step.task);
  noteComputedArguments(step);
  // The task runs only for the first host that gets to it. `runOnce` therefore gives every host the additions of the
  // whole task, whichever hosts these name.
  const allAdditions = runOnce(
    step,
    forEachIteration(step, (variables) => listAdditions(step, variables, entries)),
  );
  // Builds the effects of a write. `list` picks the joins or the layers from each addition that may name the host.
  const toEffects = <Change>(list: (addition: Addition) => readonly Change[]): Effects<Change> =>
    sharing.share((host) => {
      const findOwnAdditions = additionFinder(allAdditions(host));
      return sharing.ask(findOwnAdditions, host).flatMap(({ change, doubts }) =>
        list(change).map((part) => ({
          change: part,
          doubts: change.name.isCertain ? doubts : withDoubt(doubts),
        })),
      );
    });
  // The hosts and groups that the text of the task names. A name without fixed text (`isOpen`) may be any.
  const written = readCreated(step.play, step.task);
  const mayName = (host: string): boolean =>
    written.some(
      (created) => created.kind === 'host' && (created.isOpen || canCreate(created, host)),
    );
  const forNamedHosts =
    <Change>(changes: readonly Change[]): ByHost<readonly Change[]> =>
    (host) =>
      sharing.ask(mayName, host) ? changes : [];
  const groups = written.filter(({ kind }) => kind === 'group').map(asGuess);
  // `isShared` says that a write reaches other hosts than the one that runs the task.
  appendJoins({
    step,
    isShared: true,
    effects: toEffects(({ joins }) => joins),
    guesses: forNamedHosts(groups),
    written,
    listCreated: () => written,
  });
  const guesses = forNamedHosts(entries.map((entry) => guessLayer(step, 'add_host', entry)));
  step.run.state.added.append(
    countWrite({ step, isShared: true, effects: toEffects(({ layers }) => layers), guesses }),
    entries.map(({ key }) => key),
  );
}

/** The hosts that one iteration of `add_host` adds. `entries` are the arguments that become their variables. */
function listAdditions(
  step: TaskStep,
  variables: Variables,
  entries: readonly Entry[],
): readonly Addition[] {
  const { keep, sharing } = step.run.interpreter;
  const joins = resolveArguments(step, variables, ['groups', 'group', 'groupname'])
    .flatMap(splitGroups)
    .map((name) => toJoin(step, name));
  const layers = entries.map((entry) => toLayer(step, 'add_host', assign(step, variables, entry)));
  // Equal additions must be one object, so that the hosts which get them share their results.
  const key = [...joins, ...layers].map(sharing.numberOf).join();
  return resolveArguments(step, variables, ['name', 'host', 'hostname']).map((name) =>
    keep(step, `${name.isCertain} ${name.text} ${key}`, () => ({ name, joins, layers })),
  );
}

const noAdditions: readonly Effect<Addition>[] = [];

/**
 * Returns a function that gives the additions which may name a host. It returns an existing list where it can, since
 * hosts share their results only if they get the same object.
 */
const additionFinder = oncePerObject(
  (additions: readonly Effect<Addition>[]): Effects<Addition> => {
    const byName = groupedBy(additions, ({ change }) => change.name.text);
    const patterns = [...byName.keys()].filter(isTemplated).map(toPattern);
    return (host) => {
      if (!patterns.some((pattern) => fitsPattern(pattern, host)))
        return byName.get(host) ?? noAdditions;
      const fitting = additions.filter(({ change }) => mayBe(change.name.text, host));
      return fitting.length === additions.length ? additions : fitting;
    };
  },
);

function appendJoins(write: JoinWrite): void {
  const { run } = write.step;
  run.joins.push(countWrite(write));
  run.state.joins.push(write);
}

/** Collects the changes of all iterations that may run for a host. */
function forEachIteration<Change extends object>(
  step: TaskStep,
  list: (variables: Variables) => readonly Change[],
): Effects<Change> {
  return shareEffects(step, (host) =>
    mapIterations(step, host, (variables, iteration) => {
      const doubts = findDoubtsIn(step, host, iteration);
      return doubts ? list(variables).map((change) => ({ change, doubts })) : [];
    }).flat(),
  );
}

/**
 * The name of a host or group in an argument. It is not certain if it still has a template, or if a run chooses it among
 * several.
 */
interface Argument extends Pick<ResolvedName, 'text'> {
  readonly isCertain: boolean;
  readonly isOneOfSeveral?: boolean;
}

/** The names in the arguments with these keys. Each argument may be a list. */
function resolveArguments(
  step: TaskStep,
  variables: Variables,
  keys: readonly string[],
): readonly Argument[] {
  const resolve = (node: Node): readonly Argument[] => {
    const value = nodeOf(variables.evaluate(node));
    if (value?.kind === 'list' || value?.kind === 'string')
      return stringsIn([value]).map((text) => ({ text, isCertain: true }));
    return stringsIn([node]).flatMap((written) =>
      resolveName(variables, written, node).map(({ text, reach }, _index, { length }) => ({
        text,
        isCertain: reach === 'known' && length === 1,
        isOneOfSeveral: length > 1,
      })),
    );
  };
  return keys.flatMap((key) => itemsAt(step.task.args, key).flatMap(resolve));
}

/** `groups: "web,db"` names two groups. */
function splitGroups({ text, isOneOfSeveral }: Argument): readonly Argument[] {
  return splitNames(text).map((group) => ({
    text: group,
    isCertain: isOneOfSeveral !== true && !isTemplated(group),
  }));
}

function describeGroup({ play, task }: TaskStep, text: string): Created {
  return describeCreated(play, task, 'group', text);
}

/** Equal joins are one object. */
function toJoin(
  step: TaskStep,
  { text, isCertain }: Argument,
  parents: readonly Argument[] = [],
): Join {
  const key = [text, isCertain, ...parents.map((parent) => parent.text)].join('\n');
  return step.run.interpreter.keep(step, key, () => {
    // Ansible may change a name, as `my group` to `my-group`. The first pattern of the group has that spelling.
    const spell = (name: string): string => describeGroup(step, name).patterns[0]?.join('') ?? name;
    return {
      ...describeGroup(step, text),
      ...(!isTemplated(text) && { group: spell(text) }),
      parents: parents.map((parent) => spell(parent.text)).filter((parent) => parent !== 'all'),
      // The newest versions keep the spaces in a name.
      isCertain: isCertain && !text.includes(' '),
    };
  });
}

/** The join that a task may make, judged from its text alone. */
function asGuess(created: Created): Join {
  // A pattern is a list of the fixed texts between templates, so a name without a template has only one.
  const [[group, ...rest] = []] = created.patterns;
  const isNamed = group !== undefined && rest.length === 0 && !created.isOpen;
  return { ...created, ...(isNamed && { group }), parents: [], isCertain: false };
}
