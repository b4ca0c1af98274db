/** If tasks are compared, the changed variables stand under their hosts, beside the tasks and files that they change. */
import { nameHosts } from '../model/host-words.js';
import type { HostGroup, ShownChange } from '../model/review.js';
import { causeText, reachText } from './cause-text.js';
import { resultRows } from './derived-rows.js';
import type { Effect } from './effects.js';
import { aside, at, remark, type Cells, type Entry } from './page.js';
import { gather, type Pool, type Pooled } from './pool.js';
import { pairRows } from './part-rows.js';
import { signs, valueRows } from './value-rows.js';

export type Variable = Pooled<
  Omit<HostGroup<ShownChange>, 'changes'> & { readonly change: ShownChange }
>;

export function listVariables({ reviews }: Pool): readonly Variable[] {
  return gather(reviews, (review) =>
    review.changes.variables.flatMap(({ changes, ...group }) =>
      changes.map((change) => ({ ...group, change })),
    ),
  );
}

export function toVariableEffect(pool: Pool, variable: Variable): Effect {
  const { hosts, inventories, change } = variable;
  const rows = describeVariable(pool, variable);
  return {
    hosts,
    inventories,
    rows,
    sign: signs[change.action],
    noun: 'variable',
    names: [change.name],
    isEdited: true,
  };
}

/** A template shows its result. Its text appears only if there is none, or if the results look equal. A long list shows its edited items. */
function describeVariable({ isUnfolded }: Pool, variable: Variable): Entry {
  const { change, hosts } = variable;
  const { results = [], notes = [] } = change.derived ?? {};
  const title = `variable ${titleOfVariable(change)}`;
  const cells = [
    ...describeReach(variable, isUnfolded),
    at(change.new?.place ?? change.old?.place),
  ];
  const result = results.find(
    (other) => other.name === change.name && other.hosts.length === hosts.length,
  );
  const words =
    isUnfolded || change.parts || typeof result?.words === 'string' ? undefined : result?.words;
  return [
    ...(words ? pairRows(title, words, cells) : valueRows(change, title, cells)),
    ...results
      .filter((other) => !words || other !== result)
      .flatMap((other) => resultRows(other, hosts)),
    ...(isUnfolded ? notes : []).map((note) => remark(`note: ${note}`)),
  ];
}

export function titleOfVariable({ name, old, reorders }: ShownChange): string {
  return (
    name +
    (old?.name === undefined ? '' : ` (was ${old.name})`) +
    (reorders ? ', order of keys' : '')
  );
}

function describeReach(variable: Variable, isUnfolded: boolean): Cells {
  const { cause, change, differ } = variable;
  // The place says where a value was edited or removed.
  const isPlain =
    cause?.reason === 'edited'
      ? cause.kind !== 'upstream'
      : cause?.reason === 'silent' && change.action === 'removed';
  const reason =
    cause && (isUnfolded || !isPlain)
      ? `because of ${causeText(cause)}${reachText(cause)}`
      : cause?.where;
  return [
    differ === 'values'
      ? `on ${nameHosts(change.hosts?.slice(0, 1) ?? [])}; the others have other values`
      : '',
    aside(reason ?? ''),
  ];
}
