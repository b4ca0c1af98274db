/**
 * Answers which plays and roles a host runs, for `explain --against`. Encrypted files on the way are decrypted if there is
 * a password.
 */
import { listHostRuns } from '../traces/host-runs.js';
import type { Subject } from './ask-variable.js';
import type { HostRuns } from '../answer-model/model.js';
import { withPlays } from '../traces/named-plays.js';

export function askRuns(subject: Subject, host: string): Promise<HostRuns> {
  return withPlays(subject, (plays) => listHostRuns(plays, host));
}
