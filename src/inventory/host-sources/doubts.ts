/**
 * A doubt is a likely mistake in the reading of records, such as a row with `Retired` that `status != 'retired'` keeps.
 * Only a fetch sees the whole records, so the snapshot keeps its doubts, and every later load reports them.
 * Loads late: most sources give none.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { asLikelyMistake } from '../../base/diagnostics/likely-mistakes.js';
import type { Span } from '../../base/source/source.js';
import type { HostRecord, HostSource } from '../model/host-source.js';
import type { Answer } from './answer.js';
import { pickFields } from './pick-fields.js';
import { doubtCodes, type Doubt } from './snapshot.js';
import type { RecordDefinition } from './unique-names.js';

/** Separates the doubts from the other diagnostics of a fetch. `records` are those that the snapshot gets. */
export function takeDoubts(
  hostSource: HostSource,
  answer: Answer,
  records: readonly HostRecord[],
  diagnostics: readonly Diagnostic[],
): { readonly doubts: Doubt[]; readonly others: Diagnostic[] } {
  const doubts: Doubt[] = [];
  const others: Diagnostic[] = [];
  const raws = new Map(answer.records.map((raw) => [raw.id, raw]));
  const causes = ({ id }: HostRecord, finding: Diagnostic): boolean => {
    const raw = raws.get(id);
    if (raw === undefined || finding.code === 'source/merge-conflict') return true;
    return pickFields(hostSource, { ...answer, records: [raw] }).diagnostics.some(
      ({ code, span, mistake }) =>
        mistake !== undefined && code === finding.code && span.start === finding.span.start,
    );
  };
  for (const finding of diagnostics) {
    const code = doubtCodes.find((each) => each === finding.code);
    if (code === undefined || finding.mistake === undefined) {
      others.push(finding);
      continue;
    }
    const field = hostSource.fields.find(
      (each) => contains(each, finding.span) || contains(each.from?.span, finding.span),
    );
    const rows =
      hostSource.maxAgeMilliseconds === undefined || code === 'source/null-field'
        ? []
        : records.flatMap((record, row) => (causes(record, finding) ? row : []));
    doubts.push({ code, field: field?.name, message: finding.message, help: finding.help, rows });
  }
  return { doubts, others };
}

function contains(outer: Span | undefined, { source, start }: Span): boolean {
  return outer?.source === source && outer.start <= start && start < outer.end;
}

/** `definitions` are those that the records of all sources give, and `ids` those of this snapshot's records. */
export function reportDoubts(
  hostSource: HostSource,
  { doubts, ids }: { readonly doubts: readonly Doubt[]; readonly ids: readonly HostRecord['id'][] },
  definitions: readonly RecordDefinition[],
): Diagnostic[] {
  return doubts.map((doubt) => {
    const { code, message, help, rows } = doubt;
    const finding = diagnostic(code, locate(hostSource, doubt), message, { help });
    // A null field is a fault of the declaration, and of no single record.
    if (hostSource.maxAgeMilliseconds === undefined || code === 'source/null-field')
      return asLikelyMistake(finding);
    const doubtful = new Set(rows.map((row) => ids[row]));
    const hosts = definitions
      .filter(({ record }) => record.hostSource === hostSource && doubtful.has(record.id))
      .map(({ name }) => name.name);
    return hosts.length === 0 ? finding : asLikelyMistake(finding, hosts);
  });
}

function locate(hostSource: HostSource, doubt: Doubt): Span {
  const field = hostSource.fields.find(({ name }) => name === doubt.field);
  if (doubt.code !== 'source/comparison' && doubt.code !== 'source/null-field')
    return field ?? hostSource;
  return (field?.from ?? hostSource.where)?.span ?? hostSource;
}
