/**
 * Lists the plays and roles that a host runs, as far as the readable files of the project say. `explain --against`
 * compares these lists for two hosts.
 *
 *     roles:
 *       - base                                # certainly runs
 *       - {role: repair, when: probe.failed}  # only may run
 *
 * A `Verdict` is `yes`, `no` or `may`. `findDoubts` gives the conditions of a task, play or role that only a run
 * decides, and `toVerdict` turns them into a verdict.
 */
import type { Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Verdict } from '../playbooks/value.js';
import { findDoubts, toVerdict, withKeywords } from '../plays/conditions.js';
import { findTaskDoubts } from '../plays/loops.js';
import type { GapWrite, PlayRun, TaskStep } from '../plays/trace.js';
import type { HostRun, HostRuns } from '../answer-model/model.js';
import { listApplying, type Plays } from './open-plays.js';
import { keyOfRealSpan } from '../playbooks/model.js';

/**
 * A role counts if any playbook runs it, even if it is not installed. A play that only stands for a service of a typed
 * inventory is not listed, but its roles are.
 */
export function listHostRuns(opened: Plays, host: string): HostRuns {
  const plays = new Map<string, HostRun>();
  const roles = new Map<string, HostRun>();
  const addRole = (name: string, span: Span, verdict: Verdict): void => {
    keepSurest(roles, name, { name, span }, verdict);
  };
  for (const planned of listApplying(opened.takeVisible().planned, host)) {
    const run = planned.run();
    const { name, node, service } = run.play;
    // Environments often share a playbook through links.
    const key = keyOfRealSpan(opened.project, node);
    if (service === undefined) keepSurest(plays, key, { name, span: node }, judgePlay(run, host));
    // The steps of a run are its tasks, and the starts of its play, roles and files.
    for (const step of run.steps)
      if (step.kind === 'role' && step.use && roles.get(step.use.role.name)?.isCertain !== true)
        addRole(step.use.role.name, step.node, toVerdict(findDoubts(step, host)));
    // The gaps of a run are the roles and files that could not be read.
    for (const missed of run.gaps)
      if (missed.gap.kind === 'missing-role')
        addRole(missed.gap.name, missed.gap.span, judgeMissingRole(missed, host));
  }
  return { plays, roles };
}

/** Records a play or role, unless it does not run or is already recorded as at least as certain. */
function keepSurest(
  runs: Map<string, HostRun>,
  key: string,
  run: Omit<HostRun, 'isCertain'>,
  verdict: Verdict,
): void {
  if (verdict === 'no' || runs.get(key)?.isCertain === true) return;
  if (verdict === 'yes' || !runs.has(key)) runs.set(key, { ...run, isCertain: verdict === 'yes' });
}

/** Whether a host runs a play. The first step of the play has the conditions of the imports that lead to it. */
function judgePlay({ steps: [start] }: PlayRun, host: string): Verdict {
  return start === undefined ? 'may' : toVerdict(findDoubts(start, host));
}

/**
 * Whether a host would run a role that is not installed. `step` is the task that includes it, or else the start of the
 * play or role that lists it. In that case, the `when` of its entry in the list is added here.
 */
function judgeMissingRole({ gap, step, time = step.time }: GapWrite, host: string): Verdict {
  if (step.task !== undefined) return toVerdict(findTaskDoubts(step as TaskStep, host));
  // The span of the gap is the entry of the role. Only an entry that is a map can have a `when`.
  const scope = 'entries' in gap.span ? withKeywords(step.scope, gap.span as Node) : step.scope;
  return toVerdict(findDoubts({ ...step, scope, time }, host));
}
