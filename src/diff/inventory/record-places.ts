/**
 * Points a change of a host at the line that was really edited, if the host comes from a *host source*. That is a table
 * or system from whose records an entry of `hosts` makes hosts, through references such as `${cmdb.address}`. If the
 * address of such a host changes, the edit is in its record and not in that entry.
 */
import { findRecordAt } from '../../inventory/model/host-owner.js';
import type { HostDefinition } from '../../inventory/model/inventory.js';
import { textAt } from '../../base/source/source.js';
import type { Aspect, Change, Side } from '../model/model.js';
import { mapBoth, type Both } from '../model/both.js';

/** A change keeps its position if it has several hosts, or if the text of the entry was edited. */
export function withRecordPlaces(changes: readonly Change[], sides: Both<Side>): readonly Change[] {
  const { old: oldDefinitions, new: newDefinitions } = mapBoth(sides, indexDefinitions);
  if (oldDefinitions.size + newDefinitions.size === 0) return changes;
  return changes.map((change) => {
    // A change of a host itself may have no `hosts`. Its `name` is then that host.
    const [host, secondHost] =
      change.subject === 'host' ? (change.hosts ?? [change.name]) : (change.hosts ?? []);
    const [oldSpan, newSpan] = [change.old?.span, change.new?.span];
    const isEntryEdited = oldSpan && newSpan && textAt(oldSpan) !== textAt(newSpan);
    if (host === undefined || secondHost !== undefined || isEntryEdited) return change;
    // A renamed host has its old name on the old side of its change.
    const oldName = change.subject === 'host' ? (change.old?.name ?? host) : host;
    return {
      ...change,
      old: atRecord(change.old, oldDefinitions.get(oldName)),
      new: atRecord(change.new, newDefinitions.get(host)),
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
  sideOfChange: Aspect | undefined,
  definition: HostDefinition | undefined,
): Aspect | undefined {
  if (sideOfChange?.span === undefined || definition === undefined) return sideOfChange;
  const record = findRecordAt(definition, sideOfChange.span);
  // A value that reads the source `cmdb` has `${cmdb.` in its text.
  return record !== undefined && textAt(sideOfChange.span).includes(`\${${record.hostSource.name}.`)
    ? { ...sideOfChange, span: record }
    : sideOfChange;
}
