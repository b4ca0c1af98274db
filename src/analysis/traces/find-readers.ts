/**
 * Finds the *steps* of a play that read a variable for a host. A step is a task, or the start of a role or of the play.
 * These read `port`:
 *
 *     - debug: {msg: "{{ port }}"}       # this task, in its own text
 *     - template: {src: nginx.conf.j2}   # this task, if the file that it renders has `{{ port }}`
 *     url: "localhost:{{ port }}"        # in the `vars/` of a role: the start of that role
 *
 * A read belongs to the start of its role or play whenever no task is known to cause it.
 */
import { oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { itemsAt, textOf } from '../playbooks/fields.js';
import { readsIn, type PlacedOpenRead } from '../playbooks/file-reads.js';
import { hasFixedText } from '../jinja/name-pattern.js';
import { filterEntries, templateAt } from '../playbooks/nodes.js';
import {
  hasComputedName,
  readsInTemplatesAndVars,
  mayReadByName,
  readsByName,
  readsInFile,
} from '../playbooks/reads.js';
import { keyOfFiles } from '../playbooks/scope-files.js';
import { findLoop } from '../playbooks/tasks.js';
import { nodeOf } from '../playbooks/value.js';
import {
  listNamedFiles,
  listRounds,
  listSteps,
  startOf,
  type PlayRun,
  type Step,
} from './steps.js';
import type { TaskStep } from '../plays/trace.js';
import { findDoubts, mayReach } from '../plays/conditions.js';
import { findTaskDoubts } from '../plays/loops.js';
import { encloses } from '../../base/source/ranges.js';
import { pushAll } from '../../base/data/arrays.js';

export interface Reader {
  readonly step: Step;
  /** The reads, in the order of the text. */
  readonly spans: readonly Span[];
  /** True if the step is that of a role which is not installed, and is only given the variable. */
  readonly isAssumed?: boolean;
}

/** A step that may read the variable. `spans` are the reads in its own text, which hold for all hosts. */
interface Candidate extends Reader {
  /** The reads in the templates and variables files of its role or play. Which of these it causes depends on the host. */
  readonly inFiles: readonly Span[];
}

/** Lists the readers in the order of the run. With `only`, just the reads in that file count. */
export function findReaders(
  run: PlayRun,
  host: string,
  name: string,
  only?: Source,
): readonly Reader[] {
  const { project, keep } = run.interpreter;
  const { realPath } = project.files;
  const isWanted = ({ source }: Span): boolean =>
    only === undefined || realPath(source.path) === realPath(only.path);
  // `keep(owner, key, compute)` caches a result. The candidates are the same for all hosts.
  const candidates = keep(run, `readers ${name} ${only?.path ?? ''}`, () =>
    listCandidates(run, name, only),
  ).filter(({ step }) => mayReach(step, host));
  // The reads in the file that each `template` task renders for this host.
  const inTemplates = candidates.map(({ step, inFiles }) =>
    step.task?.action === 'template' && inFiles.length > 0
      ? listNamedFiles(step, host).paths.flatMap((path) => readsInFile(project, path, name))
      : [],
  );
  const rendered = new Set(inTemplates.flat().map(({ source }) => source));
  return candidates.flatMap(({ step, spans: inText, inFiles }, index) => {
    // A task gets the reads in its template. The start of a role or play gets those in the files that no task renders.
    const elsewhere = step.task
      ? (inTemplates[index] ?? [])
      : inFiles.filter(({ source }) => !rendered.has(source));
    const spans = [...inText, ...listComputedReads(step, host, name), ...elsewhere].filter(
      isWanted,
    );
    if (spans.length === 0) return [];
    // The start of the play is replaced with a step that stands for all its tasks outside roles, and sees their
    // variables.
    return { step: step === run.steps[0] ? startOf(run, host) : step, spans };
  });
}

/**
 * Whether a host may get as far as the reads of a reader. The `when` of a task is read even if it is false, so only the
 * inherited conditions count for a read in there.
 */
export function maySee({ step, spans }: Reader, host: string): boolean {
  // No condition applies to the play itself, nor to what Ansible evaluates while it loads the play.
  if (step.isLoading || step.kind === 'play') return true;
  const hasRead = (when: Node | undefined): boolean =>
    when !== undefined && spans.some((span) => encloses(when, span));
  // A read in the `when` of a block around the task always counts.
  if (step.task?.blocks.some((block) => hasRead(nodeAt(block, 'when')))) return true;
  const onlyInheritedCount = step.task === undefined || hasRead(nodeAt(step.node, 'when'));
  // *Doubts* are the conditions that only a run decides, or undefined if the host certainly skips the step. Removing
  // the task from the step leaves only the inherited conditions.
  const doubts = onlyInheritedCount
    ? findDoubts({ ...step, task: undefined }, host)
    : findTaskDoubts(step as TaskStep, host);
  return doubts !== undefined;
}

/**
 * The steps of a run that may read the variable for some host. A file of tasks is parsed only if it has the name, or may
 * render a template that has it.
 */
function listCandidates(
  run: PlayRun,
  name: string,
  only: Source | undefined,
): readonly Candidate[] {
  const { project, keep } = run.interpreter;
  // `cache` is an empty object that all plays share for this name and file. It only serves as the owner under which
  // `keep` stores the results of the next two functions.
  const cache = keep(project, `reads ${name} ${only?.path ?? ''}`, () => ({}));
  // `keyOfFiles` is equal for the steps that have the same templates and variables files.
  const listReadsInFiles = (step: Step): readonly Span[] =>
    keep(cache, keyOfFiles(step), () => readsInTemplatesAndVars(project, step, name, only));
  const isWorthParsing = (source: Source): boolean =>
    keep(cache, source, () =>
      only ? source.text === only.text : mayReadByName(name)(source.text),
    );
  const steps = listSteps(
    run.steps,
    (source, step) =>
      isWorthParsing(source) ||
      (listReadsInFiles(step).length > 0 && source.text.includes('template')),
  );
  const candidates: Candidate[] = [];
  // The latest step with a read in its own text. It stands for the following tasks that see the same variables.
  let lastReader: Step | undefined;
  for (const step of steps) {
    const { kind, task, node } = step;
    // The start of a file and the end of the play read nothing.
    if (kind === 'file' || kind === 'end') continue;
    if (only === undefined && lastReader !== undefined && seesTheSame(step, lastReader)) continue;
    // Templates and variables files are read by `template` tasks, or else by the start of their role or play.
    const inFiles = task === undefined || task.action === 'template' ? listReadsInFiles(step) : [];
    const isTaskToSearch = task !== undefined && isWorthParsing(node.source);
    const spans = kind === 'play' || isTaskToSearch ? listReadsInText(step, name) : [];
    if (spans.length > 0) lastReader = step;
    // A read such as `lookup('vars', item)` may turn out to be one of this variable.
    const hasComputedRead = isTaskToSearch && listUnnamedReads(node).length > 0;
    if (spans.length + inFiles.length > 0 || hasComputedRead)
      pushAll(candidates, splitLoading({ step, spans, inFiles }));
  }
  return candidates;
}

/**
 * Whether two tasks of one file see the same variables, so that the first stands for both. The `time` of a step says
 * which earlier tasks it sees, and tasks share one only in a file that sets nothing.
 */
function seesTheSame(step: Step, earlier: Step): boolean {
  // The action is empty for each module that the analysis does not follow, unlike `template` or `set_fact`.
  const isPlain = ({ task }: Step): boolean =>
    task?.action === '' && task.vars.length === 0 && findLoop(task) === undefined;
  return (
    step.time === earlier.time &&
    step.parent === earlier.parent &&
    step.scope === earlier.scope &&
    isPlain(step) &&
    isPlain(earlier)
  );
}

/**
 * Splits a candidate in two if Ansible evaluates some of its reads while it loads the play, as it does with `hosts`.
 * These reads see no host, and get a step with `isLoading`.
 */
function splitLoading(candidate: Candidate): readonly Candidate[] {
  const { step, spans } = candidate;
  const loadedValues = spans.length === 0 ? [] : listLoaded(step);
  const isReadAtLoading = (span: Span): boolean =>
    loadedValues.some((node) => encloses(node, span));
  if (!spans.some(isReadAtLoading)) return [candidate];
  return [
    { step: { ...step, isLoading: true }, spans: spans.filter(isReadAtLoading), inFiles: [] },
    { ...candidate, spans: spans.filter((span) => !isReadAtLoading(span)) },
  ];
}

/** The values of a task, or else of a play, that Ansible evaluates while it loads the play, without a host. */
export function listLoaded({ node, task }: Pick<Step, 'node' | 'task'>): readonly Node[] {
  const listNames = (owner: Node): readonly Node[] =>
    owner.kind === 'map'
      ? ['role', 'name', 'file', 'tasks_from'].flatMap((key) => nodeAt(owner, key) ?? [])
      : [owner];
  if (task === undefined)
    return [
      ...['hosts', 'serial'].flatMap((key) => nodeAt(node, key) ?? []),
      ...itemsAt(node, 'roles').flatMap(listNames),
    ];
  return task.node.entries.flatMap(({ key, value }) =>
    /\bimport_(?:tasks|role)$/.test(key) ? listNames(value) : [],
  );
}

const taskLists = /^(?:block|rescue|always|(?:pre_|post_)?tasks|handlers)$/;

/** The reads in a task and its blocks, or in what a play has beside its tasks. */
function listReadsInText({ node, task, play }: Step, name: string): readonly Span[] {
  const nodes = task
    ? [...task.blocks.map(withoutTasks), node]
    : [withoutTasks(node), ...play.importVars];
  return nodes
    .filter(({ source }) => source.text.includes(name) || hasComputedName(source))
    .flatMap((part) => readsByName(readsIn(part), name));
}

const withoutTasks = oncePerObject((node: Node): Node =>
  filterEntries(node, ({ key }) => !taskLists.test(key)),
);

/**
 * The reads whose name is wholly computed, as in `lookup('vars', item)`. Those with fixed text, such as
 * `vars['db_' ~ item]`, are left out: `readsByName` counts them for every variable that fits.
 */
function listUnnamedReads(node: Node): readonly PlacedOpenRead[] {
  return hasComputedName(node.source)
    ? readsIn(node)
        .listOpen()
        .filter(({ template, pattern }) => template !== undefined && !hasFixedText(pattern))
    : [];
}

/**
 * The reads whose computed name turns out to be `name` for this host. A name that only a run decides does not count, or
 * the task would read every variable.
 */
function listComputedReads(step: Step, host: string, name: string): readonly Span[] {
  const unnamedReads = step.task === undefined || step.isLoading ? [] : listUnnamedReads(step.node);
  const iterations = unnamedReads.length === 0 ? [] : listRounds(step, host);
  const hasName = ({ span, template = '' }: PlacedOpenRead): boolean =>
    iterations.some(
      ({ evaluate }) => textOf(nodeOf(evaluate(templateAt(span, template)))) === name,
    );
  return unnamedReads.filter(hasName).map(({ span }) => span);
}
