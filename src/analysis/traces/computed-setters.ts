/**
 * Says whether tasks set a variable under a name that they compute, which a search of the text cannot find:
 *
 *     - set_fact: {"{{ item }}_port": 80}    # sets `web_port`
 *       loop: [web]
 */
import { oncePerObject } from '../../base/data/memo.js';
import { isTemplated, mayBe } from '../jinja/name-pattern.js';
import type { Verdict } from '../playbooks/value.js';
import { mayBeComputed } from '../plays/computed-names.js';
import { listSteps } from '../plays/list-steps.js';
import type { PlayRun, Write } from '../plays/trace.js';
import { listArriving } from '../plays/writes.js';
import type { PlayLayer } from '../plays/written-layers.js';
import type { Plays } from './open-plays.js';
import type { Play } from '../playbooks/model.js';

/** `users` are the plays that read the variable. Their runs are searched, and the plays before them. */
export function findComputedSetting(plays: Plays, users: readonly Play[], name: string): Verdict {
  const wanted = new Set(users);
  const runs = plays
    .takeVisible()
    .planned.flatMap((planned) => (wanted.has(planned.play) ? planned.run() : []));
  const writes = new Set(runs.flatMap(({ state }) => state.facts.find([name])));
  const names = [...writes].flatMap(listNames);
  if (names.includes(name)) return 'yes';
  const isOpen =
    names.some((written) => isTemplated(written) && mayBe(written, name)) ||
    runs.some((run) => listLoopingSteps(run).some((step) => mayBeComputed(step, name)));
  return isOpen ? 'may' : 'no';
}

/** The names that a task sets on any host. One that is not known stays a template. */
const listNames = oncePerObject(({ step, effects }: Write<PlayLayer>): readonly string[] =>
  [...new Set(listArriving(step).map(effects))]
    .flat()
    .flatMap(({ change }) => change.vars.entries.map(({ key }) => key)),
);

const listLoopingSteps = oncePerObject((run: PlayRun) =>
  listSteps(run.steps, ({ text }) => text.includes('loop_control')),
);
