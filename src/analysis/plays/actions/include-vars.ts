/** `include_vars`. It stores templates, which are evaluated where they are read. */
import { once } from '../../../base/data/memo.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { MapNode } from '../../../formats/yaml/node.js';
import { textOf } from '../../playbooks/fields.js';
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
import { findDoubtsIn, listIterations, withItem, type Iteration } from '../loops.js';
import { replacing } from '../ranks.js';
import { variablesAt } from '../read.js';
import type { Effect, TaskStep } from '../trace.js';
import { toWrite } from '../writes.js';
import type { PlayLayer, Stack } from '../written-layers.js';

/** What one iteration loads. Equal files give the same stack. */
interface Load {
  readonly iteration: Iteration;
  readonly isKnown: boolean;
  readonly loaded?: Stack | undefined;
  /** Stands for the files that the name may lead to, but that were not found. */
  readonly unread?: Stack | undefined;
}

/** The names in a file are not known before the file is, so its name is evaluated at once. */
export function includeVars(step: TaskStep): void {
  const { state, interpreter } = step.run;
  const loads = decideNow(step, {
    decide(host) {
      const variables = variablesAt({ step, host });
      return listIterations(step, variables).map((iteration) =>
        load(step, withItem(variables, iteration), iteration),
      );
    },
    describe: ({ isKnown, loaded, unread }) =>
      [
        isKnown,
        ...[loaded, unread].map((stack) => stack && interpreter.sharing.numberOf(stack)),
      ].join(),
  });
  const all = [...loads.classes.keys()].flat();
  for (const part of ['loaded', 'unread'] as const) {
    const stacks = [...new Set(all.flatMap((one) => one[part] ?? []))];
    if (stacks.length === 0) continue;
    const listEffects = (host: string): readonly Effect<Stack>[] =>
      loads.of(host).flatMap(({ iteration, isKnown, [part]: change }) => {
        const doubts = change && findDoubtsIn(step, host, iteration);
        return change && doubts ? { change, doubts: isKnown ? doubts : withDoubt(doubts) } : [];
      });
    const write = toWrite(step, listEffects, stacks);
    if (part === 'loaded' && loadsFacts(step.task, interpreter.controller?.version))
      state.loadedAsFacts.add(write);
    if (part === 'unread') state.unread.push(write);
    else
      state.loaded.append(write, (name) =>
        stacks.some((stack) => stack.giveUp?.(name) !== undefined || stack([name]).length > 0),
      );
  }
}

function findFiles(step: TaskStep, variables: Variables, { gap }: Iteration): Found {
  if (gap !== undefined) return { paths: [], isKnown: false, gap };
  const folder = textOf(nodeAt(step.task.args, 'dir'));
  return folder === undefined
    ? findNamed(step, variables, nameOfFile(step.task))
    : findInFolder(step, variables, folder);
}

const kind = 'include_vars';

function load(step: TaskStep, variables: Variables, iteration: Iteration): Load {
  const { node, args } = step.task;
  const { layers, keep } = step.run.interpreter;
  const { paths, gap, ...located } = findFiles(step, variables, iteration);
  const isKnown = located.isKnown && nodeAt(args, 'hash_behaviour') === undefined;
  const toUnread = (one: Found['gap']): Stack | undefined =>
    one && keep(one, kind, () => layers.stack([{ kind, from: node, condition: '', gap: one }]));
  const files = keep(layers, `${isKnown} ${paths.join('\n')}`, (): Stack => {
    if (!isKnown) return layers.stackCandidates(kind, paths);
    const stack = layers.stack(paths.map((from) => ({ kind, from })));
    // The files that one task loads together replace each other's maps.
    return paths.length > 1 ? (names) => replacing(stack(names)) : stack;
  });
  const name = textOf(nodeAt(args, 'name'));
  if (name === undefined)
    return {
      iteration,
      isKnown,
      loaded: paths.length > 0 ? files : undefined,
      unread: toUnread(gap),
    };
  const holder = resolveOne(variables, name, node);
  if (holder.reach !== 'known')
    return { iteration, isKnown, unread: toUnread(noteOpenName(step, name)) };
  const isFound = isKnown && paths.length > 0 && gap === undefined;
  const holdsOneFile =
    !isFound && gap === undefined && !nodeAt(args, 'dir') && !nodeAt(args, 'hash_behaviour');
  const key = [kind, holder.text, isFound, holdsOneFile, ...paths].join('\n');
  const loaded = keep(node, key, (): Stack => {
    const list = once(() => [
      {
        ...toHolder(step, holder.text, isFound ? files(undefined) : undefined),
        holds: paths,
        holdsOneFile,
      },
    ]);
    return (names) => (names?.includes(holder.text) === false ? [] : list());
  });
  return { iteration, isKnown, loaded };
}

/** The one variable that holds all that the files set. */
function toHolder(
  step: TaskStep,
  name: string,
  files: readonly PlayLayer[] | undefined,
): PlayLayer {
  const { node, run } = step;
  const isRead = files !== undefined && !files.some(({ isUnread }) => isUnread);
  const vars = mapAt(node, [[name, isRead ? joinMaps(step, files) : undecidedAt(node)]]);
  const { combines } = run.interpreter.layers;
  const layer = { kind, name: undefined, order: undefined, combines, vars } as const;
  return isRead ? layer : { ...layer, condition: '', result: unknownValue('input', node) };
}

function joinMaps({ node }: TaskStep, layers: readonly PlayLayer[]): MapNode {
  const entries = new Map(layers.flatMap(({ vars }) => vars.entries.map((one) => [one.key, one])));
  return { ...(layers[0]?.vars ?? mapAt(node, [])), entries: [...entries.values()] };
}
