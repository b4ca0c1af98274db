/**
 * The runs of a project. Named playbooks run one after the other, and each playbook that was found runs
 * alone. A play is run when a question first needs it or a later one.
 */
import { itemAt } from '../../base/data/arrays.js';
import { memo, once } from '../../base/data/memo.js';
import { listProjectFiles } from '../playbooks/all-files.js';
import type { Play, Project } from '../playbooks/model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { listCreated, mayCreate } from '../playbooks/run-time.js';
import { listDistinctScopes, listTaskFiles } from '../playbooks/scope-files.js';
import { includesSomething, isTaskFile } from '../playbooks/scopes.js';
import { looksLikePlaybook } from '../../ansible/files/file-kind.js';
import type { ByHost } from './by-host.js';
import { beforeAnyJoin, type Membership } from './joins.js';
import { membershipAfter } from './membership.js';
import { isConditional, openPlay, type Entry } from './open-play.js';
import { createState } from './state.js';
import type { Interpreter, PlayRun, Step } from './trace.js';
import { runPlay } from './walk.js';

/** Call these functions only outside the computations of `by-host.ts`. */
export interface PlannedPlay {
  readonly play: Play;
  /** The path of the playbook that is run. */
  readonly playbook: string;
  /** Its start as Ansible sees it without a host. The earlier plays that can change its hosts have run. */
  readonly open: () => Step;
  /** It has no steps if it applies to no host. */
  readonly run: () => PlayRun;
  /** What the hosts have joined when it ends. */
  readonly joinedAfter: () => ByHost<Membership>;
}

export function planProject(interpreter: Interpreter): readonly PlannedPlay[] {
  const { playbooks, plays, isNamed } = interpreter.project;
  const entries = playbooks.map(({ path, plays: list, imports }) =>
    list.map((play, index) => ({ play, playbook: path, imports: imports[index] })),
  );
  // A playbook that only imports another runs as that one does.
  const { numberOf } = interpreter.sharing;
  const keyOf = (list: readonly Entry[]): string =>
    list
      .map(
        ({ play, imports = [] }) =>
          `${numberOf(play)} ${interpreter.takesVisible ? imports.map(numberOf).join(' ') : imports.some(isConditional)}`,
      )
      .join();
  const distinct = isNamed
    ? [entries.flat()]
    : new Map(entries.map((list) => [keyOf(list), list])).values();
  const ofServices = plays.flatMap((play) => (play.service ? [[{ play, playbook: '' }]] : []));
  return [...distinct, ...ofServices].flatMap((list) => planRun(interpreter, list));
}

/** For a play that no host of the inventory gets to, or that is made up for a role. It may run on any host. */
export function planForAnyHost(interpreter: Interpreter, play: Play): PlannedPlay {
  return itemAt(planRun(interpreter, [{ play, playbook: '', isForAnyHost: true }]), 0);
}

/** The plays of a playbook are followed for this many steps in all. */
const maxStepsInAll = 300_000;

function planRun(interpreter: Interpreter, entries: readonly Entry[]): readonly PlannedPlay[] {
  const state = createState();
  const { runs } = state;
  // What the hosts have joined after each play that has run.
  const memberships: ByHost<Membership>[] = [];
  let [scanned, lastChanger, stepCount] = [0, -1, 0];
  const changers: number[] = [];
  const starts = new Map<number, Step>();
  const open = (index: number): Step => {
    for (; scanned < index; scanned++) {
      const { play } = itemAt(entries, scanned);
      if (scanned < runs.length || mayChangeGroups(interpreter, play)) lastChanger = scanned;
      changers[scanned + 1] = lastChanger;
    }
    const last = changers[index] ?? -1;
    runUpTo(last);
    const before = memberships[last] ?? beforeAnyJoin;
    return memo(starts, index, () =>
      openPlay(interpreter, itemAt(entries, index), { state, before, index }),
    );
  };
  const runUpTo = (last: number): void => {
    while (runs.length <= last) {
      const start = open(runs.length);
      const { run, node } = start;
      if (stepCount >= maxStepsInAll) {
        const gap = interpreter.project.files.note(
          'limit',
          'steps',
          node,
          'a playbook has too many tasks to follow',
        );
        run.gaps.push({ gap, step: start, isMetBy: () => true });
        run.steps.push(start, { ...start, kind: 'end' });
      } else if (hasHosts(run)) runPlay(start);
      stepCount += run.steps.length;
      memberships.push(membershipAfter(run, memberships.at(-1) ?? beforeAnyJoin));
      runs.push(run);
    }
  };
  return entries.map(({ play, playbook }, index) => ({
    play,
    playbook,
    open: once(() => open(index)),
    run() {
      runUpTo(index);
      return itemAt(runs, index);
    },
    joinedAfter() {
      if (!mayChangeGroups(interpreter, play)) return open(index).run.joinedBefore;
      runUpTo(index);
      return memberships[index] ?? beforeAnyJoin;
    },
  }));
}

function hasHosts(run: PlayRun): boolean {
  // The first candidate mostly suffices, which saves the verdicts of the others.
  return (
    run.candidates.list().some((host) => run.appliesTo(host) !== 'no') || run.listHosts().size > 0
  );
}

/** It may say yes too often. A name with a template can lead to any file of tasks in the project. */
function mayChangeGroups({ project, keep }: Interpreter, play: Play): boolean {
  const mayLeadAnywhere = (text: string): boolean => includesSomething(text) && isTemplated(text);
  const creates = (text: string): boolean => mayCreate(text) && !looksLikePlaybook(text);
  const anyFileCreates = (all: Project): boolean =>
    keep(
      all,
      mayChangeGroups,
      () =>
        all.plays.some(({ node }) => mayCreate(node.source.text)) ||
        listProjectFiles(all).some((path) => isTaskFile(path) && all.files.readIf(path, creates)),
    );
  return keep(play, mayChangeGroups, () => {
    if (listCreated(project, [play]).length > 0) return true;
    const paths = listDistinctScopes(project, [play]).flatMap((scope) =>
      listTaskFiles(project, scope),
    );
    const isOpen =
      mayLeadAnywhere(play.node.source.text) ||
      paths.some((path) => project.files.readIf(path, mayLeadAnywhere));
    return isOpen && anyFileCreates(project);
  });
}
