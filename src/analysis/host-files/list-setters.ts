/**
 * Lists the tasks that may have given a variable the value which a later task reads on a host:
 *
 *     - set_fact: {port: 80}                         # not listed, since the next task certainly replaces it
 *     - set_fact: {port: 81}                         # listed
 *     - {set_fact: {port: 82}, when: probe.failed}   # listed, since only a run knows whether it happens
 *
 * A *write* is the record of such a task, and a `Viewpoint` is the host at the task that reads.
 */
import { mayBe } from '../jinja/name-pattern.js';
import { listWritesOf } from '../plays/hostvars.js';
import { visitChanges } from '../plays/state.js';
import type { Viewpoint, Write } from '../plays/trace.js';
import type { PlayLayer, Stack } from '../plays/written-layers.js';

/** The tasks that may have set a variable, the latest first, back to one that certainly has. */
export function listSetters(viewpoint: Viewpoint, name: string): readonly Write<unknown>[] {
  const { facts } = viewpoint.step.run.state;
  const writes: (Write<unknown> & { isCertain: boolean })[] = [];

  for (const write of listWritesOf(viewpoint.step, name).toReversed()) {
    // This visits the changes of the write that may have happened, until the callback returns true.
    visitChanges([write], viewpoint, (change, isCertain) => {
      // `listWritesOf` mixes two types of changes. That of `include_vars` is a `Stack`, a function that gives the files
      // which set a name. That of any other task is a `PlayLayer`, which has the map of its variables.
      const sets =
        typeof change === 'function'
          ? (change as Stack)([name]).some(({ isUnread }) => !isUnread)
          : (change as PlayLayer).vars.entries.some(({ key }) => mayBe(key, name));
      if (sets) writes.push({ ...write, isCertain });
      return sets;
    });
    // A file of `include_vars` hides no earlier `set_fact`. So the search ends only at a certain write in `facts`, the
    // log of `set_fact` and `register`. `namesOf` only looks the write up in that log, so its type does not matter.
    if (writes.at(-1)?.isCertain === true && facts.namesOf(write as Write<never>)) break;
  }
  return writes;
}
