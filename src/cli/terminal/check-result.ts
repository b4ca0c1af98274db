/**
 * Prints what `validate` or `lint` found in one inventory or in several. As text, diagnostics go to
 * standard error and summaries to standard output. `json` and `sarif` are one document on standard
 * output, and `github` is annotations followed by the summaries.
 */
import type { Severity } from '../../base/diagnostics/codes.js';
import { hasErrors, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { githubLog, renderGithub, splitForGithub } from '../../base/diagnostics/render-github.js';
import { renderJson } from '../../base/diagnostics/render-json.js';
import type { Inventories } from '../../analysis/discover/choose-inventories.js';
import type { System } from '../../base/platform/system.js';
import { counted } from '../../base/text/counted.js';
import { memo } from '../../base/data/memo.js';
import { joinEscaped } from '../../base/text/terminal.js';
import { nameInRepository } from './name-in-repository.js';
import type { CommandResult } from './output.js';
import { diagnosticsText } from './report-failure.js';
import { sarifResult } from './sarif-result.js';

export interface CheckFormat {
  readonly format: 'text' | 'json' | 'sarif' | 'github';
  readonly colour: boolean | undefined;
  /** How many diagnostics are printed as text; the others are counted. */
  readonly maxDiagnostics?: number;
}

export interface CheckReport {
  readonly diagnostics: readonly Diagnostic[];
  /** Unescaped lines that list the actions taken, followed by the summary. */
  readonly lines: readonly string[];
  /** Additional top-level fields of the JSON document. */
  readonly fields?: object;
}

export interface InventoryReport extends CheckReport {
  /** The display name of the inventory. */
  readonly file: string;
  /** True if it was not checked, or only in part. Its line says why. */
  readonly isSkipped?: boolean;
}

/** The exit code is 1 if there is an error. */
export function checkResult(
  system: System,
  { format, colour, maxDiagnostics }: CheckFormat,
  { diagnostics, lines, fields }: CheckReport,
): CommandResult {
  const exitCode = hasErrors(diagnostics) ? 1 : 0;
  const nameOf = nameInRepository(system);
  if (format === 'json') return { exitCode, stdout: renderJson(diagnostics, fields), stderr: '' };
  if (format === 'sarif') return sarifResult(diagnostics, exitCode, nameOf);
  const stdout = joinEscaped(lines);
  if (format === 'text')
    return {
      exitCode,
      stdout,
      stderr: diagnosticsText(system, diagnostics, colour, maxDiagnostics),
    };
  const { annotated, logged } = splitForGithub(diagnostics);
  const log = githubLog(diagnosticsText(system, logged, false, Infinity) + stdout);
  return { exitCode, stdout: renderGithub(annotated, nameOf) + log, stderr: '' };
}

/**
 * Merges the reports of all inventories and adds a total. A diagnostic shared by several
 * inventories appears once, with its highest severity. Errors come first, so that warnings cannot
 * push them past the output limit.
 */
export function combineReports(
  inventories: Inventories,
  reports: readonly InventoryReport[],
): CheckReport {
  const { errors, store } = inventories;
  const repeated = [...errors, ...reports.flatMap((report) => report.diagnostics)];
  const distinct = new Map<string, Diagnostic>();
  for (const severity of ['error', 'warning', 'hint'] as const)
    for (const diagnostic of withSeverity(repeated, severity)) {
      const { code, span, message } = diagnostic;
      memo(
        distinct,
        [code, store.realPath(span.source.path), span.start, message].join('\0'),
        () => diagnostic,
      );
    }
  const diagnostics = [...distinct.values()];
  const failed = reports.filter((report) => hasErrors(report.diagnostics)).length;
  const skipped = reports.filter((each) => each.isSkipped && !hasErrors(each.diagnostics)).length;
  // The search for these is a guess, so the user should see what it has found.
  const chosen = new Set(inventories.members);
  const unaffected = inventories.allMembers.filter((each) => !each.path && !chosen.has(each));
  const counts = (['error', 'warning', 'hint'] as const).flatMap((severity) => {
    const { length } = withSeverity(diagnostics, severity);
    return severity === 'hint' && length === 0 ? [] : [counted(length, severity)];
  });
  return {
    diagnostics,
    lines: [
      ...reports.flatMap(({ lines }) => lines),
      ...unaffected.map(({ name }) => `${name}: not affected`),
      `${totalOf(inventories, failed, skipped)} (${counts.join(', ')})`,
    ],
    fields: {
      inventories: reports.map((report) => ({
        file: report.file,
        errors: withSeverity(report.diagnostics, 'error').length,
        warnings: withSeverity(report.diagnostics, 'warning').length,
        ...(report.isSkipped === true && { skipped: true }),
        ...report.fields,
      })),
    },
  };
}

/** "6 inventories: 1 passed, 1 failed, 4 not affected". */
export function totalOf(
  { members, allMembers, errors }: Inventories,
  failed: number,
  skipped = 0,
): string {
  const counts = {
    passed: members.length - failed - skipped,
    failed,
    skipped,
    'not affected': allMembers.length - members.length,
    'not found': errors.length,
  };
  const parts = Object.entries(counts).flatMap(([outcome, count]) =>
    count === 0 ? [] : [`${count} ${outcome}`],
  );
  return `${counted(allMembers.length + errors.length, 'inventory', 'inventories')}: ${parts.join(', ')}`;
}

/** The diagnostics of one severity, in the same order. */
export function withSeverity(
  diagnostics: readonly Diagnostic[],
  severity: Severity,
): readonly Diagnostic[] {
  return diagnostics.filter((diagnostic) => diagnostic.severity === severity);
}
