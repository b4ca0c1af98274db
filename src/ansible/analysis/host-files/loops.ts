/** The iterations of a task that writes files. Each item stays lazy, so that one secret does not hide a list. */
import { shortPluginName } from '../../../base/text/ansible-names.js';
import { stopAt, type Raw, type Unknown } from '../../../inventory/expr/expressions.js';
import { textOf } from '../../playbooks/fields.js';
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
    : items.value.map((item, index) => ({ locals: toLocals(item, BigInt(index)) }));
}
