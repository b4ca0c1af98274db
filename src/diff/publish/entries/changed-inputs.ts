/**
 * Says why a value that only a run knows may differ between the sides. It names the *inputs* that differ: the variables
 * and files that the value has read. If `port` is edited, `"{{ result.stdout }}:{{ port }}"` gives "port changed".
 */
import type { Digests } from '../../../analysis/host-files/digests.js';
import { givenName } from '../../../analysis/host-files/engine.js';
import type { Input, Inputs } from '../../../analysis/host-files/model.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { shorten } from '../../../base/text/shorten.js';
import { withoutStandIn } from '../../../base/text/stand-in-names.js';
import { listInputs } from '../../../formats/jinja/template-files.js';
import { mapBoth, type Both, keepUnshared } from '../../model/both.js';
import { nameSome } from '../../../base/text/some-names.js';

export function describeReason(inputs: Both<Inputs>): string {
  const listed = mapBoth(inputs, listInputs);
  const owners = mapBoth(listed, (ofSide) => new Set(ofSide.map(ownerOf)));
  const differing = listDiffering(listed);
  // A file or variable has not changed just because only one side reads it.
  const changed = nameInputs(
    differing.filter((input) => owners.old.has(ownerOf(input)) && owners.new.has(ownerOf(input))),
  );
  if (changed !== '') return `${changed} changed`;
  // An `unread` file, such as a locked vault, only may set a variable.
  const others = nameInputs(differing.filter(({ kind }) => kind !== 'unread'));
  return others === '' ? 'a part that only a run knows changed' : `only one side reads ${others}`;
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

/** The file that an input is, or the variable that it is a part of, such as `db` for `db.users[0]`. */
function ownerOf({ kind, name }: Input): string {
  return kind === 'unread' || kind === 'file' ? name : name.replace(/[.[].*/s, '');
}

/** The inputs with a name that the other side lacks, or has with another text. */
function listDiffering(inputs: Both<readonly Input[]>): readonly Input[] {
  // `givenName` is an internal name under which a template gets a value, and would mean nothing to the reader.
  const nameable = mapBoth(inputs, (ofSide) =>
    ofSide.filter(
      ({ kind, name }) => name !== '' && name !== givenName && !namelessKinds.has(kind),
    ),
  );
  const unshared = keepUnshared(nameable, ({ name, text }) => `${name}\n${text}`);
  return [...unshared.new, ...unshared.old];
}

/** Such as "port and users". An item is named by its list, since its index may only have shifted. */
function nameInputs(inputs: readonly Input[]): string {
  // An input of the kind `decides` has a text that only serves to notice a change, such as code that only a run
  // evaluates. `unread` stands for a file that was not read. Both are named only if no written value differs.
  const values = inputs.filter(({ kind }) => kind !== 'decides' && kind !== 'unread');
  return nameSome(
    (values.length > 0 ? values : inputs).map(({ name }) =>
      // `hostvars.⟦db⟧.users[2].name`, in which `⟦db⟧` is a made-up host, becomes `users`.
      shorten(withoutStandIn(name).replace(/\[\d+\].*/s, ''), 60),
    ),
  );
}
