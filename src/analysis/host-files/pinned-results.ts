/**
 * Lets `diff` tell a `set_fact` from a variable with the same *volatile* code, which gives another result each time:
 *
 *     - set_fact: {port: "{{ 100 | random }}"}    # all readers get one number
 *     vars: {port: "{{ 100 | random }}"}          # each reader gets another
 *
 * `diff` compares an unknown result by its *inputs*, the nested list of the values and code that it has read. Both
 * lines above have the same inputs, so the result of the `set_fact` is *pinned*: its inputs are wrapped in a made-up
 * operation "evaluate once". Steady code such as `{{ ansible_fqdn }}` is left alone, so moving it into a `set_fact` is
 * no change.
 */
import {
  decisive,
  formula,
  volatile,
  type Input,
  type Inputs,
} from '../../formats/jinja/template-files.js';
import type { Templates } from '../templates/convert-value.js';
import type { Engine } from './engine.js';
import { memo } from '../../base/data/memo.js';
import { findFormula } from './model.js';

const pinOperation = 'evaluate once';
const pinLabel = decisive('the time at which it is evaluated', pinOperation);

/** Wraps the templates of a `set_fact`, so that the results of volatile ones are pinned. */
export function pinResults(engine: Engine, templates: Templates): Templates {
  if (!engine.isCompared) return templates;
  const resolve: Templates['resolve'] = (node, path) => {
    // This list grows while the template is evaluated, so its new items are what the template has read.
    const inputs = engine.inputs();
    const { length: countBefore } = inputs;
    try {
      return templates.resolve(node, path);
    } finally {
      // This is in `finally` because an unknown result is thrown.
      if (inputs.slice(countBefore).some(isVolatile)) {
        const read = inputs.splice(countBefore);
        // A formula is an operation on inputs, and `diff` compares it in place of the rest of its list.
        inputs.push([read, pinLabel, formula(pinOperation, read)]);
      }
    }
  };
  return { ...templates, resolve };
}

const volatileByPart = new WeakMap<Input | Inputs, boolean>();

/**
 * Whether a single input (it has a `kind`) or a list of inputs has volatile code, which leaves the marker `volatile`.
 * What an earlier `set_fact` has pinned does not count.
 */
function isVolatile(part: Input | Inputs): boolean {
  if ('kind' in part && part.parts === undefined) return part === volatile;
  return memo(volatileByPart, part, () => {
    // Lists may contain each other. This provisional answer ends the recursion.
    volatileByPart.set(part, false);
    return listDeciding(part).some(isVolatile);
  });
}

/** The inputs inside a part that decide its value. In a list with a formula, only that formula does. */
function listDeciding(part: Input | Inputs): Inputs {
  if ('kind' in part) return part.text === pinOperation ? [] : (part.parts ?? []);
  const formulaOfList = findFormula(part);
  return formulaOfList ? [formulaOfList] : part;
}
