/**
 * Lets a command evaluate the templates of its hosts as a task of Ansible would. For `url: "http://{{ name }}"`, a
 * command calls `withTasks`, gets the `Task` of a host, and passes it to `evaluateInEach`.
 *
 * A `Task` has an evaluator and the variables of one host: those of the inventory, or with `--playbook` those at one
 * *step* of a play, which is a task or the start of the play, of a role or of a file. The other hosts, their files, the
 * playbooks and the vault passwords are read only if a template needs them.
 */
import { memo, once } from '../../base/data/memo.js';
import { createFileInterpreter } from '../../formats/jinja/template-files.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { withWrites, variablesAtStep } from './step-variables.js';
import type { Step } from './steps.js';
import { type Subject, openPlaysOf } from './named-plays.js';
import { createEvaluator, type Evaluator, type EvaluatorOptions } from '../templates/evaluator.js';
import { withVault } from '../templates/open-vault.js';
import { createPlayNotes } from './play-notes.js';
import {
  type ListPlayNotes,
  toTemplateInventory,
  variablesOfHost,
} from '../templates/resolved-variables.js';
import type { HostVariables, OtherVariables } from '../templates/template-inventory.js';
import type { TemplateScope } from '../templates/scopes.js';
import { safeName } from '../../inventory/model/safe-name.js';
import { type EvaluatedValue, evaluateValue } from '../templates/evaluate-value.js';
import type { Node } from '../../formats/yaml/node.js';
import { hidingResults } from '../templates/hide-results.js';
import type { Path } from '../templates/convert-value.js';
import { createOtherHosts, type OtherHosts } from './other-hosts.js';

/** Where a template is evaluated: on one host, at a step of a play or before any play. */
export interface Task {
  /** The step of the play. Undefined if the task has only the values of the inventory. */
  readonly play: Step | undefined;
  readonly evaluator: Evaluator;
  readonly scope: TemplateScope;
}

/**
 * Gives a task for each play of `--playbook` that may apply to the host, or else one task with the values of the
 * inventory.
 */
type ListTasks = (host: ResolvedHost) => readonly Task[];

export interface TaskOpener {
  /** Before any play. The variables files of the host must have been read. */
  readonly inInventory: (host: ResolvedHost) => Task;
  /** The start of a play, which stands for all its tasks outside roles. */
  readonly atStart: (start: Step, host: ResolvedHost) => Task;
  /** One step. Only the files that set what its templates read are parsed. */
  readonly atStep: (step: Step, host: ResolvedHost) => Task;
}

interface TaskOptions extends Pick<EvaluatorOptions, 'reveals'> {
  /**
   * True if `attempt` opens its tasks at given steps or in the inventory, so that `listTasks` need not look at plays.
   */
  readonly skipsPlays?: boolean;
  /** True to leave out the notes, which tell the user that a play may change a value of the inventory. */
  readonly skipsNotes?: boolean;
  /** True if `attempt` reads so few variables that the other files of the plays are not worth parsing. */
  readonly readsFew?: boolean;
}

/**
 * Calls `attempt` with the tasks. `subject` has the hosts in question, whose variables files must have been read.
 * Three wrappers, from the innermost, call `attempt` again once something that it has missed can be read:
 * 1. `withVault`, for a `!vault` value;
 * 2. `withDecrypted`, for an encrypted file of a play;
 * 3. `otherHosts.complete`, for a variables file of another host.
 */
export async function withTasks<T>(
  subject: Subject,
  options: TaskOptions,
  attempt: (listTasks: ListTasks, opener: TaskOpener) => T,
): Promise<T> {
  const { inventory, shown, play: request } = subject;
  const { playbooks, openKeyring } = request;
  const { reveals, readsFew = false } = options;
  const usesPlays = playbooks.length > 0 && options.skipsPlays !== true;
  const namedPlays = once(() => openPlaysOf(subject));
  const noNotes = (): [] => [];
  const notes = {
    ...createPlayNotes(namedPlays, shown),
    ...(options.skipsNotes && { inAnyPlay: noNotes, inHostvars: noNotes }),
  };

  const otherHosts = createOtherHosts(inventory, request);
  const attemptWithVaultValues = (): Promise<T> =>
    withVault(openKeyring, (decrypt) => {
      const buildTask = createTaskBuilder(otherHosts, notes.inHostvars, { decrypt, reveals });
      const opener: TaskOpener = {
        inInventory: (host) =>
          buildTask(undefined, host, variablesOfHost(shown, host, notes.inAnyPlay)),
        atStart(start, host) {
          // `listed` is the host without its `group_vars` and `host_vars`. The play adds these itself.
          const listed = host.files?.listed ?? host;
          return buildTask(
            start,
            listed,
            variablesAtStep(start, listed, { plays: namedPlays(), notes, readsFew }),
          );
        },
        atStep: (step, host) => buildTask(step, host, variablesAtStep(step, host)),
      };
      const listTasks: ListTasks = (host) => {
        const starts = usesPlays ? namedPlays().listStarts(host.host.name) : [];
        return starts.length === 0
          ? [opener.inInventory(host)]
          : starts.map((start) => opener.atStart(start, host));
      };
      return attempt(listTasks, opener);
    });
  const attemptWithPlayFiles = (): Promise<T> =>
    usesPlays
      ? namedPlays().withDecrypted(openKeyring, attemptWithVaultValues)
      : attemptWithVaultValues();
  const result = await attemptWithPlayFiles();
  return (await otherHosts.complete()) ? attemptWithPlayFiles() : result;
}

/**
 * Returns a function that builds the `Task` of a host from its variables. The tasks of one playbook folder share an
 * evaluator, and those of one step share their `hostvars`. `listNotes` gives the notes on a read of `hostvars`.
 */
function createTaskBuilder(
  otherHosts: OtherHosts,
  listNotes: ListPlayNotes,
  secrets: Pick<EvaluatorOptions, 'decrypt' | 'reveals'>,
): (step: Step | undefined, host: ResolvedHost, variables: HostVariables) => Task {
  const interpreter = createFileInterpreter();
  const evaluators = new Map<string | undefined, Evaluator>();
  const hostvarsByStep = new Map<Step, OtherVariables>();
  return (step, host, variables) => {
    const evaluator = memo(evaluators, step?.play.folder.path, (folder) => {
      const wholeInventory = toTemplateInventory(otherHosts.describe(folder), listNotes);
      return createEvaluator(wholeInventory, { ...secrets, interpreter });
    });
    // In a play, `hostvars` and `groups` also show what earlier tasks have set.
    const hostvars =
      step && memo(hostvarsByStep, step, () => withWrites(evaluator.inventory, step));
    const visible = hostvars
      ? { ...variables, members: hostvars.members, openOthers: () => hostvars }
      : variables;
    return { play: step, evaluator, scope: evaluator.openScope(host.host.name, visible) };
  };
}

/** Evaluates the value at a path in each task that has its variable, or in the first task if none has. */
export function evaluateInEach(
  tasks: readonly Task[],
  value: { readonly node: Node; readonly path: Path },
  hidesPasswords = false,
): readonly { readonly task: Task; readonly result: EvaluatedValue }[] {
  // A variable may also be known under its safe name, which has only the characters that Ansible allows.
  const name = String(value.path[0] ?? '');
  const tasksWithVariable = tasks.filter(
    ({ scope }) => (scope.variables.get(name) ?? scope.variables.get(safeName(name))) !== undefined,
  );
  return (tasksWithVariable.length > 0 ? tasksWithVariable : tasks.slice(0, 1)).map((task) => ({
    task,
    result: evaluateValue(
      hidesPasswords ? hidingResults(task.evaluator) : task.evaluator,
      task.scope,
      value,
    ),
  }));
}
