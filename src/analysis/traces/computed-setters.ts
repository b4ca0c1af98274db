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

/**
 * `readers` are the plays that read the variable. The tasks of their playbooks are searched. The answer is `may` if
 * only a run knows a computed name, and that name could be the one in question.
 */
export function findComputedSetting(plays: Plays, readers: readonly Play[], name: string): Verdict {
  const wanted = new Set(readers);
  // `takeVisible` follows the plays on the assumption that files which cannot be read set nothing.
  const runs = plays
    .takeVisible()
    .planned.flatMap((planned) => (wanted.has(planned.play) ? planned.run() : []));
  // A write is the record of one `set_fact` or `register`. `find` gives those whose names, as written, may fit.
  const writes = new Set(runs.flatMap(({ state }) => state.facts.find([name])));
  const names = [...writes].flatMap(listNames);
  if (names.includes(name)) return 'yes';
  const mayBeSet =
    names.some((written) => isTemplated(written) && mayBe(written, name)) ||
    runs.some((run) => listLoopingSteps(run).some((step) => mayBeComputed(step, name)));
  return mayBeSet ? 'may' : 'no';
}

/** The names that a task sets on all hosts that get to it. A name that cannot be evaluated stays a template. */
const listNames = oncePerObject(({ step, effects }: Write<PlayLayer>): readonly string[] =>
  [...new Set(listArriving(step).map(effects))]
    .flat()
    .flatMap(({ change }) => change.vars.entries.map(({ key }) => key)),
);

/** The tasks of a play, for finding `loop_var: "{{ name }}"`. Files not yet parsed count only with `loop_control`. */
const listLoopingSteps = oncePerObject((run: PlayRun) =>
  listSteps(run.steps, ({ text }) => text.includes('loop_control')),
);
