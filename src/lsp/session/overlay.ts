/**
 * A `System` that overlays the editor's open documents on the disk and records the paths accessed.
 */
import { recordReads } from '../../base/platform/record-reads.js';
import { overlay, type FileRead, type Stamp, type System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';

/** A document that is open in the editor. */
export interface Buffer {
  readonly path: string;
  /** The path with symbolic links resolved. */
  readonly real: string;
  readonly text: string;
  readonly version: number;
  /**
   * Whether the document is unedited. If so, the bytes on disk are preferred because they preserve
   * encoding problems.
   */
  readonly isUnedited: boolean;
}

/**
 * Adds every accessed file and folder to `dependencies`, under both its given and its real path.
 */
export function overlaySystem(
  system: System,
  buffers: ReadonlyMap<string, Buffer>,
  dependencies: Set<string>,
): System {
  const byReal = new Map([...buffers.values()].map((buffer) => [buffer.real, buffer]));
  const bufferAt = (path: string): Buffer | undefined =>
    buffers.get(path) ??
    byReal.get(path) ??
    (byReal.size === 0 ? undefined : byReal.get(system.realPath(path)));
  const stampOf = ({ path, version }: Buffer): Stamp => ({
    id: `buffer ${version} ${path}`,
    changedAt: 0,
  });
  const buffered = overlay(system, {
    readFile(path): FileRead {
      const buffer = bufferAt(path);
      if (buffer === undefined) return system.readFile(path);
      const onDisk = buffer.isUnedited ? system.readFile(path) : undefined;
      if (
        onDisk !== undefined &&
        'bytes' in onDisk &&
        decodeLeniently(onDisk.bytes) === buffer.text
      )
        return onDisk;
      return { bytes: new TextEncoder().encode(buffer.text), stamp: stampOf(buffer) };
    },
    stampOf(path) {
      const buffer = bufferAt(path);
      return buffer === undefined ? system.stampOf(path) : stampOf(buffer);
    },
    kindOf: (path) => (bufferAt(path) === undefined ? system.kindOf(path) : 'file'),
  });
  return recordReads(buffered, ({ question, path }) => {
    if (question !== 'target') dependencies.add(path).add(system.realPath(path));
  });
}
