/**
 * Finds and evaluates the variables that Ansible itself may read to run a task, such as `ansible_port` or
 * `ansible_shell_executable`, so that `diff` sees that `ansible_user: deploy` changes a task which never mentions it.
 * Any plugin can bring more such *settings*, so each name that starts with `ansible_` and that the project sets counts.
 *
 * A `Viewpoint` is a host at a *step*, which is a task, or the start of a play, at one place of a run. A *layer* is one
 * map of variables, such as the `vars` of a play or what a `set_fact` sets.
 */
import { oncePerObject } from '../../base/data/memo.js';
import { reachableFrom } from '../../base/data/reachable.js';
import { nowhere } from '../../base/source/source.js';
import { looksLikeRouteSocket } from '../../inventory/resolve/control-path.js';
import { templateAt } from '../playbooks/nodes.js';
import { keyOf, nodeOf, notSet } from '../playbooks/value.js';
import { ansibleNamesIn, noHost } from '../plays/hosts.js';
import { mayBeComputed } from '../plays/computed-names.js';
import { askView, membershipAt } from '../plays/membership.js';
import { listGivenFacts } from '../plays/play-vars.js';
import {
  listLayers,
  listWrittenLayers,
  read as readVariable,
  listAllLayers,
} from '../plays/read.js';
import type { PlayRun, Step, Viewpoint } from '../plays/trace.js';
import { type Stack, allNames } from '../plays/written-layers.js';
import type { ArgumentReader } from '../host-files/arguments.js';
import type { Argument } from '../host-files/model.js';
import { isCommonFact } from '../templates/run-time-names.js';
import { containsTemplate } from '../templates/convert-value.js';
import { wordsIn } from './words.js';
import { askShared } from '../host-files/ask-shared.js';

/**
 * Whether Ansible may read a variable to run a task. Only templates read `ansible_managed`, `ansible_env` and the other
 * facts, and only the inventory reads `ansible_group_priority`.
 */
export function isReadByAnsible(name: string): boolean {
  return /^ansible_(?!(?:managed|env|group_priority)$)\w+$/.test(name) && !isCommonFact(name);
}

/**
 * Evaluates the variables that Ansible reads, for a step on a host. With `skipsInherited`, it leaves out those that have
 * not changed since the start of the play.
 */
export function readAnsibleVariables(
  viewpoint: Viewpoint,
  read: ArgumentReader['read'],
  skipsInherited = false,
): readonly (readonly [string, Argument])[] {
  // `askShared` computes its answer once for all hosts that are alike. Its second argument is the key of the cache.
  const names = skipsInherited
    ? askShared(viewpoint, listChangedSinceStart, listChangedSinceStart).split(' ').filter(Boolean)
    : listSettingNames(viewpoint);
  return names.flatMap((name) => {
    // `readVariable` only serves to rule names out. The result comes from `read`, which evaluates a template as the
    // argument of a module, and so keeps the known parts of a value that only a run completes.
    const written = readVariable(viewpoint, name);
    // The ssh socket that we generate for a jump host follows from the route and the address, which are inputs themselves.
    if (written === notSet || looksLikeRouteSocket(name, nodeOf(written))) return [];
    // In a task, `ansible_facts` counts as unknown, whatever `set_fact` has put there, so it is read through
    // `hostvars`.
    const code = name === 'ansible_facts' ? `hostvars[inventory_hostname].${name}` : name;
    const value = read(templateAt(nowhere, `{{ ${code} }}`), [name]);
    return value ? [[name, value] as const] : [];
  });
}

/**
 * A copy of the start of a play that sees nothing of what its tasks set. A step sees what is set before its time
 * `until`. For the real start, which stands for all tasks, that is the end of the play.
 */
export const beforeTasks = oncePerObject((start: Step): Step => ({ ...start, until: start.time }));

/**
 * The names of Ansible's variables that may differ from the start of the play. `ansible_user: "{{ login }}"` also
 * changes with `login`. The names are joined by spaces, because answers are compared by identity: hosts that differ
 * only in their addresses get the same text, and so share what is computed from it.
 */
function listChangedSinceStart(viewpoint: Viewpoint): string {
  const { step, host } = viewpoint;
  const start = { step: beforeTasks(step.run.steps[0] ?? step), host };
  const settings = listSettingNames(viewpoint);
  const dependencies = withVariablesRead(start, settings);
  // Equal for two steps at which the same layers set these variables. A file that was not read is taken to set nothing.
  const keyOfLayers = (reader: Step): string =>
    listAllLayers(listLayers(reader, host, dependencies))
      .flatMap((layer) => (layer.isUnread ? [] : step.run.interpreter.sharing.numberOf(layer)))
      .join();
  // A shortcut that spares reading each variable twice: nothing has changed if the step has the layers and the groups
  // of the start, and no task with a computed name may have set one of the variables.
  const isUntouched =
    keyOfLayers(step) === keyOfLayers(start.step) &&
    membershipAt(viewpoint)(host) === membershipAt(start)(host) &&
    !dependencies.some((name) => mayBeComputed(step, name));
  if (isUntouched) return '';
  const hasChanged = (name: string): boolean =>
    keyOf(readVariable(viewpoint, name)) !== keyOf(readVariable(start, name));
  return settings
    .filter((setting) => withVariablesRead(start, [setting]).some(hasChanged))
    .join(' ');
}

/**
 * The given variables, and those that their templates may read, directly or not. Equal results are the same list
 * object.
 */
function withVariablesRead(viewpoint: Viewpoint, names: readonly string[]): readonly string[] {
  const { project, keep } = viewpoint.step.run.interpreter;
  return askShared(viewpoint, `read by ${names.join()}`, (asked) => {
    const reached = [
      ...reachableFrom(names, (name) => {
        const node = nodeOf(readVariable(asked, name));
        return node && containsTemplate(node) ? wordsIn(project).ofValue(node) : [];
      }),
    ];
    // `keep` is a cache, which returns the first list that had these names.
    return keep(withVariablesRead, reached.join(), () => reached);
  });
}

/**
 * The names of Ansible's variables that may be set at a step. It may find too many, such as those that a later task
 * sets. A fact that `-e` gives is left out, since it stands for a gathered one.
 */
function listSettingNames(viewpoint: Viewpoint): readonly string[] {
  const { step, host } = viewpoint;
  const names = new Set([
    // The inventory gives its names as one text, so that hosts with the same names give the same answer.
    ...askView(viewpoint, (view) => view.listAnsibleNames()).split(' '),
    ...listAllLayers(listWrittenLayers(step, host)).flatMap(({ vars }) => ansibleNamesIn(vars)),
    ...listSettingsOfTasks(step.run),
  ]);
  const facts = listGivenFacts(step);
  return [...names].filter((name) => isReadByAnsible(name) && !facts.has(name)).sort();
}

/** The names that `set_fact`, `add_host` and `include_vars` may set in a playbook. A registered result is no setting. */
const listSettingsOfTasks = oncePerObject((run: PlayRun): readonly string[] => {
  // These logs have a *write* for each task that sets variables: `facts` for `set_fact` and `register`, `added` for
  // `add_host`, and `loaded` for `include_vars`.
  const { facts, added, loaded } = run.state;
  const assigned = [facts, added].flatMap((log) =>
    log.find(allNames).flatMap((write) => {
      const names = log.namesOf(write);
      const isAssignment = /^(?:set_fact|add_host)$/.test(write.step.task?.action ?? '');
      // A write has either a list of names, or a function that tests a name.
      return isAssignment && typeof names === 'object' ? names : [];
    }),
  );
  // A stack is one set of files that an `include_vars` may load. `guesses` gives them without choosing a host.
  const stacks = new Set(loaded.find(allNames).flatMap((write) => write.guesses(noHost)));
  const included = [...stacks].flatMap((stack) => namesInStack(run, stack));
  return [...new Set([...assigned, ...included])].filter(isReadByAnsible);
});

/**
 * The names with `ansible_` in the files that an `include_vars` may load. The stack has `paths` if the files are too many
 * to parse, and they are then searched as text.
 */
function namesInStack(
  { interpreter: { project, keep } }: PlayRun,
  stack: Stack,
): readonly string[] {
  const search = (path: string): readonly string[] =>
    // This matches a key such as `ansible_port:` or `"ansible_port":`.
    project.files.readIf(path)?.text.match(/\bansible_\w+(?=["']? *:)/g) ?? [];
  return keep(
    stack,
    namesInStack,
    () =>
      stack.paths?.flatMap(search) ?? stack(allNames).flatMap(({ vars }) => ansibleNamesIn(vars)),
  );
}
