/**
 * Follows `include_vars`: finds the files that the task loads for each host, and records them for the later tasks.
 *
 *     - include_vars: "{{ os }}.yml"    # `Debian.yml` for some hosts, and `RedHat.yml` for others
 *
 * A file is parsed only when a later task reads one of its variables. So the files are recorded as a `Stack`: a
 * function that takes names of variables, and gives the maps of variables (*layers*) of those files that set them.
 */
import { once } from '../../../base/data/memo.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { MapNode, Node } from '../../../formats/yaml/node.js';
import { stringAt } from '../../playbooks/fields.js';
import type { Found } from '../../playbooks/locate-files.js';
import { mapAt, undecidedAt } from '../../playbooks/nodes.js';
import { resolveOne } from '../../playbooks/resolve-name.js';
import { loadsFacts } from '../../playbooks/sops-tasks.js';
import { nameOfFile } from '../../playbooks/tasks.js';
import { unknownValue } from '../../playbooks/value.js';
import type { Variables } from '../../playbooks/variables.js';
import { withDoubt } from '../conditions.js';
import { type Decided, decideNow } from '../decide-now.js';
import { findInFolder, findNamed, noteOpenName } from '../find-files.js';
import { findDoubtsIn, type Iteration, mapIterations } from '../loops.js';
import { replacing } from '../ranks.js';
import type { Effect, TaskStep, Write } from '../trace.js';
import { toWrite } from '../writes.js';
import {
  type PlayLayer,
  type Stack,
  type WrittenLayers,
  plainLayer,
  allNames,
  mayApply,
} from '../written-layers.js';
import { lastOfEach } from '../../../base/data/distinct.js';

const kind = 'include_vars';

/** What one iteration of the task loads on one host. Equal files give the same stack. */
interface Load {
  readonly iteration: Iteration;
  /** False if only a run decides which of the files are loaded, or how they are combined. */
  readonly isKnown: boolean;
  /** The files that were found. */
  readonly loaded?: Stack | undefined;
  /** Stands for the files that the name may lead to, but that were not found. */
  readonly unread?: Stack | undefined;
}

/**
 * Records what the task changes for later tasks: one `Write` for the files that were found, and one for those that were
 * not. The name of the file is evaluated at once and for all hosts, since a write must say which variables it may set.
 */
export function includeVars(step: TaskStep): void {
  const { state, interpreter } = step.run;
  const loads = decideNow(
    step,
    (host) => mapIterations(step, host, (variables, iteration) => load(step, variables, iteration)),
    // Hosts whose loads give the same text here are treated as one.
    ({ isKnown, loaded, unread }) =>
      [
        isKnown,
        ...[loaded, unread].map((stack) => stack && interpreter.sharing.numberOf(stack)),
      ].join(),
  );

  const [loadedWrite, loadedStacks] = buildWrite(step, loads, (each) => each.loaded);
  if (loadedWrite) {
    // The loader of SOPS files may set its values as facts, which lose to the variables of a play.
    if (loadsFacts(step.task, interpreter.controller?.version))
      state.loadedAsFacts.add(loadedWrite);
    // The test says whether the write may set a name. `giveUp` answers for files that are too large to parse.
    state.loaded.append(loadedWrite, (name) =>
      loadedStacks.some((stack) => stack.giveUp?.(name) ?? stack([name]).length > 0),
    );
  }

  const [unreadWrite] = buildWrite(step, loads, (each) => each.unread);
  if (unreadWrite) state.unread.push(unreadWrite);
}

/**
 * Builds a write that gives each host the stacks which `stackOf` picks from its loads, and lists these stacks for all
 * hosts together. Without any stack, there is no write.
 */
function buildWrite(
  step: TaskStep,
  loads: Decided<Load>,
  stackOf: (load: Load) => Stack | undefined,
): readonly [write: Write<Stack> | undefined, stacks: readonly Stack[]] {
  // The keys of `classes` are the distinct lists of loads that the hosts have.
  const stacks = [
    ...new Set([...loads.classes.keys()].flat().flatMap((each) => stackOf(each) ?? [])),
  ];
  const listEffects = (host: string): readonly Effect<Stack>[] =>
    loads.of(host).flatMap((each) => {
      const stack = stackOf(each);
      // The doubts are the conditions that only a run decides. They are undefined if the host skips the iteration.
      const doubts = stack && findDoubtsIn(step, host, each.iteration);
      // If it is not known whether these very files are loaded, `withDoubt` adds one more such condition.
      return doubts ? { change: stack, doubts: each.isKnown ? doubts : withDoubt(doubts) } : [];
    });
  return [stacks.length > 0 ? toWrite(step, listEffects, stacks) : undefined, stacks];
}

/**
 * What one iteration loads on one host:
 *
 *     include_vars: db.yml                      `loaded` has the variables of that file
 *     include_vars: "{{ probe.stdout }}.yml"    `loaded` has those of all files that fit, and `isKnown` is false
 *     include_vars: {file: db.yml, name: db}    `loaded` has the one variable `db`, the *holder* of the file's content
 */
function load(step: TaskStep, variables: Variables, iteration: Iteration): Load {
  const { node, args } = step.task;
  // `keep(owner, key, compute)` is a cache, so equal loads share one stack.
  const { layers, keep } = step.run.interpreter;
  const { paths, gap, ...located } = findFiles(step, variables, iteration);
  const hasOwnMerging = nodeAt(args, 'hash_behaviour') !== undefined;
  const isKnown = located.isKnown && !hasOwnMerging;
  // A layer with a `gap` has no variables, and may set any.
  const toUnreadStack = (missed: Found['gap']): Stack | undefined =>
    missed &&
    keep(missed, kind, () =>
      layers.stack([{ kind, from: node, condition: mayApply, gap: missed }]),
    );
  const files = keep(layers, `${isKnown} ${paths.join('\n')}`, () =>
    stackFiles(layers, paths, isKnown),
  );
  const name = stringAt(args, 'name');
  if (name === undefined)
    return {
      iteration,
      isKnown,
      loaded: paths.length > 0 ? files : undefined,
      unread: toUnreadStack(gap),
    };

  const { reach, text: holder } = resolveOne(variables, name, node);
  // If only a run knows the name of the holder, the task may set any variable.
  if (reach !== 'known')
    return { iteration, isKnown, unread: toUnreadStack(noteOpenName(step, name)) };
  // Which of the files in `paths` the holder holds:
  //     file: db.yml, or dir: db          all of them
  //     file: "{{ probe.stdout }}.yml"    one of them, which only a run knows
  // With a file that was not found, or with `hash_behaviour`, neither can be said.
  const holdsAllFiles = !gap && isKnown && paths.length > 0;
  const holdsOneFile = !gap && !holdsAllFiles && !nodeAt(args, 'dir') && !hasOwnMerging;
  const loaded = keep(node, [kind, holder, holdsAllFiles, holdsOneFile, ...paths].join('\n'), () =>
    stackLazily(holder, () => ({
      ...toHolderLayer(step, holder, holdsAllFiles ? files(allNames) : undefined),
      holds: paths,
      holdsOneFile,
    })),
  );
  return { iteration, isKnown, loaded };
}

/** The `gap` of the result, if there is one, describes what the name may lead to and could not be read. */
function findFiles(step: TaskStep, variables: Variables, { gap }: Iteration): Found {
  if (gap) return { paths: [], isKnown: false, gap };
  const folder = stringAt(step.task.args, 'dir');
  return folder === undefined
    ? findNamed(step, variables, nameOfFile(step.task))
    : findInFolder(step, variables, folder);
}

/** The stack of the files that were found. Without `isKnown`, they are the candidates among which a run chooses. */
function stackFiles(layers: WrittenLayers, paths: readonly string[], isKnown: boolean): Stack {
  if (!isKnown) return layers.stackCandidates(kind, paths);
  const stack = layers.stack(paths.map((from) => ({ kind, from })));
  // The files that one task loads together replace each other's maps.
  return paths.length > 1 ? (names) => replacing(stack(names)) : stack;
}

/** A stack with one variable. Its layer is built, and so its files are parsed, only when the variable is asked for. */
function stackLazily(name: string, buildLayer: () => PlayLayer): Stack {
  const listLayers = once(() => [buildLayer()]);
  // Undefined `names` ask for all variables.
  return (names) => (names?.includes(name) === false ? [] : listLayers());
}

/** The layer that sets the holder. Its value is unknown if `files` is undefined, or if one of them cannot be parsed. */
function toHolderLayer(
  { node, run }: TaskStep,
  name: string,
  files: readonly PlayLayer[] | undefined,
): PlayLayer {
  const layerWith = (value: Node): PlayLayer => ({
    ...plainLayer(kind, mapAt(node, [[name, value]])),
    combines: run.interpreter.layers.combines,
  });
  return files?.every((file) => !file.isUnread)
    ? layerWith(joinMaps(node, files))
    : { ...layerWith(undecidedAt(node)), condition: mayApply, result: unknownValue('input', node) };
}

/** One map with the variables of all layers, of which the last wins. Without layers, it gets the place of the task. */
function joinMaps(task: Node, layers: readonly PlayLayer[]): MapNode {
  const entries = lastOfEach(
    layers.flatMap(({ vars }) => vars.entries),
    ({ key }) => key,
  );
  return { ...(layers[0]?.vars ?? mapAt(task, [])), entries };
}
