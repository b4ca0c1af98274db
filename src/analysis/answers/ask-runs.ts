/** The question which plays and roles a host runs. */
import { listHostRuns } from '../traces/host-runs.js';
import { openNamedPlays } from '../traces/named-plays.js';
import type { Subject } from './ask-variable.js';
import type { HostRuns } from '../answer-model/model.js';

export function askRuns({ inventory, shown, play }: Subject, host: string): Promise<HostRuns> {
  const plays = openNamedPlays(inventory, shown, play);
  return plays.withDecrypted(play.openKeyring, () => listHostRuns(plays, host));
}
