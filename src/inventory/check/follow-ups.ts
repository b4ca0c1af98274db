/** Drops warnings that only repeat another diagnostic at the same position. */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Span } from '../../base/source/source.js';
import type { OddBlank } from '../../formats/yaml/errors/odd-blanks.js';
/**
 * Drops warnings about variable names that contain an unusual space, since the space itself is
 * reported.
 */
export function withoutOddSpaceNames(
  diagnostics: readonly Diagnostic[],
  blanks: readonly OddBlank[],
): readonly Diagnostic[] {
  if (blanks.length === 0) return diagnostics;
  const scalars = new Set(blanks.map(({ scalar }) => positionKey(scalar)));
  return diagnostics.filter(
    ({ code, span }) => code !== 'check/variable-name' || !scalars.has(positionKey(span)),
  );
}

function positionKey({ source, start }: Span): string {
  return `${start} ${source.path}`;
}

/**
 * Drops warnings at positions that already have an error. A warning about an unusual space is kept,
 * because it may explain the error.
 */
export function withoutFollowUps(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const errors = diagnostics.filter((diagnostic) => diagnostic.severity === 'error');
  const errorPositions = new Set(errors.map(({ span }) => positionKey(span)));
  const spaceErrorPositions = new Set(
    errors
      .filter(({ code }) => code === 'syntax/invalid-space')
      .map(({ span }) => positionKey(span)),
  );
  return errorPositions.size === 0
    ? diagnostics
    : diagnostics.filter(
        ({ severity, code, span }) =>
          severity === 'error' ||
          !(code === 'syntax/odd-space' ? spaceErrorPositions : errorPositions).has(
            positionKey(span),
          ),
      );
}
