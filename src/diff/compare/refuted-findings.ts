/** Drops what another environment refutes: the made-up host of a play that has real hosts there, and the notice that no host runs a task. */
import type { Step } from '../../analysis/traces/steps.js';
import { oncePerObject } from '../../base/data/memo.js';
import { listEditedSteps, type EditedStep } from '../tasks/context/skipped-tasks.js';
import type { Difference } from '../tasks/differences.js';
import type { Findings } from './compare-sides.js';

/** Returns a function that does so for one of `all`. */
export function openRefutedFilter(all: readonly Findings[]): (findings: Findings) => Findings {
  return (findings) => {
    const { calls } = findings;
    if (calls === undefined || all.length === 1) return findings;
    const isNeedless = (step: Step): boolean =>
      !listPlayed(findings).has(keyOfPlay(step)) &&
      all.some((other) => listPlayed(other).has(keyOfPlay(step)));
    const isKept = ({ standIn, calls: { old, new: current } }: Difference): boolean =>
      standIn === undefined || ![old, current].some((call) => call && isNeedless(call.step));
    const compared = {
      ...calls.compared,
      differences: calls.compared.differences.filter(isKept),
    };
    const runsElsewhere = ({ step }: EditedStep): boolean =>
      all.some((other) => listRunning(other).has(keyOfPlace(step)));
    const skipped = calls.skipped.filter(
      ({ steps, doubtful }) => doubtful.length > 0 || !steps.some(runsElsewhere),
    );
    return { ...findings, calls: { ...calls, compared, skipped } };
  };
}

/** The edited tasks that a host runs. */
const listRunning = oncePerObject(({ calls }: Findings): ReadonlySet<string> => {
  const edited = calls ? listEditedSteps(calls.compared) : [];
  return new Set(edited.flatMap(({ step, runs }) => (runs ? keyOfPlace(step) : [])));
});

/** The compared plays that have known hosts. */
const listPlayed = oncePerObject(({ calls }: Findings): ReadonlySet<string> => {
  const playbooks = calls?.sides.new.inventory.unknownHosts
    ? []
    : (calls?.compared.playbooks ?? []);
  const steps = playbooks.flatMap(({ standIn, stops }) =>
    standIn === undefined ? [...stops.old, ...stops.new].map(({ step }) => step) : [],
  );
  return new Set(steps.map(keyOfPlay));
});

function keyOfPlay(step: Step): string {
  return keyOfPlace(step, step.play.node);
}

/** Environments may share a playbook through links. */
function keyOfPlace({ run, node }: Step, { source, start } = node): string {
  return `${run.interpreter.project.files.system.realPath(source.path)}:${start}`;
}
