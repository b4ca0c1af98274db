/**
 * The *catalog* of a project says what its plays do on each host. `tasks`, `render` and `diff` all get their answers
 * here.
 *
 *     - package: {name: "{{ item }}"}    # on a host of `web`: two calls of `package`, with their arguments
 *       loop: [git, nginx]               # on any other host: skipped, with the reason
 *       when: "'web' in group_names"
 *
 * A *step* is a task, or the start of a play, role or file, at one place in the run of a play. Each step gives
 * *entries* for a host: a call of a module, a skipped task, or an *unknown* entry for a role or file that could not be
 * read.
 */
import { addIfNew } from '../../base/data/arrays.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Play } from '../playbooks/model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import type { Gap } from '../playbooks/project-files.js';
import type { ByHost } from '../plays/by-host.js';
import { otherHost } from '../plays/hosts.js';
import { listSteps, type FileTest } from '../plays/list-steps.js';
import type { PlannedPlay } from '../plays/run-playbooks.js';
import { originalOf } from '../plays/repeated-runs.js';
import { accessOf, type Access } from '../plays/sources.js';
import type { Interpreter, PlayRun, RunFlags, Step, TaskStep } from '../plays/trace.js';
import { readController } from '../templates/controller.js';
import type { SecretOptions } from '../templates/read-secret.js';
import { segmentsOf } from '../host-files/arguments.js';
import { nameOf } from '../host-files/contents.js';
import { openRenderer } from '../host-files/renderer.js';
import { createEngine, type Engine } from '../host-files/engine.js';
import { listApplying, type Plays } from '../traces/open-plays.js';
import { listCalls, type CallOptions } from './calls.js';
import { listEncryptedPlaybooks } from './encrypted-playbooks.js';
import { checkArguments, makePlayStartCall } from './implicit-calls.js';
import { isCall, type Entry, type PlayEntries, type Unknown } from './model.js';
import { withNotified } from './notified.js';
import { writtenName } from './picked-handlers.js';
import { isInRefused, listRefusedCalls } from './refused.js';
import { openSkippedRoles } from './skips.js';
import {
  isOurs,
  listBroken,
  listMissed,
  toUnknown,
  listVarsGaps,
  listLongPlay,
} from './unknown.js';
import type { StepJob } from './job.js';
import { findSpec } from './role-arguments.js';
import { mayReach } from '../plays/conditions.js';

/** The options with which a catalog is opened. */
export interface CatalogQuestion extends SecretOptions, CallOptions {
  /** Without them, any tags may be selected. */
  readonly flags?: RunFlags | undefined;
  /** True to find all that a value depends on if only a run knows it. Only `diff` needs that. */
  readonly isCompared?: boolean;
}

export interface Catalog {
  readonly plays: Plays;
  readonly question: CatalogQuestion;
  /** Goes through the plays without running them, and gives their steps. */
  readonly interpreter: Interpreter;
  /** In the order of their runs. */
  readonly planned: readonly PlannedPlay[];
  /** Which files may be read. */
  readonly access: Access;
  /** True for the hosts of the inventory, and for those that the interpreter adds. */
  readonly hasHost: (host: string) => boolean;
  /** The engine that evaluates templates. Each run of a play has its own, with its own limits on work. */
  readonly engineOf: (run: PlayRun) => Engine;
  /** Gathers all that is needed to evaluate the templates of a step on a host. */
  readonly openJob: <Kind extends Step>(step: Kind, host: string) => StepJob<Kind>;
  /** The calls of a step, or why it is skipped. A handler counts as notified. */
  readonly callsOf: (step: Step) => ByHost<readonly Entry[]>;
}

export function openCatalog(plays: Plays, question: CatalogQuestion): Catalog {
  // `takeVisible` assumes that only the readable files set variables. `keep` caches the catalog for this question.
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
    const openJob: Catalog['openJob'] = (step, host) => {
      const renderer = openRenderer(access, engineOf(step.run), step);
      const openScope: StepJob['openScope'] = (locals) =>
        renderer.scopes.open({ step, host }, locals);
      return { ...renderer, step, host, openScope };
    };
    const listEntries = (step: Step, host: string): readonly Entry[] => {
      // A step of the kind `task` always has its `task`, which is all that the cast claims.
      if (step.kind === 'task') return listCalls(openJob(step as TaskStep, host), question);
      if (step.kind === 'play') return [makePlayStartCall(openJob(step, host))];
      // The start of a role makes a call only if the role has `argument_specs` to check.
      return findSpec(step) ? checkArguments(openJob(step, host)) : [];
    };
    const callsOf: Catalog['callsOf'] = oncePerObject((step: Step): ByHost<readonly Entry[]> => {
      // If two playbooks both start by importing `base.yml`, each step of the second has its original in the first.
      const original = originalOf(step);
      // `share` evaluates the step once for all hosts that are alike.
      if (original === step) return interpreter.sharing.share((host) => listEntries(step, host));
      // The original comes after the same plays, so its entries only need this step as their place.
      const repeat = oncePerObject((entries: readonly Entry[]) =>
        entries.map((entry) => ({ ...entry, step })),
      );
      return (host) => repeat(callsOf(original)(host));
    });
    const { hosts } = interpreter;
    // `otherHost` stands for the hosts that the inventory lacks, and `implicit` is Ansible's implicit localhost.
    const hasHost = (host: string): boolean =>
      host === otherHost || host === hosts.implicit || hosts.read().hosts.has(host);
    return { hasHost, plays, question, interpreter, planned, access, engineOf, openJob, callsOf };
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
    (source, step) => isWanted(source, step) && mayReach(step, host),
  ).filter(isListed);
}

/**
 * Whether a step has entries in the catalog. The roles of this tool's own collection have none, since the services that
 * they apply get entries of their own. An include whose name may be any at all, such as `"{{ file }}"`, gets one
 * unknown entry, and the files that it may load get none.
 */
export function isListed({ use, scope }: Step): boolean {
  return (
    !isOurs(use?.role.collection) &&
    // `isWild` marks a file of such an include. `flush.meta` is the `meta: flush_handlers` that runs a handler, and the
    // handler is listed only if that task is.
    !scope.conditions.some(
      ({ isWild, flush }) => isWild === true || (flush?.meta && !isListed(flush.meta)),
    )
  );
}

/**
 * Returns a function that gives what could not be read at one of the steps. The `gap` of an entry names the role or
 * file. A broken file that several steps load is named once.
 */
export function openUnknown(
  steps: readonly Step[],
  host: string,
): (step: Step) => readonly Unknown[] {
  const seen = new Set<Gap>();
  const isNew = ({ gap }: Unknown): boolean => addIfNew(seen, gap);
  return (step) => [
    ...listMissed(step, host),
    ...listBroken(step, host).filter(isNew),
    ...listLongPlay(step, steps),
  ];
}

/** All entries of one play on one host, in the order in which they run. */
export function listPlay({ callsOf }: Catalog, run: PlayRun, host: string): PlayEntries {
  const {
    playbook,
    play: { name, node },
  } = run;
  // A host never gets to the tasks of an included file that Ansible refuses to load.
  const steps = listStepsOf(run, host).filter((step) => !isInRefused(step));
  const unknownAt = openUnknown(steps, host);
  // A handler whose name has a template is notified by the evaluated name, which its first entry has.
  const nameOfHandler = (step: Step): string => {
    const written = writtenName(step);
    const [entry] = isTemplated(written) ? callsOf(step)(host) : [];
    return entry && entry.kind !== 'unknown' ? nameOf(segmentsOf(entry.name) ?? []) : written;
  };
  // Gives the roles just before a step that the host skips because it has run them already.
  const skippedBefore = openSkippedRoles(run, host, isListed);
  // `withNotified` keeps only the handlers that may run.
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
  // The first step is the start of the play. Its call was left out of the entries above, and has a field of its own.
  const start = steps[0] && callsOf(steps[0])(host).find(isCall);
  return { playbook, name, span: node, start, entries };
}

/** The runs of the plays that may apply to a host, with those that stand for its services. */
export function listRuns({ planned }: Catalog, host: string): readonly PlayRun[] {
  return listApplying(planned, host).flatMap((applying) =>
    isDeploy(applying.play) ? [] : applying.run(),
  );
}

/** Whether the play is in this tool's own playbook, which applies the services of an inventory. */
export function isDeploy({ folder }: Play): boolean {
  return /[/\\]inventory_script[/\\]core[/\\]playbooks$/.test(folder.path);
}

/** An unknown entry for each playbook that could not be read, since it may reach any host. */
export function listUnreadPlaybooks({ interpreter, plays }: Catalog): readonly Unknown[] {
  return [...interpreter.project.gaps, ...listEncryptedPlaybooks(plays)].flatMap((gap) =>
    isOurs(gap.name) ? [] : toUnknown(gap, undefined),
  );
}

/** The encrypted files of variables that a host loads. They are assumed to override no visible value. */
export function listUnreadVaults(catalog: Catalog, host: string): readonly string[] {
  const listVaults = (step: Step): readonly Gap[] => {
    const vaults = listVarsGaps(step, host).filter(({ kind }) => kind === 'encrypted');
    // `mayReach` is asked last, since deciding whether a role has run before takes the tasks of that role.
    return vaults.length > 0 && mayReach(step, host) ? vaults : [];
  };
  const gaps = listRuns(catalog, host).flatMap((run) => run.steps.flatMap(listVaults));
  return [...new Set(gaps.map(({ span }) => span.source.path))];
}
