/** Carries the sessions that all inventories and revisions of one command share, since Ansible takes far longer to start than to read one. */
import type { Result } from '../../base/data/result.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { overlay, type System } from '../../base/platform/system.js';
import type { AnsibleSession } from './session.js';

/** By their working directory and environment. */
type Sessions = Map<string, Promise<Result<AnsibleSession, Diagnostic>>>;

const shared = Symbol('shared sessions');

type Sharing = System & { readonly [shared]?: Sessions };

/** Runs a command, and then ends the sessions that it has started. */
export async function withSharedSessions<T>(
  system: System,
  command: (system: System) => Promise<T>,
): Promise<T> {
  const sessions: Sessions = new Map();
  const changes: Partial<Sharing> = { [shared]: sessions };
  try {
    return await command(overlay(system, changes));
  } finally {
    for (const session of await Promise.all(sessions.values()))
      if (session.ok) await session.value.close();
  }
}

/** Undefined outside a command, as in the library and the editor. */
export function findSharedSessions(system: Sharing): Sessions | undefined {
  return system[shared];
}
