/**
 * Words the changed variables. A variable is normally named as a cause beside the tasks and files that it changes,
 * as in "port 80 → 8080, group_vars/web.yml:3". If it changes none, it gets an entry of its own.
 */
import { maxShortChange } from '../model/change-line.js';
import { nameHosts } from '../model/host-words.js';
import type { HostGroup, ShownChange } from '../model/review.js';
import { causeText, reachText } from './cause-text.js';
import { resultRows } from './derived-rows.js';
import type { Effect } from './effects.js';
import { aside, at, remark, type Cells, type Entry, signs } from './page.js';
import { gather, type MergedReview, type WithInventories } from './merged-review.js';
import { pairRows } from './part-rows.js';
import { valueRows } from './value-rows.js';

/** One changed variable, with the hosts that get the change. */
export type Variable = WithInventories<
  Omit<HostGroup<ShownChange>, 'changes'> & { readonly change: ShownChange }
>;

export function listVariables({ reviews }: MergedReview): readonly Variable[] {
  return gather(reviews, (review) =>
    review.changes.variables.flatMap(({ changes, ...group }) =>
      changes.map((change) => ({ ...group, change })),
    ),
  );
}

/** The entry of its own, for a variable that changes no task and no file. */
export function toVariableEffect(merged: MergedReview, variable: Variable): Effect {
  const { hosts, inventories, change } = variable;
  return {
    hosts,
    inventories,
    rows: describeVariable(merged, variable),
    sign: signs[change.action],
    noun: 'variable',
    names: [change.name],
    isEdited: true,
    causes: [],
  };
}

/**
 * The entry of one variable. If its value is a template, the old and new result are shown in place of the text of the
 * template. The text is shown with `-v`, if the results cannot be shown, or if only some `parts` of a long value are
 * edited.
 */
function describeVariable({ isVerbose, comparesTasks }: MergedReview, variable: Variable): Entry {
  const { change, hosts } = variable;
  // The `results` are what templates give before and after the change: that of this variable, and those that read it.
  const { results = [], notes = [] } = change.derived ?? {};
  const title = `variable ${titleOfVariable(change)}`;
  const cells = [...describeReach(variable, isVerbose), at(change.new?.place ?? change.old?.place)];
  // The variable's own result, if it is the same on all its hosts. Its `words` are an old and a new value, or one
  // remark.
  const ownResult = results.find(
    (other) => other.name === change.name && other.hosts.length === hosts.length,
  );
  const oldAndNewResult =
    isVerbose || change.parts || typeof ownResult?.words === 'string'
      ? undefined
      : ownResult?.words;
  return [
    ...(oldAndNewResult
      ? pairRows(title, oldAndNewResult, cells)
      : valueRows(change, title, cells)),
    // The variable's own result is not repeated if the rows above show it.
    ...results
      .filter((other) => !oldAndNewResult || other !== ownResult)
      .flatMap((other) => resultRows(other, hosts)),
    ...(isVerbose || !comparesTasks ? notes : []).map((note) => remark(`note: ${note}`)),
  ];
}

function titleOfVariable({ name, old, reorders }: ShownChange): string {
  return (
    name +
    (old?.name === undefined ? '' : ` (was ${old.name})`) +
    (reorders ? ', order of keys' : '')
  );
}

/** The cells that say for which host the values are shown, and why the value changes. */
function describeReach(variable: Variable, isVerbose: boolean): Cells {
  const { cause, change, differ } = variable;
  // A value that was simply edited or removed needs no explanation beside its place, unless it comes from another
  // inventory (`upstream`). The reason `silent` says that its source no longer sets it.
  const needsNoReason =
    cause?.reason === 'edited'
      ? cause.kind !== 'upstream'
      : cause?.reason === 'silent' && change.action === 'removed';
  const reason =
    cause && (isVerbose || !needsNoReason)
      ? `because of ${causeText(cause)}${reachText(cause)}`
      : '';
  return [
    differ === 'values'
      ? `on ${nameHosts(change.hosts?.slice(0, 1) ?? [])}; the others have other values`
      : '',
    aside(reason),
  ];
}

/**
 * The changes of one variable as a cause, such as "port 80 → 8080, group_vars/web.yml:3". The values are printed only
 * for a single short change.
 */
export function describeAsCause(name: string, variables: readonly Variable[]): string {
  const [variable, secondChange] = variables;
  if (variable === undefined) return name;
  const { old, new: current, isHidden, reorders } = variable.change;
  const values = [old?.value ?? 'unset', current?.value ?? 'unset'];
  // "80 → 8080" must be the whole change. It is not if other hosts have other values (`differ`), if a value is
  // hidden, if the keys of a map only change their order (`reorders`), or if both values are printed alike.
  const isShort =
    !secondChange &&
    variable.differ !== 'values' &&
    !isHidden &&
    !reorders &&
    values[0] !== values[1] &&
    values.join('').length <= maxShortChange;
  const words = isShort ? `${variable.change.name} ${values.join(' → ')}` : name;
  return [words, at(current?.place ?? old?.place).text].filter(Boolean).join(', ');
}
