/**
 * Ansible's order of precedence for the variables of a play. The lists `belowInventory` and `aboveInventory` spell out
 * that order, and the rest of the file implements their rows.
 *
 * A *rank* is one row, such as role defaults or `set_fact`. It is a function that takes a `Question` (some variables of
 * one host at one task) and gives the *layers*, or maps of variables, of that row, lowest first:
 *
 *     vars: {port: 80}              # the rank of play vars has the layer {port: 80}
 *     tasks:
 *       - set_fact: {port: 81}      # for later tasks, the rank of `set_fact` has the layer {port: 81},
 *         when: probe.changed       # with a `condition`, since it only may apply
 */
import { pushAll, addIfNew } from '../../base/data/arrays.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { nowhere } from '../../base/source/source.js';
import { isReplaceable } from '../../ansible/layers/own-names.js';
import { lineOf, type RoleUse } from '../playbooks/model.js';
import { mayBe } from '../jinja/name-pattern.js';
import { mapAt, undecidedAt } from '../playbooks/nodes.js';
import {
  maySkipInOldest,
  onCondition,
  type RoleSources,
  type VarsSource,
} from '../playbooks/role-order.js';
import { isInclude, listLoopVariables } from '../playbooks/tasks.js';
import { notSet, unknownValue, type Value } from '../playbooks/value.js';
import { chooseValue, type Rank } from './choose-value.js';
import { noHost } from './hosts.js';
import { askView } from './membership.js';
import { mayComeFromInventory } from './open-world.js';
import {
  listGivenVars,
  listPlayVars,
  listPrompts,
  listVarsFiles,
  listLoadedRoleVars,
} from './play-vars.js';
import { readAnsibleValue } from './situation.js';
import { visitChanges } from './state.js';
import type { Exposure, Log, PlayRun, Step, Viewpoint, Write } from './trace.js';
import {
  keyOfNames,
  setsAny,
  type Names,
  type PlayLayer,
  type Stack,
  mayApply,
} from './written-layers.js';

/**
 * Asks for some variables, or without `names` for all, of a `host` at a `step`, which is a task or the start of a play
 * or role. The host `noHost` stands for Ansible while it loads a play.
 */
export interface Question extends Viewpoint {
  readonly names: Names;
  /**
   * How much of each rank the caller needs:
   * - `value`: only the layers that decide the value.
   * - `options`: all that may win, even below a value that is not known.
   * - `layers`: also the values that the winner replaces.
   * - `written`: only what stands in the files of the play and its roles, and nothing that a task sets.
   */
  readonly wants: 'value' | 'options' | 'layers' | 'written';
}

/** `include_vars`, and above it `set_fact` and `register`. */
const ranksOfTasks: readonly Rank<Question>[] = [
  (question) => listLayersOfLoads(findLoads(question, 'variables'), question),
  (question) => replacing(listSetByTasks(question.step.run.state.facts, question)),
];

/**
 * The files that `community.sops.load_vars` has loaded as facts of the host. They rank below the variables of a play.
 */
const ofLoadedFacts: Rank<Question> = (question) =>
  listLayersOfLoads(findLoads(question, 'facts'), question);

/**
 * The ranks that lose to the inventory, lowest first: the defaults of all visible roles, and then those of the role
 * that the step is in.
 */
export const belowInventory: readonly Rank<Question>[] = [
  (question) => listExposed(question, 'defaults'),
  ({ step, names }) => step.scope.role().defaults(names),
];

/** The ranks that beat the inventory, lowest first. */
export const aboveInventory: readonly Rank<Question>[] = [
  listAddHostVars,
  ofLoadedFacts,
  ({ step, names }) => replacing(listPlayVars(step.run, names)),
  listPrompts,
  (question) => listVarsFiles(question, question.names),
  (question) => listExposed(question, 'vars'),
  ({ step, names }) => step.scope.role().vars(names),
  ({ step, names }) => replacing(step.run.interpreter.layers.load(listTaskVars(step), names)),
  // An explanation shows the unread files of `include_vars` in their rank. For a value, they are the lowest rank.
  (question) => (question.wants === 'layers' ? listUnread(question) : []),
  ...ranksOfTasks,
  ({ step, names }) => step.scope.role().params(names),
  (question) => replacing(listParams(question)),
  listGivenVars,
];

/** The ranks that `hostvars` has above the inventory. It has nothing of a play or a role. */
export const aboveInHostvars: readonly Rank<Question>[] = [
  listAddHostVars,
  ofLoadedFacts,
  ...ranksOfTasks,
  listGivenVars,
];

export const inHostvars: readonly Rank<Question>[] = [listUnread, askInventory, ...aboveInHostvars];

/** The value that some ranks give a variable. */
export function readRanks(
  ranks: readonly Rank<Question>[],
  { step, host, isTesting = false }: Viewpoint,
  name: string,
): Value {
  step.run.namesRead.add(name);
  const {
    hosts: { world: standInWorld },
    sharing,
    takesVisible,
  } = step.run.interpreter;
  const value = chooseValue(
    ranks,
    { step, host, isTesting, names: [name], wants: 'value' },
    name,
    takesVisible,
  );
  // `standInWorld` is set if an inventory cannot be read. Made-up hosts (`standIns`) then take the place of its hosts,
  // and may get the variable from there. `sharing.ask` records the question, so no real host shares their result.
  const mayBeSetUnseen =
    value === notSet &&
    standInWorld !== undefined &&
    mayComeFromInventory(name) &&
    sharing.ask((asked) => standInWorld.standIns.has(asked), host);
  return mayBeSetUnseen ? ofUnseenInventory : value;
}

const ofUnseenInventory = unknownValue('input', nowhere);

/**
 * One of Ansible's own variables, such as `inventory_dir`. Undefined for other names, and if the inventory or one of
 * the ranks `above` it may replace the value.
 */
export function readMagic(
  viewpoint: Viewpoint,
  name: string,
  above = aboveInventory,
): Value | undefined {
  if (!isReplaceable(name)) return readAnsibleValue(viewpoint, name);
  const question: Question = { ...viewpoint, names: [name], wants: 'layers' };
  const isReplaced =
    above.some((rank) => rank(question).some(({ vars }) => setsAny(vars, [name]))) ||
    (viewpoint.host !== noHost && askView(viewpoint, (view) => view.replacesMagic(name)));
  return isReplaced ? undefined : readAnsibleValue(viewpoint, name);
}

/** The rank of the inventory with its `group_vars` and `host_vars`, for the first of the names. */
export function askInventory(question: Question): readonly PlayLayer[] {
  const [name = ''] = question.names ?? [];
  return question.host === noHost ? [] : askView(question, (view) => view.listLayers(name));
}

/** The `vars` of the blocks and includes around a step, and of its task. */
export function listTaskVars({ scope, task }: Step): readonly VarsSource[] {
  return task === undefined || task.vars.length === 0
    ? scope.vars
    : [...scope.vars, ...task.vars.map((from): VarsSource => ({ kind: 'task vars', from }))];
}

/** The parameters of the includes around a step, and the items of their loops. */
function listParams({ step, host, names, wants }: Question): readonly PlayLayer[] {
  const { scope, run } = step;
  const sources = scope.params.flatMap((param) => {
    // Only the item of a loop that differs between hosts has `sourceOf`.
    if (!('sourceOf' in param)) return param;
    const isWanted = host !== noHost && (names?.some((name) => param.names.includes(name)) ?? true);
    return (isWanted ? param.sourceOf(host) : undefined) ?? [];
  });
  const withItems = wants === 'value' ? sources : [...sources, ...listOwnItems(step)];
  return run.interpreter.layers.load(withItems, names);
}

/** The loop variables of the task itself. All its iterations are one step, so these have only a name and no value. */
export function listOwnItems({ task }: Step): readonly VarsSource[] {
  return task === undefined || isInclude(task) ? [] : itemSources(task);
}

const itemSources = oncePerObject((task: NonNullable<Step['task']>): readonly VarsSource[] =>
  listLoopVariables(task).map((name) => ({
    kind: 'loop_var',
    from: mapAt(task.node, [[name, undecidedAt(task.node)]]),
    // The condition completes "may apply …": the variable exists only within this task.
    condition: 'only there',
  })),
);

/**
 * The defaults or `vars/` of all roles that the play has *exposed*, that is, made visible to all its tasks. The roles
 * that includes add come after those that are loaded with the play.
 *
 * If a role is loaded twice, the `import_role` in it is *repeated*. From 2.15 on, ansible-core applies the imported
 * variables at the second place, and before that at the first. So they get two layers: one that only may apply at the
 * second place, and a certain one at the bottom.
 */
function listExposed(question: Question, part: keyof RoleSources): readonly PlayLayer[] {
  const { run } = question.step;
  const loadedWithPlay = listLoadedRoleVars(run, part, question.names);
  if (run.exposures.length === 0 || question.host === noHost) return loadedWithPlay;
  const loadHighestFirst = (sources: readonly VarsSource[]): readonly PlayLayer[] =>
    run.interpreter.layers.load(sources, question.names).toReversed();
  // `visitChanges` goes through what earlier tasks may have done, latest first, until its callback returns true. So
  // both collections of layers are filled from the highest to the lowest, and turned around at the end.
  const addedByIncludes: PlayLayer[] = [];
  const bottomCopies = new Set<PlayLayer>();
  const certainlyExposedLater = new Set<RoleUse>();
  visitChanges(findExposures(run, question.names), question, (exposure, isCertain) => {
    // Of the repeats of one import, only the last counts.
    if (exposure.isRepeated === true && certainlyExposedLater.has(exposure.use)) return false;
    if (isCertain) certainlyExposedLater.add(exposure.use);
    const sources = isCertain ? exposure[part] : asPossiblyExposed(exposure)[part];
    const isCertainRepeat = isCertain && exposure.isRepeated === true;
    if (isCertainRepeat) for (const layer of loadHighestFirst(sources)) bottomCopies.add(layer);
    // `maySkipInOldest` marks the sources as ones that only may apply, depending on the version of ansible-core.
    const ofExposure = loadHighestFirst(isCertainRepeat ? maySkipInOldest(sources) : sources);
    pushAll(addedByIncludes, ofExposure);
    // For a value, nothing below a winner is needed.
    return question.wants === 'value' && ofExposure.some(isWinner);
  });
  const layers = [...loadedWithPlay, ...addedByIncludes.reverse()];
  // A repeated import that is certain at another place needs no copy at the bottom.
  for (const layer of layers) bottomCopies.delete(layer);
  return [...[...bottomCopies].reverse(), ...layers];
}

/** The variables of a role that only may have been included. */
const asPossiblyExposed = oncePerObject(({ use, defaults, vars }: Exposure): RoleSources => {
  const condition = `after the task at ${lineOf(use.node)}`;
  return { defaults: onCondition(defaults, condition), vars: onCondition(vars, condition) };
});

/**
 * The includes so far whose roles expose one of the names. `keep` caches the list, so only new includes are checked.
 */
export function findExposures(run: PlayRun, names: Names): readonly Write<Exposure>[] {
  const { keep, layers } = run.interpreter;
  const cache = keep(run.exposures, keyOfNames(names), () => ({
    writes: [] as Write<Exposure>[],
    checked: 0,
  }));
  const setsName = ({ defaults, vars }: Exposure): boolean =>
    layers.load([...defaults, ...vars], names).length > 0;
  // `guesses` lists all roles that the include may lead to, which are the same for any host.
  for (const write of run.exposures.slice(cache.checked))
    if (write.guesses(noHost).some(setsName)) cache.writes.push(write);
  cache.checked = run.exposures.length;
  return cache.writes;
}

/**
 * Whether a layer certainly hides all lower ones. `hidesLower` marks a task that has certainly run, although its result
 * is not known.
 */
export function isWinner({ condition, hidesLower, combines }: PlayLayer): boolean {
  return combines === 'replace' && (condition === undefined || hidesLower === true);
}

/** The variables of `add_host` are the host's own in the inventory, so its `host_vars` beat them. */
function listAddHostVars(question: Question): readonly PlayLayer[] {
  return listSetByTasks(question.step.run.state.added, question).filter(
    ({ vars }) =>
      !askView(question, (view) => vars.entries.some(({ key }) => view.hasInHostVars(key))),
  );
}

/** An answer lists at most so many of the tasks that set one variable. */
const maxWrites = 32;

/** The layer of a task that only may have run. */
const asPossible = oncePerObject((layer: PlayLayer): PlayLayer => ({
  ...layer,
  condition: layer.condition ?? mayApply,
  hidesLower: false,
}));

/** The files of `include_vars` that cannot be read. For a value, these count only if nothing sets the variable. */
export function listUnread(question: Question): readonly PlayLayer[] {
  return listLayersOfLoads(question.step.run.state.unread, question);
}

/** The tasks that load a file with one of the names, either as variables or as facts. */
function findLoads({ step, names }: Question, as: 'variables' | 'facts'): readonly Write<Stack>[] {
  const { loaded, loadedAsFacts } = step.run.state;
  if (loadedAsFacts.size === 0) return as === 'facts' ? [] : loaded.find(names);
  return loaded.find(names).filter((write) => loadedAsFacts.has(write) === (as === 'facts'));
}

/**
 * The layers of the files that `include_vars` has loaded before the step, as far as the question needs them. A `Write`
 * is one such task, and its `Stack` is a function that gives the layers of its files for some names.
 */
function listLayersOfLoads(
  writes: readonly Write<Stack>[],
  question: Question,
): readonly PlayLayer[] {
  const { names, host, wants, step } = question;
  if (writes.length === 0 || host === noHost || wants === 'written') return [];
  const listsUnreadFiles = writes === step.run.state.unread;
  const layers = new Set<PlayLayer>();
  const possibleStacks = new Set<Stack>();
  const endsAtWinner = wants === 'value' || wants === 'options';
  // The callback gets the latest task first, and returns true once no earlier one is needed.
  visitChanges(writes, question, (stack, isCertain) => {
    // Several tasks may load the same files, which need to be listed as possible only once.
    if (!isCertain && !addIfNew(possibleStacks, stack)) return false;
    // `giveUp` gives an unknown value if too many large files have the name to parse them.
    const unknown = endsAtWinner ? stack.giveUp?.(names?.[0] ?? '') : undefined;
    if (unknown !== undefined) {
      layers.add(unknown);
      return true;
    }
    const ofStack = stack(names).map((layer) => (isCertain ? layer : asPossible(layer)));
    for (const layer of ofStack.toReversed()) layers.add(layer);
    // For a value, one unread file is enough, and so is a readable one that hides all earlier files.
    if (endsAtWinner)
      return listsUnreadFiles || ofStack.some((layer) => isWinner(layer) && !layer.isUnread);
    // An explanation lists the replaced values too, and is cut short only if it is about one variable.
    return names?.length === 1 && !listsUnreadFiles && layers.size >= maxWrites;
  });
  return [...layers].reverse();
}

/**
 * The layers that `set_fact`, `register` or `add_host` have set before the step, as far as the question needs them.
 * `log` has one `Write` for each such task. They are visited from the last to the first:
 *
 *     - set_fact: {port: 80}                          # visited only for an explanation (`wants` is `layers`)
 *     - set_fact: {port: 81}                          # a winner, at which a question about the value ends
 *     - {set_fact: {port: 82}, when: probe.changed}   # only may apply, so the search goes on
 */
function listSetByTasks(log: Log, question: Question): readonly PlayLayer[] {
  const { names, host, wants } = question;
  const writes = host === noHost || wants === 'written' ? [] : log.find(names);
  if (writes.length === 0) return [];
  const isAboutOneName = names?.length === 1;
  const layers = new Set<PlayLayer>();
  // The names that a later write certainly sets. A question about many variables skips the writes that have only such
  // names.
  const settled = new Set<string>();
  const isSettled = (write: Write<PlayLayer>): boolean => {
    const written = log.namesOf(write);
    // In place of a list of names, a write may have a test for them.
    return typeof written === 'object' && written.every((name) => settled.has(name));
  };
  // Gets the latest write first, and returns true once no earlier one is needed.
  const visit = (change: PlayLayer, isCertain: boolean): boolean => {
    if (!maySet(change, names)) return false;
    const layer = isCertain ? change : asPossible(change);
    layers.add(layer);
    if (isAboutOneName) {
      if (wants === 'layers') return layers.size >= maxWrites;
      // An unknown result makes the value unknown even if its task only may run. For `options`, the search goes on.
      return isWinner(layer) || (wants === 'value' && layer.result?.kind === 'unknown');
    }
    // A question about many variables never ends early, and only notes which names need no earlier write.
    if ((isWinner(layer) && layer.condition === undefined) || layer.kind === 'register')
      for (const { key } of layer.vars.entries) settled.add(key);
    return false;
  };
  visitChanges(writes, question, visit, isAboutOneName ? undefined : isSettled);
  return [...layers].reverse();
}

/** Whether a layer has one of the names, or a computed name that may be one of them. */
function maySet({ vars, result }: PlayLayer, names: Names): boolean {
  if (setsAny(vars, names)) return true;
  // A layer with a computed name has an unknown `result`, and the template of the name as its one key.
  const key = result && vars.entries[0]?.key;
  return key !== undefined && names?.some((name) => mayBe(key, name)) === true;
}

/** The copies of a layer, by the names that remain in them, so that equal copies are one object. */
const reducedCopies = oncePerObject((_layer: PlayLayer) => new Map<string, PlayLayer>());

/**
 * Within some ranks, a map replaces an earlier one even with `hash_behaviour=merge`. This removes the replaced entries
 * from the layers, going from the highest to the lowest:
 *
 *     - set_fact: {db: {port: 80}, user: a}    # becomes a copy with only `user`
 *     - set_fact: {db: {name: shop}}           # stays; with a condition, it would not replace the earlier `db`
 */
export function replacing(layers: readonly PlayLayer[]): readonly PlayLayer[] {
  if (layers.length < 2 || layers[0]?.combines !== 'merge') return layers;
  const replacedLater = new Set<string>();
  return layers
    .toReversed()
    .flatMap((layer) => {
      const { vars, condition } = layer;
      const entries = vars.entries.filter(({ key }) => !replacedLater.has(key));
      if (condition === undefined)
        for (const { key, value } of entries) if (value.kind === 'map') replacedLater.add(key);
      if (entries.length === vars.entries.length) return layer;
      const remainingNames = entries.map((entry) => entry.key).join('\n');
      return remainingNames === ''
        ? []
        : memo(reducedCopies(layer), remainingNames, () => ({
            ...layer,
            vars: { ...vars, entries },
          }));
    })
    .reverse();
}
