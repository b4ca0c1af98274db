/** `include_vars`. It stores templates, which are evaluated where they are read. */
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { MapNode } from '../../../formats/yaml/node.js';
import { textOf } from '../../playbooks/fields.js';
import type { Found } from '../../playbooks/locate-files.js';
import { mapAt, undecidedAt } from '../../playbooks/nodes.js';
import { resolveOne } from '../../playbooks/resolve-name.js';
import type { VarsSource } from '../../playbooks/role-order.js';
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
import type { PlayLayer } from '../written-layers.js';

/** What one iteration loads. */
interface Load {
  readonly iteration: Iteration;
  readonly layers: readonly PlayLayer[];
  readonly isKnown: boolean;
}

/** The names in a file are not known before the file is, so its name is evaluated at once. */
export function includeVars(step: TaskStep): void {
  const { numberOf } = step.run.interpreter.sharing;
  const loads = decideNow(step, {
    decide(host) {
      const variables = variablesAt({ step, host });
      return listIterations(step, variables).map((iteration) =>
        load(step, withItem(variables, iteration), iteration),
      );
    },
    describe: ({ layers, isKnown }) => `${isKnown} ${layers.map(numberOf).join()}`,
  });
  const all = [...new Set([...loads.classes.keys()].flat().flatMap(({ layers }) => layers))];
  const listEffects = (host: string): readonly Effect<PlayLayer>[] =>
    loads.of(host).flatMap(({ iteration, layers, isKnown }) => {
      const doubts = findDoubtsIn(step, host, iteration);
      if (doubts === undefined) return [];
      return layers.map((change) => ({ change, doubts: isKnown ? doubts : withDoubt(doubts) }));
    });
  step.run.state.loaded.append(toWrite(step, listEffects, all), listNames(step, all));
}

/** Undefined if a file cannot be read, and may set any. One with errors may only set the words that it has. */
function listNames({ run }: TaskStep, layers: readonly PlayLayer[]): readonly string[] | undefined {
  const lists = layers.map(({ vars, gap }) => {
    if (gap === undefined)
      return vars.entries.map(({ key }) => key).filter((key) => !key.includes('{'));
    const { path } = gap.span.source;
    const source =
      gap.kind === 'invalid' ? run.interpreter.project.files.readIf(path, () => true) : undefined;
    return source && (source.text.match(/\w+/g) ?? []);
  });
  return lists.every((list) => list !== undefined) ? lists.flat() : undefined;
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
  const { layers: written, keep } = step.run.interpreter;
  const { paths, gap, ...located } = findFiles(step, variables, iteration);
  const isKnown = located.isKnown && nodeAt(args, 'hash_behaviour') === undefined;
  const unread = (one: Found['gap']): VarsSource[] =>
    one ? [{ kind, from: node, condition: '', gap: one }] : [];
  const layers = written.load(
    [...paths.map((from): VarsSource => ({ kind, from })), ...unread(gap)],
    undefined,
  );
  const name = textOf(nodeAt(args, 'name'));
  // The files that one task loads together replace each other's maps.
  if (name === undefined)
    return { iteration, isKnown, layers: isKnown ? replacing(layers) : layers };
  const holder = resolveOne(variables, name, node);
  if (holder.reach !== 'known')
    return {
      iteration,
      isKnown,
      layers: written.load(unread(noteOpenName(step, name)), undefined),
    };
  const isRead = isKnown && paths.length > 0 && !layers.some(({ isUnread }) => isUnread);
  const layer = keep(node, [kind, holder.text, isRead, ...paths].join('\n'), (): PlayLayer => {
    const value = isRead ? joinMaps(step, layers) : undecidedAt(node);
    const vars = mapAt(value, [[holder.text, value]]);
    const plain = {
      kind,
      name: undefined,
      order: undefined,
      combines: written.combines,
      vars,
    } as const;
    return isRead ? plain : { ...plain, condition: '', result: unknownValue('input', node) };
  });
  return { iteration, isKnown, layers: [layer] };
}

function joinMaps({ node }: TaskStep, layers: readonly PlayLayer[]): MapNode {
  const entries = new Map(layers.flatMap(({ vars }) => vars.entries.map((one) => [one.key, one])));
  return { ...(layers[0]?.vars ?? mapAt(node, [])), entries: [...entries.values()] };
}
