/** Finds what makes Ansible refuse a playbook, a file of tasks or the metadata of a role, whether or not a play reaches it. */
import { dirname, join } from 'node:path';
import { mapsOf } from '../../../ansible/playbooks/fields.js';
import type { Project } from '../../../ansible/playbooks/model.js';
import { isEvidentPlaybook } from '../../../ansible/playbooks/play-signs.js';
import { checkFile } from '../../../ansible/playbooks/refusals/check-file.js';
import {
  judgeRefusals,
  stateRefusal,
  type JudgedRefusal,
} from '../../../ansible/playbooks/refusals/judge.js';
import { loadPlaybook } from '../../../ansible/playbooks/refusals/loaded-refusals.js';
import type { Form, Refusal } from '../../../ansible/playbooks/refusals/model.js';
import { listDistinctScopes } from '../../../ansible/playbooks/scope-files.js';
import { findCoreVersion } from '../../../ansible/templates/controller.js';
import { once } from '../../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import { spanOf } from '../../../base/source/source.js';
import { suggestName } from '../../../formats/yaml/advice.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { Node } from '../../../formats/yaml/node.js';
import { parseTaskSources } from '../conditions/written-conditions.js';
import type { LintedFiles, ProjectInputs } from '../inputs.js';
import { asHint } from '../seriousness.js';
import { isThirdParty } from './third-party.js';
import { classifyPath } from '../../../ansible/files/path-kind.js';

export function findRefusedFiles(
  { use: { project } }: LintedFiles,
  { hosts }: Partial<ProjectInputs>,
): readonly Foldable[] {
  const refusals = listRefusals(project);
  if (refusals.length === 0) return [];
  const version =
    hosts?.inventory.readSettings(undefined).coreVersion ??
    findCoreVersion(project.files.all.machine);
  return judgeRefusals(project, version, refusals).map((refusal) => ({
    diagnostic: report(refusal),
  }));
}

/** An installed role counts only as far as a playbook loads it. */
function listRefusals(project: Project): readonly Refusal[] {
  const { files, playbooks, gaps } = project;
  const findForm = createFormFinder(project);
  const brokenPlaybooks = gaps
    .filter(({ kind }) => kind === 'invalid')
    .flatMap(({ span }) => files.parseIf(span.source.path).root ?? []);
  const inOtherFiles = parseTaskSources(project, () => true).flatMap((root) => {
    const form = findForm(root);
    const refusals = form === undefined ? [] : checkFile(root, form).refusals;
    return refusals.length === 0 || isThirdParty(project, root.source.path) ? [] : refusals;
  });
  const all = [
    ...playbooks.flatMap((playbook) => loadPlaybook(project, playbook).refusals),
    ...brokenPlaybooks.flatMap((root) => checkFile(root, 'playbook').refusals),
    ...inOtherFiles,
  ];
  const keyOf = ({ span, message }: Refusal): string =>
    `${files.system.realPath(span.source.path)}:${span.start} ${message}`;
  return [...new Map(all.map((refusal) => [keyOf(refusal), refusal])).values()];
}

/** Returns a function that says what Ansible loads a file as, if its place or an include shows that. */
function createFormFinder(project: Project): (root: Node) => Form | undefined {
  const { system } = project.files;
  const included = once(
    () =>
      new Set(
        listDistinctScopes(project)
          .flatMap(({ taskFiles }) => taskFiles)
          .map((path) => system.realPath(path)),
      ),
  );
  return (root) => {
    const { path } = root.source;
    const { kind, inner } = classifyPath(project, path);
    const isMain = /^main\.ya?ml$/.test(inner);
    if (kind === 'meta' && isMain)
      return system.kindOf(join(dirname(path), '..', 'tasks')) ? 'metadata' : undefined;
    const isPlaybook = mapsOf(root).some(
      (item) =>
        (nodeAt(item, 'hosts') !== undefined && isEvidentPlaybook(project, item)) ||
        item.entries.some(({ key }) => key.endsWith('import_playbook')),
    );
    if (isPlaybook) return 'playbook';
    if (kind === 'tasks' || kind === 'handlers') return isMain ? kind : 'tasks or handlers';
    return included().has(path) ? 'tasks or handlers' : undefined;
  };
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
