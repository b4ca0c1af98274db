/**
 * Follows `include_tasks`, `include_role` and their imports into the files and roles that they name. The name and the
 * loop are evaluated for each host, and each file or role that results is entered once for all hosts that name it. With
 * Debian and Red Hat hosts, this task has two *branches*:
 *
 *     - include_tasks: "{{ os }}.yml"
 *
 * If only a run knows the name, each file that fits it is entered as a *guess*.
 */
import { itemAt, addIfNew } from '../../../base/data/arrays.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import { keyOfOrigin } from '../../playbooks/describe-read.js';
import { mapsOf } from '../../playbooks/fields.js';
import { isTemplated, hasFixedText, toPattern } from '../../jinja/name-pattern.js';
import { keyOfValue, mapOf, hasUnknownPart } from '../../playbooks/nodes.js';
import { parameters, type VarsSource } from '../../playbooks/role-order.js';
import { searchBelow } from '../../playbooks/roles.js';
import {
  isOptional,
  findLoop,
  nameOfFile,
  includesTasks,
  type Task,
} from '../../playbooks/tasks.js';
import { unknownValue } from '../../playbooks/value.js';
import { containsTemplate } from '../../templates/convert-value.js';
import {
  hasFlag,
  keyOfDoubts,
  ownDoubt,
  withCondition,
  withDoubt,
  withKeywords,
  mayReach,
  noteGap,
} from '../conditions.js';
import { decideNow, forAllHosts, runStretch, type Decided } from '../decide-now.js';
import { noteOpenName } from '../find-files.js';
import { noHost } from '../hosts.js';
import { findDoubtsIn, listLoopNames, type Iteration, mapIterations } from '../loops.js';
import { withRecipe } from '../recipes.js';
import { isSelected } from '../tags.js';
import type { Doubts, Scope, Stretch, TaskStep, Walker } from '../trace.js';
import { exposeTarget } from './expose.js';
import { findTargets, type Choice, type Target } from './find-targets.js';
import { keyOfRoles } from '../role-scope.js';
import { listVarsOf } from '../written-layers.js';
import { listBranches, type Branch } from './list-branches.js';

/**
 * `step` is the including task at its place in a play. Its `scope` has the conditions and variables that it inherits.
 */
export function include(step: TaskStep, walker: Walker): void {
  const isImport = step.task.action.startsWith('import');
  const choices = choose(step, isImport);
  noteGaps(step, choices, isImport);
  for (const branches of listBranches(choices)) {
    // These are the branches of one iteration. `repeats` is set for the iteration that stands for a whole unknown loop.
    const [first] = branches;
    // An import with a known name is no condition: its tasks only inherit its keywords.
    if (isImport && first?.isGuess === false && branches.length === 1) {
      enter(step, walker, withKeywords(step.scope, step.node), { target: first.target, items: [] });
      continue;
    }
    // A branch has `hosts` only if some hosts do not take it. Hosts in different branches run them in no known order.
    const isSplit = branches.some(({ hosts }) => hosts !== undefined) && branches.length > 1;
    const order = isSplit ? 'unordered' : 'linear';
    // A stretch is the range of tasks that one iteration runs. Unless its order is linear, a task in it may see what
    // later ones set.
    runStretch(step.run, walker.now, first?.repeats === true ? 'repeats' : order, (stretch) => {
      // The outermost include with a guess starts the set of entered guesses, and the includes inside it share that.
      const guessed =
        step.scope.guessed ??
        (branches.some(({ isGuess }) => isGuess) ? new Set<string>() : undefined);
      for (const branch of branches) {
        const scope = { ...scopeInBranch(step, choices, branch, stretch), guessed };
        if (isGuessedAgain(step, scope, branch)) continue;
        const entry = { target: branch.target, items: listItems(step, choices, branch) };
        enter(step, walker, isImport ? withKeywords(scope, step.node) : scope, entry);
      }
    });
  }
}

/**
 * Finds where the task leads each host. A host gets a list with one `Choice` for each iteration of the loop. In the
 * result, `of(host)` gives that list, and `classes` maps each distinct list to the hosts that have it.
 */
function choose(step: TaskStep, isImport: boolean): Decided<Choice> {
  const { task, run, scope, play } = step;
  // Ansible resolves an import while it loads the play, when it has no host.
  const decide = (host: string): readonly Choice[] =>
    mapIterations(step, isImport ? noHost : host, (variables, iteration) =>
      findTargets(step, variables, iteration),
    );
  // Hosts whose choices have equal descriptions are treated as one.
  const describe = ({ targets, isKnown, gaps }: Choice): string =>
    [isKnown, ...targets.map(({ key }) => key), ...gaps.map(({ name }) => name)].join('\n');
  if (!isFixed(task)) return decideNow(step, decide, describe);
  // A task without a template or loop reads no variable, so only the places that are searched decide its target. These
  // make the key of the cache: the search for roles, the folder of the playbook, and the roles around the task.
  const { keep, sharing } = run.interpreter;
  const key = [...[scope.search, play.folder].map(sharing.numberOf), keyOfRoles(step)].join();
  return keep(task, key, () => forAllHosts(decide(noHost)));
}

/** Whether a task names the same file or role for every host. */
const isFixed = oncePerObject(
  (task: Task) =>
    findLoop(task) === undefined &&
    !isTemplated(task.operand ?? '') &&
    !containsTemplate(task.args),
);

/**
 * The scope inside a branch, with the condition that a host takes it. Unlike that of an import, the `when` of an
 * include is judged only here.
 */
function scopeInBranch(
  step: TaskStep,
  { of }: Decided<Choice>,
  branch: Branch,
  stretch: Stretch,
): Scope {
  const { share } = step.run.interpreter.sharing;
  const isForFirstHost = includesOnlyForFirstHost(step);
  // Says whether a host enters the branch: undefined if it does not, and otherwise the *doubts*, which are the
  // conditions that only a run decides. `share` computes this once for all hosts that are alike.
  const enters = share((host): Doubts => {
    const choice = branch.choices.get(of(host));
    const doubts = choice && findDoubtsIn(step, host, choice.iteration);
    if (choice === undefined || doubts === undefined) return undefined;
    // `ownDoubt` is a placeholder for any doubt about the include itself. It is replaced by the condition of this
    // branch, the last of `scope` below, because the tasks inside the branch can take that condition as true.
    const inherited = doubts.filter((doubt) => doubt !== ownDoubt);
    const isUndecided = inherited.length < doubts.length || !choice.isKnown || isForFirstHost;
    return isUndecided ? withDoubt(inherited, itemAt(scope.conditions, -1)) : inherited;
  }, keyOfDoubts);

  const choices = [...branch.choices.values()];
  // Unlike `branch.isGuess`, this is true only if no host of the branch knows the name.
  const isGuess = choices.every(({ isKnown }) => !isKnown);
  const isSameForAll = !branch.isGuess && !branch.repeats && branch.hosts === undefined;
  const scope = withCondition(step.scope, {
    enters,
    stretch,
    isGuess,
    // The file is entered only because the name may be any at all.
    isWild: isGuess && mayNameAnyFile(step.task) && choices.every(({ gaps }) => gaps.length > 0),
    // Every host that gets to the include takes this branch.
    isForAll: isSameForAll && !isForFirstHost && !mayBeSkipped(step),
    // Whether the host enters this branch exactly once if the `when` of the include holds.
    isOnlyWay(host) {
      const choice = branch.choices.get(of(host));
      return choice?.isKnown === true && !choice.iteration.isGuess && !isForFirstHost;
    },
  });
  return { ...scope, hosts: branch.hosts ?? scope.hosts };
}

/**
 * With `run_once`, only the first host includes anything. A play with a single host is exempt if `takesVisible` is set,
 * as it is when the plays are followed to list their tasks and render their files.
 */
function includesOnlyForFirstHost(step: TaskStep): boolean {
  return (
    step.task.action.startsWith('include') &&
    hasFlag(step, 'run_once') &&
    !(step.run.interpreter.takesVisible && step.run.listHosts().size === 1)
  );
}

/** True for `include_tasks: "{{ hook }}"`, whose name has no fixed text. */
function mayNameAnyFile(task: Task): boolean {
  return includesTasks(task) && !hasFixedText(toPattern(nameOfFile(task)));
}

/** Whether a `when`, its tags or a keyword such as `failed_when` (`isOptional`) may keep a task from taking effect. */
function mayBeSkipped(step: TaskStep): boolean {
  return (
    nodeAt(step.node, 'when') !== undefined || isOptional(step.node) || isSelected(step) !== 'yes'
  );
}

/**
 * Whether a guess was already entered below the same unknown name. Nested guesses would multiply, so the file is then
 * recorded as a *gap*, which is something that could not be read.
 */
function isGuessedAgain(step: TaskStep, { guessed, conditions }: Scope, branch: Branch): boolean {
  const { key } = branch.target;
  if (!branch.isGuess || guessed === undefined || addIfNew(guessed, key)) return false;
  noteGap(
    step,
    noteOpenName(step, nameOfFile(step.task) || key),
    (host) => itemAt(conditions, -1).enters?.(host) !== undefined,
  );
  return true;
}

/** Adds the variables and keywords that the task gives to what it includes, and walks through that. */
function enter(
  step: TaskStep,
  walker: Walker,
  outer: Scope,
  { target, items }: { readonly target: Target; readonly items: Scope['params'] },
): void {
  const { task } = step;
  const { path, use } = target;
  const isIncluded = task.action.startsWith('include');
  const [applied] = mapsOf(nodeAt(task.args, 'apply'));
  const role = use?.role.name;
  const kindOfVars = use ? 'role_entry_vars' : 'task vars';
  const kindOfParams = use ? 'role_params' : 'task vars';
  const scope: Scope = {
    ...(applied ? withKeywords(outer, applied) : outer),
    vars: [
      ...outer.vars,
      ...task.vars.map((from): VarsSource => ({ kind: kindOfVars, role, from })),
      ...listVarsOf(applied, 'task vars'),
    ],
    // Unlike `vars`, these win over `set_fact` and `include_vars`.
    params: [
      ...outer.params,
      ...(isIncluded ? listVarsOf(task.node, kindOfParams, role) : []),
      ...items,
      // The parameters of the role around the task reach a role that the task includes.
      ...(use && step.use ? parameters(step.use) : []),
    ],
    search: searchBelow(outer.search, task),
  };
  // The defaults and `vars/` of a role may become visible to the rest of the play, as with `public: true`.
  exposeTarget(step, walker.now(), scope, target);
  if (use !== undefined) walker.enterRole(step, scope, use);
  else if (path !== undefined) walker.enterFile(step, scope, path);
}

/**
 * The variables of the loop, such as `item`. They depend on the host only if the hosts of the branch have different
 * items.
 */
function listItems(step: TaskStep, { of }: Decided<Choice>, { choices }: Branch): Scope['params'] {
  return listLoopNames(step.task).flatMap((name): Scope['params'] => {
    const toSource = (choice: Choice | undefined): VarsSource | undefined =>
      choice && toItemSource(step, choice.iteration, name);
    const [source, ...differing] = new Set([...choices.values()].map(toSource));
    if (differing.length > 0)
      return [{ names: [name], sourceOf: (host) => toSource(choices.get(of(host))) }];
    return source ? [source] : [];
  });
}

/**
 * One variable of the loop, such as `item`, as a source of variables. The cache `keep` gives the same object for equal
 * items, so that their hosts go on sharing results.
 */
function toItemSource(
  step: TaskStep,
  { vars, index, anyItem }: Iteration,
  name: string,
): VarsSource | undefined {
  const { keep, takesVisible } = step.run.interpreter;
  const node = nodeAt(vars, name);
  if (vars === undefined || node === undefined) return undefined;
  const source = { kind: 'loop_var', from: mapOf(vars, name, node) } as const;
  const key = `item ${name} ${keyOfValue(node)} ${keyOfOrigin(node)}`;
  const isWhollyUnknown = node.kind === 'unknown' || containsTemplate(node);
  // If files are rendered (`takesVisible`), an item with an unknown part counts as unknown too.
  const isKnown = !isWhollyUnknown && !(takesVisible && hasUnknownPart(node));
  if (isKnown) return keep(step.node, key, () => source);
  // If files are rendered, the renderer evaluates an unknown item again. `withRecipe` attaches the step and the index
  // that the renderer needs, so the cache then tells items apart by these too.
  const unknown = { ...unknownValue('input', vars), parts: isWhollyUnknown ? undefined : node };
  return keep(takesVisible ? step : step.node, `${key} ${takesVisible && index}`, () => ({
    ...source,
    // A `condition` marks the source as uncertain. Its text is for people, and completes "may apply …".
    condition: 'only there',
    // `anyItem` is set if the whole loop is unknown.
    result: anyItem ?? withRecipe(unknown, { kind: 'item', step, index }),
  }));
}

/**
 * Records the targets that cannot be found. A missing import affects a host whatever its `when` is, since Ansible
 * cannot load the play.
 */
function noteGaps(step: TaskStep, { classes, of }: Decided<Choice>, isImport: boolean): void {
  for (const gap of new Set([...classes.keys()].flat().flatMap(({ gaps }) => gaps))) {
    const meets = (host: string, { gaps, iteration }: Choice): boolean =>
      gaps.includes(gap) && (isImport || findDoubtsIn(step, host, iteration) !== undefined);
    const isMetBy = step.run.interpreter.sharing.share(
      (host) => mayReach(step, host) && of(host).some((choice) => meets(host, choice)),
    );
    noteGap(step, gap, isMetBy);
  }
}
