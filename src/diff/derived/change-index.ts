/**
 * Indexes the changes of a diff by variable and by host, so that the search for the cause of a changed template can
 * ask: has the value that this template reads changed on this host?
 */
import type { Path } from '../../analysis/templates/convert-value.js';
import { memo } from '../../base/data/memo.js';
import { showsOrder, overlaps } from '../inventory/key-order.js';
import type { Change, ChangeIndex } from '../model/model.js';
import { indexBy } from '../model/lists.js';

/** Whether a change may alter which hosts and groups there are, or which hosts are in them. */
export function isStructural({ subject }: Change): boolean {
  return ['host', 'tag', 'group', 'service', 'option'].includes(subject);
}

/**
 * `structure` gets the changes that pass `isStructural`, and `memberships` has these by the hosts that they concern.
 * `nameInAnsible` gives the name of a variable as templates spell it, such as `a_b` for `a-b`.
 */
export function indexChanges(
  changes: readonly Change[],
  nameInAnsible: (name: string) => string,
): ChangeIndex {
  const variables = new Map<string, Map<string, Change[]>>();
  const structure = changes.filter(isStructural);
  for (const change of changes) {
    if (change.subject !== 'variable') continue;
    const name = nameInAnsible(change.keys[0] ?? '');
    const byHost = memo(variables, name, () => new Map<string, Change[]>());
    for (const host of change.hosts ?? []) memo(byHost, host, () => []).push(change);
  }
  const memberships = indexBy(structure, ({ subject, action, name, hosts = [], old }) => {
    if (subject === 'host') return [name, old?.name ?? name, ...hosts];
    // A tag, group or service whose definition has `changed` keeps its hosts.
    return action === 'changed' ? [] : hosts;
  });
  return { variables, structure, memberships };
}

/** The change of a host's variable at, above or below a path. Keys that have only moved do not count. */
export function findChangeAt(index: ChangeIndex, host: string, path: Path): Change | undefined {
  return listOfVariable(index, host, path)?.find(
    ({ keys, reorders }) => reorders === undefined && overlaps(keys, path),
  );
}

/** The change that a template sees if it reads a path: that of a value, or else of the order of keys. */
export function findReadChange(index: ChangeIndex, host: string, path: Path): Change | undefined {
  return (
    findChangeAt(index, host, path) ??
    listOfVariable(index, host, path)?.find((change) => showsOrder(change, path))
  );
}

function listOfVariable(
  { variables }: ChangeIndex,
  host: string,
  [name]: Path,
): readonly Change[] | undefined {
  return variables.get(String(name))?.get(host);
}
