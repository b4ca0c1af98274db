/**
 * Lints open inventories in small steps while the server is idle. While a file is being edited or
 * has errors, earlier findings move with the text, and those in the edited range are dropped.
 */
import { severityRanks, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Finding } from '../../lint/finding.js';
import { lintOptionSteps } from '../../lint/neighbours.js';
import { lintSteps } from '../../lint/lint.js';
import { withLintLevel, readSettings } from '../../lint/settings.js';
import type { ParseText } from '../../formats/yaml/read/parse.js';
import type { System } from '../../base/platform/system.js';
import type { Analysis } from './analysis.js';
import { shiftDiagnostics } from './shift-diagnostics.js';

/** The maximum number of findings per inventory. More are of no use in an editor. */
export const maxFindings = 1000;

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
      const reported = analysis.resolution.diagnostics.flatMap(
        (diagnostic) => withLintLevel(diagnostic, settings) ?? [],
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

function shiftFindings(findings: readonly Finding[], { drafts }: Analysis): readonly Finding[] {
  const sources = new Map(drafts.map(({ source }) => [source.path, source]));
  return shiftDiagnostics(
    findings.map(({ diagnostic }) => diagnostic),
    ({ path }) => sources.get(path),
  ).map((diagnostic) => ({ diagnostic, fix: undefined }));
}
