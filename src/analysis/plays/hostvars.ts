/**
 * Says what `hostvars[HOST]` holds at a *step*, which is a task at its place in a play: the variables of the inventory,
 * those that earlier tasks have set on that host, and `-e`. The variables of the play and of its roles are not in it:
 *
 *     - hosts: db
 *       vars: {user: app}                  # not in `hostvars.db1`
 *       tasks: [{set_fact: {port: 81}}]    # `hostvars.db1.port` is 81 from here on
 */
import { oncePerObject } from '../../base/data/memo.js';
import type { Lookups } from '../playbooks/choices.js';
import { unknownValue, type Value } from '../playbooks/value.js';
import { isInHostvars } from '../templates/magic-variables.js';
import { membersAt } from './membership.js';
import { listGivenFacts } from './play-vars.js';
import { aboveInHostvars, inHostvars, readMagic, readRanks } from './ranks.js';
import { finderAt, outsideRoles } from './sources.js';
import type { Viewpoint, Step, Write } from './trace.js';
import { withoutConditions } from './state.js';

/**
 * The most reads of `hostvars` in one task, for all its hosts. If each host reads all the others, that takes quadratic
 * time.
 */
const maxReads = 100_000;

/** What a template reads in `hostvars[host]`. `reader` is the step with the template, and the host that runs it. */
export function lookupsOfHost(reader: Viewpoint, host: string): Lookups {
  const { step } = reader;
  // `keep` is a cache, so all hosts of the step draw on one budget.
  const budget = step.run.interpreter.keep(step, lookupsOfHost, () => ({ left: maxReads }));
  return {
    read: (name) =>
      budget.left-- > 0
        ? readOfHost(reader, host, name)
        : unknownValue('limit', step.node, 'hostvars'),
    readMagic: (name) => readMagicOfHost(step, host, name),
    members: membersAt(step),
    facts: listGivenFacts(step),
    openFinder: finderAt(outsideRoles(step)),
  };
}

/**
 * The value of `hostvars[host][name]`, with its templates not yet evaluated. If `reader` has no host, the value holds
 * for any host that runs the step.
 */
export function readOfHost(
  reader: Pick<Viewpoint, 'step'> & Partial<Viewpoint>,
  host: string,
  name: string,
): Value {
  const { step } = reader;
  const { apart, ask } = step.run.interpreter.sharing;
  // If a hundred web servers read `hostvars.db1.port`, they should share one result. They do if they give the same
  // answers to all questions that go through `ask` (`by-host.ts`). Inside `apart`, questions are not recorded, so those
  // about `db1` do not count. `readRanks` picks the winner among the sources of variables that `inHostvars` lists.
  const value = apart(() =>
    mayRace(step, host, name)
      ? unknownValue('order', step.node)
      : readRanks(inHostvars, { step: fromOutside(step), host }, name),
  );
  // If `db1` reads its own entry, the conditions around the step are known to hold for it, which may settle the value.
  // Asking whether the reader is `db1` gives that host a result of its own, so it is done only for an unsettled value.
  const readsItself =
    value.kind !== 'known' &&
    reader.host !== undefined &&
    ask((asked) => asked === host, reader.host);
  return readsItself ? readRanks(inHostvars, { ...reader, host }, name) : value;
}

/** One of Ansible's own variables, such as `inventory_dir`. `hostvars` lacks those of the play and the role. */
export function readMagicOfHost(step: Step, host: string, name: string): Value | undefined {
  if (!isInHostvars(name)) return undefined;
  return step.run.interpreter.sharing.apart(() =>
    readMagic({ step: fromOutside(step), host }, name, aboveInHostvars),
  );
}

/** The step as another host sees it. That the reader has got into a block does not mean that the other host has. */
export const fromOutside = oncePerObject(withoutConditions);

/** The tasks that may set a variable on any host: `add_host`, `include_vars`, `set_fact` and `register`. */
export function listWritesOf({ run: { state } }: Step, name: string): readonly Write<unknown>[] {
  return [state.added, state.loaded, state.facts].flatMap((log): readonly Write<unknown>[] =>
    log.find([name]),
  );
}

/**
 * Whether only a run decides if the other host has already run a task that sets the name, as with `serial` or
 * `strategy: free`.
 */
function mayRace(step: Step, host: string, name: string): boolean {
  // A stretch is a play or one iteration of an include, as a range of step numbers (`time`). This finds the outermost
  // one around the step in which hosts may be at different tasks.
  const stretch = step.scope.conditions.find(
    (condition) => condition.stretch?.isInStep === false,
  )?.stretch;
  if (stretch === undefined) return false;
  // The stretch has no end yet while the name of an include in it is evaluated. Its later tasks are not known then,
  // although another host may have run them. The mark makes `runStretch` evaluate the name again.
  if (stretch.end === Infinity) {
    stretch.wasReadEarly = true;
    return true;
  }
  // A task with `isShared`, such as one with `delegate_facts`, also sets variables of hosts outside the play.
  return listWritesOf(step, name).some(
    ({ step: { time }, isShared }) =>
      time >= stretch.start &&
      time < stretch.end &&
      (isShared || step.run.appliesTo(host) !== 'no'),
  );
}
