/**
 * Prepares one run of a play without walking through its tasks. It decides lazily which hosts the play applies to, from
 * its pattern, `--limit` and the groups that earlier plays have changed. The result is the first step of the play, whose
 * `run` is still empty.
 *
 * A *join* is a group that `group_by` or `add_host` has put a host into. A *stand-in* is a made-up host that takes the
 * place of those which an unreadable inventory has; `hosts.world` is set if there are any.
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

/** The times of the steps of a play start at a multiple of this. */
const timePerPlay = 2 ** 20;

/** What the earlier plays of the playbook have left. */
interface EarlierPlays {
  readonly state: State;
  /** The groups that each host has joined in them. */
  readonly before: ByHost<Membership>;
  /** How many there are. */
  readonly index: number;
}

export function openPlay(
  interpreter: Interpreter,
  entry: Entry,
  { state, before, index }: EarlierPlays,
): Step {
  const { play, isForAnyHost = false } = entry;
  const { hosts, sharing } = interpreter;
  // A play that is made up for a service has a list of hosts instead of a pattern.
  const usesPattern = !isForAnyHost && !play.service;
  // These functions are lazy, so they can refer to `run` and `start`, which are built from them below.
  const match = once(() => hosts.matcher().match(play, variablesAt({ step: start, host: noHost })));
  const withStandIns = matchStandIns(hosts, play, match);
  // The groups that a stand-in counts as a member of while it visits this play.
  const listBorrowed = usesPattern ? withStandIns.listBorrowed : () => [];
  // The hosts that the pattern can select at all. A stand-in may visit a play whose pattern does not select it.
  const candidates =
    usesPattern && !hosts.world ? findCandidates(hosts, match, before) : everyHost(hosts);
  const verdictOf = onlyFor(candidates, (host) => {
    if (!isForAnyHost && isOutsideLimit(interpreter, host)) return 'no';
    if (play.service) return play.service.hosts.has(host) ? 'yes' : 'no';
    if (host === hosts.implicit) return usesPattern && match().namesLocalhost ? 'yes' : 'no';
    if (host === otherHost) return decideOther(run, usesPattern ? match() : undefined, listed);
    return usesPattern ? withStandIns.appliesTo(host, () => before(host).joins) : 'may';
  });
  const isPossible = (host: string): boolean => verdictOf(host) !== 'no';
  const listed = once(() => sharing.apart(() => candidates.list().filter(isPossible)));
  // Inside the play, a host is in the groups without which the play would not apply to it.
  const membershipOf = oncePerKey((host): Membership => {
    const { joins } = before(host);
    const borrowed = listBorrowed(host);
    if (borrowed.length > 0) return toMembership(interpreter, joins, borrowed);
    if (joins.length === 0 || !usesPattern || verdictOf(host) !== 'may') return before(host);
    const required = match().listRequired(host, () => joins);
    return toMembership(interpreter, joins, required);
  });
  const run: PlayRun = {
    interpreter,
    project: interpreter.project,
    play,
    playbook: entry.playbook,
    index,
    state,
    appliesTo: (host) => sharing.ask(verdictOf, host),
    candidates,
    listTerms: () => match().listTerms(),
    listBorrowed,
    listHosts: sharing.once(() => new Set([...listed(), ...[otherHost].filter(isPossible)])),
    listInOrder: once(() => {
      if (interpreter.flags && listed().length === 1) return listed();
      return usesPattern && !nodeAt(play.node, 'order')
        ? match().listFirst().filter(isPossible)
        : [];
    }),
    listFirstHosts: () => (isOutOfStep(start) ? [] : run.listInOrder()),
    joinedBefore: (host) => sharing.ask(membershipOf, host),
    ...startProgress(),
  };
  const start = toStart(run, index * timePerPlay, entry.imports ?? []);
  return start;
}

/** Keeps a verdict for each candidate that is asked about, and none for the hosts that the play cannot reach. */
function onlyFor(candidates: Candidates, decide: ByHost<Verdict>): ByHost<Verdict> {
  const verdicts = new Map<string, Verdict>();
  return (host) =>
    verdicts.get(host) ??
    (host === otherHost || candidates.has(host) ? memo(verdicts, host, decide) : 'no');
}

/** The fields of a run that the walk through its tasks fills. */
function startProgress() {
  return {
    exposures: [],
    joins: [],
    gaps: [],
    rechecks: [],
    namesRead: new Set<string>(),
    steps: [],
    hasEnded: undefined,
    conditionalFlushes: [],
    mayHaveLeftRole: false,
  };
}

/**
 * Whether the play applies to `otherHost`, which stands for the hosts that the inventory lacks. It is followed only where
 * it can matter: in a play for `localhost`, or in one that has no listed host.
 */
function decideOther(
  run: PlayRun,
  match: Match | undefined,
  listed: () => readonly string[],
): Verdict {
  const { hosts } = run.interpreter;
  if (match?.namesLocalhost === true && !hosts.read().hosts.has('localhost'))
    return hosts.implicit === undefined ? 'yes' : 'no';
  const mayExist = match === undefined || !hosts.isComplete || mayHaveAddedHosts(run);
  return mayExist && listed().length === 0 ? 'may' : 'no';
}

function isOutsideLimit({ flags }: Interpreter, host: string): boolean {
  return flags?.limit?.hosts.has(host === otherHost ? 'localhost' : host) === false;
}

export function isConditional(imported: MapNode): boolean {
  return nodeAt(imported, 'when') !== undefined || isOptional(imported);
}

/**
 * The first step of a run. Its scope has one condition: that the host is in the play. With `takesVisible`, which is for
 * lists of tasks, each task inherits the keywords of `import_playbook`. Otherwise a condition there leaves the whole play
 * in doubt.
 */
function toStart(run: PlayRun, time: number, imports: readonly MapNode[]): Step {
  const { play } = run;
  const { takesVisible, project, layers } = run.interpreter;
  const isInDoubt = !takesVisible && imports.some(isConditional);
  const condition: Condition = {
    depth: 0,
    enters(host) {
      const verdict = run.appliesTo(host);
      if (verdict === 'no') return undefined;
      return verdict === 'yes' && !isInDoubt ? noDoubts : doubts;
    },
  };
  // This list is both the conditions of the scope, and what `enters` gives for a host that only may be in the play.
  const doubts = [condition];
  const { search, taskFiles } = linksOf(project, play);
  const none = layers.stack([]);
  const stacks = { defaults: none, vars: none, params: none };
  const scope: Scope = {
    conditions: doubts,
    hosts: undefined,
    role: () => stacks,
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
