/** Checks whether states in S3 are accessed as someone else than the AWS CLI would be. */
import type { System } from '../../base/platform/system.js';
import type { StateDeclaration } from '../../inventory/state/declaration.js';
import { compareLoginWithCli } from '../../inventory/state/s3/login-order.js';
import type { CheckResult } from './finding.js';

/** One note for each profile with which they differ. */
export function inspectLogins(
  system: System,
  subject: CheckResult['subject'],
  states: readonly (StateDeclaration | undefined)[],
): readonly CheckResult[] {
  const profiles = new Set(
    states.flatMap((state) => (state?.type === 's3' ? [state.profile] : [])),
  );
  return [...profiles].flatMap((profile) => {
    const difference = compareLoginWithCli(system, profile);
    return difference === undefined
      ? []
      : [{ subject, level: 'note', message: difference.message, remedy: difference.help }];
  });
}
