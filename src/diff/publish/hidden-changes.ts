/** Names the variables and files that have changed behind a value whose text is not shown. */
import type { Input, Segment } from '../../analysis/questions/host-files/model.js';
import { once } from '../../base/data/memo.js';
import { inputsOf, listInputs } from '../../formats/jinja/template-files.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import type { SideKey } from '../model/model.js';
import { alignItems } from './shifted-items.js';

/** Whether an input is a value or a file that someone has written. */
export function isWritten({ kind }: Input): boolean {
  return kind === 'string' || kind === 'scalar' || kind === 'file';
}

/** Returns a function that gives the names for some values of one side of `contents`. */
export function openHiddenChanges(
  contents: Both<readonly Segment[]>,
): (values: readonly Extract<Segment, { kind: 'value' }>[], key: SideKey) => readonly string[] {
  const open = once(() => {
    const inputs = mapBoth(contents, (segments) =>
      listInputs(inputsOf(segments)).filter(isWritten),
    );
    const { lone, nameChange } = alignItems(inputs);
    return {
      nameChange,
      ofLone: new Set(lone.flatMap((item) => item.inputs)),
      texts: mapBoth(inputs, (ofSide) => new Set(ofSide.map(({ text }) => text))),
      pairs: mapBoth(inputs, (ofSide) => new Set(ofSide.map(keyOf))),
    };
  });
  return (values, key) => {
    if (values.length === 0) return [];
    const { nameChange, ofLone, texts, pairs } = open();
    const inputs = listInputs(values.map((value) => value.inputs)).filter(
      (input) => isWritten(input) && input.name !== '',
    );
    const fresh = inputs.filter(
      (input) => ofLone.has(input) || !texts[otherOf(key)].has(input.text),
    );
    const moved = inputs.filter((input) => !pairs[otherOf(key)].has(keyOf(input)));
    return (fresh.length > 0 ? fresh : moved).flatMap((input) => {
      const name = nameChange(input, key);
      // An edited scalar in a list goes by the name of the list.
      return (ofLone.has(input) ? name : name?.replace(/\[\d+\]$/, '')) ?? [];
    });
  };
}

function keyOf({ name, text }: Input): string {
  return `${name}\n${text}`;
}
