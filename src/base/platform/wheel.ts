/** The Python environment into which pip has installed this program, if it came as a wheel. */
import { dirname, join } from 'node:path';
import type { System } from './system.js';

/** The folder of that environment's commands. The wheel's wrapper passes its own path. */
function findWheelCommands(system: System): string | undefined {
  const wrapper = system.env.INVENTORY_SCRIPT_CALLED_AS;
  if (wrapper === undefined) return undefined;
  const folder = dirname(system.realPath(wrapper));
  return system.kindOf(join(folder, '../libexec/inventory-script')) === 'folder'
    ? folder
    : undefined;
}

/** A command that is installed beside the wheel, so that the environment need not be activated. */
export function findBesideWheel(system: System, name: string): string | undefined {
  const folder = findWheelCommands(system);
  const path = folder && join(folder, name);
  return path !== undefined && system.kindOf(path) === 'file' ? path : undefined;
}
