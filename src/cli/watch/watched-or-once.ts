/** Commands that take `--watch`. */
import type { System } from '../../base/platform/system.js';
import type { CommandResult } from '../terminal/output.js';
import { watchCommand } from './watch.js';

/**
 * Runs a command once, or after each change with `--watch`. The command must use the `system`
 * passed to it.
 */
export function watchedOrOnce(
  system: System,
  isWatched: boolean,
  command: (system: System) => CommandResult | Promise<CommandResult>,
): CommandResult | Promise<CommandResult> {
  return isWatched ? watchCommand(system, command) : command(system);
}
