/**
 * The files that the plays and services of a project write on its hosts. This is where commands and the
 * editor ask about them.
 */
import { basename } from 'node:path';
import { memo, once } from '../../../base/data/memo.js';
import { controllerNames } from '../../../base/text/ansible-names.js';
import type { Project } from '../../playbooks/model.js';
import { listDistinctScopes, listTaskFiles } from '../../playbooks/scope-files.js';
import type { ByHost } from '../../plays/by-host.js';
import { findKeyword } from '../../plays/conditions.js';
import { otherHost } from '../../plays/hosts.js';
import { askView } from '../../plays/magic.js';
import type { TaskStep } from '../../plays/trace.js';
import { readController } from '../../templates/controller.js';
import type { SecretOptions } from '../../templates/read-secret.js';
import { appliesTo, type Plays } from '../plays/open-plays.js';
import { listSteps, openingOf, type PlannedPlay } from '../plays/steps.js';
import { chooseByPath, type TaskChoice } from './choose-tasks.js';
import { createEngine, type Engine } from './engine.js';
import { keepAttributes } from './keep-attributes.js';
import type { FileWrite, HostFile } from './model.js';
import { createReachTest, type Edits } from './reach.js';
import { listServiceWrites } from './service-files.js';
import { accessOf, type Access } from '../../plays/sources.js';
import { listTaskWrites, openRenderer, writesFiles, type FileFilter } from './task-files.js';
import { listUnreadLayers } from './unread.js';

export interface FileQuestion extends SecretOptions {
  /** Without it, all hosts. */
  readonly host?: string | undefined;
  readonly isWanted?: FileFilter | undefined;
  /** Without it, all tasks. */
  readonly tasks?: TaskChoice | undefined;
  readonly edits?: Edits | undefined;
}

/** Returns a function that gives a new engine. Each has limits of its own. */
export function openAccess(
  plays: Plays,
  question: FileQuestion,
): { access: Access; openEngine: () => Engine } {
  const { project, inventory } = plays;
  const controller = readController(project.files.all.machine, inventory.readSettings(undefined));
  return {
    access: accessOf(plays.takeVisible().interpreter, question),
    openEngine: () => createEngine(plays.takeVisible().interpreter, { ...question, controller }),
  };
}

const allTasks: TaskChoice = { hasPlay: () => true, hasFile: () => true, hasStep: () => true };

/**
 * In the order in which they are first written. With `edits`, only from the tasks that these may reach, and
 * from all that write one of the `paths`. A second call with the same question renders nothing again.
 */
export function listHostFiles(
  plays: Plays,
  question: FileQuestion,
  paths: ReadonlySet<string> = new Set(),
): readonly HostFile[] {
  const { host: only, isWanted = () => true, tasks = allTasks, edits } = question;
  const { interpreter, planned } = plays.takeVisible();
  const { keep, sharing } = interpreter;
  const { access, openEngine } = keep(question, openAccess, () => openAccess(plays, question));
  const { add, list } = createCollector(interpreter.hosts.read().hosts, only);
  const [testRun, rivals] = [edits && createReachTest(edits), chooseByPath([...paths])];
  const mayWrite = (one: PlannedPlay): boolean =>
    only === undefined || appliesTo(one, only) !== 'no' || mayDelegate(plays.project, one, only);
  for (const one of planned.filter((each) => tasks.hasPlay(each.play) && mayWrite(each))) {
    const [run, engine] = [one.run(), once(openEngine)];
    const testStep = testRun?.(run);
    const steps = listSteps(
      run.steps,
      (source, step) => /template|copy/.test(source.text) && tasks.hasFile(source, step),
    );
    for (const step of steps.filter(writesFiles).filter(tasks.hasStep)) {
      const open = (filter: FileFilter): ByHost<readonly FileWrite[]> =>
        sharing.share((host) =>
          listTaskWrites(openRenderer(access, engine(), step), step, host, filter),
        );
      const [isReached, all] = [testStep?.(step), keep(step, question, () => open(isWanted))];
      const ofRival =
        paths.size > 0 && rivals.hasStep(step) ? open((path) => paths.has(path)) : undefined;
      for (const host of listRunners(step, only))
        for (const write of (isReached?.(host) === false ? ofRival : all)?.(host) ?? [])
          add(plays.project.isNamed ? '' : one.playbook, host, write);
    }
  }
  const context = { access, engine: once(openEngine), isWanted, host: only };
  const ofServices = keep(question, listServiceWrites, () =>
    listServiceWrites(plays.inventory, interpreter, context),
  );
  for (const [host, write] of ofServices) add('', host, write);
  return list();
}

function createCollector(
  hosts: ReadonlySet<string>,
  only: string | undefined,
): {
  add: (playbook: string, runner: string, write: FileWrite) => void;
  list: () => readonly HostFile[];
} {
  const files = new Map<string, HostFile & { writes: FileWrite[] }>();
  const add = (playbook: string, runner: string, write: FileWrite): void => {
    const { path, target = runner } = write;
    const host = controllerNames.has(target) && !hosts.has(target) ? 'localhost' : target;
    if (only !== undefined && host !== only) return;
    const file = memo(files, `${playbook}\n${host}\n${path}`, () => ({
      host,
      path,
      playbook,
      writes: [],
    }));
    const isReplaced = (earlier: FileWrite): boolean =>
      write.conditions.length === 0 && !mayLieBeside(earlier, write);
    const own = keepAttributes(file.writes.filter(isReplaced), write);
    file.writes = file.writes.filter((earlier) => !isReplaced(earlier));
    if (!file.writes.includes(own)) file.writes.push(own);
  };
  return { add, list: () => [...files.values()] };
}

function listRunners(step: TaskStep, only: string | undefined): readonly string[] {
  const isOwn = findKeyword(step, 'delegate_to') === undefined && only !== 'localhost';
  const hosts =
    only !== undefined && isOwn ? [only] : [...(step.scope.hosts ?? step.run.listHosts())];
  return hosts.filter((host) => host !== otherHost);
}

/** Whether the destination may be a folder, into which both files go under their own names. */
function mayLieBeside(earlier: FileWrite, later: FileWrite): boolean {
  const names = [earlier, later].map(({ source = '' }) => basename(source, '.j2'));
  const last = basename(later.path);
  return (
    !last.includes('.') &&
    names[0] !== names[1] &&
    names.every((name) => name !== '' && !name.includes(last))
  );
}

/** Whether a play may write a file on a host that it does not run on. */
function mayDelegate(project: Project, { play }: PlannedPlay, host: string): boolean {
  const delegates = (text: string): boolean =>
    (controllerNames.has(host)
      ? /delegate_to|local_action/
      : /delegate_to: *(?![ "']*(?:localhost|127\.0\.0\.1))/
    ).test(text) && /\b(?:template|copy)\b/.test(text);
  return (
    delegates(play.node.source.text) ||
    listDistinctScopes(project, [play]).some((scope) =>
      listTaskFiles(project, scope).some((path) => project.files.readIf(path, delegates)),
    )
  );
}

/** The variables files of a host that were not read. They may override what its files show. */
export function listUnreadFiles(plays: Plays, host: string): readonly string[] {
  const steps = plays
    .takeVisible()
    .planned.filter((one) => appliesTo(one, host) !== 'no')
    .map(openingOf);
  const paths = steps.flatMap((step) => [
    ...askView({ step, host }, (view) => view.listUnread()).split('\n'),
    ...listUnreadLayers({ step, host }).flatMap(({ kind, span }) =>
      kind === 'encrypted' ? span.source.path : [],
    ),
  ]);
  return [...new Set(paths)].filter((path) => path !== '');
}
