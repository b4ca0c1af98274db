/** `include_tasks`, `include_role` and their imports. The hosts split only here, where their names or loops differ. */
import { itemAt, addIfNew } from '../../../base/data/arrays.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { MapNode } from '../../../formats/yaml/node.js';
import { keyOfOrigin } from '../../playbooks/describe-read.js';
import { mapsOf } from '../../playbooks/fields.js';
import { isTemplated, hasFixedText, toPattern } from '../../jinja/name-pattern.js';
import { keyOfValue, mapAt, hasUnknownPart } from '../../playbooks/nodes.js';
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
  findEntryDoubts,
  hasFlag,
  keyOfDoubts,
  ownDoubt,
  withCondition,
  withDoubt,
  withKeywords,
} from '../conditions.js';
import { decideNow, forAllHosts, runStretch, type Decided } from '../decide-now.js';
import { noteOpenName } from '../find-files.js';
import { noHost } from '../hosts.js';
import { findDoubtsIn, listIterations, withItem, listLoopNames, type Iteration } from '../loops.js';
import { variablesAt } from '../read.js';
import { withRecipe } from '../recipes.js';
import { isSelected } from '../tags.js';
import type { Doubts, Scope, Stretch, TaskStep, Walker } from '../trace.js';
import { exposeTarget } from './expose.js';
import { findTargets, type Choice, type Target } from './find-targets.js';

export function include(step: TaskStep, walker: Walker): void {
  const isImport = step.task.action.startsWith('import');
  const choices = choose(step, isImport);
  noteGaps(step, choices, isImport);
  for (const branches of listBranches(choices)) {
    const [first] = branches;
    if (isImport && first?.isGuess === false && branches.length === 1) {
      enter(step, walker, withKeywords(step.scope, step.node), { target: first.target, items: [] });
      continue;
    }
    const isSplit = branches.some(({ hosts }) => hosts !== undefined) && branches.length > 1;
    const order = isSplit ? 'unordered' : 'linear';
    runStretch(step.run, walker.now, first?.repeats === true ? 'repeats' : order, (stretch) => {
      const guessed =
        step.scope.guessed ??
        (branches.some(({ isGuess }) => isGuess) ? new Set<string>() : undefined);
      for (const branch of branches) {
        const scope = { ...withEntry(step, choices, branch, stretch), guessed };
        if (isGuessedAgain(step, scope, branch)) continue;
        const entry = { target: branch.target, items: listItems(step, choices, branch) };
        enter(step, walker, isImport ? withKeywords(scope, step.node) : scope, entry);
      }
    });
  }
}

/** A task without a template or loop leads all hosts to the same place, wherever its roles are entered. */
function choose(step: TaskStep, isImport: boolean): Decided<Choice> {
  const { task, run, scope, play, use, parents } = step;
  const decide = (host: string): readonly Choice[] => {
    const variables = variablesAt({ step, host: isImport ? noHost : host });
    return listIterations(step, variables).map((iteration) =>
      findTargets(step, withItem(variables, iteration), iteration),
    );
  };
  if (!isFixed(task))
    return decideNow(step, {
      decide,
      describe: ({ targets, isKnown, gaps }) =>
        [isKnown, ...targets.map(({ key }) => key), ...gaps.map(({ name }) => name)].join('\n'),
    });
  const { keep, sharing } = run.interpreter;
  const places = [scope.search, play.folder].map(sharing.numberOf);
  return keep(task, [...places, ...[use, ...parents].map((one) => one?.role.path)].join(), () =>
    forAllHosts(decide(noHost)),
  );
}

/** Whether a task names the same file or role for every host. */
const isFixed = oncePerObject(
  (task: Task) =>
    findLoop(task) === undefined &&
    !isTemplated(task.operand ?? '') &&
    !containsTemplate(task.args),
);

/** One file or role in one iteration, and the hosts that take it. */
interface Branch {
  readonly target: Target;
  /** For each list of choices that has it, the choice. */
  readonly choices: Map<readonly Choice[], Choice>;
  readonly repeats: boolean;
  /** Undefined if all hosts of the step take it. */
  hosts: Set<string> | undefined;
  isGuess: boolean;
}

/** For each iteration, the branches among which a host chooses. */
const listBranches = oncePerObject(
  ({ classes }: Decided<Choice>): readonly (readonly Branch[])[] => {
    const iterations = new Map<number, Map<string, Branch>>();
    for (const list of classes.keys())
      for (const choice of list) {
        const repeats = choice.iteration.anyItem !== undefined;
        const branches = memo(
          iterations,
          repeats ? -1 : choice.iteration.index,
          () => new Map<string, Branch>(),
        );
        for (const target of choice.targets)
          memo(branches, target.key, () => ({
            target,
            choices: new Map(),
            repeats,
            hosts: undefined,
            isGuess: false,
          })).choices.set(list, choice);
      }
    return [...iterations]
      .sort(([a], [b]) => a - b)
      .map(([, byKey]) => {
        const branches = [...byKey.values()];
        shareFromFiles(branches);
        for (const branch of branches) {
          const lists = [...branch.choices.keys()];
          if (lists.length < classes.size)
            branch.hosts = new Set(lists.flatMap((list) => classes.get(list) ?? []));
          branch.isGuess ||= [...branch.choices.values()].some(isCandidate);
        }
        return branches;
      });
  },
);

function isCandidate({ isKnown, iteration }: Choice): boolean {
  return !isKnown || (iteration.isGuess && iteration.anyItem === undefined);
}

/** In older versions, such as 2.18, all hosts that include a role get the `tasks_from` and `vars_from` of one of them. */
function shareFromFiles(branches: readonly Branch[]): void {
  const byRole = new Map<string, Branch[]>();
  for (const branch of branches)
    if (branch.target.use !== undefined)
      memo(byRole, branch.target.use.role.path, () => []).push(branch);
  for (const same of byRole.values()) {
    const all = same.length < 2 ? [] : same.flatMap(({ choices }) => [...choices]);
    for (const [list, choice] of all)
      for (const { choices } of same) choices.set(list, { ...choice, isKnown: false });
  }
}

/** The scope behind the condition that a host takes this branch. The `when` of an include is judged once. */
function withEntry(
  step: TaskStep,
  { of }: Decided<Choice>,
  branch: Branch,
  stretch: Stretch,
): Scope {
  const { share } = step.run.interpreter.sharing;
  // With `run_once`, only the first host includes anything.
  const isForFirstHost =
    step.task.action.startsWith('include') &&
    hasFlag(step, 'run_once') &&
    !(step.run.interpreter.takesVisible && step.run.listHosts().size === 1);
  const enters = share((host): Doubts => {
    const choice = branch.choices.get(of(host));
    const doubts = choice && findDoubtsIn(step, host, choice.iteration);
    if (choice === undefined || doubts === undefined) return undefined;
    const others = doubts.filter((doubt) => doubt !== ownDoubt);
    const isOpen = others.length < doubts.length || !choice.isKnown || isForFirstHost;
    return isOpen ? withDoubt(others, itemAt(scope.conditions, -1)) : others;
  }, keyOfDoubts);
  const isGuess = [...branch.choices.values()].every(({ isKnown }) => !isKnown);
  const isWild =
    includesTasks(step.task) &&
    !hasFixedText(toPattern(nameOfFile(step.task))) &&
    [...branch.choices.values()].every(({ isKnown, gaps }) => !isKnown && gaps.length > 0);
  const isForAll =
    !isForFirstHost &&
    !branch.isGuess &&
    !branch.repeats &&
    branch.hosts === undefined &&
    nodeAt(step.node, 'when') === undefined &&
    !isOptional(step.node) &&
    isSelected(step) === 'yes';
  const isOnlyWay = (host: string): boolean => {
    const choice = branch.choices.get(of(host));
    return choice?.isKnown === true && !choice.iteration.isGuess && !isForFirstHost;
  };
  const scope = withCondition(step.scope, {
    enters,
    stretch,
    isGuess,
    isWild,
    isForAll,
    isOnlyWay,
  });
  return { ...scope, hosts: branch.hosts ?? scope.hosts };
}

/** Guesses within a guess would multiply. Each candidate is entered once, and a gap stands for the other times. */
function isGuessedAgain(step: TaskStep, { guessed, conditions }: Scope, branch: Branch): boolean {
  const { key } = branch.target;
  if (!branch.isGuess || guessed === undefined || addIfNew(guessed, key)) return false;
  const gap = noteOpenName(step, nameOfFile(step.task) || key);
  const enters = conditions.at(-1)?.enters;
  if (gap) step.run.gaps.push({ gap, step, isMetBy: (host) => enters?.(host) !== undefined });
  return true;
}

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
  const toSources = (kind: VarsSource['kind'], maps: readonly MapNode[]): VarsSource[] =>
    maps.map((from) => ({ kind: role === undefined ? 'task vars' : kind, role, from }));
  const scope: Scope = {
    ...(applied ? withKeywords(outer, applied) : outer),
    vars: [
      ...outer.vars,
      ...toSources('role_entry_vars', task.vars),
      ...mapsOf(nodeAt(applied, 'vars')).map((from): VarsSource => ({ kind: 'task vars', from })),
    ],
    params: [
      ...outer.params,
      ...toSources('role_params', isIncluded ? mapsOf(nodeAt(task.node, 'vars')) : []),
      ...items,
      ...(use && step.use ? parameters(step.use) : []),
    ],
    search: searchBelow(outer.search, task),
  };
  exposeTarget(step, walker.now(), scope, target);
  if (use !== undefined) walker.enterRole(step, scope, use);
  else if (path !== undefined) walker.enterFile(step, scope, path);
}

/** The variables of the loop. They depend on the host only if its hosts have different items. */
function listItems(step: TaskStep, { of }: Decided<Choice>, { choices }: Branch): Scope['params'] {
  return listLoopNames(step.task).flatMap((name): Scope['params'] => {
    const toSource = (choice: Choice | undefined): VarsSource | undefined =>
      choice && toItemSource(step, choice.iteration, name);
    const [only, ...others] = new Set([...choices.values()].map(toSource));
    if (others.length > 0)
      return [{ names: [name], sourceOf: (host) => toSource(choices.get(of(host))) }];
    return only ? [only] : [];
  });
}

function toItemSource(
  step: TaskStep,
  { vars, index, anyItem }: Iteration,
  name: string,
): VarsSource | undefined {
  const { keep, takesVisible } = step.run.interpreter;
  const node = nodeAt(vars, name);
  if (vars === undefined || node === undefined) return undefined;
  const source = { kind: 'loop_var', from: mapAt(vars, [[name, node]]) } as const;
  const key = `item ${name} ${keyOfValue(node)} ${keyOfOrigin(node)}`;
  const isOpen = node.kind === 'unknown' || containsTemplate(node);
  if (!isOpen && !(takesVisible && hasUnknownPart(node))) return keep(step.node, key, () => source);
  const unknown = { ...unknownValue('input', vars), parts: isOpen ? undefined : node };
  return keep(takesVisible ? step : step.node, `${key} ${takesVisible && index}`, () => ({
    ...source,
    condition: 'only there',
    result: anyItem ?? withRecipe(unknown, { kind: 'item', step, index }),
  }));
}

/** Ansible cannot load a play without its imports, whatever their conditions are. */
function noteGaps(step: TaskStep, { classes, of }: Decided<Choice>, isImport: boolean): void {
  for (const gap of new Set([...classes.keys()].flat().flatMap(({ gaps }) => gaps))) {
    const meets = (host: string, { gaps, iteration }: Choice): boolean =>
      gaps.includes(gap) && (isImport || findDoubtsIn(step, host, iteration) !== undefined);
    const isMetBy = step.run.interpreter.sharing.share(
      (host) =>
        findEntryDoubts(step, host) !== undefined && of(host).some((choice) => meets(host, choice)),
    );
    step.run.gaps.push({ gap, step, isMetBy });
  }
}
