/** Whether the user has asked for details. Like the environment, it travels with the `System`. */
import { overlay, type System } from './system.js';

const verbose = Symbol('verbose');

type MaybeVerbose = System & { readonly [verbose]?: true };

export function asVerbose(system: System): System {
  const changes: Partial<MaybeVerbose> = { [verbose]: true };
  return overlay(system, changes);
}

export function isVerbose(system: MaybeVerbose): boolean {
  return system[verbose] === true;
}
