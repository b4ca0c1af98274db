/** Decides what is shown of the parameters of an added role that is not installed. */
import type { Call } from '../../analysis/catalog/model.js';
import type { Argument } from '../../analysis/host-files/model.js';
import { mapBoth, type Both } from '../model/both.js';
import { line, type ChangeLine } from '../model/change-line.js';
import type { SideKey } from '../model/model.js';
import type { PartChange } from '../files/call-parts.js';
import { publishPart } from './publish-arguments.js';
import type { Publicity } from './publicity.js';

export function publishParameters(
  call: Call,
  key: SideKey,
  publicity: Publicity,
): readonly ChangeLine[] {
  return [...call.args].flatMap(([name, value]) => {
    const part = { old: undefined, new: undefined, [key]: value, keys: [name], isKeyword: false };
    return publishInput({ old: call, new: call }, part, publicity);
  });
}

/** A map or a list of maps that only one side has takes a line for each value. */
function publishInput(
  calls: Both<Call>,
  part: PartChange,
  publicity: Publicity,
): readonly ChangeLine[] {
  if (publicity.isSecret({ kind: 'string', name: part.keys.join('.'), text: 'value' }))
    return hide(part);
  const lone = part.old && part.new ? undefined : (part.old ?? part.new);
  const inner = lone ? listInner(lone) : [];
  if (inner.length === 0) return publishPart(calls, part, publicity);
  return inner.flatMap(([keys, value]) => {
    const sides = mapBoth(part, (side) => side && value);
    return publishInput(calls, { ...part, ...sides, keys: [...part.keys, ...keys] }, publicity);
  });
}

function listInner(argument: Argument): readonly (readonly [readonly string[], Argument])[] {
  if (argument.kind === 'map') return [...argument.entries].map(([key, value]) => [[key], value]);
  return argument.kind === 'list' && argument.items.some(({ kind }) => kind === 'map')
    ? argument.items.map((item, index) => [[String(index)], item])
    : [];
}

function hide({ keys: [name = ''] }: PartChange): readonly ChangeLine[] {
  return [line(' ', [name, '(not shown)'])];
}
