/** Fetches one source and prepares its new snapshot. Writes nothing. */
import { byCodePoint } from '../../base/data/order.js';
import { hasErrors, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Answer, StateVersion } from '../../inventory/host-sources/answer.js';
import {
  findChange,
  locateSnapshot,
  type RecordContext,
} from '../../inventory/host-sources/load-records.js';
import { findNullFields } from '../../inventory/host-sources/null-fields.js';
import { pickFields } from '../../inventory/host-sources/pick-fields.js';
import { writeSnapshot, type Snapshot } from '../../inventory/host-sources/snapshot.js';
import { digestDeclaration, digestPluginFile } from '../../inventory/host-sources/source-digest.js';
import type { HostSource, RecordId } from '../../inventory/model/host-source.js';
import { displayName } from '../../base/source/display-name.js';
import { spanOf, type Source, type Span } from '../../base/source/source.js';
import { isolateFetch } from './isolate-fetch.js';
import { fetchAnswer } from './source-types.js';
import { digestEnvironment } from '../../inventory/host-sources/fetch-environment.js';
import { takeDoubts } from '../../inventory/host-sources/doubts.js';
import { withConflict } from '../../inventory/host-sources/read-file-answer.js';
import { haveSameRecords } from '../../inventory/host-sources/same-records.js';
import { withStableIds } from './record-ids.js';

export interface SnapshotDraft {
  /** The file to write. */
  readonly file: Source;
  /** The same file with other renames than those of the earlier snapshot. */
  readonly withRenames: (renames: Snapshot['renames']) => Source;
  /** False if the earlier snapshot has the same records, and still fits the declaration. */
  readonly isChanged: boolean;
  /** The number of its records. */
  readonly count: number;
  readonly state: StateVersion | undefined;
}

/** Whether a state is the earlier one, or a later version of it. */
function isContinuedBy(earlier: Snapshot['state'], state: Snapshot['state']): boolean {
  return earlier?.lineage === state?.lineage && (earlier?.serial ?? 0) <= (state?.serial ?? 0);
}

/** The value is undefined after an error. */
export async function fetchSnapshot(
  context: RecordContext,
  hostSource: HostSource,
  earlier: Snapshot | undefined,
): Promise<Outcome<SnapshotDraft | undefined>> {
  const { system, inventory } = context;
  const located = locateSnapshot(context, hostSource);
  if (!located.ok) return { value: undefined, diagnostics: [located.error] };
  const pluginDigest = digestPluginFile(system, hostSource);
  const start = new Date(system.now()).toISOString();
  const fetched = await fetchAnswer(isolateFetch(system, inventory), hostSource);
  const answer = fetched.value;
  const picked =
    answer && withConflict(hostSource, answer, pickFields(hostSource, sortedById(answer)));
  const diagnostics = [...fetched.diagnostics, ...(picked?.diagnostics ?? [])].map((fault) =>
    withoutPlacesIn(fault, ({ path }) => path === '', hostSource),
  );
  if (answer === undefined || picked === undefined || hasErrors(diagnostics))
    return { value: undefined, diagnostics };
  const { state } = answer;
  const isLive = hostSource.maxAgeMilliseconds !== undefined;
  // Every play would print them for a live source, so a hint does not count there.
  const nullFields = findNullFields(hostSource, picked.value, answer.records).filter(
    ({ severity }) => !isLive || severity !== 'hint',
  );
  const { doubts, others } = takeDoubts(hostSource, answer, picked.value, [
    ...diagnostics,
    ...nullFields,
  ]);
  const time = isLive ? start : start.replace(/\.\d+Z$/, 'Z');
  const environment = isLive ? digestEnvironment(system, hostSource) : undefined;
  const head = {
    digest: digestDeclaration(hostSource),
    pluginDigest,
    time,
    state,
    environment,
    doubts,
  };
  const path = located.value;
  const withRenames: SnapshotDraft['withRenames'] = (renames) => ({
    path,
    name: displayName(system, path),
    text: writeSnapshot(hostSource, { ...head, renames }, withStableIds(hostSource, picked.value)),
  });
  const isChanged =
    earlier === undefined ||
    findChange(system, hostSource, earlier) !== undefined ||
    !isContinuedBy(earlier.state, state) ||
    JSON.stringify(earlier.doubts ?? []) !== JSON.stringify(doubts) ||
    !haveSameRecords(hostSource, earlier.records, picked.value);
  const file = withRenames(earlier?.renames);
  return {
    value: { file, withRenames, isChanged, count: picked.value.length, state },
    diagnostics: others,
  };
}

/** Moves a diagnostic to the declaration if it points into text that the user cannot open. */
export function withoutPlacesIn(
  fault: Diagnostic,
  isHidden: (source: Source) => boolean,
  declaration: Span,
): Diagnostic {
  return {
    ...fault,
    span: isHidden(fault.span.source) ? spanOf(declaration) : fault.span,
    related: fault.related.filter(({ span }) => !isHidden(span.source)),
  };
}

function sortedById(answer: Answer): Answer {
  const keyed = answer.records.map((record) => ({ record, key: sortKey(record.id) }));
  keyed.sort(
    (a, b) => byCodePoint(a.key, b.key) || byCodePoint(String(a.record.id), String(b.record.id)),
  );
  return { ...answer, records: keyed.map(({ record }) => record) };
}

/** Numbers count by their value, so that `web[10]` follows `web[9]`. */
function sortKey(id: RecordId): string {
  return String(id).replace(/\d+/g, (digits) => digits.padStart(20, '0'));
}
