/** Finds what makes Ansible refuse a playbook, a file of tasks or the metadata of a role, whether or not a play reaches it. */
import { allCores } from '../../analysis/playbooks/keywords.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { checkFile } from '../../analysis/playbooks/refusals/check-file.js';
import {
  judgeRefusals,
  stateRefusal,
  type JudgedRefusal,
} from '../../analysis/playbooks/refusals/judge.js';
import {
  listVariableRefusals,
  loadPlaybook,
} from '../../analysis/playbooks/refusals/loaded-refusals.js';
import type { Refusal } from '../../analysis/playbooks/refusals/model.js';
import { listDistinctScopes } from '../../analysis/playbooks/scope-files.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { spanOf } from '../../base/source/source.js';
import { suggestName } from '../../formats/yaml/advice.js';
import type { RuleFinding } from '../finding.js';
import type { LintedFiles, ProjectInputs } from '../inputs.js';
import { findInstalledVersion } from '../installed-version.js';
import { asHint } from '../seriousness.js';
import { listLoadedForms } from './loaded-forms.js';
import { isThirdParty } from './third-party.js';
import { isLoadedByPlay, mayBeNeverLoaded } from './unloadable-files.js';

export function findRefusedFiles(
  { use }: LintedFiles,
  { hosts }: Partial<ProjectInputs>,
): readonly RuleFinding[] {
  const { project } = use;
  const refusals = listRefusals(project);
  if (refusals.length === 0) return [];
  const version = findInstalledVersion(project, hosts);
  return judgeRefusals(project, version, refusals).map((refusal) => ({
    diagnostic: report(refusal),
    isCertainFailure: holdsForAllCores(refusal) && isLoaded(use, refusal.span.source.path),
  }));
}

function holdsForAllCores({ cores = allCores }: Refusal): boolean {
  return cores.first === allCores.first && cores.last === allCores.last;
}

function isLoaded(use: LintedFiles['use'], file: string): boolean {
  const { files, playbooks, gaps } = use.project;
  const path = files.system.realPath(file);
  const ofPlaybooks = [
    ...playbooks.flatMap(({ paths }) => paths),
    ...gaps.map(({ span }) => span.source.path),
  ];
  return ofPlaybooks.some((other) => files.system.realPath(other) === path)
    ? !mayBeNeverLoaded(use, path)
    : isLoadedByPlay(use, path);
}

/** An installed role counts only as far as a playbook loads it. */
function listRefusals(project: Project): readonly Refusal[] {
  const { files, playbooks, gaps } = project;
  const brokenPlaybooks = gaps
    .filter(({ kind }) => kind === 'invalid')
    .flatMap(({ span }) => files.parseIf(span.source.path).root ?? []);
  const inOtherFiles = listLoadedForms(project).flatMap(({ root, form }) => {
    const { refusals } = checkFile(root, form);
    return refusals.length === 0 || isThirdParty(project, root.source.path) ? [] : refusals;
  });
  const inVariables = listDistinctScopes(project)
    .flatMap(({ use }) => (use ? listVariableRefusals(project, use) : []))
    .filter(({ span }) => !isThirdParty(project, span.source.path));
  const all = [
    ...playbooks.flatMap((playbook) => loadPlaybook(project, playbook).refusals),
    ...brokenPlaybooks.flatMap((root) => checkFile(root, 'playbook').refusals),
    ...inOtherFiles,
    ...inVariables,
  ];
  const keyOf = ({ span, message }: Refusal): string =>
    `${files.system.realPath(span.source.path)}:${span.start} ${message}`;
  return [...new Map(all.map((refusal) => [keyOf(refusal), refusal])).values()];
}

function report(refusal: JudgedRefusal): Diagnostic {
  const { span, slip, help, isCertain } = refusal;
  const finding = diagnostic(
    'lint/refused-file',
    spanOf(span),
    stateRefusal(refusal, 'this file'),
    {
      help: slip ? suggestName(slip.key, slip.intended) : help,
    },
  );
  return isCertain ? finding : asHint(finding);
}
