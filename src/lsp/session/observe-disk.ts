/**
 * Detects changes on disk that the editor does not report, by comparing the disk with what the
 * analysis saw. Unlike a watcher, this cannot miss a change made just after a file was read. It
 * also works on network file systems.
 */
import { overlay, type Stamp, type System, type Unreadable } from '../../platform/system.js';

export interface ObservedDisk {
  /** A `System` that records the state of each path it accesses. */
  readonly system: System;
  /** The paths that have changed since `system` first accessed them, or since they were last returned. */
  changedAmong(paths: readonly string[]): readonly string[];
}

export function observeDisk(system: System): ObservedDisk {
  const stamps = observer((path) => idOf(system.stampOf(path)));
  const listings = observer((path) => system.listFolder(path)?.join('/'));
  const kinds = observer((path) => system.kindOf(path));
  return {
    system: overlay(system, {
      readFile(path) {
        const file = system.readFile(path);
        stamps.note(path, idOf('failure' in file ? system.stampOf(path) : file.stamp));
        return file;
      },
      listFolder(path) {
        const names = system.listFolder(path);
        listings.note(path, names?.join('/'));
        return names;
      },
      kindOf(path) {
        const kind = system.kindOf(path);
        kinds.note(path, kind);
        return kind;
      },
    }),
    changedAmong: (paths) =>
      paths.filter((path) =>
        [stamps.hasChanged(path), listings.hasChanged(path), kinds.hasChanged(path)].includes(true),
      ),
  };
}

/** Tracks one property, such as the kind or stamp, for each path. */
interface DiskObserver {
  note(path: string, state: string | undefined): void;
  hasChanged(path: string): boolean;
}

function observer(stateOf: (path: string) => string | undefined): DiskObserver {
  const states = new Map<string, string | undefined>();
  return {
    note(path, state) {
      if (!states.has(path)) states.set(path, state);
    },
    hasChanged(path) {
      if (!states.has(path)) return false;
      const previous = states.get(path);
      states.set(path, stateOf(path));
      return states.get(path) !== previous;
    },
  };
}

function idOf(stamp: Stamp | Unreadable): string {
  return 'failure' in stamp ? stamp.failure : stamp.id;
}
