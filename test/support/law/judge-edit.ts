/**
 * Law 2: if a task sees something else after an edit, `diff` reports it or names the file.
 * Law 3: in a decided project, an edit of a variable is compared, and not merely named.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Comparison } from './answers.js';
import { labelOf, variableNames } from './draft.js';
import type { Edit } from './edits.js';
import type { Reader } from './judge-values.js';
import { hostNames } from './project.js';
import type { RealRun } from './real-runs.js';
import { show, type Verdict } from './verdict.js';

interface Difference {
  /** Absent if any change accounts for it: the run breaks, or the host is one that a play adds. */
  readonly host?: string;
  /** Absent if any change for the host accounts for it. */
  readonly variable?: string;
  /** True for the result of a template in `set_fact` or in a role, which `diff` need not follow. */
  readonly isPassedOn?: boolean;
  readonly text: string;
}

interface Experiment {
  readonly edit: Edit;
  readonly runs: readonly (readonly [before: RealRun, after: RealRun])[];
  readonly readers: ReadonlyMap<string, Reader>;
}

export function judgeEdit(
  { edit, runs, readers }: Experiment,
  { changes, notCompared, error }: Comparison,
  { count, fail }: Verdict,
): void {
  const isBroken = runs.some(([, after]) => after.error !== undefined);
  const subject = `${edit.kind}, ${edit.path}`;
  if (error !== undefined) {
    if (!isBroken) fail('law 2: diff fails', `${subject}: ${error}`);
    return;
  }
  const owner = /host_vars\/(\w+)/.exec(edit.path)?.[1];
  const isDecided = runs.every(([{ project }]) => project.draft.isDecided);
  if (owner && isDecided && changes.some(({ hosts }) => hosts.some((host) => host !== owner)))
    fail('law 2: diff reports the variables of one host for others', subject);
  const differences = runs.flatMap(([before, after]) => listDifferences(before, after, readers));
  count('law 2: edits');
  if (differences.length === 0) return;
  count('law 2: edits that a task sees');
  const isReported = ({ host, variable }: Omit<Difference, 'text'>): boolean =>
    changes.some(
      (change) =>
        (host === undefined || change.hosts.includes(host)) &&
        (variable === undefined || (change.variable ?? variable) === variable),
    );
  const missed = differences.find((difference) => !isReported(difference));
  const mustCompare =
    isDecided && isComparable(edit, differences) && !isBroken && versionsAgree(runs);
  if (mustCompare) count('law 3: decided edits of a variable');
  if (missed === undefined) {
    count('law 2: edits that a task sees, and compared');
    if (mustCompare) count('law 3: decided edits of a variable, and compared');
  } else if (notCompared.includes(`${edit.path}"`)) {
    count('law 2: edits that a task sees, and named as not compared');
    if (mustCompare) fail(`law 3: diff only names ${edit.kind}`, `${edit.path}: ${missed.text}`);
  } else {
    const hasHost = missed.host !== undefined && isReported({ host: missed.host });
    const part = missed.variable === 't0' ? 'a template' : 'a variable';
    const lack = hasHost ? part : 'a host';
    const fault = changes.length === 0 ? 'is silent on' : `misses ${lack} after`;
    fail(`law 2: diff ${fault} ${edit.kind}`, `${edit.path}: ${missed.text}`);
  }
}

/** A reordered map keeps its value, so nothing is left to compare if it only changes what is passed on. */
function isComparable({ isOfVariable, kind }: Edit, differences: readonly Difference[]): boolean {
  return (
    isOfVariable && !(kind.includes('reordered') && differences.every((one) => one.isPassedOn))
  );
}

/** Whether each playbook gives its tasks the same values on all versions, before and after the edit. */
function versionsAgree(runs: Experiment['runs']): boolean {
  const describe = (pair: readonly RealRun[]): string[][] =>
    pair.map(({ sightings }) => sightings.map((own) => JSON.stringify(own)).sort());
  return runs.every((pair) => {
    const first = runs.find(([{ playbook }]) => playbook === pair[0].playbook) ?? pair;
    return isDeepStrictEqual(describe(pair), describe(first));
  });
}

function listDifferences(
  before: RealRun,
  after: RealRun,
  readers: Experiment['readers'],
): Difference[] {
  const where = `in ${before.playbook} on ${before.core}`;
  if (after.error !== undefined) return [{ text: `the run fails ${where}: ${after.error}` }];
  const hosts = new Set([...before.sightings, ...after.sightings].map(({ host }) => host));
  return [...hosts].flatMap((host) => {
    const [old = [], current = []] = [before, after].map(({ sightings }) =>
      sightings.filter((own) => own.host === host),
    );
    const subject = hostNames.includes(host) ? { host } : {};
    if (old.map(({ task }) => task).join() !== current.map(({ task }) => task).join())
      return [{ ...subject, text: `other tasks run on ${host} ${where}` }];
    return old.flatMap(({ task, values }, index) =>
      variableNames.flatMap((variable) => {
        const [from, to] = [values[variable], current[index]?.values[variable]];
        if (isDeepStrictEqual(from, to)) return [];
        // `diff` need not follow a changed variable into conditions, or into the results of
        // templates in `set_fact` and in roles.
        const isResult = labelOf(from) === labelOf(to) && variable !== 'm0';
        const isFact = variable !== 't0' || labelOf(to)?.startsWith('set_fact') === true;
        const isPassedOn = isResult && (isFact || readers.get(task)?.role !== undefined);
        const isNamed = 'host' in subject && before.project.draft.isDecided && !isPassedOn;
        const text = `${task} sees ${variable} of ${host} as ${show(to)}, not ${show(from)}, ${where}`;
        return [{ ...subject, ...(isNamed && { variable }), isPassedOn, text }];
      }),
    );
  });
}
