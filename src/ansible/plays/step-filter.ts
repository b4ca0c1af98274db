/** Says which steps a question is about, and from the text of their files which roles and files can have any. */
import { basename } from 'node:path';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { looksLikePlaybook } from '../files/file-kind.js';
import { listProjectFiles } from '../playbooks/all-files.js';
import type { Play, Project, RoleUse, TaskScope } from '../playbooks/model.js';
import { isTemplated } from '../playbooks/name-pattern.js';
import type { TextTest } from '../playbooks/project-files.js';
import { listTaskFiles } from '../playbooks/scope-files.js';
import { includesSomething, isTaskFile, linksOf, type Links } from '../playbooks/scopes.js';
import { includesTasks, nameOfFile, readTasks } from '../playbooks/tasks.js';
import type { Step } from './run.js';
import { hasTemplatedName, namesByTemplate } from './steps.js';

/** The answers to a filter are kept as long as the object lives. */
export interface StepFilter {
  /** Whether the text of a task file can have such a step. */
  readonly test: TextTest;
  readonly accepts: (step: Step) => boolean;
  /** Whether any task of a role, or of the play outside its roles, may be one, whatever its text. */
  readonly isWhole?: (scope: TaskScope) => boolean;
  /**
   * A filter that accepts all tasks of this one, or the files that have them. Many filters then share its
   * walk. A file that it accepts is not entered.
   */
  readonly within?: StepFilter;
  /** True if few projects have such tasks outside their playbooks. If this one has none, no name is evaluated. */
  readonly isRare?: boolean;
  readonly skipsRoles?: boolean;
  readonly isFirstEnough?: boolean;
}

const holdTests = new WeakMap<StepFilter, WeakMap<Project['files'], (step: Step) => boolean>>();

/** Returns a function that is false for a role or file in which the filter can accept nothing. */
export function holdTest(project: Project, filter: StepFilter): (step: Step) => boolean {
  const byFiles = memo(holdTests, filter, () => new WeakMap());
  return memo(byFiles, project.files, () => {
    const { test, isWhole, skipsRoles } = filter;
    const answers = new Map<string, boolean>();
    const passes = (path: string): boolean =>
      memo(answers, path, () => {
        const source = project.files.readIf(path, () => true);
        return (
          source === undefined ||
          test(source.text) ||
          (mayBeIncluded(project, filter) && hasTemplatedInclude(project, path))
        );
      });
    const byLinks = new Map<Links, boolean>();
    const roleHolds = ({ play, use }: TaskScope): boolean =>
      memo(byLinks, linksOf(project, play, use), () =>
        listReached(project, play, use).some(
          (scope) => isWhole?.(scope) === true || listTaskFiles(project, scope).some(passes),
        ),
      );
    return (step) => {
      if (hasTemplatedName(step) && !mayLeadTo(project, filter, step)) return filter.accepts(step);
      if (step.kind === 'task')
        return skipsRoles !== true || step.task?.action.endsWith('_role') !== true;
      if (step.kind === 'role') return skipsRoles !== true && roleHolds(step);
      if (step.path === undefined || passes(step.path) || isWhole?.(step) === true) return true;
      return leadsOn(project, step.path);
    };
  });
}

const leading = oncePerObject((_files: Project['files']) => new Map<string, boolean>());

/** Whether a task file may include a role or another file. */
export function leadsOn({ files }: Project, path: string): boolean {
  return memo(
    leading(files),
    path,
    () => files.readIf(path, (text) => !includesSomething(text)) === undefined,
  );
}

function hasTemplatedInclude({ files }: Project, path: string): boolean {
  const { root } = files.parseIf(path, (text) => includesSomething(text) && isTemplated(text));
  return root !== undefined && readTasks(root).some(namesByTemplate);
}

const reached = new WeakMap<Links, readonly TaskScope[]>();

/** A role and all that it names, directly or through each other. */
function listReached(
  project: Project,
  play: Play,
  start: RoleUse | undefined,
): readonly TaskScope[] {
  return memo(reached, linksOf(project, play, start), (first) => {
    const uses = new Map([[first, start]]);
    for (const { entries, calls } of uses.keys())
      for (const use of [...entries, ...calls.map((call) => call.use)])
        memo(uses, linksOf(project, play, use), () => use);
    return [...uses].map(([{ taskFiles }, use]) => ({ play, use, parents: [], taskFiles }));
  });
}

const inTaskFiles = oncePerObject((_files: Project['files']) => new Map<StepFilter, boolean>());

/** Whether any file that a template could name may have a step for the filter. */
function mayBeIncluded(project: Project, filter: StepFilter): boolean {
  const { files } = project;
  const has = (path: string): boolean =>
    isTaskFile(path) &&
    files.readIf(path, (text) => filter.test(text) && !looksLikePlaybook(text)) !== undefined;
  return (
    filter.isRare !== true ||
    memo(inTaskFiles(files), filter, () => listProjectFiles(project).some(has))
  );
}

const byEnding = oncePerObject((project: Project) =>
  groupedBy(listProjectFiles(project).filter(isTaskFile), (path) => basename(path)),
);

/** Wherever `{{ folder }}/motd.yml` leads, the file is called `motd.yml`. */
function mayLeadTo(project: Project, filter: StepFilter, { task }: Step): boolean {
  if (!mayBeIncluded(project, filter)) return false;
  const isFile = filter.isRare === true && task !== undefined && includesTasks(task);
  const name = isFile ? /\/([\w.-]+)$/.exec(nameOfFile(task))?.[1] : undefined;
  const mayHave = (path: string): boolean =>
    leadsOn(project, path) || project.files.readIf(path, filter.test) !== undefined;
  return name === undefined || (byEnding(project).get(name)?.some(mayHave) ?? true);
}
