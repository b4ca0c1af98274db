/**
 * Finds `# inventory-script: ignore CODE, CODE -- why` comments and filters out the diagnostics
 * they suppress. A comment applies to its own line or, if it is alone on a line, to the next line
 * that is not a comment. Matching text inside a string does not count. Errors cannot be suppressed.
 */
import { codes, findCode } from '../../base/diagnostics/codes.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isAnyLintCode } from '../../base/diagnostics/lint-codes.js';
import { lineRange, positionAt } from '../../base/source/position.js';
import type { Source, Span } from '../../base/source/source.js';
import type { Document } from './node.js';
import { tokenFinder } from '../../base/yaml-tokens/sections.js';

export interface IgnoreComment {
  /** From the `#` to the end of the directive, including its reason. */
  readonly span: Span;
  /** The codes that it lists, with their spans. They may be invalid. */
  readonly named: readonly (Span & { readonly name: string })[];
  /** The 1-based line that it applies to. */
  readonly line: number;
}

const pattern =
  /(?<=^|[ \t])[#;]+[ \t]*inventory-script:[ \t]*ignore\b[ \t:]*((?:(?!--)[^\n#])*)[^\n#]*/gm;

/** Returns a document's ignore comments, in order. */
export function findIgnoreComments({ source, root }: Document): IgnoreComment[] {
  if (root === undefined || !source.text.includes('inventory-script:')) return [];
  const tokenAt = tokenFinder(source.text);
  return readIgnoreComments(source, (offset) => tokenAt(offset)?.kind === 'comment');
}

/** Returns the ignore comments of a YAML or INI file, in order. */
export function readIgnoreComments(
  source: Source,
  isInComment: (offset: number) => boolean,
): IgnoreComment[] {
  return [...source.text.matchAll(pattern)]
    .filter(({ index }) => isInComment(index))
    .map((match) => {
      const directive = match[0].trimEnd();
      const start = match.index;
      const names = start + match[0].indexOf(match[1] ?? '', match[0].indexOf('ignore') + 6);
      const named = [...(match[1] ?? '').matchAll(/[^\s,]+/g)].map(({ 0: name, index }) => ({
        name,
        source,
        start: names + index,
        end: names + index + name.length,
      }));
      return {
        span: { source, start, end: start + directive.length },
        named,
        line: targetLine(source, positionAt(source, start).line, isInComment),
      };
    });
}

/** Returns the line that a comment applies to. Starts at `line` and skips comment-only lines. */
function targetLine(
  source: Source,
  line: number,
  isInComment: (offset: number) => boolean,
): number {
  for (let target = line; ; target++) {
    const { start, end } = lineRange(source, target);
    const indent = source.text.slice(start, end).search(/\S/);
    if (indent < 0 || !isInComment(start + indent)) return target;
    if (end >= source.text.length) return target + 1;
  }
}

/**
 * Whether a comment can suppress a code: it must be a warning or hint from `validate` or `lint`.
 */
export function mayBeSilenced(name: string): boolean {
  const code = findCode(name);
  if (code === undefined || code === 'upstream/no-state' || code === 'upstream/unknown-group')
    return false;
  return /^(?:import|eject)\//.test(code) ? isAnyLintCode(code) : codes[code].severity !== 'error';
}

/** Filters out suppressed items. Adds the span of each code that suppressed something to `used`. */
export function withoutSilenced<T>(
  items: readonly T[],
  diagnosticOf: (item: T) => Diagnostic,
  comments: readonly IgnoreComment[],
  used?: Set<Span>,
): T[] {
  if (comments.length === 0) return [...items];
  const byLine = new Map<string, Map<string, Span>>();
  for (const { span, named, line } of comments) {
    const key = `${line} ${span.source.path}`;
    const codesOnLine = byLine.get(key) ?? new Map<string, Span>();
    for (const ignored of named)
      if (!codesOnLine.has(ignored.name)) codesOnLine.set(ignored.name, ignored);
    byLine.set(key, codesOnLine);
  }
  return items.filter((item) => {
    const { code, span, severity } = diagnosticOf(item);
    if (severity === 'error' || !mayBeSilenced(code)) return true;
    const { line } = positionAt(span.source, span.start);
    const name = byLine.get(`${line} ${span.source.path}`)?.get(code);
    if (name !== undefined) used?.add(name);
    return name === undefined;
  });
}
