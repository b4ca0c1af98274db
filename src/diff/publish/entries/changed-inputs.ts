/**
 * Says why a value that only a run knows may differ between the sides, as in "port, db_host changed". It names the
 * *inputs* that differ: the variables and files that the value has read.
 */
import type { Digests } from '../../../analysis/host-files/digests.js';
import { givenName } from '../../../analysis/host-files/engine.js';
import type { Input, Inputs } from '../../../analysis/host-files/model.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { shorten } from '../../../base/text/shorten.js';
import { withoutStandIn } from '../../../base/text/stand-in-names.js';
import { listInputs } from '../../../formats/jinja/template-files.js';
import { mapBoth, type Both } from '../../model/both.js';
import { listSome } from '../../model/change-line.js';

export function describeReason(inputs: Both<Inputs>): string {
  return `${listSome(listChangedInputs(inputs)) || 'a part that only a run knows'} changed`;
}

const reasonsOf = oncePerObject((_digests: Digests) => new Map<string, string>());

/** Like `describeReason`, with a cache. A loop may write thousands of files that share thousands of inputs. */
export function explainOnce(inputs: Both<Inputs>, digests: Digests): string {
  const key = `${digests.ofInputs(inputs.old)} ${digests.ofInputs(inputs.new)}`;
  return memo(reasonsOf(digests), key, () => describeReason(inputs));
}

/** The kinds of inputs that are never named as a reason. */
const namelessKinds: ReadonlySet<Input['kind']> = new Set([
  'unset',
  'secret',
  'formula',
  'rendered',
]);

/**
 * Names the inputs whose texts differ, and the variables that only one side reads. A file has not changed just
 * because only one side reads it. An item is named by its list, since its index may only have shifted.
 */
function listChangedInputs(inputs: Both<Inputs>): readonly string[] {
  const all = mapBoth(inputs, (ofSide) =>
    listInputs(ofSide).filter(
      ({ kind, name }) => name !== '' && name !== givenName && !namelessKinds.has(kind),
    ),
  );
  const texts = mapBoth(all, (ofSide) => {
    const byName = new Map<string, Set<string>>();
    for (const { name, text } of ofSide) memo(byName, name, () => new Set()).add(text);
    return byName;
  });
  const fileNames = new Set(
    [...all.new, ...all.old].flatMap(({ kind, name }) =>
      kind === 'unread' || kind === 'file' ? name : [],
    ),
  );
  const hasChanged = ({ name, text }: Input): boolean => {
    const old = texts.old.get(name);
    const current = texts.new.get(name);
    return old && current ? !old.has(text) || !current.has(text) : !fileNames.has(name);
  };
  const changed = [...all.new, ...all.old].filter(hasChanged);
  // The labels of unknown code and of unread files are named only if no written value differs.
  const written = changed.filter(({ kind }) => kind !== 'decides' && kind !== 'unread');
  return [
    ...new Set(
      (written.length > 0 ? written : changed).map(({ name }) =>
        shorten(withoutStandIn(name).replace(/\[\d+\].*/s, ''), 60),
      ),
    ),
  ];
}
