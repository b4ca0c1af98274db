/**
 * Compares the state in a source's `file` with the source's snapshot.
 * Loads late: only a state with a higher serial or another lineage needs it.
 */
import { hasErrors } from '../../base/diagnostics/diagnostic.js';
import { whollySecret } from '../../base/secrecy/secret-sources.js';
import type { Spanned } from '../../base/source/source.js';
import { openSnapshot, type RecordContext } from './load-records.js';
import { pickFields } from './pick-fields.js';
import { readSourceFile } from './read-file-answer.js';
import type { HostSource } from '../model/host-source.js';
import { haveSameRecords } from './same-records.js';
import { readState, listStateRecords } from './terraform-records.js';

/** Whether the file is a later version of the snapshot's state or a new state, and gives other records. A half-written one is not. */
export function hasOtherRecords(
  context: RecordContext,
  hostSource: HostSource,
  file: Spanned<string>,
): boolean {
  const text = readSourceFile(context.system, hostSource, file);
  const state = text.ok ? readState(whollySecret(text.value), hostSource) : text;
  const opened = openSnapshot(context, hostSource);
  if (!state.ok || !opened.ok || opened.value?.state === undefined) return false;
  const { state: stored, records } = opened.value;
  const { version } = state.value;
  if (version?.lineage === stored.lineage && version.serial <= stored.serial) return false;
  const answer = listStateRecords(state.value, hostSource).value;
  // There is no answer if the last resource of the type, or the output, is gone.
  if (answer === undefined) return records.length > 0;
  const picked = pickFields(hostSource, answer);
  return hasErrors(picked.diagnostics) || !haveSameRecords(hostSource, records, picked.value);
}
