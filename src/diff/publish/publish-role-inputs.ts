/**
 * Words the parameters of a role that a change adds or removes, and that is not installed. Its tasks are not known,
 * so the parameters are all that a review can show.
 */
import type { Call } from '../../analysis/catalog/model.js';
import type { Argument } from '../../analysis/host-files/model.js';
import { line, type ChangeLine } from '../model/change-line.js';
import type { SideKey } from '../model/model.js';
import { publishPart } from './publish-arguments.js';
import type { HidingRules } from './hiding-rules.js';

/** `key` is the side that has the role. A map or a list of maps takes a line for each value in it. */
export function publishParameters(
  call: Call,
  key: SideKey,
  hiding: HidingRules,
): readonly ChangeLine[] {
  const publish = (keys: readonly string[], value: Argument): readonly ChangeLine[] => {
    // The text is a placeholder, so that only the name of the parameter decides.
    if (hiding.isSecret({ kind: 'string', name: keys.join('.'), text: 'value' }))
      return [line(' ', [keys[0] ?? '', '(not shown)'])];
    const inner = listInner(value);
    if (inner.length > 0) return inner.flatMap(([name, part]) => publish([...keys, name], part));
    // The parameter is worded like an argument that only the side `key` has.
    const change = { old: undefined, new: undefined, [key]: value, keys, isKeyword: false };
    return publishPart({ old: call, new: call }, change, hiding);
  };
  return [...call.args].flatMap(([name, value]) => publish([name], value));
}

/**
 * The entries of a map, or the numbered items of a list that has maps. Empty for a value that is shown on one line.
 */
function listInner(argument: Argument): readonly (readonly [string, Argument])[] {
  if (argument.kind === 'map') return [...argument.entries];
  return argument.kind === 'list' && argument.items.some(({ kind }) => kind === 'map')
    ? Object.entries(argument.items)
    : [];
}
