/**
 * Drops the records whose host name is taken: by another record, a written host, a group, or the
 * controller. Names are never repaired, and no record wins over another.
 */
import { memo } from '../../base/data/memo.js';
import { pushAll } from '../../base/data/arrays.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import { describeRecord, type HostRecord } from '../model/host-source.js';
import type { HostDefinition } from '../model/inventory.js';
import type { Span } from '../../base/source/source.js';
import { reportInvalidRecord } from './answer.js';

export type RecordDefinition = HostDefinition & { readonly record: HostRecord };

/** What else has a name: completes "which is the name of …". */
export interface NameOwner {
  readonly label: string;
  readonly isHost?: boolean;
  readonly span?: Span | undefined;
}

/** Returns the definitions to drop. */
export function findTakenNames(
  definitions: readonly RecordDefinition[],
  owners: ReadonlyMap<string, NameOwner>,
): Outcome<ReadonlySet<HostDefinition>> {
  const dropped = new Set<HostDefinition>();
  const diagnostics: Diagnostic[] = [];
  const first = new Map<string, RecordDefinition>();
  const namesakes = new Map<string, RecordDefinition[]>();
  for (const definition of definitions) {
    const { name } = definition.name;
    const owner = owners.get(name);
    const before = first.get(name);
    if (owner !== undefined) {
      dropped.add(definition);
      diagnostics.push(reportOwned(definition, owner));
    } else if (before === undefined) first.set(name, definition);
    else memo(namesakes, name, () => [before]).push(definition);
  }
  for (const rivals of namesakes.values()) {
    const strict = rivals.filter(({ record }) => !record.hostSource.skipsInvalid);
    const losers = rivals.filter((rival) => rival !== strict[0]);
    for (const loser of losers) dropped.add(loser);
    const winner = strict[0] ?? rivals[0];
    pushAll(
      diagnostics,
      losers.map((loser) =>
        reportDuplicate(loser, (loser === winner ? rivals[1] : winner) ?? loser),
      ),
    );
  }
  return { value: dropped, diagnostics };
}

function reportOwned(
  { name, record }: RecordDefinition,
  { label, isHost = false, span }: NameOwner,
): Diagnostic {
  return reportInvalidRecord(
    record,
    {
      message: ` is named \`${name.name}\`, which is the name of ${label}`,
      related: span === undefined ? [] : [{ span, message: 'defined here' }],
      help: isHost
        ? `to add to the record's host instead, give the written one \`amends: ${record.hostSource.name}\``
        : 'rename it in the source, or omit it with `where`',
    },
    'source/duplicate-name',
  );
}

function reportDuplicate({ name, record }: RecordDefinition, other: RecordDefinition): Diagnostic {
  return reportInvalidRecord(
    record,
    {
      message: ` is named \`${name.name}\`, and so is ${describeRecord(other.record)}`,
      related: [{ span: other.record, message: 'the other record' }],
      help:
        other.record.hostSource === record.hostSource
          ? 'rename one of them, or take the name from a field that is unique, such as an ID'
          : `to join the two sources, give one of their entries \`amends\``,
    },
    'source/duplicate-name',
  );
}
