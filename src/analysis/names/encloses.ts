/** Compares the place of a read with that of the task or value which may contain it. */
import type { Span } from '../../base/source/source.js';

/** Whether the second span starts inside the first, in a file of the same path. */
export function encloses(outer: Span, { source, start }: Span): boolean {
  return outer.source.path === source.path && outer.start <= start && start < outer.end;
}
