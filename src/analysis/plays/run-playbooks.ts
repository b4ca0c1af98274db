/**
 * Plans in which order the interpreter goes through the plays of a project. To *run* a play here means to list its
 * tasks and what they may set, without executing anything.
 *
 * Playbooks that the user has named, as in `--playbook base.yml --playbook web.yml`, run one after the other, so
 * `web.yml` sees what `base.yml` has set. Playbooks that were only found in the project each run alone. The plan is
 * lazy: a play is run when a question first needs it or a later play.
 */
import { itemAt } from '../../base/data/arrays.js';
import { once } from '../../base/data/memo.js';
import { listProjectFiles } from '../playbooks/all-files.js';
import type { Play } from '../playbooks/model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { listCreated, mayCreate } from '../playbooks/run-time.js';
import { mayHaveTask } from '../playbooks/scope-files.js';
import { includesSomething, isTaskFile } from '../playbooks/scopes.js';
import { looksLikePlaybook } from '../../ansible/files/file-kind.js';
import type { ByHost } from './by-host.js';
import { beforeAnyJoin, type Membership } from './joins.js';
import { membershipAfter } from './membership.js';
import { isConditional, openPlay, type Entry } from './open-play.js';
import { findOriginal } from './repeated-runs.js';
import { createState } from './state.js';
import type { Interpreter, PlayRun, Step } from './trace.js';
import { runPlay } from './walk.js';
import { noteGap } from './conditions.js';
import { lastOfEach } from '../../base/data/distinct.js';

/** A play at one place of a playbook. Do not call its functions inside a computation that hosts share (`by-host.ts`). */
export interface PlannedPlay {
  readonly play: Play;
  /** The path of the playbook that is run. */
  readonly playbook: string;
  /**
   * Gives the start of the play, with the hosts that it applies to. Only the earlier plays that can change those hosts
   * are run for this.
   */
  readonly open: () => Step;
  /** Runs it and all plays before it, once. It has no steps if it applies to no host. */
  readonly run: () => PlayRun;
  /** The groups that `group_by` and `add_host` have put each host into when the play ends. */
  readonly joinedAfter: () => ByHost<Membership>;
}

export function planProject(interpreter: Interpreter): readonly PlannedPlay[] {
  const { playbooks, plays, isNamed } = interpreter.project;
  const playsByPlaybook = playbooks.map(({ path, plays: list, imports }) =>
    list.map((play, index) => ({ play, playbook: path, imports: imports[index] })),
  );
  // Playbooks with equal keys run alike, as one does that only imports another. For lists of tasks (`takesVisible`),
  // the imports that lead to a play must be the same too. Otherwise it only counts whether any has a condition.
  const { numberOf } = interpreter.sharing;
  const keyOfEntry = ({ play, imports = [] }: Entry): string =>
    `${numberOf(play)} ${interpreter.takesVisible ? imports.map(numberOf).join(' ') : imports.some(isConditional)}`;
  // Named playbooks make one list of plays. Found playbooks with the same plays are planned only once.
  const distinct = isNamed
    ? [playsByPlaybook.flat()]
    : lastOfEach(playsByPlaybook, (list) => list.map(keyOfEntry).join());
  // Each service of a typed inventory counts as a play, which runs alone.
  const ofServices = plays.flatMap((play) => (play.service ? [[{ play, playbook: '' }]] : []));
  return [...distinct, ...ofServices].flatMap((list) => planRun(interpreter, list));
}

/** For a play that no host of the inventory gets to, or that is made up for a role. It may run on any host. */
export function planForAnyHost(interpreter: Interpreter, play: Play): PlannedPlay {
  return itemAt(planRun(interpreter, [{ play, playbook: '', isForAnyHost: true }]), 0);
}

/** The most steps (about one for each task) that are followed in all plays of one playbook. */
const maxStepsInAll = 300_000;

/**
 * Plans plays that run one after the other. A play is first *opened*, which finds its hosts, and then run. `open` and
 * `runUpTo` call each other, but opening a play only ever runs earlier plays. If only the second of four plays has a
 * `group_by`, opening the fourth runs the first two, and running the fourth then runs the third too.
 */
function planRun(interpreter: Interpreter, entries: readonly Entry[]): readonly PlannedPlay[] {
  const state = createState();
  const { runs } = state;
  // The groups that the hosts have joined after each play that has run.
  const memberships: ByHost<Membership>[] = [];
  const membershipAt = (index: number): ByHost<Membership> => memberships[index] ?? beforeAnyJoin;
  // For each play, the index of the last earlier play that must have run before its hosts are known, or -1. That is one
  // which may change groups, or which has run anyway. `open` extends this list up to its own play. In the example, it
  // becomes [-1, -1, 1, 1].
  const lastNeeded = [-1];
  const open = (entry: Entry, index: number): Step => {
    for (let earlier = lastNeeded.length - 1; earlier < index; earlier++) {
      const isNeeded =
        earlier < runs.length || mayChangeGroups(interpreter, itemAt(entries, earlier).play);
      lastNeeded.push(isNeeded ? earlier : itemAt(lastNeeded, earlier));
    }
    const last = itemAt(lastNeeded, index);
    runUpTo(last);
    return openPlay(interpreter, entry, { state, before: membershipAt(last), index });
  };
  let stepCount = 0;
  const runUpTo = (last: number): void => {
    while (runs.length <= last) {
      // All earlier plays have run, so this `open` runs none.
      const start = itemAt(planned, runs.length).open();
      const { run } = start;
      if (stepCount >= maxStepsInAll) skipForLimit(start);
      else if (hasHosts(run)) runPlay(start);
      stepCount += run.steps.length;
      memberships.push(membershipAfter(run, membershipAt(runs.length - 1)));
      // If another playbook has run the same plays up to here, this run points to that one, so that results can be
      // shared.
      const { imports, isForAnyHost } = itemAt(entries, runs.length);
      if (isForAnyHost !== true) run.original = findOriginal(run, imports);
      runs.push(run);
    }
  };
  const planned: readonly PlannedPlay[] = entries.map((entry, index) => ({
    play: entry.play,
    playbook: entry.playbook,
    open: once(() => open(entry, index)),
    run() {
      runUpTo(index);
      return itemAt(runs, index);
    },
    joinedAfter() {
      // A play that changes no group need not run for this.
      if (!mayChangeGroups(interpreter, entry.play))
        return itemAt(planned, index).open().run.joinedBefore;
      runUpTo(index);
      return membershipAt(index);
    },
  }));
  return planned;
}

/** Gives a play only a start, an end, and a *gap*: the note, here for all hosts, that it was not followed. */
function skipForLimit(start: Step): void {
  const { run, node } = start;
  const gap = run.project.files.note(
    'limit',
    'steps',
    node,
    'a playbook has too many tasks to follow',
  );
  noteGap(start, gap, () => true);
  run.steps.push(start, { ...start, kind: 'end' });
}

function hasHosts(run: PlayRun): boolean {
  // The first test mostly succeeds at the first host, which spares the second from judging all hosts.
  return (
    run.candidates.list().some((host) => run.appliesTo(host) !== 'no') || run.listHosts().size > 0
  );
}

/**
 * Whether a play may get to a `group_by` or `add_host`, judged without running it. It may say yes too often: an include
 * with a template can lead to any file of tasks in the project.
 */
function mayChangeGroups({ project, keep }: Interpreter, play: Play): boolean {
  const mayLeadAnywhere = (text: string): boolean => includesSomething(text) && isTemplated(text);
  // A playbook cannot be included as tasks.
  const creates = (text: string): boolean => mayCreate(text) && !looksLikePlaybook(text);
  // `keep(owner, key, compute)` caches a result, and this function serves as the key.
  const anyFileCreates = (): boolean =>
    keep(
      project,
      mayChangeGroups,
      () =>
        project.plays.some(({ node }) => mayCreate(node.source.text)) ||
        listProjectFiles(project).some(
          (path) => isTaskFile(path) && project.files.readIf(path, creates),
        ),
    );
  return keep(play, mayChangeGroups, () => {
    if (listCreated(project, [play]).length > 0) return true;
    return mayHaveTask(project, play, mayLeadAnywhere) && anyFileCreates();
  });
}
