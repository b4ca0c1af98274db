/** Checks whether the next commit would publish secrets in the inventory's own state. */
import type { LoadedInventory } from '../../inventory/pipeline.js';
import { stateDeclarationOf } from '../../inventory/state/declaration.js';
import { exposuresOf } from '../../inventory/state/exposed-state.js';
import { readState } from '../../inventory/state/read-state.js';
import type { System } from '../../base/platform/system.js';
import { startOf } from '../../base/source/source.js';
import { ok, type CheckResult } from './finding.js';
import { inspectLogins } from './s3-login.js';

/**
 * Warns if a state file with unencrypted sensitive values could be committed. For a state in S3,
 * checks the login.
 */
export async function inspectOwnState(
  system: System,
  { workspace }: LoadedInventory,
): Promise<readonly CheckResult[]> {
  const [file] = workspace.files;
  const source = workspace.documents[0]?.source;
  const declaration = file && source && stateDeclarationOf(file, startOf(source));
  if (declaration?.type !== 'file') return inspectLogins(system, 'state', [declaration]);
  const read = await readState(system, declaration);
  if (read.kind !== 'present') return [];
  const exports = [...read.state.exports.values()];
  const exposures = await exposuresOf(system, declaration, exports);
  if (exposures.length === 0)
    return exports.length === 0
      ? []
      : [
          ok(
            'state',
            `state \`${declaration.path}\` does not contain secrets that Git would commit`,
          ),
        ];
  return exposures.map(({ message, help }) => ({
    subject: 'state',
    level: 'warning',
    message,
    remedy: help,
  }));
}
