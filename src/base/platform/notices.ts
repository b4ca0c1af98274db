/** Carries remarks that are neither results nor problems from any layer to the command that prints them. */
import { oncePerObject } from '../data/memo.js';
import { overlay, type System } from './system.js';

const collected = Symbol('notices');

type Collecting = System & { readonly [collected]?: Set<string> };

/** Returns a system that adds its notices to `notices`. */
export function collectNotices(system: System, notices: Set<string>): System {
  const changes: Partial<Collecting> = { [collected]: notices };
  return overlay(system, changes);
}

const dismissed = /* @__PURE__ */ oncePerObject((_notices: Set<string>) => new Set<string>());

/** Does nothing unless the notices of this system are collected. */
export function notify({ [collected]: notices }: Collecting, text: string): void {
  if (notices !== undefined && !dismissed(notices).has(text)) notices.add(text);
}

/** For a command whose result says the same. It also applies to a notice that comes later. */
export function dismiss({ [collected]: notices }: Collecting, text: string): void {
  if (notices === undefined) return;
  notices.delete(text);
  dismissed(notices).add(text);
}
