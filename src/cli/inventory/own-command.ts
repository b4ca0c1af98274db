/** Builds command lines for messages, naming the inventory the way the user did. */
import { dirname } from 'node:path';
import { describeSource } from '../../ansible/environments/environment.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { commandFor, type CommandFor } from '../../base/text/own-command.js';
import type { CommandRequest } from '../arguments/context.js';

/**
 * Names the inventory as the user did with `-i` or FILE. Otherwise uses its path, because another
 * shell may find a different inventory by default. The path is omitted only for an inventory in the
 * working directory.
 */
export function ownCommand(
  system: System,
  { file, environment }: Pick<CommandRequest, 'file' | 'environment'>,
  path: string,
): CommandFor {
  if (environment?.origin === 'named' && environment.sources.length > 1)
    return commandFor(environment.sources.map((source) => describeSource(system, source)));
  if (file !== undefined) return commandFor(file);
  return commandFor(dirname(path) === system.cwd ? undefined : displayName(system, path));
}

/** For an inventory that is not specified on the command line. */
export function commandForPath(system: System, path: string): CommandFor {
  return commandFor(displayName(system, path));
}
