/** Prepares one run of a play: which hosts it applies to, and the step at which it starts. */
import { memo, once } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode } from '../../formats/yaml/node.js';
import type { Play } from '../playbooks/model.js';
import { listExposed } from '../playbooks/role-order.js';
import { linksOf } from '../playbooks/scopes.js';
import { isOptional } from '../playbooks/tasks.js';
import type { Verdict } from '../playbooks/value.js';
import type { ByHost } from './by-host.js';
import { everyHost, findCandidates, type Candidates } from './candidates.js';
import { noDoubts, withKeywords } from './conditions.js';
import { noHost, otherHost } from './hosts.js';
import { beforeAnyJoin, type Membership } from './joins.js';
import type { Match } from './match-hosts.js';
import { toMembership } from './membership.js';
import { variablesAt } from './read.js';
import { matchStandIns } from './stand-in-plays.js';
import type { Condition, Interpreter, PlayRun, Scope, State, Step } from './trace.js';
import { isOutOfStep } from './writes.js';

/** A play at one place of a playbook. */
export interface Entry {
  readonly play: Play;
  readonly playbook: string;
  /** The keywords of the imports that lead to it. */
  readonly imports?: readonly MapNode[] | undefined;
  readonly isForAnyHost?: boolean;
}

/** Leaves room for the steps of a play. */
const timePerPlay = 2 ** 20;

interface Before {
  readonly state: State;
  readonly before: ByHost<Membership>;
  readonly index: number;
}

export function openPlay(
  interpreter: Interpreter,
  entry: Entry,
  { state, before, index }: Before,
): Step {
  const { play, isForAnyHost = false } = entry;
  const { hosts, sharing } = interpreter;
  const match = once(() => hosts.matcher().match(play, variablesAt({ step: start, host: noHost })));
  const candidates = openCandidates(interpreter, entry, match, before);
  const listed = once(() =>
    sharing.apart(() => candidates.list().filter((host) => lookUp(host) !== 'no')),
  );
  const decide = (host: string): Verdict => {
    if (!isForAnyHost && isOutsideLimit(interpreter, host)) return 'no';
    if (play.service) return play.service.hosts.has(host) ? 'yes' : 'no';
    if (host === hosts.implicit) return !isForAnyHost && match().namesLocalhost ? 'yes' : 'no';
    if (host === otherHost) return decideOther(run, isForAnyHost ? undefined : match(), listed);
    return isForAnyHost ? 'may' : withStandIns.appliesTo(host, () => before(host).joins);
  };
  const withStandIns = matchStandIns(hosts, play, match);
  const listBorrowed = isForAnyHost || play.service ? () => [] : withStandIns.listBorrowed;
  const lookUp = onlyFor(candidates, decide);
  const appliesTo = (host: string): Verdict => sharing.ask(lookUp, host);
  const withRequired = (host: string): Membership => {
    const { joins } = before(host);
    const borrowed = listBorrowed(host);
    if (borrowed.length > 0) return toMembership(interpreter, joins, borrowed);
    if (joins.length === 0 || play.service || isForAnyHost || lookUp(host) !== 'may')
      return before(host);
    const groups = match().listRequired(host, () => joins);
    return toMembership(interpreter, joins, groups);
  };
  const required = new Map<string, Membership>();
  const lookUpJoined = (host: string): Membership => memo(required, host, withRequired);
  const isInOrder = !nodeAt(play.node, 'order') && !play.service && !isForAnyHost;
  const run: PlayRun = {
    interpreter,
    play,
    playbook: entry.playbook,
    index,
    state,
    appliesTo,
    candidates,
    listTerms: () => match().listTerms(),
    listBorrowed,
    listHosts: sharing.once(
      () => new Set([...listed(), ...(lookUp(otherHost) === 'no' ? [] : [otherHost])]),
    ),
    listInOrder: once(() => {
      if (interpreter.flags && listed().length === 1) return listed();
      return (isInOrder ? match().listFirst() : []).filter((host) => lookUp(host) !== 'no');
    }),
    listFirstHosts: () => (isOutOfStep(start) ? [] : run.listInOrder()),
    joinedBefore: (host) => sharing.ask(lookUpJoined, host),
    exposed: () => stackExposed(interpreter, play),
    ...startProgress(),
  };
  const start = toStart(run, index * timePerPlay, entry.imports ?? []);
  return start;
}

function openCandidates(
  { hosts }: Interpreter,
  { play: { service }, isForAnyHost }: Entry,
  match: () => Match,
  before: ByHost<Membership>,
): Candidates {
  // A stand-in may visit a play whose pattern does not select it.
  if (isForAnyHost === true || hosts.world || service) return everyHost(hosts);
  return findCandidates(hosts, match, before === beforeAnyJoin ? undefined : before);
}

/** Keeps a verdict for each candidate that is asked about, and none for the hosts that the play cannot reach. */
function onlyFor(candidates: Candidates, decide: ByHost<Verdict>): ByHost<Verdict> {
  const verdicts = new Map<string, Verdict>();
  return (host) =>
    verdicts.get(host) ??
    (host === otherHost || candidates.has(host) ? memo(verdicts, host, decide) : 'no');
}

function stackExposed(
  { project, layers, keep }: Interpreter,
  play: Play,
): ReturnType<PlayRun['exposed']> {
  return keep(play, listExposed, () => {
    const { defaults, vars } = listExposed(project, play);
    return { defaults: layers.stack(defaults), vars: layers.stack(vars) };
  });
}

type Progress =
  | 'exposures'
  | 'joins'
  | 'gaps'
  | 'rechecks'
  | 'namesRead'
  | 'steps'
  | 'hasEnded'
  | 'conditionalFlushes'
  | 'mayHaveLeftRole';

function startProgress(): Pick<PlayRun, Progress> {
  return {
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
}

/** The other host is followed only where it can matter: in a play for `localhost`, or for hosts that are not listed. */
function decideOther(
  run: PlayRun,
  match: Match | undefined,
  listed: () => readonly string[],
): Verdict {
  const { hosts } = run.interpreter;
  if (match?.namesLocalhost === true && !hosts.read().hosts.has('localhost'))
    return hosts.implicit === undefined ? 'yes' : 'no';
  const mayExist =
    match === undefined ||
    !hosts.isComplete ||
    run.state.joins.some(
      ({ step, written }) =>
        step.run.index < run.index && written.some(({ kind }) => kind === 'host'),
    );
  return mayExist && listed().length === 0 ? 'may' : 'no';
}

function isOutsideLimit({ flags }: Interpreter, host: string): boolean {
  return flags?.limit?.hosts.has(host === otherHost ? 'localhost' : host) === false;
}

export function isConditional(imported: MapNode): boolean {
  return nodeAt(imported, 'when') !== undefined || isOptional(imported);
}

/** With `takesVisible`, each task inherits the keywords of the imports. Otherwise a condition there leaves the whole play in doubt. */
function toStart(run: PlayRun, time: number, imports: readonly MapNode[]): Step {
  const {
    play,
    interpreter: { takesVisible },
  } = run;
  const isInDoubt = !takesVisible && imports.some(isConditional);
  const condition: Condition = {
    depth: 0,
    enters(host) {
      const verdict = run.appliesTo(host);
      if (verdict === 'no') return undefined;
      return verdict === 'yes' && !isInDoubt ? noDoubts : doubts;
    },
  };
  const doubts = [condition];
  const links = once(() => linksOf(run.interpreter.project, play, undefined));
  const none = run.interpreter.layers.stack([]);
  const stacks = { defaults: none, vars: none, params: none };
  const scope: Scope = {
    conditions: doubts,
    hosts: undefined,
    role: () => stacks,
    vars: [],
    params: [],
    keywords: [play.node],
    search: links().search,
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
    taskFiles: links().taskFiles,
    postponed: undefined,
    isHandler: false,
    hasEnded: undefined,
    mayHaveLeftRole: false,
  };
}
