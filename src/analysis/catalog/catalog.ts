/** The catalog of a project: what each step does on each host. `tasks`, `render` and `diff` all ask here. */
import { addIfNew } from '../../base/data/arrays.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Play } from '../playbooks/model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import type { Gap } from '../playbooks/project-files.js';
import type { ByHost } from '../plays/by-host.js';
import { findEntryDoubts } from '../plays/conditions.js';
import { otherHost } from '../plays/hosts.js';
import { listSteps, maxSteps, type FileTest } from '../plays/list-steps.js';
import type { PlannedPlay } from '../plays/run-playbooks.js';
import { accessOf, type Access } from '../plays/sources.js';
import type { Interpreter, PlayRun, RunFlags, Step, TaskStep } from '../plays/trace.js';
import { readController } from '../templates/controller.js';
import type { SecretOptions } from '../templates/read-secret.js';
import { segmentsOf } from '../host-files/arguments.js';
import { nameOf } from '../host-files/contents.js';
import { openRenderer, type Renderer } from '../host-files/renderer.js';
import { createEngine, type Engine } from '../host-files/engine.js';
import { listApplying, type Plays } from '../traces/open-plays.js';
import { listCalls, type CallOptions } from './calls.js';
import { listEncryptedPlaybooks } from './encrypted-playbooks.js';
import { checkArguments, makePlayStartCall } from './implicit-calls.js';
import type { Entry, PlayEntries, Unknown } from './model.js';
import { withNotified } from './notified.js';
import { writtenName } from './picked-handlers.js';
import { isInRefused, listRefusedCalls } from './refused.js';
import { openSkippedRoles } from './skips.js';
import {
  isOurs,
  listBroken,
  listMissed,
  toUnknown,
  unknownAtStep,
  listVarsGaps,
} from './unknown.js';

export interface CatalogQuestion extends SecretOptions, CallOptions {
  /** Without them, any tags may be selected. */
  readonly flags?: RunFlags | undefined;
  /** True to find all inputs of the holes, which only a comparison needs. */
  readonly isCompared?: boolean;
}

export interface Catalog {
  readonly plays: Plays;
  readonly question: CatalogQuestion;
  readonly interpreter: Interpreter;
  /** In the order of their runs. */
  readonly planned: readonly PlannedPlay[];
  readonly access: Access;
  /** True for the hosts of the inventory, and for those that the interpreter adds. */
  readonly hasHost: (host: string) => boolean;
  /** Each run of a play has limits of its own. */
  readonly engineOf: (run: PlayRun) => Engine;
  /** The calls of a step, or why it is skipped. A handler counts as notified. */
  readonly callsOf: (step: Step) => ByHost<readonly Entry[]>;
}

export function openCatalog(plays: Plays, question: CatalogQuestion): Catalog {
  const { interpreter, planned } = plays.takeVisible(question.flags);
  return interpreter.keep(question, openCatalog, () => {
    const controller = readController(
      plays.project.files.all.machine,
      plays.inventory.readSettings(undefined),
    );
    const access = accessOf(interpreter, question);
    const engineOf = oncePerObject((_run: PlayRun) =>
      createEngine(interpreter, { ...question, controller }),
    );
    const list = (step: Step, host: string): readonly Entry[] => {
      const open = (): Renderer => openRenderer(access, engineOf(step.run), step);
      if (step.kind === 'role') return checkArguments(open, step, host);
      if (step.kind !== 'task' && step.kind !== 'play') return [];
      const renderer = open();
      return step.task
        ? listCalls(renderer, step as TaskStep, host, question)
        : [makePlayStartCall(renderer, step, host)];
    };
    const callsOf = oncePerObject((step: Step) =>
      interpreter.sharing.share((host) => list(step, host)),
    );
    const { hosts } = interpreter;
    const hasHost = (host: string): boolean =>
      host === otherHost || host === hosts.implicit || hosts.read().hosts.has(host);
    return { hasHost, plays, question, interpreter, planned, access, engineOf, callsOf };
  });
}

/** The steps of a run, without those in the files that the host does not get to. */
export function listStepsOf(
  run: PlayRun,
  host: string,
  isWanted: FileTest = () => true,
): readonly Step[] {
  return listSteps(
    run.steps,
    (source, step) => isWanted(source, step) && findEntryDoubts(step, host) !== undefined,
  ).filter(isListed);
}

/** An include whose name may be any is one unknown entry, and not all the files beside it. */
export function isListed({ use, scope }: Step): boolean {
  return (
    !isOurs(use?.role.collection) &&
    !scope.conditions.some(
      ({ isWild, flush }) => isWild === true || (flush?.meta && !isListed(flush.meta)),
    )
  );
}

/** What could not be read at each of the steps. A file that several of them load is named once. */
export function openUnknown(
  steps: readonly Step[],
  host: string,
): (step: Step) => readonly Unknown[] {
  const seen = new Set<Gap>();
  const isNew = ({ gap }: Unknown): boolean => addIfNew(seen, gap);
  return (step) => [
    ...listMissed(step, host),
    ...listBroken(step, host).filter(isNew),
    ...(step.kind === 'end' && steps.length >= step.run.steps.length + maxSteps
      ? [unknownAtStep(step, 'limit', 'a play has too many tasks to follow')]
      : []),
  ];
}

export function listPlay({ callsOf }: Catalog, run: PlayRun, host: string): PlayEntries {
  const {
    playbook,
    play: { name, node },
  } = run;
  const steps = listStepsOf(run, host).filter((step) => !isInRefused(step));
  const unknownAt = openUnknown(steps, host);
  const nameOfHandler = (step: Step): string => {
    const written = writtenName(step);
    const [entry] = isTemplated(written) ? callsOf(step)(host) : [];
    return entry && entry.kind !== 'unknown' ? nameOf(segmentsOf(entry.name) ?? []) : written;
  };
  const skippedBefore = openSkippedRoles(run, host, isListed);
  const entries = withNotified(steps, {
    host,
    nameOfHandler,
    callsOf: (step) => callsOf(step)(host),
    entriesOf: (step) => [
      ...skippedBefore(step),
      ...unknownAt(step),
      ...listRefusedCalls(step, host),
      ...(step.kind === 'play' ? [] : callsOf(step)(host)),
    ],
  });
  const start = steps[0] && callsOf(steps[0])(host).find((entry) => entry.kind === 'call');
  return { playbook, name, span: node, start, entries };
}

/** The runs of the plays that may apply to a host, with those that stand for its services. */
export function listRuns({ planned }: Catalog, host: string): readonly PlayRun[] {
  return listApplying(planned, host).flatMap((applying) =>
    isDeploy(applying.play) ? [] : applying.run(),
  );
}

/** Whether the play is one of our own playbook, which applies the services. */
export function isDeploy({ folder }: Play): boolean {
  return /[/\\]inventory_script[/\\]core[/\\]playbooks$/.test(folder.path);
}

/** A playbook that could not be read may reach any host. */
export function listUnreadPlaybooks({ interpreter, plays }: Catalog): readonly Unknown[] {
  return [...interpreter.project.gaps, ...listEncryptedPlaybooks(plays)].flatMap((gap) =>
    isOurs(gap.name) ? [] : toUnknown(gap, undefined),
  );
}

/** The encrypted files of variables that a host loads. They are assumed to override no visible value. */
export function listUnreadVaults(catalog: Catalog, host: string): readonly string[] {
  const listVaults = (step: Step): readonly Gap[] => {
    const vaults = listVarsGaps(step, host).filter(({ kind }) => kind === 'encrypted');
    // Asked last, since deciding whether a role has run before takes the tasks of that role.
    return vaults.length > 0 && findEntryDoubts(step, host) !== undefined ? vaults : [];
  };
  const gaps = listRuns(catalog, host).flatMap((run) => run.steps.flatMap(listVaults));
  return [...new Set(gaps.map(({ span }) => span.source.path))];
}
