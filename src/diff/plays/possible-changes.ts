/** Finds out whether a changed variable may reach hosts that the inventory lacks. */
import { listCreated } from '../../analysis/playbooks/run-time.js';
import type { Change } from '../model/model.js';
import type { PlaySide } from './play-side.js';

/** Whether `add_host` may create a host that gets a changed variable. It gets none that is set on a host of the inventory. */
export function mayReachCreatedHosts(side: PlaySide, changes: readonly Change[]): boolean {
  const isShared = ({ subject, keys, cause, hosts }: Change): boolean => {
    if (subject === 'group') return keys[0] === 'vars';
    const isOfHost = cause?.kind === 'host' || cause?.kind === 'host_vars';
    return subject === 'variable' && (hosts?.length === 0 || !isOfHost);
  };
  return (
    changes.some(isShared) && listCreated(side.plays().project).some(({ kind }) => kind === 'host')
  );
}
