/** The findings of `lint` in all projects of the workspace. */
import { isMixed } from '../../ansible/environments/environment.js';
import type { Files } from '../../ansible/files/files.js';
import { withoutPlainSecrets } from '../../base/diagnostics/conceal-plain.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isNowhere, spanOf, type Span } from '../../base/source/source.js';
import { adaptRules } from '../../lint/adapt-rules.js';
import { lintOrdinary, lintWithoutHosts } from '../../lint/lint-project.js';
import { findingsWithAdopted } from '../../lint/lint.js';
import { lintOptionsFor } from '../../lint/neighbours.js';
import { describeOtherSources } from '../../lint/other-sources.js';
import { openProjectRules } from '../../lint/plays/open-project.js';
import { reconcileReports, type EnvironmentFindings } from '../../lint/reconcile-reports.js';
import { mostSeriousFirst } from '../../lint/most-serious-first.js';
import type { QuickFix } from '../actions/edits.js';
import { removalsFor } from '../actions/lint-fixes.js';
import { maxFindings } from '../session/linting.js';
import {
  lacksAnsible,
  openEnvironment,
  validateTyped,
  type OpenEnvironment,
} from './open-environment.js';
import type { Snapshot } from './workspace.js';
import { findVarsParent } from '../../ansible/files/path-kind.js';

interface ProjectFinding extends Diagnostic {
  /** What `lint --fix` would do. */
  readonly removals: readonly QuickFix[];
}

export interface WorkspaceFindings {
  readonly findings: readonly ProjectFinding[];
  /** The files of the typed inventories that were linted. */
  readonly typedFiles: readonly string[];
  readonly lacksAnsible: boolean;
}

interface Report extends EnvironmentFindings {
  readonly typedFiles?: readonly string[];
  readonly listRemovals?: (diagnostic: Diagnostic) => readonly QuickFix[];
}

export async function lintWorkspace({
  analysis,
  chosen,
  settings,
}: Snapshot): Promise<WorkspaceFindings> {
  const { files } = analysis;
  const reports: Report[] = [];
  let isMissing = false;
  for (const environment of chosen) {
    const opened = await openEnvironment(analysis, environment);
    isMissing ||= lacksAnsible(opened);
    if (opened.inventory.format === 'typed') reports.push(lintTyped(opened));
    else if (!lacksAnsible(opened)) reports.push(lintOthers(opened));
  }
  const choice = { playbooks: [], playbookDir: undefined };
  if (reports.length === 0)
    for (const file of settings.folders)
      reports.push({ file, diagnostics: lintWithoutHosts(files, file, choice) });
  const all = reconcileReports(files.system, reports).flatMap(({ diagnostics, listRemovals }) =>
    diagnostics
      .filter((diagnostic) => !isNowhere(diagnostic.span) && !isSyntaxError(files, diagnostic))
      .map((diagnostic) => ({ ...diagnostic, list: () => listRemovals?.(diagnostic) ?? [] })),
  );
  const distinct = new Map(all.map((finding) => [identify(finding), finding]));
  return {
    findings: mostSeriousFirst([...distinct.values()])
      .slice(0, maxFindings)
      .flatMap((finding) =>
        withoutPlainSecrets([finding]).map((own) => toFinding(own, finding.list())),
      ),
    typedFiles: reports.flatMap(({ typedFiles = [] }) => typedFiles),
    lacksAnsible: isMissing,
  };
}

/** In playbooks and roles, these are left to the server that knows Ansible's modules. */
function isSyntaxError(files: Files, { code, span: { source } }: Diagnostic): boolean {
  const isUnread = code === 'lint/not-checked' || code === 'lint/broken-playbook';
  const file = isUnread ? files.read(source.path) : undefined;
  return (
    file?.ok === true &&
    /\.ya?ml$/.test(source.path) &&
    findVarsParent({ files }, source.path) === undefined &&
    !files.parse(file.value).ok
  );
}

function identify({ code, message, span: { source, start } }: Diagnostic): string {
  return [code, start, source.path, message].join('\n');
}

function lintOthers(opened: OpenEnvironment): Report {
  const { environment, inventory, playbookDir } = opened;
  return {
    file: environment.name,
    diagnostics: lintOrdinary(opened, environment.sources, { playbooks: [], playbookDir }),
    varsFiles: [...inventory.varsFiles.keys()],
  };
}

/** The errors of a typed inventory are left to its session, which has them sooner. */
function lintTyped({ environment, inventory, diagnostics, playbookDir }: OpenEnvironment): Report {
  const { files, path } = inventory;
  const resolution = validateTyped(files, path);
  if (!resolution.valid) return { file: environment.name, diagnostics: [] };
  const own = new Set([...resolution.diagnostics, ...inventory.unreadSources]);
  const ofMerging = {
    value: inventory,
    diagnostics: diagnostics.filter((other) => !own.has(other)),
  };
  const others = isMixed(environment) ? describeOtherSources(ofMerging, environment) : undefined;
  const { project, list } = adaptRules(
    openProjectRules(files, [path], { playbooks: [], playbookDir }),
    others,
  );
  const findings = findingsWithAdopted(resolution, {
    ...lintOptionsFor(files.system, resolution, []),
    project,
  });
  return {
    file: environment.name,
    diagnostics: [...findings.map(({ diagnostic }) => diagnostic), ...(others?.gaps ?? [])],
    varsFiles: list(),
    typedFiles: resolution.loaded.workspace.documents.map(({ source }) => source.path),
    listRemovals: (diagnostic) => removalsFor(diagnostic, { resolution }, findings),
  };
}

/** A span may be a syntax node with all that is below it, and another thread gets a copy. */
function toFinding(diagnostic: Diagnostic, removals: readonly QuickFix[]): ProjectFinding {
  const { code, severity, message, help, span, related, suggestions = [] } = diagnostic;
  const plain = <T extends { readonly span: Span }>(part: T): T => ({
    ...part,
    span: spanOf(part.span),
  });
  return plain({
    code,
    severity,
    message,
    ...(help !== undefined && { help }),
    span,
    related: related.map(plain),
    suggestions: suggestions.map(plain),
    removals,
  });
}
