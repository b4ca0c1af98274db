/** Points the changes of hosts from host sources to their records, where the change was made. */
import { findRecordAt } from '../../inventory/model/host-owner.js';
import type { HostDefinition } from '../../inventory/model/inventory.js';
import { textAt } from '../../base/source/source.js';
import type { Aspect, Change, Side } from '../model/model.js';

/** A change of several hosts keeps the place of their entry, and so does an edit of the entry. */
export function withRecordPlaces(
  changes: readonly Change[],
  old: Side,
  current: Side,
): readonly Change[] {
  const [before, after] = [indexDefinitions(old), indexDefinitions(current)];
  if (before.size + after.size === 0) return changes;
  return changes.map((change) => {
    const [host, another] =
      change.subject === 'host' ? (change.hosts ?? [change.name]) : (change.hosts ?? []);
    const [oldSpan, newSpan] = [change.old?.span, change.new?.span];
    const isEdited = oldSpan && newSpan && textAt(oldSpan) !== textAt(newSpan);
    if (host === undefined || another !== undefined || isEdited) return change;
    const oldName = change.subject === 'host' ? (change.old?.name ?? host) : host;
    return {
      ...change,
      old: atRecord(change.old, before.get(oldName)),
      new: atRecord(change.new, after.get(host)),
    };
  });
}

function indexDefinitions({ resolved }: Side): ReadonlyMap<string, HostDefinition> {
  const hosts = resolved.inventory.hosts.filter(
    ({ definition }) => definition.record !== undefined,
  );
  return new Map(hosts.map(({ name, definition }) => [name, definition]));
}

function atRecord(
  aspect: Aspect | undefined,
  definition: HostDefinition | undefined,
): Aspect | undefined {
  if (aspect?.span === undefined || definition === undefined) return aspect;
  const record = findRecordAt(definition, aspect.span);
  return record !== undefined && textAt(aspect.span).includes(`\${${record.hostSource.name}.`)
    ? { ...aspect, span: record }
    : aspect;
}
