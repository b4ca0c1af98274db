/**
 * Lists the files that the plays and services write on each host, with their contents, for `render` and `diff`. For
 * each destination, it keeps the last certain write and those after it:
 *
 *     - copy: {dest: /etc/motd, content: a}                          # replaced, and dropped
 *     - copy: {dest: /etc/motd, content: b}                          # kept
 *     - {copy: {dest: /etc/motd, content: c}, when: probe.changed}   # kept, with its condition
 *
 * The writes come from the *catalog*, which evaluates a *step* (a task at one place of a play) for a host. That gives
 * *entries*, of which the calls of `template` and `copy` have `files`.
 */
import { segmentsOf } from '../host-files/arguments.js';
import { nameOf } from '../host-files/contents.js';
import { distinctGaps, type Gap } from '../playbooks/project-files.js';
import { hasWantedFile, type FileTest } from '../plays/list-steps.js';
import {
  openCatalog,
  listRuns,
  listStepsOf,
  openUnknown,
  listUnreadPlaybooks,
  type CatalogQuestion,
  type Catalog,
} from './catalog.js';
import { isCall, type Call, type Entry } from './model.js';
import { basename, posix } from 'node:path';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import type { Project } from '../playbooks/model.js';
import { mayHaveTask } from '../playbooks/scope-files.js';
import { findKeyword } from '../plays/conditions.js';
import { otherHost } from '../plays/hosts.js';
import type { TaskStep, Step } from '../plays/trace.js';
import { appliesTo, type Plays } from '../traces/open-plays.js';
import { listSteps, type PlannedPlay } from '../traces/steps.js';
import type { TaskChoice } from '../host-files/choose-by-path.js';
import { keepAttributes } from '../host-files/keep-attributes.js';
import { liesBeside, type FileWrite, type HostFile } from '../host-files/model.js';
import { writesFiles } from '../host-files/task-files.js';
import { listAssignedServices, listComponents } from './services.js';
import type { Source } from '../../base/source/source.js';

interface FileQuestion extends CatalogQuestion {
  /** Without it, all hosts. */
  readonly host?: string | undefined;
  /** Without it, all tasks. */
  readonly tasks?: TaskChoice | undefined;
  /** For a caller that has evaluated some of the calls already. */
  readonly within?: Within;
}

/** Narrows the question to some files of some hosts, and supplies the calls that `diff` has evaluated already. */
export interface Within {
  readonly hasPlaybook: (path: string) => boolean;
  /** The hosts whose files are needed. */
  readonly hosts: ReadonlySet<string>;
  /** The paths of those files. */
  readonly paths: readonly string[];
  /**
   * Gives the entries of a step that is not in `calls`. It may leave out `evaluate` for a step that cannot write a
   * needed file.
   */
  readonly listOthers: (
    step: TaskStep,
    host: string,
    evaluate: () => readonly Entry[],
  ) => readonly Entry[];
  /** The calls that a host makes at a step. */
  readonly calls: ReadonlyMap<Step, ReadonlyMap<string, readonly Entry[]>>;
  /** The step in `calls` that has the components of the services: their binaries, configs and processes. */
  readonly componentStep: Step | undefined;
}

const allTasks: TaskChoice = { hasFile: () => true, hasStep: () => true };

/**
 * The files, in the order in which they are first written. A second call with the same question renders nothing again.
 * `ofServices` is the project from which the configs of services come.
 */
export function listHostFiles(
  plays: Plays,
  question: FileQuestion,
  ofServices = plays,
): readonly HostFile[] {
  const { host: onlyHost, within } = question;
  const catalog = openCatalog(plays, question);
  const { hosts } = catalog.interpreter.hosts.read();
  const files = new Map<string, GrowingFile>();
  /**
   * Adds the writes of some calls that the host `runner` makes. Files with an empty `playbook` belong to no single one.
   */
  const addEntries = (playbook: string, runner: string, entries: readonly Entry[]): void => {
    for (const write of entries.flatMap((entry) => (isCall(entry) ? entry.files : []))) {
      const host = findReceiver(hosts, runner, write);
      if (onlyHost !== undefined && host !== onlyHost) continue;
      const { path } = write;
      const key = `${playbook}\n${host}\n${path}`;
      const file = memo(files, key, () => ({ host, path, playbook, writes: [] }));
      addWrite(file, write);
    }
  };
  // With `within`, the caller chooses the playbooks. Otherwise, a play counts if it may write on the wanted host.
  const mayWriteOnHost = (planned: PlannedPlay): boolean =>
    within?.hasPlaybook(planned.playbook) ??
    (onlyHost === undefined ||
      appliesTo(planned, onlyHost) !== 'no' ||
      mayDelegate(plays.project, planned, onlyHost));
  for (const planned of catalog.planned.filter(mayWriteOnHost))
    for (const step of listWriters(planned, question))
      for (const host of listRunners(step, onlyHost, within?.hosts))
        // Playbooks that the user has named run one after another, and so write the same files.
        addEntries(
          plays.project.isNamed ? '' : planned.playbook,
          host,
          listEntries(catalog, step, host, within),
        );
  for (const [host, entries] of listServiceCalls(openCatalog(ofServices, question), question))
    addEntries('', host, entries);
  return [...files.values()];
}

/**
 * The entries of a task on a host. A caller that passes `within` may have them already. If it has not, it decides
 * whether the task is evaluated, and then the content is rendered only if the destination may be a needed path.
 */
function listEntries(
  { plays, callsOf }: Catalog,
  step: TaskStep,
  host: string,
  within: Within | undefined,
): readonly Entry[] {
  if (!within) return callsOf(step)(host);
  const evaluateIfNeeded = (): readonly Entry[] =>
    openCatalog(plays, onlyDestinations)
      .callsOf(step)(host)
      .some((entry) => isCall(entry) && leadsToAny(entry, within.paths))
      ? callsOf(step)(host)
      : [];
  return within.calls.get(step)?.get(host) ?? within.listOthers(step, host, evaluateIfNeeded);
}

/** The `template` and `copy` tasks of a play that are among the chosen `tasks`, or that the caller has evaluated. */
function listWriters(
  planned: PlannedPlay,
  { tasks = allTasks, within }: FileQuestion,
): readonly TaskStep[] {
  // An evaluated task may be in any file, so with `within`, every file that may write is parsed.
  const isWorthParsing: FileTest = (source, step) =>
    mayWriteFiles(source) && (within !== undefined || tasks.hasFile(source, step));
  return listSteps(planned.run().steps, isWorthParsing)
    .filter(writesFiles)
    .filter((step) => within?.calls.has(step) === true || tasks.hasStep(step));
}

/**
 * The question for a second catalog that evaluates only destinations, since arguments such as `content` may cost far
 * more. `_raw_params` and `_variable_params` may hold a `dest`.
 */
const onlyDestinations = { isCompared: true, onlyArguments: /^(?:dest$|_)/ };

/** Whether the destination of a call is one of these paths, or may be a folder above one. */
function leadsToAny({ args }: Call, paths: readonly string[]): boolean {
  const dest = posix.normalize(nameOf(segmentsOf(args.get('dest')) ?? []));
  // `.` is not spelled out in the paths below it.
  return dest.startsWith('.') || paths.some((path) => path.startsWith(dest));
}

/** Pairs each host with the calls that its services make. */
function listServiceCalls(
  catalog: Catalog,
  { host: onlyHost, within }: FileQuestion,
): readonly (readonly [string, readonly Entry[]])[] {
  const evaluated = within?.componentStep && within.calls.get(within.componentStep);
  return [...listAssignedServices(catalog, onlyHost)]
    .filter(([host]) => within?.hosts.has(host) !== false)
    .map(([host, services]) => [
      host,
      evaluated?.get(host) ?? services.flatMap((service) => listComponents(catalog, service, host)),
    ]);
}

/**
 * The host that gets a file from a task that runs for `runner`. A name of the controller that is not among the `hosts`
 * of the inventory becomes `localhost`.
 */
export function findReceiver(
  hosts: ReadonlySet<string>,
  runner: string,
  { target = runner }: FileWrite,
): string {
  return controllerNames.has(target) && !hosts.has(target) ? 'localhost' : target;
}

/** A quick test of the text of a file of tasks, which spares the others the parser. */
function mayWriteFiles({ text }: Source): boolean {
  return /template|copy/.test(text);
}

type GrowingFile = HostFile & { writes: FileWrite[] };

/**
 * Adds a write to a file. A write without conditions replaces the earlier writes, with one exception. If `a.conf` and
 * then `b.conf` are copied to `/etc/app`, the destination may be a folder, in which `a.conf` lies *beside* `b.conf`.
 * So the write of `a.conf` stays, and gets the condition "the destination is a folder". `liesBeside` tests for it.
 */
function addWrite(file: GrowingFile, write: FileWrite): void {
  const replaced = write.conditions.length === 0 ? file.writes : [];
  // The write inherits `mode`, `owner` and `group` from the writes that it replaces, except those of a file beside it.
  const withAttributes = keepAttributes(
    replaced.filter((earlier) => !liesBeside(earlier)),
    write,
  );
  if (replaced.length > 0)
    file.writes = replaced.filter((earlier) => mayLieBeside(earlier, write)).map(asBeside);
  if (!file.writes.includes(withAttributes)) file.writes.push(withAttributes);
}

export function isDelegated(step: Step): boolean {
  return findKeyword(step, 'delegate_to') !== undefined;
}

/**
 * The hosts for which a task must be evaluated, to find the files of `onlyHost` or of `neededHosts`. With
 * `delegate_to`, any host of the play may write such a file. `otherHost` stands for the hosts that the inventory lacks,
 * and has no files.
 */
function listRunners(
  step: TaskStep,
  onlyHost: string | undefined,
  neededHosts: ReadonlySet<string> | undefined,
): readonly string[] {
  const writesOnRunner = !isDelegated(step) && onlyHost !== 'localhost';
  const hosts =
    onlyHost !== undefined && writesOnRunner
      ? [onlyHost]
      : [...(step.scope.hosts ?? step.run.listHosts())];
  return hosts.filter(
    (host) => host !== otherHost && (!writesOnRunner || neededHosts?.has(host) !== false),
  );
}

/**
 * Whether the destination may be a folder, into which both files go under their own names. The config of a service, and
 * a `copy` with `content`, always write a file.
 */
function mayLieBeside(earlier: FileWrite, later: FileWrite): boolean {
  // Only the write of a task has a `dest`, and a `copy` with `content` has no `source`. If one is missing, the
  // name is empty.
  const names = [earlier, later].map(({ source = '', dest }) => (dest ? basename(source) : ''));
  return names[0] !== names[1] && !names.includes('');
}

/** The write with the condition under which a later write to the same destination does not replace it. */
const asBeside = oncePerObject((write: FileWrite): FileWrite => {
  const condition = { kind: 'folder', written: 'the destination is a folder', inputs: [] } as const;
  return liesBeside(write) ? write : { ...write, conditions: [...write.conditions, condition] };
});

/** Whether a play may write a file on a host that it does not run on. */
function mayDelegate(project: Project, { play }: PlannedPlay, host: string): boolean {
  // For any host but the controller, the pattern passes over `delegate_to: localhost` and `127.0.0.1`.
  const delegation = controllerNames.has(host)
    ? /delegate_to|local_action/
    : /delegate_to: *(?![ "']*(?:localhost|127\.0\.0\.1))/;
  return mayHaveTask(
    project,
    play,
    (text) => delegation.test(text) && /\b(?:template|copy)\b/.test(text),
  );
}

/**
 * What could not be read in the plays of a host. With `tasks`, a file that cannot have any of the chosen tasks is not
 * parsed.
 */
export function listUnknownOf(catalog: Catalog, host: string, tasks?: TaskChoice): readonly Gap[] {
  const ofPlays = listRuns(catalog, host).flatMap((run) => {
    const mayWrite: FileTest = (source, step) =>
      !tasks || (mayWriteFiles(source) && tasks.hasFile(source, step));
    // A `postponed` step starts a file that is not parsed yet. It counts if it may write, or cannot be read.
    const steps = listStepsOf(run, host, mayWrite).filter(
      (step) => step.postponed === undefined || hasWantedFile(step, mayWrite, true),
    );
    return steps.flatMap(openUnknown(steps, host));
  });
  return distinctGaps([...listUnreadPlaybooks(catalog), ...ofPlays].map(({ gap }) => gap));
}
