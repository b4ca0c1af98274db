/**
 * Lints open inventories in small steps while the server is idle. While a file is being edited or
 * has errors, earlier findings move with the text, and those in the edited range are dropped.
 */
import { severityRanks, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isLintCode } from '../../base/diagnostics/lint-codes.js';
import type { Finding } from '../../tools/lint/finding.js';
import { lintOptionSteps } from '../../tools/lint/neighbours.js';
import { lintSteps } from '../../tools/lint/lint.js';
import { withLintLevel, readSettings } from '../../tools/lint/settings.js';
import type { ParseText } from '../../formats/yaml/read/parse.js';
import type { System } from '../../base/platform/system.js';
import type { Source, Span } from '../../base/source/source.js';
import type { Analysis } from './analysis.js';

/** The maximum number of findings per inventory. More are of no use in an editor. */
const maxFindings = 1000;

export interface Linting {
  /**
   * Returns the validation diagnostics, with their configured severities, plus the lint findings.
   */
  diagnostics(analysis: Analysis): readonly Diagnostic[];
  /** The findings for this exact analysis; empty until they have been computed. */
  findings(analysis: Analysis): readonly Finding[];
  /** Marks all findings as outdated after a change. */
  invalidate(): void;
  /** Computes missing findings step by step. If the steps are abandoned, their findings are not stored. */
  steps(
    analyses: readonly Analysis[],
    system: System,
    parse: ParseText,
  ): Generator<undefined, void>;
}

export function createLinting(): Linting {
  let current = new WeakMap<Analysis, readonly Finding[]>();
  /** The most recent findings, by entry file. */
  const last = new Map<string, readonly Finding[]>();
  return {
    diagnostics(analysis) {
      const settings = readSettings(analysis.resolution.loaded.workspace);
      const reported = analysis.resolution.diagnostics.flatMap((diagnostic) =>
        isLintCode(diagnostic.code) ? (withLintLevel(diagnostic, settings) ?? []) : [diagnostic],
      );
      const findings =
        current.get(analysis) ?? shiftFindings(last.get(analysis.path) ?? [], analysis);
      return findings.length === 0
        ? reported
        : [...reported, ...findings.map(({ diagnostic }) => diagnostic)];
    },
    findings: (analysis) => current.get(analysis) ?? [],
    invalidate() {
      current = new WeakMap();
    },
    *steps(analyses, system, parse) {
      const paths = new Set(analyses.map(({ path }) => path));
      for (const path of last.keys()) if (!paths.has(path)) last.delete(path);
      for (const analysis of analyses) {
        const { resolution, path } = analysis;
        if (current.has(analysis) || !resolution.valid) continue;
        const options = yield* lintOptionSteps(system, resolution, { consumers: [], parse });
        const findings = mostSevere(yield* lintSteps(resolution, options));
        current.set(analysis, findings);
        last.set(path, findings);
      }
    },
  };
}

function mostSevere(findings: readonly Finding[]): readonly Finding[] {
  if (findings.length <= maxFindings) return findings;
  const rank = ({ diagnostic }: Finding): number => severityRanks[diagnostic.severity];
  return findings.toSorted((a, b) => rank(a) - rank(b)).slice(0, maxFindings);
}

/**
 * Shifts earlier findings to their positions in the edited files, dropping those in a changed
 * range.
 */
function shiftFindings(findings: readonly Finding[], { drafts }: Analysis): readonly Finding[] {
  if (findings.length === 0) return findings;
  const currentSources = new Map(drafts.map(({ source }) => [source.path, source]));
  const changes = new Map<Source, TextChange | undefined>();
  const move = (span: Span): Span | undefined => {
    if (!changes.has(span.source))
      changes.set(span.source, changeOf(span.source, currentSources.get(span.source.path)));
    const change = changes.get(span.source);
    if (change === undefined) return undefined;
    const { source, from, to, shift } = change;
    if (span.end < from) return { source, start: span.start, end: span.end };
    return span.start >= to
      ? { source, start: span.start + shift, end: span.end + shift }
      : undefined;
  };
  return findings.flatMap(({ diagnostic }) => {
    const span = move(diagnostic.span);
    if (span === undefined) return [];
    const related = diagnostic.related.flatMap((note) => {
      const movedSpan = move(note.span);
      return movedSpan === undefined ? [] : [{ ...note, span: movedSpan }];
    });
    return [{ diagnostic: { ...diagnostic, span, related }, fix: undefined }];
  });
}

/** An edit: the range `from`..`to` was replaced, and everything after it moved by `shift`. */
interface TextChange {
  readonly source: Source;
  readonly from: number;
  readonly to: number;
  readonly shift: number;
}

function changeOf({ text: before }: Source, source: Source | undefined): TextChange | undefined {
  if (source === undefined) return undefined;
  const { text: after } = source;
  if (before === after) return { source, from: before.length + 1, to: before.length, shift: 0 };
  const shorterLength = Math.min(before.length, after.length);
  let from = 0;
  while (from < shorterLength && before.charCodeAt(from) === after.charCodeAt(from)) from++;
  let suffixLength = 0;
  while (
    suffixLength < shorterLength - from &&
    before.charCodeAt(before.length - 1 - suffixLength) ===
      after.charCodeAt(after.length - 1 - suffixLength)
  )
    suffixLength++;
  return { source, from, to: before.length - suffixLength, shift: after.length - before.length };
}
