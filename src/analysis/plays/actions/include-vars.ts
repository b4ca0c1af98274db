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
import type { MapNode } from '../../../formats/yaml/node.js';
import { stringAt } from '../../playbooks/fields.js';
import type { Found } from '../../playbooks/locate-files.js';
import { mapAt, undecidedAt } from '../../playbooks/nodes.js';
import { resolveOne } from '../../playbooks/resolve-name.js';
import { loadsFacts } from '../../playbooks/sops-tasks.js';
import { nameOfFile } from '../../playbooks/tasks.js';
import { unknownValue } from '../../playbooks/value.js';
import type { Variables } from '../../playbooks/variables.js';
import { withDoubt } from '../conditions.js';
import { decideNow } from '../decide-now.js';
import { findInFolder, findNamed, noteOpenName } from '../find-files.js';
import { findDoubtsIn, type Iteration, mapIterations } from '../loops.js';
import { replacing } from '../ranks.js';
import type { Effect, TaskStep } from '../trace.js';
import { toWrite } from '../writes.js';
import { type PlayLayer, type Stack, plainLayer, allNames, mayApply } from '../written-layers.js';
import { lastOfEach } from '../../../base/data/distinct.js';

/** What one iteration of the task loads. Equal files give the same stack. */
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
 * Records the task as a *write*, a change that later tasks see. The name of the file is evaluated at once and for all
 * hosts, since the write must say which variables it may set.
 */
export function includeVars(step: TaskStep): void {
  const { state, interpreter } = step.run;
  // Hosts whose loads have equal descriptions are treated as one.
  const describe = ({ isKnown, loaded, unread }: Load): string =>
    [
      isKnown,
      ...[loaded, unread].map((stack) => stack && interpreter.sharing.numberOf(stack)),
    ].join();
  const loads = decideNow(
    step,
    (host) => mapIterations(step, host, (variables, iteration) => load(step, variables, iteration)),
    describe,
  );
  // `loads.of(host)` has one load for each iteration, and the keys of `classes` are the distinct lists of loads.
  const loadsOfAllHosts = [...loads.classes.keys()].flat();
  // The files that were found make one write, and those that were not make another. `part` names the field of a load
  // that the write takes its stacks from. The stack of one iteration becomes the `change` of an effect on a host.
  for (const part of ['loaded', 'unread'] as const) {
    const stacks = [...new Set(loadsOfAllHosts.flatMap((each) => each[part] ?? []))];
    if (stacks.length === 0) continue;
    const listEffects = (host: string): readonly Effect<Stack>[] =>
      loads.of(host).flatMap(({ iteration, isKnown, [part]: change }) => {
        if (!change) return [];
        // The doubts are the conditions that only a run decides. They are undefined if the host skips the iteration.
        const doubts = findDoubtsIn(step, host, iteration);
        // If it is not known whether these very files are loaded, `withDoubt` adds one more.
        return doubts ? { change, doubts: isKnown ? doubts : withDoubt(doubts) } : [];
      });
    const write = toWrite(step, listEffects, stacks);
    if (part === 'unread') {
      state.unread.push(write);
      continue;
    }
    // The loader of SOPS files may set its values as facts, which lose to the variables of a play.
    if (loadsFacts(step.task, interpreter.controller?.version)) state.loadedAsFacts.add(write);
    // The test says whether the write may set a name. `giveUp` answers for files that are too large to parse.
    state.loaded.append(write, (name) =>
      stacks.some((stack) => stack.giveUp?.(name) !== undefined || stack([name]).length > 0),
    );
  }
}

/** The `gap` of the result, if there is one, describes what the name may lead to and could not be read. */
function findFiles(step: TaskStep, variables: Variables, { gap }: Iteration): Found {
  if (gap !== undefined) return { paths: [], isKnown: false, gap };
  const folder = stringAt(step.task.args, 'dir');
  return folder === undefined
    ? findNamed(step, variables, nameOfFile(step.task))
    : findInFolder(step, variables, folder);
}

const kind = 'include_vars';

/**
 * What one iteration loads on one host:
 *
 *     include_vars: db.yml                      `loaded` has the variables of that file
 *     include_vars: "{{ probe.stdout }}.yml"    `loaded` has those of all files that fit, and `isKnown` is false
 *     include_vars: {file: db.yml, name: db}    `loaded` has the one variable `db`, the *holder* of the file's content
 */
function load(step: TaskStep, variables: Variables, iteration: Iteration): Load {
  const { node, args } = step.task;
  const { layers, keep } = step.run.interpreter;
  const { paths, gap, ...located } = findFiles(step, variables, iteration);
  const hasOwnMerging = nodeAt(args, 'hash_behaviour') !== undefined;
  const isKnown = located.isKnown && !hasOwnMerging;
  // `keep(owner, key, compute)` is a cache, so equal loads share one stack. A layer with a `gap` has no variables, and
  // may set any.
  const toUnreadStack = (missed: Found['gap']): Stack | undefined =>
    missed &&
    keep(missed, kind, () =>
      layers.stack([{ kind, from: node, condition: mayApply, gap: missed }]),
    );
  const files = keep(layers, `${isKnown} ${paths.join('\n')}`, (): Stack => {
    if (!isKnown) return layers.stackCandidates(kind, paths);
    const stack = layers.stack(paths.map((from) => ({ kind, from })));
    // The files that one task loads together replace each other's maps.
    return paths.length > 1 ? (names) => replacing(stack(names)) : stack;
  });
  const name = stringAt(args, 'name');
  if (name === undefined)
    return {
      iteration,
      isKnown,
      loaded: paths.length > 0 ? files : undefined,
      unread: toUnreadStack(gap),
    };
  // With `name`, the task sets one variable, which holds all that the files set.
  const holderName = resolveOne(variables, name, node);
  if (holderName.reach !== 'known')
    return { iteration, isKnown, unread: toUnreadStack(noteOpenName(step, name)) };
  const areFilesKnown = isKnown && paths.length > 0 && gap === undefined;
  // Whether the variable has the content of exactly one of the paths, and only a run knows which.
  const holdsOneFile =
    !areFilesKnown && gap === undefined && !nodeAt(args, 'dir') && !hasOwnMerging;
  const key = [kind, holderName.text, areFilesKnown, holdsOneFile, ...paths].join('\n');
  const loaded = keep(node, key, (): Stack => {
    const holderLayers = once(() => [
      {
        ...toHolder(step, holderName.text, areFilesKnown ? files(allNames) : undefined),
        holds: paths,
        holdsOneFile,
      },
    ]);
    // The files are parsed only if the holder is among the names. Undefined `names` ask for all variables.
    return (names) => (names?.includes(holderName.text) === false ? [] : holderLayers());
  });
  return { iteration, isKnown, loaded };
}

/** The layer with the one variable that holds the files. `files` is undefined if it is not known which are loaded. */
function toHolder(
  step: TaskStep,
  name: string,
  files: readonly PlayLayer[] | undefined,
): PlayLayer {
  const { node, run } = step;
  const isRead = files !== undefined && !files.some(({ isUnread }) => isUnread);
  const vars = mapAt(node, [[name, isRead ? joinMaps(step, files) : undecidedAt(node)]]);
  const layer = { ...plainLayer(kind, vars), combines: run.interpreter.layers.combines };
  return isRead ? layer : { ...layer, condition: mayApply, result: unknownValue('input', node) };
}

function joinMaps({ node }: TaskStep, layers: readonly PlayLayer[]): MapNode {
  const entries = lastOfEach(
    layers.flatMap(({ vars }) => vars.entries),
    ({ key }) => key,
  );
  return { ...(layers[0]?.vars ?? mapAt(node, [])), entries };
}
