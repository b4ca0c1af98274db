/** Lists the flags of commands. */
import { commonFlags } from '../flags.js';
import type { CommandUsage, Flag } from './define-command.js';

/**
 * Returns the flags of all commands. If commands define a flag differently, a boolean flag takes
 * precedence; otherwise the first definition is used.
 */
export function knownFlags(commands: readonly CommandUsage[]): ReadonlyMap<string, Flag> {
  const flags = new Map<string, Flag>(Object.entries(commonFlags));
  for (const command of commands)
    for (const [name, flag] of Object.entries(command.flags))
      if (!flags.has(name) || flag.kind === 'boolean') flags.set(name, flag);
  return flags;
}

/** The flags of one command, without common flags. */
export function ownFlags({ flags }: CommandUsage): readonly (readonly [string, Flag])[] {
  return Object.entries(flags).filter(([name]) => !Object.hasOwn(commonFlags, name));
}

/** The common flags, as this command defines them. */
export function commonFlagsOf({ flags }: CommandUsage): readonly (readonly [string, Flag])[] {
  return Object.entries<Flag>(commonFlags).map(([name, flag]) => [name, flags[name] ?? flag]);
}

/** All flags of a command, including common ones. */
export function flagsOf(command: CommandUsage): ReadonlyMap<string, Flag> {
  return new Map([...ownFlags(command), ...commonFlagsOf(command)]);
}
