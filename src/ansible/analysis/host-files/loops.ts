/** The iterations of a task that writes files. Each item stays lazy, so that one secret does not hide a list. */
import { shortPluginName } from '../../../base/text/ansible-names.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import {
  stopAt,
  list,
  dictOf,
  type Raw,
  type Unknown,
} from '../../../inventory/expr/expressions.js';
import { textOf, flagOf } from '../../playbooks/fields.js';
import { findLoop, listLoopVariables } from '../../playbooks/tasks.js';
import { listIterations } from '../../plays/loops.js';
import { variablesAt } from '../../plays/read.js';
import type { TaskStep } from '../../plays/trace.js';
import { deferred } from '../../templates/convert-value.js';
import { describeFailure, type Renderer } from './contents.js';
import { unknownFor, type Inputs, type OpenCondition } from './model.js';

export interface Round {
  readonly locals: ReadonlyMap<string, Raw>;
  /** Set if the item may not be in the loop, or stands for any number of items. */
  readonly condition?: OpenCondition | undefined;
  /** Why the loop fails. */
  readonly failure?: string | undefined;
}

/** A longer loop counts as not known. */
const maxItems = 2000;

export function listRounds(renderer: Renderer, step: TaskStep, host: string): readonly Round[] {
  const { engine, scopes } = renderer;
  const loop = findLoop(step.task);
  if (loop === undefined) return [{ locals: new Map() }];
  const [name = '', counter = ''] = listLoopVariables(step.task);
  const scope = scopes.open({ step, host });
  const toLocals = (item: Raw, index: Raw): Round['locals'] =>
    new Map([
      [name, item],
      [counter, index],
    ]);
  const anyItem = (unknown: Unknown, inputs: Inputs): Round => {
    const item = deferred(() => {
      engine.note(inputs);
      return stopAt(unknown);
    });
    return { locals: toLocals(item, item), condition: { written: 'its loop has items', inputs } };
  };
  const trace = (): Inputs => scopes.traceValue(scope, 'the loop', loop.value);
  const open = unknownFor('run-time', 'only a run knows the items of the loop');
  const plugin = loop.key === 'loop' ? undefined : shortPluginName(loop.key.slice('with_'.length));
  if (plugin === 'first_found')
    return listIterations(step, variablesAt({ step, host })).map(({ vars, isGuess }) => {
      const path = textOf(vars?.entries[0]?.value);
      if (path === undefined) return anyItem(open, trace());
      const written = `it finds ${path.slice(path.lastIndexOf('/') + 1)} first`;
      return {
        locals: toLocals(path, 0n),
        condition: isGuess ? { written, inputs: trace() } : undefined,
      };
    });
  const items = engine.listItems(plugin, engine.convert(loop.value, [name], scope));
  if ('kind' in items) {
    const failure = items.kind === 'unsupported' ? undefined : describeFailure(renderer, items);
    return [{ ...anyItem(open, trace()), failure }];
  }
  if (items.unknown !== undefined) return [anyItem(items.unknown, items.inputs)];
  return items.value.length > maxItems
    ? [anyItem(open, trace())]
    : items.value.map((item, index) => {
        const locals = new Map(toLocals(item, BigInt(index)));
        if (flagOf(nodeAt(step.node, 'loop_control', 'extended')) === true)
          locals.set('ansible_loop', describeLoop(items.value, index));
        return { locals };
      });
}

/** The value of `ansible_loop`. */
function describeLoop(items: readonly Raw[], index: number): Raw {
  const { length } = items;
  const fields: Readonly<Record<string, Raw | undefined>> = {
    index: BigInt(index + 1),
    index0: BigInt(index),
    first: index === 0,
    last: index === length - 1,
    length: BigInt(length),
    revindex: BigInt(length - index),
    revindex0: BigInt(length - index - 1),
    allitems: list(items),
    nextitem: items[index + 1],
    previtem: items[index - 1],
  };
  return dictOf(
    Object.entries(fields).flatMap(([key, raw]) =>
      raw === undefined ? [] : [[key, raw] as const],
    ),
  );
}
