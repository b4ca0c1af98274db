/** The errors and warnings of the sides, for standard error. */
import type { System } from '../../base/platform/system.js';
import { isVerbose } from '../../base/platform/verbosity.js';
import { formatLocation } from '../../base/source/position.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { Comparison } from '../../tools/diff/comparison.js';
import type { CompareSettings } from '../../tools/diff/review-change.js';
import { distinctWarnings, type SideOutcome } from '../../tools/diff/sides/load-sides.js';
import { noteIgnoredSetting } from '../inventory/passwords.js';
import { notAppliedText } from '../terminal/beside-values.js';
import { diagnosticsText } from '../terminal/report-failure.js';

/**
 * Formats the errors of all sides, without duplicates. If there are none, warns about unapplied
 * upstreams and unread files.
 */
export function sideMessages(
  system: System,
  sides: readonly SideOutcome[],
  colour: boolean | undefined,
): string {
  const invalid = sides.filter(({ valid }) => !valid);
  if (invalid.length === 0) return notAppliedText(system, distinctWarnings(sides), colour);
  const printed = new Set<string>();
  const texts = invalid.map(({ name, diagnostics }) => {
    const errors = diagnostics.filter(({ severity, span, message }) => {
      const key = `${formatLocation(span)} ${message}`;
      const isNew = severity === 'error' && !printed.has(key);
      printed.add(key);
      return isNew;
    });
    const label =
      name.kind === 'revision' ? `\`${name.path}\` in ${name.name}` : `\`${name.path}\``;
    return `inventory-script: ${escapeControls(label)} has errors\n${diagnosticsText(system, errors, colour)}`;
  });
  return texts.join('');
}

/** Says why the password in Ansible's settings has not served, if a closing note replaces the warnings that would. */
export function noteIgnoredPassword(
  system: System,
  comparisons: readonly Comparison[],
  { play, openOrdinaryKeyring }: CompareSettings,
): string {
  const locked = comparisons.find(({ doubts }) =>
    doubts.some((doubt) => doubt.kind === 'unread-vault' && !doubt.isGitCrypt),
  );
  const openKeyring = locked?.isUnconverted ? openOrdinaryKeyring : play.openKeyring;
  const hasNote = locked !== undefined && play.audience === 'people' && !isVerbose(system);
  return noteIgnoredSetting(system, openKeyring, hasNote);
}
