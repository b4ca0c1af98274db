/** Finds the task files, playbooks, templates and files of `include_vars` and `copy` that are nowhere where Ansible may look. */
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
import type { LintedFiles } from '../inputs.js';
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

const subfolders: Partial<Record<string, NamedFile['subfolder']>> = {
  template: 'templates',
  copy: 'files',
  include_vars: 'vars',
};

const namesFile = (text: string): boolean => /src["']? *[:=]|include|import_tasks/.test(text);

export function findMissingFiles(files: LintedFiles): readonly RuleFinding[] {
  const { use } = files;
  const { project } = use;
  const playbooks = project.gaps
    .filter(({ kind, name }) => kind === 'missing-playbook' && /\.ya?ml$/.test(name))
    .map(({ name, span }): NamedFile => ({ name, subfolder: '', span, owner: span }));
  return [...playbooks, ...listNamedByTasks(project)]
    .filter((named) => isShown(files, named.span) && isMissing(use, named))
    .map((named) => ({ ...report(project, named), isCertainFailure: isNeeded(use, named) }));
}

/**
 * Whether a play cannot do without the file. Whoever makes a condition true may supply the file, and so may the caller
 * of a role that only a made-up play uses.
 */
function isNeeded(use: LintedFiles['use'], { subfolder, owner }: NamedFile): boolean {
  if (subfolder === '') return !mayBeNeverLoaded(use, owner.source.path);
  const needsFile = (step: Step): boolean =>
    step.play.service === undefined &&
    isLoaded(step) &&
    ((step.task !== undefined && importsTasks(step.task)) ||
      (stopsOnFailure(step) && !isConditional(step)));
  return hasStep(use.project, owner, needsFile);
}

/** The files that the project's own tasks need. */
export const listNamedByTasks = oncePerObject((project: Project): readonly NamedFile[] =>
  listWrittenTasks(project, namesFile).flat().flatMap(readName),
);

function readName(task: Task): NamedFile | readonly NamedFile[] {
  const { action, args, operand, node } = task;
  const subfolder = includesTasks(task) ? 'tasks' : subfolders[action];
  if (subfolder === undefined || mayBeAbsent(task)) return [];
  const value = nodeAt(args, action === 'template' || action === 'copy' ? 'src' : 'file');
  const name =
    textOf(value) ?? (subfolder === 'tasks' || subfolder === 'vars' ? operand : undefined);
  const span = value ?? node.entries.find(({ key }) => key.endsWith(action))?.value ?? node;
  return name === undefined ? [] : { name, subfolder, span, owner: node };
}

/** `nearestName` indexes a list that it gets again and again. */
const neighbours = oncePerObject(
  (_files: Project['files']) => new Map<string, readonly string[]>(),
);

function report(project: Project, named: NamedFile): RuleFinding {
  const { files } = project;
  const { name, subfolder, span } = named;
  const place = spanOfName(span, name);
  const misplaced = reportMisplaced(project, named, place);
  if (misplaced !== undefined) return misplaced;
  const folder = dirname(listCandidates(project, named)[0] ?? '');
  const beside = memo(neighbours(files), `${folder}\n${dirname(name)}`, () =>
    files.listNames(folder).map((own) => join(dirname(name), own)),
  );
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
  if (subfolder !== 'files') return { diagnostic: finding };
  return { diagnostic: asHint(finding), ...yieldToSlip(span, name) };
}

/** Reports a template that lies in `files/` of its own role, or beside a playbook. One in another role may be unrelated. */
function reportMisplaced(project: Project, named: NamedFile, place: Span): RuleFinding | undefined {
  const { system } = project.files;
  const roleOf = (path: string): string | undefined => classifyPath(project, path).role;
  const ownRole = roleOf(named.span.source.path);
  const paths = listMisplaced(project, named);
  const path =
    paths.find((other) => roleOf(other) === ownRole) ??
    paths.find((other) => roleOf(other) === undefined);
  if (path === undefined) return undefined;
  const target = join(classifyPath(project, path).home ?? '', 'templates', named.name);
  const message = `Ansible does not find the template \`${named.name}\`: it is \`${displayName(system, path)}\`, and \`template\` does not search \`files/\``;
  const help = `move it to \`${displayName(system, target)}\`, or use \`copy\` if it needs no rendering`;
  return { diagnostic: diagnostic('lint/missing-file', place, message, { help }) };
}
