/**
 * All commands as plain data, without their implementations, for completion. The build replaces
 * this module with the data itself (`scripts/build/usage-data.mjs`), so that completion does not load any
 * command.
 */
import type { CommandUsage } from './arguments/define-command.js';
import { commands } from './commands.js';

export const usages: readonly CommandUsage[] = commands;
