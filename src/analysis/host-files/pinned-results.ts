/**
 * Lets `diff` tell a `set_fact` from a variable with the same *volatile* code, which gives another result each time:
 *
 *     - set_fact: {port: "{{ 100 | random }}"}    # all readers get one number
 *     vars: {port: "{{ 100 | random }}"}          # each reader gets another
 *
 * The result of the `set_fact` is *pinned*: what it has read is wrapped in one more input. Steady code, such as `{{
 * ansible_fqdn }}`, is left alone, so moving it into a `set_fact` is no change.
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

const pinning = 'evaluate once';
const label = decisive('the time at which it is evaluated', pinning);

/** Wraps the templates of a `set_fact`, so that the results of volatile ones are pinned. */
export function pinResults(engine: Engine, templates: Templates): Templates {
  if (!engine.isCompared) return templates;
  const resolve: Templates['resolve'] = (node, path) => {
    // This list grows while the template is evaluated, so all after `length` is what the template has read.
    const inputs = engine.inputs();
    const { length } = inputs;
    try {
      return templates.resolve(node, path);
    } finally {
      // This is in `finally` because an unknown result is thrown.
      if (inputs.slice(length).some(isVolatile)) {
        const read = inputs.splice(length);
        // A formula is an operation on inputs, and `diff` compares it in place of the rest of its list.
        inputs.push([read, label, formula(pinning, read)]);
      }
    }
  };
  return { ...templates, resolve };
}

const answers = new WeakMap<Input | Inputs, boolean>();

/** Whether an input (it has a `kind`) or a list has volatile code. What an earlier `set_fact` has pinned does not count. */
function isVolatile(part: Input | Inputs): boolean {
  if ('kind' in part && part.parts === undefined) return part === volatile;
  return memo(answers, part, () => {
    // Lists may contain each other.
    answers.set(part, false);
    return listDeciding(part).some(isVolatile);
  });
}

/** The inputs inside a part that decide its value. In a list with a formula, only that formula does. */
function listDeciding(part: Input | Inputs): Inputs {
  if ('kind' in part) return part.text === pinning ? [] : (part.parts ?? []);
  const last = findFormula(part);
  return last ? [last] : part;
}
