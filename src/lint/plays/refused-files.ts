/**
 * Finds the files that are valid YAML, but that Ansible refuses to load, such as a task with two modules or a play with
 * an unknown keyword. It checks playbooks, files of tasks and the metadata of roles, whether or not a play reaches
 * them.
 */
import { allCores } from '../../analysis/playbooks/keywords.js';
import { keyOfRealSpan, type Project } from '../../analysis/playbooks/model.js';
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
import { suggestName } from '../../formats/yaml/advice.js';
import type { RuleFinding } from '../finding.js';
import type { LintedCode } from '../inputs.js';
import { listLoadedForms } from './loaded-forms.js';
import { isThirdParty } from './third-party.js';
import { isLoadedByPlay, mayBeNeverLoaded } from './unloadable-files.js';
import { hintIf } from './shape-findings.js';
import { listInvalidPlaybooks } from './play-gaps.js';
import { lastOfEach } from '../../base/data/distinct.js';

export function findRefusedFiles({ project, coreVersion }: LintedCode): readonly RuleFinding[] {
  return judgeRefusals(project, coreVersion, listRefusals(project)).map((refusal) => ({
    diagnostic: report(refusal),
    isCertainFailure: holdsForAllCores(refusal) && isLoaded(project, refusal.span.source.path),
  }));
}

/** Whether every supported version of ansible-core refuses the file. */
function holdsForAllCores({ cores = allCores }: Refusal): boolean {
  return cores.first === allCores.first && cores.last === allCores.last;
}

/** Whether Ansible certainly loads a file: as a playbook that is no test or sample, or through a play. */
function isLoaded(project: Project, file: string): boolean {
  const { files, playbooks, gaps } = project;
  const path = files.realPath(file);
  // `gaps` has the playbooks that could not be read.
  const ofPlaybooks = [
    ...playbooks.flatMap(({ paths }) => paths),
    ...gaps.map(({ span }) => span.source.path),
  ];
  return ofPlaybooks.some((other) => files.realPath(other) === path)
    ? !mayBeNeverLoaded(project, path)
    : isLoadedByPlay(project, path);
}

/**
 * The reasons for which Ansible refuses files, each once. An installed role counts only as far as a playbook loads it.
 */
function listRefusals(project: Project): readonly Refusal[] {
  const { files, playbooks } = project;
  const brokenPlaybooks = [...listInvalidPlaybooks(project)].flatMap(
    (path) => files.parseIf(path).root ?? [],
  );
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
  return lastOfEach(all, ({ span, message }) => `${keyOfRealSpan(project, span)} ${message}`);
}

function report(refusal: JudgedRefusal): Diagnostic {
  const { span, slip, help, isCertain } = refusal;
  const finding = diagnostic('lint/refused-file', span, stateRefusal(refusal, 'this file'), {
    help: slip ? suggestName(slip.key, slip.intended) : help,
  });
  return hintIf(!isCertain, finding);
}
