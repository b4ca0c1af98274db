/**
 * `set_fact` evaluates `{{ 100 | random }}` once, while a variable with that text gives each reader another number.
 * So the two get different formulas. For steady code, such as `{{ ansible_fqdn }}`, they keep the same.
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

const pinning = 'evaluate once';
const label = decisive('the time at which it is evaluated', pinning);

/** The templates of a `set_fact`. Those that are volatile tell their readers that they were evaluated once. */
export function pinResults(engine: Engine, templates: Templates): Templates {
  if (!engine.isCompared) return templates;
  const resolve: Templates['resolve'] = (node, path) => {
    const inputs = engine.inputs();
    const { length } = inputs;
    try {
      return templates.resolve(node, path);
    } finally {
      // An unknown result is thrown.
      if (inputs.slice(length).some(isVolatile)) {
        const read = inputs.splice(length);
        inputs.push([read, label, formula(pinning, read)]);
      }
    }
  };
  return { ...templates, resolve };
}

const answers = new WeakMap<Input | Inputs, boolean>();

/** What an earlier `set_fact` has pinned is no longer volatile. */
function isVolatile(part: Input | Inputs): boolean {
  if ('kind' in part && part.parts === undefined) return part === volatile;
  const earlier = answers.get(part);
  if (earlier !== undefined) return earlier;
  // Lists may contain each other.
  answers.set(part, false);
  const answer = listDeciding(part).some(isVolatile);
  answers.set(part, answer);
  return answer;
}

function listDeciding(part: Input | Inputs): Inputs {
  if ('kind' in part) return part.text === pinning ? [] : (part.parts ?? []);
  const last = part.findLast((input) => 'kind' in input && input.kind === 'formula');
  return last ? [last] : part;
}
