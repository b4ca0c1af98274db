/** The errors and warnings of the sides, for standard error. */
import type { System } from '../../base/platform/system.js';
import { formatLocation } from '../../base/source/position.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { ComparedEntry } from '../../diff/compare/compare-inventories.js';
import type { Comparison } from '../../diff/model/comparison.js';
import type { CompareSettings } from '../../diff/compare/compare-sides.js';
import { distinctWarnings, type SideOutcome } from '../../diff/sides/load-sides.js';
import { failureText } from '../../diff/sides/revision-range.js';
import { describeIgnoredSetting } from '../inventory/passwords.js';
import { besideValuesText } from '../terminal/beside-values.js';
import { diagnosticsText } from '../terminal/report-failure.js';
import { passwordHelp } from '../../inventory/vars-files/read-vars-file.js';
import { listMistakes } from '../../base/diagnostics/likely-mistakes.js';
import { isMissingValue } from '../../analysis/answer-model/missing-values.js';
import type { DiffOptions } from './diff-options.js';

export function describeEntries(
  system: System,
  entries: readonly ComparedEntry[],
  wording: Parameters<typeof sideMessages>[2],
): string {
  const notes = entries.flatMap(({ unfetched }) =>
    unfetched ? `inventory-script: ${escapeControls(failureText(unfetched))}\n` : [],
  );
  const messages = (['counted', 'advisory'] as const).map((kind) =>
    sideMessages(
      system,
      entries.flatMap((entry) => entry[kind]),
      wording,
    ),
  );
  return [...notes, ...messages].join('');
}

/**
 * Formats the errors of all sides, without duplicates. If there are none, JSON gets the warnings about unapplied
 * upstreams and unread files. A review for people has these under "Not known".
 */
function sideMessages(
  system: System,
  sides: readonly SideOutcome[],
  { colour, format }: Pick<DiffOptions, 'format'> & { readonly colour: boolean | undefined },
): string {
  const invalid = sides.filter(({ valid }) => !valid);
  if (invalid.length === 0) {
    // The old side comes first, and its likely mistakes stop nothing any more.
    const mistakes = listMistakes(distinctWarnings(sides.slice(1)));
    const missing = format === 'json' ? distinctWarnings(sides).filter(isMissingValue) : [];
    return besideValuesText(system, [...mistakes, ...missing], colour);
  }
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

/** Says why the password in Ansible's settings has not served, if an encrypted file was not read. */
export function explainIgnoredPassword(
  system: System,
  comparisons: readonly Comparison[],
  { play, openOrdinaryKeyring }: CompareSettings,
): string | undefined {
  const locked = comparisons.find(({ doubts }) =>
    doubts.some((doubt) =>
      doubt.kind === 'unread-vault'
        ? !doubt.isGitCrypt
        : doubt.kind === 'unread-values' && doubt.help === passwordHelp,
    ),
  );
  const openKeyring = locked?.isOrdinary ? openOrdinaryKeyring : play.openKeyring;
  return locked && !openKeyring().isConfigured
    ? describeIgnoredSetting(system, 'allowed')
    : undefined;
}
