/** The files that decide the records of an inventory's host sources, without reading any of them. */
import { resolveDeclared } from '../../base/source/path-from.js';
import { snapshotPath } from './host-source.js';
import type { FileDefinitions } from './inventory.js';
import { nonEmptyTextAt, textAt } from './read.js';

/** Absolute paths. A state or a command is not among them: only `refresh` reads it. */
export function listRecordFiles(inventory: string, files: readonly FileDefinitions[]): string[] {
  return files
    .flatMap((file) => file.hostSources)
    .flatMap(({ key, value }) => {
      const options = value.kind === 'map' ? value : undefined;
      const isText = /^(?:csv|json)$/.test(textAt(options, 'type')?.value ?? '');
      const direct = isText ? nonEmptyTextAt(options, 'file') : undefined;
      const named = direct ?? nonEmptyTextAt(options, 'inventory');
      return [
        ...(named === undefined ? [] : [resolveDeclared(named)]),
        ...(direct === undefined ? [snapshotPath(inventory, key)] : []),
      ];
    });
}
