/** The backend of a state declaration, if the state can be written. */
import { fail, ok, type Result } from '../../base/data/result.js';
import type { System } from '../../base/platform/system.js';
import type { StateDeclaration } from './declaration.js';
import { lockFileTime } from './file-lock.js';
import { fileBackend, lockPath } from './file-state.js';
import { s3Backend } from './s3/s3.js';
import type { Backend, StateFault } from './slot.js';

/** For a read-only state, returns an error that names its owner. */
export function backendOf(
  system: System,
  declaration: StateDeclaration,
): Result<Backend, StateFault> {
  switch (declaration.type) {
    case 'file':
      return ok(fileBackend(system, declaration.path));
    case 's3':
      return ok(s3Backend(system, declaration));
    case 'terraform':
      return fail({
        code: 'state/read-only',
        message: `the state \`${declaration.path}\` belongs to Terraform or OpenTofu and is read-only`,
        help: 'run `terraform apply` (or `tofu apply`) there; its outputs become the values of the exports',
      });
  }
}

/** The time at which the lock was written, if it is known without reading the lock. */
export function lockTime(
  system: System,
  declaration: StateDeclaration,
): (() => number | undefined) | undefined {
  return declaration.type === 'file'
    ? () => lockFileTime(system, lockPath(system, declaration.path))
    : undefined;
}
