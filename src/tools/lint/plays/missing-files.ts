/**
 * Finds the task files, playbooks, templates and files of `include_vars` and `copy` that are nowhere in the project.
 * The callers of a file decide where Ansible searches, so any file whose path ends in the name counts.
 */
import { basename, dirname, join, normalize, relative, resolve } from 'node:path';
import type { FileUse } from '../../../ansible/file-use/file-use.js';
import { listProjectFiles, listRoles } from '../../../ansible/playbooks/all-files.js';
import { flagOf, textOf } from '../../../ansible/playbooks/fields.js';
import type { Project } from '../../../ansible/playbooks/model.js';
import { walkProject } from '../../../ansible/playbooks/project-walk.js';
import { includesTasks, type Task } from '../../../ansible/playbooks/tasks.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import { textAt, type Span } from '../../../base/source/source.js';
import { asWord, nearestName } from '../../../formats/yaml/advice.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { LintedFiles } from '../inputs.js';
import { asHint } from '../seriousness.js';
import { checkoutTester, listWriters } from './absent-files.js';
import { isThirdParty } from './third-party.js';
import { listWrittenTasks } from './written-tasks.js';

const nouns = {
  tasks: 'task file',
  vars: 'variables file',
  templates: 'template',
  files: 'file',
  '': 'playbook',
};

interface NamedFile {
  readonly name: string;
  /** The folder that Ansible tries first. */
  readonly subfolder: keyof typeof nouns;
  /** The value that has the name, and the task around it. */
  readonly span: Span;
  readonly owner: Span;
}

const subfolders: Partial<Record<string, NamedFile['subfolder']>> = {
  template: 'templates',
  copy: 'files',
  include_vars: 'vars',
};

const namesFile = (text: string): boolean => /src["']? *[:=]|include|import_tasks/.test(text);

export function findMissingFiles({ use }: LintedFiles): readonly Foldable[] {
  const { project } = use;
  const playbooks = project.gaps
    .filter(({ kind, name }) => kind === 'missing-playbook' && /\.ya?ml$/.test(name))
    .map(({ name, span }): NamedFile => ({ name, subfolder: '', span, owner: span }));
  return [...playbooks, ...listWrittenTasks(project, namesFile).flat().flatMap(readName)]
    .filter((named) => isMissing(use, named))
    .map((named) => report(project, named));
}

function readName(task: Task): NamedFile | readonly NamedFile[] {
  const { action, args, operand, node } = task;
  const subfolder = includesTasks(task) ? 'tasks' : subfolders[action];
  const isOptional = [nodeAt(args, 'remote_src'), nodeAt(node, 'ignore_errors')].some(flagOf);
  if (subfolder === undefined || isOptional) return [];
  const value = nodeAt(args, action === 'template' || action === 'copy' ? 'src' : 'file');
  const name =
    textOf(value) ?? (subfolder === 'tasks' || subfolder === 'vars' ? operand : undefined);
  const span = value ?? node.entries.find(({ key }) => key.endsWith(action))?.value ?? node;
  return name === undefined ? [] : { name, subfolder, span, owner: node };
}

/** The role or folder of the file that has the name comes first. */
function listCandidates(
  { name, subfolder, span }: NamedFile,
  others: readonly string[] = [],
): readonly string[] {
  const folder = dirname(span.source.path);
  const home = /^(.*)[/\\](?:tasks|handlers)(?:[/\\]|$)/.exec(folder)?.[1] ?? folder;
  return [home, folder, ...others].flatMap((base) => [
    resolve(base, subfolder, name),
    resolve(base, name),
  ]);
}

function isMissing(use: FileUse, named: NamedFile): boolean {
  const [{ project }, { name, owner }] = [use, named];
  const { source, start, end } = owner;
  const exists = (path: string): boolean => project.files.system.kindOf(path) !== undefined;
  if (/^$|^[/~]|[$*]|\{[{%#]/.test(name) || listCandidates(named).some(exists)) return false;
  const isTest = /(?:^|[/\\])(?:tests?|molecule)[/\\]/.test(relative(project.root, source.path));
  const tail = `/${normalize(name).replaceAll(/^(?:\.\.\/)+|\/$/g, '')}`;
  const isOfOtherTask = (line: Span): boolean =>
    line.source.path !== source.path || line.end < start || line.start > end;
  return !(
    isTest ||
    isThirdParty(project, source.path) ||
    listCandidates(named, listFolders(project)).some(exists) ||
    indexPaths(project)
      .get(basename(tail))
      ?.some((path) => path.endsWith(tail)) === true ||
    listRoles(project).missing.some((role) => tail.includes(`/${role}/`)) ||
    listCandidates(named, [project.root]).some(checkoutTester(project, project.root)) ||
    listWriters(use, name).some(isOfOtherTask)
  );
}

const listFolders = oncePerObject(({ root, plays }: Project) => [
  ...new Set([root, ...plays.map(({ folder }) => folder.path)]),
]);

/** The files of the project and their folders, by their last names. */
const indexPaths = oncePerObject((project: Project) => {
  const paths = new Set([
    ...walkProject(project.files.all, project.root).files,
    ...listProjectFiles(project),
  ]);
  for (const path of paths) paths.add(dirname(path));
  return groupedBy(paths, (path) => basename(path));
});

function report({ files }: Project, named: NamedFile): Foldable {
  const { name, subfolder, span } = named;
  const start = span.start + textAt(span).indexOf(name);
  const place =
    start < span.start ? span : { source: span.source, start, end: start + name.length };
  const beside = files
    .listNames(dirname(listCandidates(named)[0] ?? ''))
    .map((own) => join(dirname(name), own));
  const finding = diagnostic(
    'lint/missing-file',
    place,
    `the ${nouns[subfolder]} \`${name}\` does not exist`,
    {
      help:
        nearestName(name, beside, asWord) ??
        'correct the path; if the file is private or generated, add it to `.gitignore`',
    },
  );
  return { diagnostic: subfolder === 'files' ? asHint(finding) : finding };
}
