/**
 * The steps of a play that read a variable for a host. A template belongs to the task that renders it. What
 * no task is known to read, such as the `vars/` of a role, belongs to the start of its role or play.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { readsIn } from '../playbooks/file-reads.js';
import type { Play, Project, TaskScope } from '../playbooks/model.js';
import {
  hasComputedName,
  listReadsInFiles,
  mayReadByName,
  readsByName,
  readsInFile,
} from '../playbooks/reads.js';
import { keyOfFiles } from '../playbooks/scope-files.js';
import { nameOfFile } from '../playbooks/tasks.js';
import { hasComputedRead, listComputedReads } from './computed-reads.js';
import { findNamed } from './find-named.js';
import { listRounds } from './rounds.js';
import type { Run, Step } from './run.js';
import { walkSteps, type StepFilter } from './walk-steps.js';

export interface Reader {
  readonly step: Step;
  /** In the order of the text. */
  readonly spans: readonly Span[];
}

/** In the order of the run. With `only`, just the reads in that file. */
export function findReaders(run: Run, play: Play, name: string, only?: Source): readonly Reader[] {
  const { project } = run;
  const { filter, inFiles } = memo(searches(project), `${name} ${only?.path ?? ''}`, () =>
    openSearch(project, name, only),
  );
  const { steps } = walkSteps(run, play, filter);
  const inTemplates = new Map(steps.map((step) => [step, listRendered(run, step, name)]));
  const rendered = new Set([...inTemplates.values()].flat().map(({ source }) => source));
  return steps.flatMap((step) => {
    const others = step.task
      ? (inTemplates.get(step) ?? [])
      : inFiles(step).filter(({ source }) => !rendered.has(source));
    const own = [...listOwn(step, name), ...listComputedReads(run, step, name)];
    const spans = [...own, ...others].filter(isIn(project, only));
    return spans.length === 0 ? [] : { step, spans };
  });
}

interface Search {
  readonly filter: StepFilter;
  readonly inFiles: (scope: TaskScope) => readonly Span[];
}

const searches = oncePerObject((_project: Project) => new Map<string, Search>());

function isIn({ files: { system } }: Project, only: Source | undefined): (span: Span) => boolean {
  return ({ source }) =>
    only === undefined || system.realPath(source.path) === system.realPath(only.path);
}

function openSearch(project: Project, name: string, only: Source | undefined): Search {
  const byFiles = new Map<unknown, readonly Span[]>();
  const inFiles: Search['inFiles'] = (scope) =>
    memo(byFiles, keyOfFiles(scope), () => listReadsInFiles(project, scope, name, only));
  const isWhole = (scope: TaskScope): boolean => inFiles(scope).length > 0;
  const test = only ? (text: string) => text === only.text : mayReadByName(name);
  const accepts = (step: Step): boolean =>
    step.kind !== 'file' &&
    (step.task === undefined ||
      (step.task.action === 'template' && isWhole(step)) ||
      hasComputedRead(step) ||
      listOwn(step, name).length > 0);
  return { inFiles, filter: { test, isWhole, accepts } };
}

const lists = /^(?:block|rescue|always|(?:pre_|post_)?tasks|handlers)$/;

/** The reads in a task and its blocks, or in what a play has beside its tasks. */
function listOwn({ kind, node, task, play }: Step, name: string): readonly Span[] {
  if (kind === 'role' || !(node.source.text.includes(name) || hasComputedName(node.source)))
    return kind === 'play'
      ? play.importVars.flatMap((vars) => readsByName(readsIn(vars), name))
      : [];
  const nodes = task
    ? [...task.blocks.map(withoutTasks), node]
    : [withoutTasks(node), ...play.importVars];
  return nodes.flatMap((own) => readsByName(readsIn(own), name));
}

const withoutTasks = oncePerObject((node: Node): Node =>
  node.kind === 'map'
    ? { ...node, entries: node.entries.filter(({ key }) => !lists.test(key)) }
    : node,
);

function listRendered(run: Run, step: Step, name: string): readonly Span[] {
  const { task } = step;
  if (task?.action !== 'template') return [];
  const written = nameOfFile(task);
  const rounds = written.includes('{') ? listRounds(run, step) : [{ scope: run.scopeAt(step) }];
  const paths = new Set(rounds.flatMap(({ scope }) => findNamed(run, step, scope, written).paths));
  return [...paths].flatMap((path) => readsInFile(run.project, path, name));
}
