/**
 * Lets a command evaluate the templates of its hosts as a task would. A `Task` has an evaluator and the variables of one
 * host: those of the inventory, or with `--playbook` those in one play. The other hosts, their files, the playbooks and
 * the vault passwords are read only if a template needs them.
 */
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { createFileInterpreter } from '../../formats/jinja/template-files.js';
import { listAllFiles } from '../../inventory/resolve/host-files.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { everything } from '../../inventory/resolve/select.js';
import { listInventoryPaths, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import { viewAsPlay, viewAsPlayDecrypted } from '../../ansible/layers/play-view.js';
import { withWrites, variablesAtStep } from './step-variables.js';
import type { Step } from './steps.js';
import { type PlaybookOptions, type Subject, openPlaysOf } from './named-plays.js';
import { readController } from '../templates/controller.js';
import { createEvaluator, type Evaluator, type EvaluatorOptions } from '../templates/evaluator.js';
import { withVault } from '../templates/open-vault.js';
import { createPlayNotes } from './play-notes.js';
import {
  toTemplateInventory,
  variablesOfHost,
  type WholeInventory,
} from '../templates/resolved-variables.js';
import type { HostVariables, OtherVariables } from '../templates/template-inventory.js';
import type { TemplateScope } from '../templates/scopes.js';
import { safeName } from '../../inventory/model/safe-name.js';
import { type EvaluatedValue, evaluateValue } from '../templates/evaluate-value.js';
import type { Node } from '../../formats/yaml/node.js';
import { hidingResults } from '../templates/hide-results.js';
import type { Path } from '../templates/convert-value.js';

/** Where a template is evaluated: on one host, at a step of a play or before any play. */
export interface Task {
  /** Undefined if the task has only the values of the inventory. */
  readonly play: Step | undefined;
  readonly evaluator: Evaluator;
  readonly scope: TemplateScope;
}

/** Gives at least one task. A host to which no play applies has the values of the inventory. */
type ListTasks = (host: ResolvedHost) => readonly Task[];

export interface TaskOpener {
  /** Before any play. The host needs its variables files. */
  readonly inInventory: (host: ResolvedHost) => Task;
  /** The start of a play, which stands for all its tasks outside roles. */
  readonly atStart: (start: Step, host: ResolvedHost) => Task;
  /** One step. Only the files that set what its templates read are parsed. */
  readonly atStep: (step: Step, host: ResolvedHost) => Task;
}

interface TaskOptions extends Pick<EvaluatorOptions, 'reveals'> {
  /** True if `attempt` opens its tasks at given steps or in the inventory, so that `listTasks` need not look at plays. */
  readonly skipsPlays?: boolean;
  /** True to leave out the notes on what plays may do to the values of the inventory. */
  readonly skipsNotes?: boolean;
  /** True if `attempt` reads so few variables that the other files of the plays are not worth parsing. */
  readonly readsFew?: boolean;
}

/**
 * Calls `attempt` with the tasks, and again whenever something that it needs has been decrypted: a `!vault` value
 * (`withVault`), a file of a play (`withDecrypted`), or a variables file of another host (`complete`). The hosts of
 * `subject` need their variables files.
 */
export async function withTasks<T>(
  subject: Subject,
  options: TaskOptions,
  attempt: (listTasks: ListTasks, opener: TaskOpener) => T,
): Promise<T> {
  const { inventory, shown, play: request } = subject;
  const { playbooks, openKeyring } = request;
  const { reveals, readsFew = false } = options;
  const isNamed = playbooks.length > 0 && options.skipsPlays !== true;
  const namedPlays = once(() => openPlaysOf(subject));
  const none = (): [] => [];
  const notes = {
    ...createPlayNotes(namedPlays, shown),
    ...(options.skipsNotes && { inAnyPlay: none, inHostvars: none }),
  };

  const others = createOtherHosts(inventory, request);
  const run = (): Promise<T> =>
    withVault(openKeyring, (decrypt) => {
      const interpreter = createFileInterpreter();
      const evaluators = new Map<string | undefined, Evaluator>();
      const hostvars = new Map<Step, OtherVariables>();
      // The tasks of one playbook folder share an evaluator, and those of one step share their `hostvars`.
      const open = (play: Step | undefined, host: ResolvedHost, variables: HostVariables): Task => {
        const evaluator = memo(evaluators, play?.play.folder.path, (folder) => {
          const whole = toTemplateInventory(others.describe(folder), notes.inHostvars);
          return createEvaluator(whole, { decrypt, interpreter, reveals });
        });
        const atStep = play && memo(hostvars, play, () => withWrites(evaluator.inventory, play));
        const visible = atStep
          ? { ...variables, members: atStep.members, openOthers: () => atStep }
          : variables;
        return { play, evaluator, scope: evaluator.openScope(host.host.name, visible) };
      };
      const opener: TaskOpener = {
        inInventory: (host) => open(undefined, host, variablesOfHost(shown, host, notes.inAnyPlay)),
        atStart(start, host) {
          const listed = host.files?.listed ?? host;
          return open(
            start,
            listed,
            variablesAtStep(start, listed, { plays: namedPlays(), notes, readsFew }),
          );
        },
        atStep: (step, host) => open(step, host, variablesAtStep(step, host)),
      };
      const listTasks: ListTasks = (host) => {
        const starts = isNamed ? namedPlays().listStarts(host.host.name) : [];
        return starts.length === 0
          ? [opener.inInventory(host)]
          : starts.map((start) => opener.atStart(start, host));
      };
      return attempt(listTasks, opener);
    });
  const runDecrypted = (): Promise<T> =>
    isNamed ? namedPlays().withDecrypted(openKeyring, run) : run();
  // If a template has met variables files of other hosts that can still be read, it is evaluated again.
  const result = await runDecrypted();
  return (await others.complete()) ? await runDecrypted() : result;
}

/** Evaluates the value at a path in each task that has its variable, or in the first task if none has. */
export function evaluateInEach(
  tasks: readonly Task[],
  value: { readonly node: Node; readonly path: Path },
  hidesPasswords = false,
): readonly { readonly task: Task; readonly result: EvaluatedValue }[] {
  const name = String(value.path[0] ?? '');
  const having = tasks.filter(
    ({ scope }) => (scope.variables.get(name) ?? scope.variables.get(safeName(name))) !== undefined,
  );
  return (having.length > 0 ? having : tasks.slice(0, 1)).map((task) => ({
    task,
    result: evaluateValue(
      hidesPasswords ? hidingResults(task.evaluator) : task.evaluator,
      task.scope,
      value,
    ),
  }));
}

/** The whole inventory, for templates that read `hostvars` or `groups`. */
interface OtherHosts {
  /** `folder` is that of a named playbook. */
  readonly describe: (folder: string | undefined) => WholeInventory;
  /** Gets the values in the variables files that were met but not read. False if there are none to try. */
  readonly complete: () => Promise<boolean>;
}

function createOtherHosts(start: OpenInventory, options: PlaybookOptions): OtherHosts {
  const { openKeyring } = options;
  const files = listInventoryPaths(start);
  let inventory = start;
  const selectAll = oncePerObject((current: OpenInventory) => current.select(everything).value);
  const listAll = (): ResolvedInventory => selectAll(inventory);
  const controller = readController(start.files.system, start.readSettings(undefined));
  const views = new Map<string | undefined, ResolvedInventory>();
  return {
    describe: (folder) => ({
      files,
      playbookDir: folder,
      controller,
      listAll,
      viewAll: () =>
        memo(
          views,
          folder ?? options.playbookDir,
          (playbookDir) => viewAsPlay(inventory, listAll(), { playbookDir }).value,
        ),
    }),
    async complete() {
      const unread = [...views.values()]
        .flatMap(({ hosts }) => listAllFiles(hosts))
        .filter((file) => file.unread !== undefined);
      // Ansible may be able to read a plain file that this tool cannot. `loadWhole` asks it for the values of all hosts.
      if (unread.some(({ isEncrypted }) => !isEncrypted))
        inventory = (await start.loadWhole?.()) ?? start;
      const decrypts = unread.some(({ isEncrypted }) => isEncrypted) && openKeyring().isConfigured;
      if (!decrypts && inventory === start) return false;
      for (const playbookDir of views.keys()) {
        const view = await viewAsPlayDecrypted(inventory, listAll(), { playbookDir, openKeyring });
        views.set(playbookDir, view.value);
      }
      return true;
    },
  };
}
