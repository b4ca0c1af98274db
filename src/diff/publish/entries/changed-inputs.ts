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
import { mapBoth, type Both, keepUnshared } from '../../model/both.js';
import { unite } from '../../model/lists.js';
import { nameSome } from '../../../base/text/some-names.js';

export function describeReason(inputs: Both<Inputs>): string {
  return `${nameSome(listChangedInputs(inputs)) || 'a part that only a run knows'} changed`;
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
  // `givenName` is an internal name under which a template gets a value, and would mean nothing to the reader.
  const all = mapBoth(inputs, (ofSide) =>
    listInputs(ofSide).filter(
      ({ kind, name }) => name !== '' && name !== givenName && !namelessKinds.has(kind),
    ),
  );
  const lone = keepUnshared(all, ({ name }) => name);
  const loneFiles = new Set(
    [...lone.new, ...lone.old].flatMap(({ kind, name }) =>
      kind === 'unread' || kind === 'file' ? name : [],
    ),
  );
  const differing = keepUnshared(all, ({ name, text }) => `${name}\n${text}`);
  const changed = [...differing.new, ...differing.old].filter(({ name }) => !loneFiles.has(name));
  // An input of the kind `decides` stands for code that only a run evaluates, and `unread` for a file that was not
  // read. They are named only if no written value differs.
  const written = changed.filter(({ kind }) => kind !== 'decides' && kind !== 'unread');
  return unite(written.length > 0 ? written : changed, ({ name }) =>
    shorten(withoutStandIn(name).replace(/\[\d+\].*/s, ''), 60),
  );
}
