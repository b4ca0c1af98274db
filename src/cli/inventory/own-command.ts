/** Builds command lines for messages, naming the inventory the way the user did. */
import { dirname } from 'node:path';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { commandFor, type CommandFor } from '../../base/text/own-command.js';

/**
 * Names the inventory as the user did with `-i` or FILE. Otherwise uses its path, because another
 * shell may find a different inventory by default. The path is omitted only for an inventory in the
 * working directory.
 */
export function ownCommand(
  system: System,
  { file }: { readonly file: string | undefined },
  path: string,
): CommandFor {
  if (file !== undefined) return commandFor(file);
  return commandFor(dirname(path) === system.cwd ? undefined : displayName(system, path));
}

/** For an inventory that is not specified on the command line. */
export function commandForPath(system: System, path: string): CommandFor {
  return commandFor(displayName(system, path));
}
