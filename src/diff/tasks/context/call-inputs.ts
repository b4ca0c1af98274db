/** Which variables a call has used. */
import type { Call } from '../../../analysis/questions/catalog/model.js';
import { inputsOf, type Inputs } from '../../../formats/jinja/template-files.js';
import { listLeaves } from '../../../analysis/questions/host-files/arguments.js';

/** The inputs of a call: those of its arguments, its keywords and the contents of its files. */
export function inputsOfCall(call: Call): Inputs {
  return [
    inputsOfArguments(call),
    call.files.map(({ content }) => inputsOf('segments' in content ? content.segments : [])),
  ];
}

/** The variable in the name of an input, such as `db` in `db.port`. */
export function variableOf({ name }: { readonly name: string }): string {
  return name.replace(/\W.*/s, '');
}

export function inputsOfArguments({ args, keywords }: Call): Inputs {
  return [...args.values(), ...keywords.values()].flatMap(listLeaves).map(inputsOf);
}
