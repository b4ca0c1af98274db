/**
 * Tells whether the Terraform state of a source has changed since `refresh`. It reads only a source's `file`, never runs its
 * `command`, and does not compare the times of files, which Git resets.
 * Loads late: only snapshots of a state need it.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { asLikelyMistake } from '../../base/diagnostics/likely-mistakes.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { resolveDeclared } from '../../base/source/path-from.js';
import type { StateVersion } from './answer.js';
import { refreshCommand, type RecordContext } from './load-records.js';
import type { HostSource } from '../model/host-source.js';
import { nonEmptyTextAt } from '../model/read.js';
import { hasOtherRecords } from './compare-state.js';

/** Terraform and OpenTofu write the serial and the lineage in the first lines. */
const headBytes = 1024;

export function isBehindState(
  context: RecordContext,
  hostSource: HostSource,
  stored: StateVersion,
): boolean {
  const file = nonEmptyTextAt(hostSource.options, 'file');
  if (file === undefined) return false;
  const head = context.system.readFile(resolveDeclared(file), headBytes);
  return (
    'bytes' in head && mayBeNewer(head.bytes, stored) && hasOtherRecords(context, hostSource, file)
  );
}

export function reportNewerState(context: RecordContext, hostSource: HostSource): Diagnostic {
  const { name, options } = hostSource;
  return asLikelyMistake(
    diagnostic(
      'source/newer-state',
      nonEmptyTextAt(options, 'file')?.span ?? hostSource,
      `the state of \`${name}\` has changed since its snapshot, and has other records`,
      { help: `run \`${refreshCommand(context, name)}\`` },
    ),
  );
}

function mayBeNewer(head: Uint8Array, snapshot: StateVersion): boolean {
  // A resource may have these keys too, so the search ends at the first nested value.
  const [, topLevel = ''] = decodeLeniently(head.subarray(0, headBytes)).split(/[{[]/);
  const serial = /"serial"\s*:\s*(\d+)\D/.exec(topLevel)?.[1] ?? Infinity;
  const lineage = /"lineage"\s*:\s*"([^"\\]*)"/.exec(topLevel)?.[1] ?? snapshot.lineage;
  return Number(serial) > snapshot.serial || lineage !== snapshot.lineage;
}
