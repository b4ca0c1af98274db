/**
 * Decides whether the review accounts for the edit of a whole file. That is asked for files that nothing is known to
 * use, and for those that are no YAML of Ansible, such as templates and copied files. The answer is a `Fate` (see
 * `model.ts`). An edited `motd.j2` is:
 *
 * - `shown` if the review lists a file that it changes;
 * - `idle` if it reaches no host, as when all skip its task, or `unreached` if that holds whatever the hosts are;
 * - `unexplained` if it may have an effect that the review lacks. Only this fate is reported as not checked.
 */
import { listMissing } from '../../analysis/search/project-gaps.js';
import type { Files } from '../../ansible/files/files.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { contentsOf } from '../../analysis/playbooks/scopes.js';
import { mapBoth, type Both } from '../model/both.js';
import type { ChangedFile } from '../plays/changed-files.js';
import { judgeTemplate, judgeWithoutHosts } from './judge-template.js';
import {
  hangsOnUndefined,
  idle,
  rewritten,
  shown,
  skippedByAll,
  strayTemplate,
  unexplained,
  withoutEffect,
  unreached,
  type Fate,
} from './model.js';
import type { JoinedEvidence } from './open-evidence.js';
import { isSpareYaml, classifyPath } from '../../ansible/files/path-kind.js';
import { readSource } from '../../analysis/playbooks/project-files.js';

/** For a file that neither a play nor the inventory is known to use. `listProjects` may have to read the playbooks. */
export function judgeUnreached(
  files: Files,
  path: string,
  listProjects: () => readonly Project[],
): Fate {
  // The fate of a file outside the folders in which Ansible looks. A variable may still name a template there.
  const outsideFolders = path.endsWith('.j2') ? strayTemplate : unreached('outside-folders');
  // The change removes the file.
  if (files.system.kindOf(path) === undefined) return unreached('no-play-used');
  // `home` is the folder that holds the file's `templates/`, `vars/` or the like.
  const { kind, home, role, isTest } = classifyPath({ files }, path);
  // A spare file is a copy such as `all.yml.bak`.
  if (kind === 'group_vars' || kind === 'host_vars')
    return isSpareYaml(path) ? outsideFolders : idle('no-host-gets');
  const mayBeOfAnsible = kind !== 'other' && kind !== 'plugins';
  if (!mayBeOfAnsible || /(?:\.md|\/\.gitkeep|\/\.gitignore)$/.test(path)) return outsideFolders;
  const projects = listProjects();
  const isBesidePlaybook = projects.some(({ plays }) =>
    plays.some(({ folder }) => folder.path === home),
  );
  // The file is in a role that no play names. A computed name of a role may still lead to it.
  if (role !== undefined && !isBesidePlaybook) {
    return isTest || !projects.some(computesRoles)
      ? unreached('no-play-uses')
      : unexplained('open-roles');
  }
  if (!isBesidePlaybook) return outsideFolders;
  // `isNamed` says that only the playbooks of `--playbook` were read.
  if (projects.every(({ isNamed }) => isNamed)) return unreached('no-named-playbook');
  // A missing role may read the `files/`, `templates/` and `vars/` beside its playbook. Without such a role, the file
  // gets the fate of a template that no task names.
  return projects.some((project) => listMissing(project).length > 0)
    ? unexplained('no-known-task')
    : strayTemplate;
}

/** Whether a play includes a role by a name that only a run knows. */
function computesRoles(project: Project): boolean {
  return project.plays.some((play) =>
    contentsOf(project, play).gaps.some(
      ({ kind, isRole }) => kind === 'templated' && isRole === true,
    ),
  );
}

/**
 * For a template, a file that is copied or read, or an encrypted file. `hasMoved` says that its bytes have another path
 * on the other side.
 */
export function judgeContent(
  files: Both<Files>,
  file: ChangedFile,
  evidence: JoinedEvidence,
  hasMoved: boolean,
): Fate {
  const paths = mapBoth(file, (path, side) => files[side].system.realPath(path));
  // What the comparison of tasks has found for the tasks that use the file. Undefined if it met none.
  const finding = evidence.ofFile(paths.new) ?? evidence.ofFile(paths.old);
  const isShown = finding?.stage === 'differs';
  const readTexts = (): Both<string> =>
    mapBoth(file, (path, side) => readSource(files[side], path)?.text ?? '');
  // The known text of all files that each side has rendered with this template.
  const renderings = mapBoth(paths, (path, side) => evidence.renderingOf(side, path));
  const anyRendering = renderings.new ?? renderings.old;
  // If only one side has rendered the template, the other is taken to have written the same text in another way.
  const renderedTexts = mapBoth(renderings, (text) => text ?? anyRendering ?? '');
  if (!evidence.areHostsKnown && anyRendering !== undefined)
    return judgeWithoutHosts(readTexts(), renderedTexts, evidence.isPrinted, isShown);
  if (isShown) return shown;
  // `rewritten` says that the project does the same in another way.
  if (hasMoved) return rewritten;
  // A host skips its task only because a variable is undefined, which something unread may set.
  if (finding?.isSkipAssumed === true) return hangsOnUndefined;
  if (finding?.stage === 'skipped') return skippedByAll;
  if (finding === undefined)
    return files.new.system.kindOf(file.new) === undefined
      ? idle('no-task-used')
      : unexplained('no-task-uses');
  // Tasks use the file, and none differs. Without a rendered text to check the edit against, it stays unexplained.
  if (anyRendering === undefined) return withoutEffect('only-content');
  return judgeTemplate(readTexts(), renderedTexts, finding.assumedNames);
}
