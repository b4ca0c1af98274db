/** Checks whether each upstream has been applied and its state can be read from here. */
import type { FileStore } from '../../inventory/load/file-store.js';
import { readUpstreamStates, type UpstreamState } from '../../inventory/pipeline.js';
import { ok, type CheckResult } from './finding.js';
import { inspectLogins } from './s3-login.js';

/** Checks the upstreams whose values come from a state; no findings if there are none. */
export async function inspectUpstreams(
  store: FileStore,
  inventory: string,
): Promise<readonly CheckResult[]> {
  const states = await readUpstreamStates(store.system, inventory, { store });
  const remote = states.map(({ read }) => read.remote);
  return [...states.map(inspectState), ...inspectLogins(store.system, 'upstreams', remote)];
}

function inspectState({ name, read, remedy }: UpstreamState): CheckResult {
  switch (read.kind) {
    case 'present':
      return ok('upstreams', `upstream \`${name}\` has a state: \`${read.location}\``);
    case 'absent':
      return {
        subject: 'upstreams',
        level: 'warning',
        message: `upstream \`${name}\` has not been applied yet: no state exists at \`${read.location}\`, so its values are unknown`,
        remedy,
      };
    case 'broken':
      return {
        subject: 'upstreams',
        level: 'error',
        message: `the state of upstream \`${name}\` cannot be read: ${read.diagnostic.message}`,
        remedy: read.diagnostic.help ?? remedy,
      };
  }
}
