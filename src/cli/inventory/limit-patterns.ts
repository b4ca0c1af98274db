/** Host patterns from the command line. */
import { resolve } from 'node:path';
import { splitPattern } from '../../inventory/patterns/split-pattern.js';
import type { System } from '../../base/platform/system.js';
import type { Source, Spanned } from '../../base/source/source.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { readInputFile } from '../../inventory/load/read-input.js';

/** Wraps a command-line argument in a `Source`, so that messages can point into it. */
export function argumentSource(name: string, text: string): Spanned<string> {
  const source: Source = { path: name.startsWith('--') ? name : `--${name}`, name, text };
  return { value: text, span: { source, start: 0, end: text.length } };
}

/** The patterns of `--limit`; `@FILE` holds one on each line. */
export function limitPatterns(
  system: System,
  limit: string,
  diagnostics: Diagnostic[],
): readonly Spanned<string>[] {
  return splitPattern(argumentSource('--limit', limit)).flatMap((pattern) => {
    if (!pattern.value.startsWith('@')) return [pattern];
    const read = readInputFile(
      system,
      resolve(system.cwd, pattern.value.slice(1)),
      'ansible/host-pattern',
    );
    if (!read.ok) {
      diagnostics.push({ ...read.error, span: pattern.span });
      return [];
    }
    const source = read.value;
    return [...source.text.matchAll(/[^\r\n]+/g)].flatMap((line) => {
      const value = line[0].trim();
      const start = line.index + line[0].indexOf(value);
      return value === '' ? [] : [{ value, span: { source, start, end: start + value.length } }];
    });
  });
}
