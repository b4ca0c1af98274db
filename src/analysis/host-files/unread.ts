/**
 * Says whether a variable that nothing visible sets may still be defined in a run, and lists what may set it: a file
 * that could not be read, a missing role, a module or plugin that returns facts, or an earlier run.
 *
 * If nothing sets `token` and the host has an encrypted `group_vars/web/vault.yml`, the answer for `token` is that
 * file. It is given as an `Input`, a name with a text, so that `diff` can see whether it has changed.
 *
 * A `Viewpoint` is a host at a *step*, which is a task at one place of a run. A *gap* is the record of a role or file
 * that a play needs and that could not be read.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Input } from '../../formats/jinja/template-files.js';
import { flagOf } from '../playbooks/fields.js';
import { listOwnPlugins } from '../playbooks/own-plugins.js';
import { findModule } from '../playbooks/written-call.js';
import { listSteps } from '../plays/list-steps.js';
import { listGapsUpTo } from '../plays/state.js';
import type { PlayRun, Step, Viewpoint } from '../plays/trace.js';
import { oncePerObject } from '../../base/data/memo.js';
import { relativePath } from '../../base/source/relative-path.js';
import type { Project } from '../playbooks/model.js';
import type { Gap } from '../playbooks/project-files.js';
import { listDistinctScopes, listTasks } from '../playbooks/scope-files.js';
import { listAssigned } from '../playbooks/tasks.js';
import { askView } from '../plays/membership.js';
import { listLayers, listAllLayers } from '../plays/read.js';
import type { Inputs } from './model.js';
import { askShared } from './ask-shared.js';
import { firstOfEach } from '../../base/data/distinct.js';
import { listOwnGaps } from '../traces/values.js';

/** Stands for a possible setter whose text we do not have. */
const unseenSetter: Input = { kind: 'unread', name: '', text: '' };

/**
 * The possible setters of a name, as inputs. Empty if it is certainly undefined. `isTask` is false for a read through
 * `hostvars`, which does not see the files that a play loads.
 */
export function listUnread(viewpoint: Viewpoint, name: string, isTask: boolean): Inputs {
  const { step } = viewpoint;
  // `isComplete` is false if a source of the inventory was not read.
  const isAllSeen = step.run.interpreter.hosts.isComplete && !mayBeSetUnseen(step, name);
  return [...listUnreadInputs(viewpoint, isTask), ...(isAllSeen ? [] : [unseenSetter])];
}

/** The missing roles and unread files of a host, which may set any name. */
function listUnreadInputs(viewpoint: Viewpoint, isTask: boolean): Inputs {
  const { step, host } = viewpoint;
  const { project } = step.run;
  const { files } = project;
  const gaps = [
    ...listMetGaps(step.run, host),
    ...(isTask ? listGapsOfVariablesFiles(viewpoint) : []),
  ];
  const toInput = (path: string): Inputs[number] => {
    const source = files.admits(path) ? files.all.read(path) : undefined;
    return {
      kind: 'unread',
      name: relativePath(project.root, files.realPath(path)),
      text: source?.ok ? source.value.text : '',
    };
  };
  return [
    ...listUnreadInInventory(viewpoint).map(toInput),
    ...gaps.map(({ kind, span }) =>
      kind === 'encrypted' ? toInput(span.source.path) : unseenSetter,
    ),
  ];
}

/** The paths of a host's files in `group_vars` and `host_vars` that could not be read. */
export function listUnreadInInventory(viewpoint: Viewpoint): readonly string[] {
  // The inventory answers with one text, a path on each line, so that hosts with equal answers can share results.
  return askView(viewpoint, (view) => view.listUnread())
    .split('\n')
    .filter(Boolean);
}

/** The gaps that a host has come to in this play and the earlier ones. */
function listMetGaps(run: PlayRun, host: string): readonly Gap[] {
  const { keep, sharing } = run.interpreter;
  const { runs } = run.state;
  // A file that is parsed later may add a gap, so the number of gaps is the key under which `keep` caches the answers.
  let gapCount = 0;
  for (let index = 0; index <= run.index; index++) gapCount += runs[index]?.gaps.length ?? 0;
  // `share` computes one answer for all hosts that are alike.
  return keep(run.gaps, gapCount, () =>
    sharing.share((anyHost) =>
      // A play may have hundreds of gaps, and each undefined name keeps the list. Only encrypted files give distinct
      // inputs, so one gap stands for all the others.
      firstOfEach(listOwnGaps({ gaps: listGapsUpTo(run) }, anyHost), (gap) =>
        gap.kind === 'encrypted' ? gap : 'other',
      ),
    ),
  )(host);
}

/** The files of variables that the play and its roles give a step, and that could not be read. */
function listGapsOfVariablesFiles({ step, host }: Viewpoint): readonly Gap[] {
  return listAllLayers(listLayers(step, host, [noName])).flatMap(({ gap }) => gap ?? []);
}

/** No variable has this name, so asking who may set it gives only the files that cannot be read. */
const noName = '\0';

/**
 * Whether a run may have the name from elsewhere: from a module or plugin, from a cache, or from a playbook that
 * imports this one.
 */
function mayBeSetUnseen({ run, time }: Step, name: string): boolean {
  const { project, flags, keep } = run.interpreter;
  // If the user has named the playbooks and flags, nothing runs before them, and only the cache of facts is left.
  const isWholeRun = project.isNamed && flags !== undefined;
  const setters = indexSetFacts(project).get(name) ?? [];
  // A `set_fact` anywhere in the project may have run earlier. Before a whole run, only one with `cacheable` counts.
  if (setters.some(({ task }) => !isWholeRun || flagOf(nodeAt(task.args, 'cacheable')) === true))
    return true;
  const plugins = listOwnPlugins(project);
  /** The time of the first task of a play that may return the name as a fact. */
  const findFirstTime = (earlier: PlayRun): number =>
    keep(
      earlier,
      `returns ${name}`,
      () =>
        listSteps(earlier.steps).find((step) => mayReturnFact(step, name, plugins))?.time ??
        Infinity,
    );
  // A vars plugin may set any name. A task counts if it runs no later than this step, whose position is its `time`.
  return (
    plugins.hasVarsPlugin ||
    run.state.runs.some((earlier) => earlier.index <= run.index && findFirstTime(earlier) <= time)
  );
}

/** Whether the module of a step may return the name as a fact. `plugins` are those of the project itself. */
function mayReturnFact(
  { task }: Step,
  name: string,
  plugins: ReturnType<typeof listOwnPlugins>,
): boolean {
  const module = (task && findModule(task.node)?.key.split('.').at(-1)) ?? '';
  const onlyFact = factOfModule.get(task?.action === 'include_vars' ? task.action : module);
  if (onlyFact !== undefined) return onlyFact === name;
  // A module such as `docker_facts`, and any module or action of the project itself, may return any name.
  return (
    /_(?:facts|vars)$/.test(module) || plugins.modules.has(module) || plugins.actions.has(module)
  );
}

/**
 * Maps the built-in modules whose names end in `_facts` or `_vars` to the one variable without `ansible_` that each
 * sets. The text is empty if there is none, or if the variables of the module are known anyway, as for `include_vars`.
 */
const factOfModule: ReadonlyMap<string, string> = new Map([
  ['package_facts', 'packages'],
  ['service_facts', 'services'],
  ['gather_facts', ''],
  ['include_vars', ''],
]);

/** The `set_fact` tasks of the project, by the names that they set. */
const indexSetFacts = oncePerObject((project: Project) => {
  const tasks = listDistinctScopes(project).flatMap((scope) =>
    listTasks(project, scope, (text) => text.includes('set_fact')),
  );
  const setters = tasks.flatMap((task) =>
    task.action === 'set_fact' ? listAssigned(task).map(({ key }) => ({ key, task })) : [],
  );
  return groupedBy(setters, ({ key }) => key);
});

/** The paths of the encrypted files of variables that a host has loaded at a step. */
export function listVaultsAt(viewpoint: Viewpoint): readonly string[] {
  const { files } = viewpoint.step.run.project;

  return [
    ...listUnreadInInventory(viewpoint),
    ...listGapsOfVariablesFiles(viewpoint).map(({ span }) => span.source.path),
  ].filter((path) => files.readIf(path, isVaultText));
}

/** Whether a host has a missing role or an unread file at a step. */
export function hasUnread(step: Step, host: string): boolean {
  return askShared(
    { step, host },
    hasUnread,
    (viewpoint) => listUnreadInputs(viewpoint, true).length > 0,
  );
}
