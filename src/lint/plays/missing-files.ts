/**
 * Finds the files that a play needs and that exist nowhere where Ansible may look: files of tasks, imported playbooks,
 * templates, and the files of `include_vars` and `copy`. A missing file of `copy` is only a hint, since it may be
 * private.
 */
import { dirname, join } from 'node:path';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { textOf } from '../../analysis/playbooks/fields.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { importsTasks, includesTasks, type Task } from '../../analysis/playbooks/tasks.js';
import type { Step } from '../../analysis/traces/steps.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { displayName } from '../../base/source/display-name.js';
import type { Span } from '../../base/source/source.js';
import { asWord, nearestName } from '../../formats/yaml/advice.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { RuleFinding } from '../finding.js';
import type { LintedCode } from '../inputs.js';
import { isShown } from '../is-shown.js';
import { asHint } from '../seriousness.js';
import {
  isMissing,
  listCandidates,
  listMisplaced,
  mayBeAbsent,
  spanOfName,
  yieldToSlip,
  type NamedFile,
} from './absent-files.js';
import { hasStep, isConditional, isLoaded, stopsOnFailure } from './reached-tasks.js';
import { mayBeNeverLoaded } from './unloadable-files.js';
import { listWrittenTasks } from './written-tasks.js';

const nouns: Record<NamedFile['subfolder'], string> = {
  tasks: 'task file',
  vars: 'variables file',
  templates: 'template',
  files: 'file',
  '': 'playbook',
};

/** Maps a module to the folder in which Ansible first looks for its file. */
const subfolders: Partial<Record<string, NamedFile['subfolder']>> = {
  template: 'templates',
  copy: 'files',
  include_vars: 'vars',
};

/** A quick test for a text that may have a task which names a file. */
const namesFile = (text: string): boolean => /src["']? *[:=]|include|import_tasks/.test(text);

export function findMissingFiles(code: LintedCode): readonly RuleFinding[] {
  const { project } = code;
  // A gap is something that a play needs and that could not be read. The `subfolder` of a playbook is empty.
  const playbooks = project.gaps
    .filter(({ kind, name }) => kind === 'missing-playbook' && /\.ya?ml$/.test(name))
    .map(({ name, span }): NamedFile => ({ name, subfolder: '', span, owner: span }));
  return [...playbooks, ...listNamedByTasks(project)]
    .filter((named) => isShown(code, named.span) && isMissing(project, named))
    .map((named) => ({ ...report(project, named), isCertainFailure: isNeeded(project, named) }));
}

/**
 * Whether a play certainly fails without the file. `owner` is the task or import that names it. The failure is not
 * certain if the task has a condition, since whoever makes that true may supply the file. Nor is it certain in a role
 * that no playbook uses, whose unknown caller may supply the file.
 */
function isNeeded(project: Project, { subfolder, owner }: NamedFile): boolean {
  // A missing playbook always fails, unless the file that imports it looks like a test or a sample.
  if (subfolder === '') return !mayBeNeverLoaded(project, owner.source.path);
  // Ansible loads an import with its playbook, whatever its conditions are.
  const isImport = ({ task }: Step): boolean => task !== undefined && importsTasks(task);
  // A step is the task at its place in one play. A play with a `service` is not written in a playbook: this tool makes
  // it up, for a service of a typed inventory or for an unused role.
  const needsFile = (step: Step): boolean =>
    step.play.service === undefined &&
    isLoaded(step) &&
    (isImport(step) || (stopsOnFailure(step) && !isConditional(step)));
  return hasStep(project, owner, needsFile);
}

/** The files that the project's own tasks need. */
export const listNamedByTasks = oncePerObject((project: Project): readonly NamedFile[] =>
  listWrittenTasks(project, namesFile).flat().flatMap(findNamedFile),
);

function findNamedFile(task: Task): NamedFile | readonly NamedFile[] {
  const { action, args, operand, node } = task;
  const subfolder = includesTasks(task) ? 'tasks' : subfolders[action];
  if (subfolder === undefined || mayBeAbsent(task)) return [];
  const hasSrc = action === 'template' || action === 'copy';
  const value = nodeAt(args, hasSrc ? 'src' : 'file');
  // The operand is the free form, as in `include_tasks: db.yml`.
  const name = textOf(value) ?? (hasSrc ? undefined : operand);
  // The place of the argument. For a free form, it is the value of the module's key.
  const span = value ?? node.entries.find(({ key }) => key.endsWith(action))?.value ?? node;
  return name === undefined ? [] : { name, subfolder, span, owner: node };
}

/** Keeps the names in each folder, because `nearestName` builds its index once for each list that it gets. */
const namesByFolder = oncePerObject(
  (_files: Project['files']) => new Map<string, readonly string[]>(),
);

function report(project: Project, named: NamedFile): RuleFinding {
  const { files } = project;
  const { name, subfolder, span } = named;
  const place = spanOfName(span, name);
  const misplaced = reportMisplaced(project, named, place);
  if (misplaced !== undefined) return misplaced;
  // The suggestion comes from the folder of the first path at which the file may lie. The names in that folder are
  // written as the task would write them: for `conf/ap.j2`, the file `app.j2` becomes `conf/app.j2`.
  const folder = dirname(listCandidates(project, named)[0] ?? '');
  const namesBeside = memo(namesByFolder(files), `${folder}\n${dirname(name)}`, () =>
    files.listNames(folder).map((entry) => join(dirname(name), entry)),
  );
  const finding = diagnostic(
    'lint/missing-file',
    place,
    `the ${nouns[subfolder]} \`${name}\` does not exist`,
    {
      help:
        nearestName(name, namesBeside, asWord) ??
        'correct the path; if the file is private or generated, add it to `.gitignore`',
    },
  );
  if (subfolder !== 'files') return { diagnostic: finding };
  // The hint is dropped if `lint/misspelled-path` reports the same name.
  return { diagnostic: asHint(finding), ...yieldToSlip(span, name) };
}

/**
 * Reports a template that lies in `files/` of its own role, or beside a playbook. One in another role may be unrelated.
 */
function reportMisplaced(project: Project, named: NamedFile, place: Span): RuleFinding | undefined {
  const { system } = project.files;
  const roleOf = (path: string): string | undefined => classifyPath(project, path).role;
  const ownRole = roleOf(named.span.source.path);
  const paths = listMisplaced(project, named);
  const path =
    paths.find((candidate) => roleOf(candidate) === ownRole) ??
    paths.find((candidate) => roleOf(candidate) === undefined);
  if (path === undefined) return undefined;
  const target = join(classifyPath(project, path).home ?? '', 'templates', named.name);
  const message = `Ansible does not find the template \`${named.name}\`: it is \`${displayName(system, path)}\`, and \`template\` does not search \`files/\``;
  const help = `move it to \`${displayName(system, target)}\`, or use \`copy\` if it needs no rendering`;
  return { diagnostic: diagnostic('lint/missing-file', place, message, { help }) };
}
