/**
 * Goes from the *stops* of a playbook, which are its tasks and the other places at which a host may call something, to
 * the runs of its plays and their hosts.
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
