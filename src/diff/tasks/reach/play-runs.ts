/**
 * Finds the plays of a playbook and the hosts that they may run on. A `PlayRun` is one run of a play, so a play that is
 * imported twice has two. A `Stop` is a task or another place in the playbook, and belongs to one run.
 */
import type { PlayRun } from '../../../analysis/traces/steps.js';
import type { Stop } from '../../../analysis/catalog/stops.js';
import { unite } from '../../model/lists.js';

export function listPlayRuns(stops: readonly Stop[]): readonly PlayRun[] {
  return unite(stops, ({ step }) => step.run);
}

export function hostsOfRuns(runs: readonly PlayRun[]): ReadonlySet<string> {
  return new Set(runs.flatMap((run) => [...run.listHosts()]));
}

export function runsOnAny(run: PlayRun, hosts: ReadonlySet<string>): boolean {
  return [...run.listHosts()].some((host) => hosts.has(host));
}
