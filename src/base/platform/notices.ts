/** Carries remarks that are neither results nor problems from any layer to the command that prints them. */
import { overlay, type System } from './system.js';

const collected = Symbol('notices');

type Collecting = System & { readonly [collected]?: Set<string> };

/** Returns a system that adds its notices to `notices`. */
export function collectNotices(system: System, notices: Set<string>): System {
  const changes: Partial<Collecting> = { [collected]: notices };
  return overlay(system, changes);
}

/** Does nothing unless the notices of this system are collected. */
export function notify(system: Collecting, text: string): void {
  system[collected]?.add(text);
}
