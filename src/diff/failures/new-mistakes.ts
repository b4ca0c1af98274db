/**
 * Finds the likely mistakes that a change brings into a typed inventory, among the diagnostics of loading it. Only
 * those that stop every play count, and each fails `diff --fail-on`. A mistake is old if the old side has one with the
 * same code on the same text.
 */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { listMistakes, stopsPlays } from '../../base/diagnostics/likely-mistakes.js';
import { positionAt } from '../../base/source/position.js';
import { textAt } from '../../base/source/source.js';
import { mapBoth, type Both, keepUnshared } from '../model/both.js';
import type { LoadFailure } from '../model/comparison.js';

export function listNewMistakes(
  sides: Both<{ readonly diagnostics: readonly Diagnostic[] }>,
): readonly LoadFailure[] {
  const mistakes = mapBoth(sides, ({ diagnostics }) =>
    listMistakes(diagnostics).filter(stopsPlays),
  );
  const identify = ({ code, span }: Diagnostic): string => `${code} ${textAt(span)}`;
  return keepUnshared(mistakes, identify).new.map(toLoadFailure);
}

/** The reason quotes no message, which may name values and hosts. */
export function toLoadFailure({ code, span }: Pick<Diagnostic, 'code' | 'span'>): LoadFailure {
  const { name } = span.source;
  const { line } = positionAt(span.source, span.start);
  return { name, span, reason: { kind: 'error-in-file', file: name, line, code }, hosts: [] };
}
