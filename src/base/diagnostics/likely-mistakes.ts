/**
 * A likely mistake is a finding that can put a task on a wrong machine or give it a wrong value, and that a correct inventory
 * rarely causes. The inventory can still be built, so the phases carry it as a warning, and the commands that only read go on.
 * It becomes an error where it is shown, unless its author has accepted it (`inventory/check/accept-mistakes.ts`).
 */
import type { Diagnostic } from './diagnostic.js';

/** `liveHosts` is set if only the records of live sources cause it. It names their hosts. */
export function asLikelyMistake(
  finding: Diagnostic,
  liveHosts: readonly string[] = [],
): Diagnostic {
  return { ...finding, mistake: { liveHosts } };
}

/** Whether a finding stops every play. A change in a cloud must not, so Ansible goes on without a doubtful live host. */
export function stopsPlays({ mistake, severity }: Diagnostic): boolean {
  return severity === 'error' || mistake?.liveHosts.length === 0;
}

export function withMistakeAsError(finding: Diagnostic): Diagnostic {
  return finding.mistake && stopsPlays(finding) ? { ...finding, severity: 'error' } : finding;
}

/** The likely mistakes among the diagnostics, with the severity that they are shown with. */
export function listMistakes(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  return diagnostics.filter(({ mistake }) => mistake !== undefined).map(withMistakeAsError);
}
