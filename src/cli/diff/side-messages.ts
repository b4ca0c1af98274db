/**
 * What `diff` writes to standard error: the errors and warnings from loading the old and the new side of each
 * inventory.
 */
import type { System } from '../../base/platform/system.js';
import { formatLocation } from '../../base/source/position.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { ComparedEntry } from '../../diff/compare/compare-inventories.js';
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
import type { GitFailure } from '../../base/git/repository.js';
import { addIfNew } from '../../base/data/arrays.js';
import type { Comparisons } from '../../diff/make-review.js';

export function failureLine(failure: GitFailure): string {
  return `inventory-script: ${escapeControls(failureText(failure))}\n`;
}

/** The messages of all inventories. The errors that fail the command come before those that are only advice. */
export function describeEntries(
  system: System,
  entries: readonly ComparedEntry[],
  wording: Parameters<typeof sideMessages>[2],
): string {
  const notes = entries.flatMap(({ unfetched }) => (unfetched ? failureLine(unfetched) : []));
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
    // The likely mistakes of the old side, which comes first, are not worth a message.
    const mistakes = listMistakes(distinctWarnings(sides.slice(1)));
    const missing = format === 'json' ? distinctWarnings(sides).filter(isMissingValue) : [];
    return besideValuesText(system, [...mistakes, ...missing], colour);
  }
  const printed = new Set<string>();
  const texts = invalid.map(({ name, diagnostics }) => {
    const errors = diagnostics.filter(({ severity, span, message }) => {
      const key = `${formatLocation(span)} ${message}`;
      return addIfNew(printed, key) && severity === 'error';
    });
    const label =
      name.kind === 'revision' ? `\`${name.path}\` in ${name.name}` : `\`${name.path}\``;
    return `inventory-script: ${escapeControls(label)} has errors\n${diagnosticsText(system, errors, colour)}`;
  });
  return texts.join('');
}

/** If an encrypted file was not read, says why the password in Ansible's settings was not used. */
export function explainIgnoredPassword(
  system: System,
  { coverages }: Comparisons,
  { play, openOrdinaryKeyring }: CompareSettings,
): string | undefined {
  const comparisons = coverages.flatMap(({ comparison }) => comparison ?? []);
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
