/**
 * A host source is a table or system from whose records an entry of `hosts` makes hosts, through references such as
 * `${cmdb.address}`. If the value of such a host changes, the edit is in its record and not in that entry. This moves
 * the position of the change to the record.
 */
import { findRecordAt } from '../../inventory/model/host-owner.js';
import type { HostDefinition } from '../../inventory/model/inventory.js';
import { textAt } from '../../base/source/source.js';
import type { Aspect, Change, Side } from '../model/model.js';
import { mapBoth, type Both } from '../model/both.js';

/** A change keeps its position if it has several hosts, or if the text of the entry was edited. */
export function withRecordPlaces(changes: readonly Change[], sides: Both<Side>): readonly Change[] {
  const { old: before, new: after } = mapBoth(sides, indexDefinitions);
  if (before.size + after.size === 0) return changes;
  return changes.map((change) => {
    const [host, secondHost] =
      change.subject === 'host' ? (change.hosts ?? [change.name]) : (change.hosts ?? []);
    const [oldSpan, newSpan] = [change.old?.span, change.new?.span];
    const isEdited = oldSpan && newSpan && textAt(oldSpan) !== textAt(newSpan);
    if (host === undefined || secondHost !== undefined || isEdited) return change;
    const oldName = change.subject === 'host' ? (change.old?.name ?? host) : host;
    return {
      ...change,
      old: atRecord(change.old, before.get(oldName)),
      new: atRecord(change.new, after.get(host)),
    };
  });
}

/** The definitions of the hosts that come from a record, by the name of the host. */
function indexDefinitions({ resolved }: Side): ReadonlyMap<string, HostDefinition> {
  const hosts = resolved.inventory.hosts.filter(
    ({ definition }) => definition.record !== undefined,
  );
  return new Map(hosts.map(({ name, definition }) => [name, definition]));
}

/** Moves one side of a change to the record of its host, if the value reads a field of that record. */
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
