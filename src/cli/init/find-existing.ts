/** The inventories that a project already has, so that `init --plugin` and `init --link` do not add another. */
import { join } from 'node:path';
import { overlay, type System } from '../../base/platform/system.js';
import { searchBelow } from '../../ansible/environments/find-project.js';
import { findEnvironment } from '../../ansible/environments/find-environment.js';

interface Existing {
  /** The absolute paths of the inventories. */
  readonly paths: readonly string[];
  /** True if they are ordinary. */
  readonly areOrdinary: boolean;
  /** True if a command in the folder reads them without `-i`. */
  readonly isDefault: boolean;
}

/** Looks as commands in `folder` do, and then below it. An empty folder is a new project. */
export function findExistingInventories(system: System, folder: string): Existing | undefined {
  if ((system.listFolder(folder) ?? []).every((name) => name.startsWith('.'))) return undefined;
  const inFolder = overlay(system, { cwd: folder });
  const scriptPath = join(folder, 'inventory-script');
  const located = findEnvironment(inFolder, { files: [], scriptPath });
  if (located.ok) {
    const { sources, typed } = located.value;
    const areOrdinary = typed.length === 0;
    return { paths: areOrdinary ? sources : typed.slice(0, 1), areOrdinary, isDefault: true };
  }
  const paths =
    located.error.cause === 'several-configured'
      ? located.error.paths
      : searchBelow(system, folder).environments.flatMap(({ typed }) => typed);
  return paths.length === 0 ? undefined : { paths, areOrdinary: false, isDefault: false };
}
