/**
 * Prepares one run of a play without walking through its tasks. Above all it decides, lazily, which hosts the play
 * applies to: from its pattern, from `--limit`, and from the *joins* of earlier plays, which are the groups that
 * `group_by` and `add_host` have put a host into.
 *
 *     - hosts: web:&os_Debian    # `no` for a host outside `web`; `may` for one that a `group_by` may have added
 *
 * Each such answer is a *verdict*: `yes`, `no`, or `may` if only a run decides. The result of `openPlay` is the first
 * *step* of the play, its start. The walk through the tasks later adds one step for each of them to its `run`.
 */
import { memo, once, oncePerKey } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode } from '../../formats/yaml/node.js';
import type { Play } from '../playbooks/model.js';
import { linksOf } from '../playbooks/scopes.js';
import { isOptional } from '../playbooks/tasks.js';
import type { Verdict } from '../playbooks/value.js';
import type { ByHost } from './by-host.js';
import { everyHost, findCandidates, type Candidates } from './candidates.js';
import { noDoubts, withKeywords } from './conditions.js';
import { noHost, otherHost } from './hosts.js';
import type { Membership } from './joins.js';
import type { Match } from './match-hosts.js';
import { toMembership } from './membership.js';
import { variablesAt } from './read.js';
import { matchStandIns } from './stand-in-plays.js';
import type { Condition, Interpreter, PlayRun, Scope, State, Step } from './trace.js';
import { mayHaveAddedHosts } from './state.js';
import { isOutOfStep } from './writes.js';

/** A play at one place of a playbook. */
export interface Entry {
  readonly play: Play;
  readonly playbook: string;
  /** The keywords of the imports that lead to it. */
  readonly imports?: readonly MapNode[] | undefined;
  /** True to ignore its pattern, and take any host as possible. */
  readonly isForAnyHost?: boolean;
}

/** The `time` of a step is its position in the playbook. Each play starts at a multiple of this number. */
const timePerPlay = 2 ** 20;

/** What the earlier plays of the playbook have left. */
interface EarlierPlays {
  readonly state: State;
  /** The groups that each host has joined in them. */
  readonly before: ByHost<Membership>;
  /** How many there are. */
  readonly index: number;
}

export function openPlay(interpreter: Interpreter, entry: Entry, earlier: EarlierPlays): Step {
  // A run and its start refer to each other. The functions of the run are lazy, and are called only once both exist.
  const run: PlayRun = {
    interpreter,
    project: interpreter.project,
    play: entry.play,
    playbook: entry.playbook,
    index: earlier.index,
    state: earlier.state,
    ...selectHosts(interpreter, entry, earlier.before, () => start),
    // `isOutOfStep` is true if `serial` or the strategy may let another host run a task first.
    listFirstHosts: () => (isOutOfStep(start) ? [] : run.listInOrder()),
    // The walk through the tasks fills the other fields.
    exposures: [],
    joins: [],
    gaps: [],
    rechecks: [],
    namesRead: new Set(),
    steps: [],
    hasEnded: undefined,
    conditionalFlushes: [],
    mayHaveLeftRole: false,
  };
  const start = toStart(run, run.index * timePerPlay, entry.imports ?? []);
  return start;
}

type HostSelection = Pick<
  PlayRun,
  | 'appliesTo'
  | 'candidates'
  | 'listTerms'
  | 'listBorrowed'
  | 'listHosts'
  | 'listInOrder'
  | 'joinedBefore'
>;

/** The fields of a run that say which hosts it has. `getStart` gives the step at which its pattern is evaluated. */
function selectHosts(
  interpreter: Interpreter,
  { play, isForAnyHost }: Entry,
  before: EarlierPlays['before'],
  getStart: () => Step,
): HostSelection {
  // Results are shared among hosts that answer the same questions alike. `sharing.ask` records such a question, and
  // `sharing.apart` keeps those about other hosts out of the record.
  const { hosts, sharing } = interpreter;
  // A play that is made up for a service has a list of hosts instead of a pattern.
  const usesPattern = !isForAnyHost && !play.service;
  const match = once(() =>
    hosts.matcher().match(play, variablesAt({ step: getStart(), host: noHost })),
  );

  // A *stand-in* is a made-up host that takes the place of those in an unreadable inventory, and `hosts.world` is set
  // if there are any. It may visit a play whose pattern does not select it, and then *borrows* the group that the play
  // is for. For any other host, `withStandIns` answers as the pattern does.
  const withStandIns = matchStandIns(hosts, play, match);
  const listBorrowed = usesPattern ? withStandIns.listBorrowed : () => [];
  // The hosts that the pattern can select at all. With stand-ins, every host must be asked.
  const candidates =
    usesPattern && !hosts.world ? findCandidates(hosts, match, before) : everyHost(hosts);

  const verdictOf = cacheVerdicts(candidates, (host) => {
    if (!isForAnyHost && isOutsideLimit(interpreter, host)) return 'no';
    if (play.service) return play.service.hosts.has(host) ? 'yes' : 'no';
    // The implicit `localhost` is only in a play that names it.
    if (host === hosts.implicit) return usesPattern && match().namesLocalhost ? 'yes' : 'no';
    // `otherHost` stands for all hosts that the inventory lacks. Its verdict depends on those of the real hosts.
    if (host === otherHost)
      return decideOther(getStart().run, usesPattern ? match() : undefined, listPossibleHosts);
    return usesPattern ? withStandIns.appliesTo(host, () => before(host).joins) : 'may';
  });
  const isPossible = (host: string): boolean => verdictOf(host) !== 'no';
  const listPossibleHosts = once(() => sharing.apart(() => candidates.list().filter(isPossible)));

  // The joins of a host at the start of the play. A host that only may be in `hosts: os_Debian` is certainly in that
  // group for the tasks inside, so the groups that the pattern requires are added.
  const membershipOf = oncePerKey((host): Membership => {
    const { joins } = before(host);
    const borrowed = listBorrowed(host);
    if (borrowed.length > 0) return toMembership(interpreter, joins, borrowed);
    // The pattern says something new only about a host that has joined groups, and that only may be in the play.
    if (joins.length === 0 || !usesPattern || verdictOf(host) !== 'may') return before(host);
    const required = match().listRequired(host, () => joins);
    return toMembership(interpreter, joins, required);
  });

  return {
    appliesTo: (host) => sharing.ask(verdictOf, host),
    candidates,
    listTerms: () => match().listTerms(),
    listBorrowed,
    listHosts: sharing.once(
      () => new Set([...listPossibleHosts(), ...[otherHost].filter(isPossible)]),
    ),
    listInOrder: once(() => {
      // For one given command line (`flags`), a single host is certainly the first.
      if (interpreter.flags && listPossibleHosts().length === 1) return listPossibleHosts();
      // The pattern gives the order of the hosts, unless the keyword `order` changes it. An empty list means not known.
      return usesPattern && !nodeAt(play.node, 'order')
        ? match().listFirst().filter(isPossible)
        : [];
    }),
    joinedBefore: (host) => sharing.ask(membershipOf, host),
  };
}

/**
 * Caches the verdict of each candidate that is asked about. Any other host of the inventory gets `no`, and no entry.
 */
function cacheVerdicts(candidates: Candidates, decide: ByHost<Verdict>): ByHost<Verdict> {
  const verdicts = new Map<string, Verdict>();
  return (host) =>
    verdicts.get(host) ??
    (host === otherHost || candidates.has(host) ? memo(verdicts, host, decide) : 'no');
}

/**
 * Whether the play applies to `otherHost`. That host is followed only where it can matter: in a play for a `localhost`
 * that the inventory lacks, or in a play that applies to no host of the inventory.
 */
function decideOther(
  run: PlayRun,
  match: Match | undefined,
  listPossibleHosts: () => readonly string[],
): Verdict {
  const { hosts } = run.interpreter;
  if (match?.namesLocalhost === true && !hosts.read().hosts.has('localhost'))
    // If the implicit `localhost` is known, it runs the play in place of `otherHost`.
    return hosts.implicit === undefined ? 'yes' : 'no';
  // A host outside the inventory may run the play if the pattern is ignored, if the inventory may have more hosts than
  // were read, or if `add_host` may have added one.
  const mayExist = match === undefined || !hosts.isComplete || mayHaveAddedHosts(run);
  return mayExist && listPossibleHosts().length === 0 ? 'may' : 'no';
}

function isOutsideLimit({ flags }: Interpreter, host: string): boolean {
  return flags?.limit?.hosts.has(host === otherHost ? 'localhost' : host) === false;
}

/** Whether an `import_playbook` may be skipped. */
export function isConditional(imported: MapNode): boolean {
  return nodeAt(imported, 'when') !== undefined || isOptional(imported);
}

/**
 * The first step of a run. All steps of the play inherit its one condition: that the host is in the play.
 *
 * An `import_playbook` that leads to the play may have a `when`. With `takesVisible`, the mode for lists of tasks, each
 * task inherits the keywords of the import. Otherwise every host only may be in the play.
 */
function toStart(run: PlayRun, time: number, imports: readonly MapNode[]): Step {
  const { play } = run;
  const { takesVisible, project, layers } = run.interpreter;
  const isInDoubt = !takesVisible && imports.some(isConditional);
  const condition: Condition = {
    depth: 0,
    // Gives undefined if the host stays outside, and otherwise the conditions that only a run decides, its *doubts*.
    enters(host) {
      const verdict = run.appliesTo(host);
      if (verdict === 'no') return undefined;
      return verdict === 'yes' && !isInDoubt ? noDoubts : doubts;
    },
  };
  // This list is both the conditions of the scope, and what `enters` gives for a host that only may be in the play.
  const doubts = [condition];
  const { search, taskFiles } = linksOf(project, play);
  const noLayers = layers.stack([]);
  const outsideRoles = { defaults: noLayers, vars: noLayers, params: noLayers };
  const scope: Scope = {
    conditions: doubts,
    hosts: undefined,
    role: () => outsideRoles,
    vars: [],
    params: [],
    keywords: [play.node],
    search,
    guessed: undefined,
  };
  return {
    kind: 'play',
    node: play.node,
    task: undefined,
    path: undefined,
    parent: undefined,
    run,
    scope: takesVisible ? imports.reduce(withKeywords, scope) : scope,
    time,
    until: time,
    play,
    use: undefined,
    parents: [],
    taskFiles,
    postponed: undefined,
    isHandler: false,
    hasEnded: undefined,
    mayHaveLeftRole: false,
  };
}
