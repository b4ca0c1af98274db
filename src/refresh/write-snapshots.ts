/** Replaces snapshots atomically. All are written in full before the first one is replaced. */
import { basename, dirname, join } from 'node:path';
import { diagnostic, type Diagnostic } from '../diagnostics/diagnostic.js';
import type { System, WriteFailure } from '../platform/system.js';
import { nowhere, type Source } from '../source/source.js';

/** Returns why a file could not be written; undefined on success. */
export function writeSnapshots(system: System, files: readonly Source[]): Diagnostic | undefined {
  const machine = system.machine();
  const copies = files.map((file) => {
    const target = system.realPath(file.path);
    return {
      file,
      target,
      scratch: join(dirname(target), `.${basename(target)}.${machine.randomId()}.tmp`),
    };
  });
  const prepare = ({
    file,
    target,
    scratch,
  }: (typeof copies)[number]): WriteFailure | undefined => {
    // An empty file shows which permissions the user's umask allows.
    const failure = system.makeFolder(dirname(target)) ?? system.createFile(scratch, '', 0o666);
    const mode = machine.modeOf(target) ?? machine.modeOf(scratch) ?? 0o600;
    return failure ?? machine.remove(scratch) ?? machine.createDurably(scratch, file.text, mode);
  };
  const commit = ({ target, scratch }: (typeof copies)[number]): WriteFailure | undefined => {
    const failure = machine.rename(scratch, target);
    machine.syncFolder(dirname(target));
    return failure;
  };
  for (const step of [prepare, commit])
    for (const copy of copies) {
      const failure = step(copy);
      if (failure === undefined) continue;
      for (const { scratch } of copies) machine.remove(scratch);
      return diagnostic(
        'source/not-written',
        nowhere,
        `cannot write \`${copy.file.name}\`: ${failure.detail}`,
      );
    }
  return undefined;
}
