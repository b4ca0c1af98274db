/** The changes of a diff, by the variable and the host that they concern. */
import type { Path } from '../../analysis/templates/convert-value.js';
import { memo } from '../../base/data/memo.js';
import { showsOrder } from '../inventory/key-order.js';
import type { Change, ChangeIndex } from '../model/model.js';

const structural: ReadonlySet<Change['subject']> = new Set([
  'host',
  'tag',
  'group',
  'service',
  'option',
]);

export function indexChanges(
  changes: readonly Change[],
  nameInAnsible: (name: string) => string,
): ChangeIndex {
  const variables = new Map<string, Map<string, Change[]>>();
  const memberships = new Map<string, Change[]>();
  const structure = changes.filter(({ subject }) => structural.has(subject));
  for (const change of changes) {
    if (change.subject !== 'variable') continue;
    const name = nameInAnsible(change.keys[0] ?? '');
    const byHost = memo(variables, name, () => new Map<string, Change[]>());
    for (const host of change.hosts ?? []) memo(byHost, host, () => []).push(change);
  }
  for (const change of structure) {
    const { subject, action, name, hosts = [], old } = change;
    if (subject !== 'host' && action === 'changed') continue;
    for (const host of subject === 'host' ? [name, old?.name ?? name, ...hosts] : hosts)
      memo(memberships, host, () => []).push(change);
  }
  return { variables, structure, memberships };
}

/** The change of a host's variable at, above or below a path. Keys that have only moved do not count. */
export function findChangeAt(
  { variables }: ChangeIndex,
  host: string,
  path: Path,
): Change | undefined {
  return variables
    .get(String(path[0]))
    ?.get(host)
    ?.find(
      ({ keys, reorders }) =>
        reorders === undefined &&
        keys.every((key, depth) => depth === 0 || key === String(path[depth] ?? key)),
    );
}

/** The change that a template sees if it reads a path: that of a value, or else of the order of keys. */
export function findReadChange(index: ChangeIndex, host: string, path: Path): Change | undefined {
  return (
    findChangeAt(index, host, path) ??
    index.variables
      .get(String(path[0]))
      ?.get(host)
      ?.find((change) => showsOrder(change, path))
  );
}
