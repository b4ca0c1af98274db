/**
 * Adds the location of the export to errors about a referenced value, since the mistake may be in
 * the upstream. Errors about the reference itself already have that location.
 */
import type { Diagnostic, Related } from '../../base/diagnostics/diagnostic.js';
import { memo } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';

/** The details of a reference that messages about its value need. */
export interface ValueOrigin {
  /** The full path, such as `network.db.host`. */
  readonly name: string;
  /** The scalar that the reference is written in. */
  readonly scalar: Span;
  /** The span of the export's name in its declaration. */
  readonly exported: Span | undefined;
}

/** The codes that concern a value itself, rather than which layer sets it. */
const valueCodes = /^(?:types|schema|check)\//;

/** For each error in a referenced value, adds the value's export as a related location. */
export function withOrigins(
  diagnostics: readonly Diagnostic[],
  origins: () => readonly ValueOrigin[],
): readonly Diagnostic[] {
  if (!diagnostics.some(isValueError)) return diagnostics;
  const originsBySpan = new Map<string, ValueOrigin[]>();
  for (const origin of origins()) {
    const key = keyOf(origin.scalar);
    memo(originsBySpan, key, () => []).push(origin);
  }
  return diagnostics.map((diagnostic) => {
    const matchingOrigins = isValueError(diagnostic)
      ? originsBySpan.get(keyOf(diagnostic.span))
      : undefined;
    if (matchingOrigins === undefined) return diagnostic;
    const related = [...diagnostic.related];
    for (const origin of matchingOrigins) addExportLocation(related, origin);
    return { ...diagnostic, related };
  });
}

function isValueError({ code, severity }: Diagnostic): boolean {
  return severity === 'error' && valueCodes.test(code);
}

function addExportLocation(related: Related[], { name, exported }: ValueOrigin): void {
  if (exported === undefined) return;
  const key = keyOf(exported);
  if (related.every(({ span }) => keyOf(span) !== key))
    related.push({ span: exported, message: `\`${name}\` is exported here` });
}

function keyOf({ source, start, end }: Span): string {
  return `${start} ${end} ${source.path}`;
}
