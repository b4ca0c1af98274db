/** The findings of `lint` in all projects of the workspace. Those of a typed inventory alone are left to its session. */
import { sortDiagnostics } from '../../ansible/layers/open-inventory.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isNowhere, spanOf } from '../../base/source/source.js';
import { lintUnconverted, lintWithoutHosts } from '../../tools/lint/lint-project.js';
import { findingsWithAdopted } from '../../tools/lint/lint.js';
import { lintOptionsFor } from '../../tools/lint/neighbours.js';
import { openLintedProject, openProjectRules } from '../../tools/lint/plays/open-project.js';
import { reconcileReports, type EnvironmentFindings } from '../../tools/lint/reconcile-reports.js';
import { isOfProject } from '../../tools/lint/run-rules.js';
import { mostSeriousFirst } from '../../tools/lint/seriousness.js';
import {
  lacksAnsible,
  openEnvironment,
  validateTyped,
  type OpenEnvironment,
} from './open-environment.js';
import type { Snapshot } from './workspace.js';

export interface WorkspaceFindings {
  readonly diagnostics: readonly Diagnostic[];
  readonly lacksAnsible: boolean;
}

/** More are of no use in an editor. */
const maxFindings = 1000;

export async function lintWorkspace({
  analysis,
  chosen,
  settings,
}: Snapshot): Promise<WorkspaceFindings> {
  const { files } = analysis;
  const reports: EnvironmentFindings[] = [];
  let isMissing = false;
  for (const environment of chosen) {
    const opened = await openEnvironment(analysis, environment);
    if (opened.inventory.format !== 'typed' && lacksAnsible(opened)) isMissing = true;
    else reports.push(lintEnvironment(opened));
  }
  const choice = { playbooks: [], playbookDir: undefined };
  const all =
    reports.length === 0
      ? settings.folders.flatMap((folder) => lintWithoutHosts(files, folder, choice))
      : reconcileReports(files.system, reports).flatMap(({ diagnostics }) => diagnostics);
  const placed = mostSeriousFirst(all.filter(({ span }) => !isNowhere(span)));
  return { diagnostics: placed.slice(0, maxFindings).map(withoutNodes), lacksAnsible: isMissing };
}

function lintEnvironment(opened: OpenEnvironment): EnvironmentFindings {
  const { environment, inventory, resolved, diagnostics: read, playbookDir } = opened;
  const { files, isSound, format, path } = inventory;
  const choice = { playbooks: [], playbookDir };
  const describe = (diagnostics: readonly Diagnostic[], seen = inventory): EnvironmentFindings => ({
    file: environment.name,
    diagnostics,
    varsFiles: [...seen.varsFiles.keys()],
  });
  if (format !== 'typed') {
    const project = openLintedProject(files, environment.sources, choice);
    return describe(
      sortDiagnostics(
        inventory,
        isSound ? lintUnconverted(inventory, resolved, project, read) : read,
      ),
    );
  }
  const resolution = validateTyped(files, path);
  const rules = openProjectRules(files, [path], choice);
  const project = { ...rules, openInputs: () => rules.openInputs(resolution, inventory) };
  const own = new Set(resolution.loaded.workspace.documents.map(({ source }) => source.path));
  const options = { ...lintOptionsFor(files.system, resolution, []), project };
  const findings = resolution.valid ? findingsWithAdopted(resolution, options) : [];
  return describe(
    findings
      .map(({ diagnostic }) => diagnostic)
      .filter(({ code, span }) => isOfProject(code) || !own.has(span.source.path)),
  );
}

/** A span may be a syntax node with all that is below it, and another thread gets a copy. */
function withoutNodes({
  code,
  severity,
  message,
  help,
  span,
  related,
  suggestions = [],
}: Diagnostic): Diagnostic {
  const own = <T extends Pick<Diagnostic, 'span'>>(part: T): T => ({
    ...part,
    span: spanOf(part.span),
  });
  return own({
    code,
    severity,
    message,
    ...(help && { help }),
    span,
    related: related.map(own),
    suggestions: suggestions.map(own),
  });
}
