/**
 * Finds the sources whose Terraform state has changed since `refresh`. It reads only a source's `file`, never runs its
 * `command`, and does not compare the times of files, which Git resets.
 * Loads late: only snapshots of a state need it.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { pathFrom } from '../../base/source/path-from.js';
import type { StateVersion } from '../../inventory/host-sources/answer.js';
import { refreshCommand, type RecordContext } from '../../inventory/host-sources/load-records.js';
import type { LoadedSource } from '../../inventory/model/host-source.js';
import { nonEmptyTextAt } from '../../inventory/model/read.js';
import { hasOtherRecords } from './compare-state.js';

/** Terraform and OpenTofu write the serial and the lineage in the first lines. */
const headBytes = 1024;

export function findNewerStates(
  context: RecordContext,
  sources: readonly LoadedSource[],
): Diagnostic[] {
  return sources.flatMap(({ hostSource, state }) => {
    const file = nonEmptyTextAt(hostSource.options, 'file');
    if (state === undefined || file === undefined) return [];
    const head = context.system.readFile(pathFrom(file.span.source, file.value), headBytes);
    if (
      !('bytes' in head) ||
      !mayBeNewer(head.bytes, state) ||
      !hasOtherRecords(context, hostSource, file)
    )
      return [];
    const { name } = hostSource;
    return diagnostic(
      'source/newer-state',
      file.span,
      `the state of \`${name}\` is newer than its snapshot, and has other records; a play goes on with the hosts of the snapshot`,
      { help: `run \`${refreshCommand(context, name)}\`` },
    );
  });
}

function mayBeNewer(head: Uint8Array, snapshot: StateVersion): boolean {
  // A resource may have these keys too, so the search ends at the first nested value.
  const [, topLevel = ''] = decodeLeniently(head.subarray(0, headBytes)).split(/[{[]/);
  const serial = /"serial"\s*:\s*(\d+)\D/.exec(topLevel)?.[1] ?? Infinity;
  const lineage = /"lineage"\s*:\s*"([^"\\]*)"/.exec(topLevel)?.[1] ?? snapshot.lineage;
  return Number(serial) > snapshot.serial && lineage === snapshot.lineage;
}
