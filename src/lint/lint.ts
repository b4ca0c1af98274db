/**
 * Lints a typed inventory that `validate` has resolved, taking other known inventories into account. The findings come
 * in reading order, at the levels that the inventory configures, and without those that comments silence. An inventory
 * with errors has no findings, because its meaning is unknown.
 *
 * `validate` has diagnostics of its own, and lint *adopts* some of them: the errors, and the warnings that have a lint
 * code or a configured level. It reports these like its own, with a level and perhaps a fix. So there are three
 * results:
 * - `lint` gives the findings of the rules.
 * - `findingsWithAdopted` adds the adopted diagnostics.
 * - `withAllWarnings` adds the remaining warnings of `validate`.
 */
import { inFileOrder, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import { identify } from '../base/diagnostics/folding.js';
import { isLintCode } from '../base/diagnostics/lint-codes.js';
import { inReadingOrder, type Resolution } from '../inventory/pipeline.js';
import { runSteps } from '../base/data/steps.js';
import { fixOfAdopted } from './adopted.js';
import type { Finding } from './finding.js';
import { elsewhereFinder, lintedOf, type LintedOptions } from './linted.js';
import { runRules } from './run-rules.js';
import { withLintLevel, readSettings, type LintSettings } from './settings.js';
import { withDisabledHosts } from './with-disabled.js';

/** Returns the findings of the lint rules. */
export function lint(resolution: Resolution, options: LintedOptions): Finding[] {
  return runSteps(lintSteps(resolution, options));
}

/**
 * Like `lint`, but yields so that an editor can do other work in between. `validated` must come from `validatePath`,
 * which has already applied ignore comments to its warnings.
 */
export function* lintSteps(
  validated: Resolution,
  options: LintedOptions,
): Generator<undefined, Finding[]> {
  if (!validated.valid) return [];
  const resolution = withDisabledHosts(validated);
  const { project, realPath } = options;
  const findings = yield* runRules(
    { typed: lintedOf(resolution, options), ...project?.openInputs(resolution) },
    {
      settings: readSettings(resolution.loaded.workspace, project?.levels),
      realPath,
      // These are shown beside the findings, so a finding that only follows from one of them is dropped.
      printed: adoptedFrom(resolution, project?.levels),
    },
  );
  return inOrder(resolution, findings);
}

/** Returns the errors, the lint findings, and the warnings that lint adopts from `validate`. */
export function findingsWithAdopted(resolution: Resolution, options: LintedOptions): Finding[] {
  const { documents } = resolution.loaded.workspace;
  const mayBeUsedElsewhere = elsewhereFinder(resolution, options);
  const findings = [
    ...adoptedFrom(resolution, options.project?.levels).map((adopted): Finding => ({
      diagnostic: adopted,
      // There is no fix in a file that unknown inventories may read.
      fix: mayBeUsedElsewhere(adopted.span) ? undefined : fixOfAdopted(adopted, documents),
    })),
    ...lint(resolution, options),
  ];
  const byDiagnostic = new Map(findings.map((finding) => [finding.diagnostic, finding]));
  return inFileOrder(
    [...byDiagnostic.keys()],
    documents.map(({ source }) => source.path),
  ).flatMap((diagnostic) => byDiagnostic.get(diagnostic) ?? []);
}

/**
 * Returns the errors from `validate`, plus the warnings that lint adopts. Applies the levels
 * configured in the inventory.
 */
export function adoptedFrom(resolution: Resolution, levels?: LintSettings): Diagnostic[] {
  const settings = readSettings(resolution.loaded.workspace, levels);
  return resolution.diagnostics.flatMap((diagnostic) =>
    isAdopted(diagnostic, settings) ? (withLintLevel(diagnostic, settings) ?? []) : [],
  );
}

/**
 * Adds the other warnings of `validate`, which have no level, to the result of `findingsWithAdopted`. The `lint`
 * command prints them too, so that it never passes where `validate` fails. An editor shows them already.
 * A warning that a lint rule has given in its own words is not repeated.
 */
export function withAllWarnings(
  findings: readonly Finding[],
  { diagnostics, loaded: { workspace } }: Resolution,
  levels: LintSettings | undefined,
): Diagnostic[] {
  const settings = readSettings(workspace, levels);
  const reported = findings.map(({ diagnostic }) => diagnostic);
  // `lint/replaced-by-ansible` says the same as `check/ignored-variable` at the same place.
  const repeated = new Set(
    reported
      .filter(({ code, severity }) => code === 'lint/replaced-by-ansible' && severity !== 'hint')
      .map((finding) => identify({ ...finding, code: 'check/ignored-variable' })),
  );
  const remaining = diagnostics.filter(
    (warning) => !isAdopted(warning, settings) && !repeated.has(identify(warning)),
  );
  const paths = workspace.documents.map(({ source }) => source.path);
  return inFileOrder([...reported, ...remaining], paths);
}

function isAdopted(diagnostic: Diagnostic, settings: LintSettings): boolean {
  return (
    diagnostic.severity === 'error' ||
    isLintCode(diagnostic.code) ||
    settings.levelOf(diagnostic.code) !== undefined
  );
}

function inOrder({ loaded }: Resolution, findings: readonly Finding[]): Finding[] {
  // Sorting copies the diagnostics but keeps their span objects, so those serve as unique keys.
  const fixes = new Map(findings.map(({ diagnostic, fix }) => [diagnostic.span, fix]));
  const diagnostics = findings.map(({ diagnostic }) => diagnostic);
  return inReadingOrder(loaded, diagnostics).map((diagnostic) => ({
    diagnostic,
    fix: fixes.get(diagnostic.span),
  }));
}
