/**
 * What `hostvars[HOST]` has at a step of a play: the variables of the inventory, those that tasks have set on that host,
 * and `-e`. It has nothing of the play or its roles. Every command reads other hosts through this file.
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

/** What a template reads in `hostvars[host]`. */
export function lookupsOfHost(reader: Viewpoint, host: string): Lookups {
  const { step } = reader;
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
 * The value of `hostvars[host][name]` as it is written. `reader` is the step, and the host that runs it. Without that host,
 * the value holds for any.
 */
export function readOfHost(
  reader: Pick<Viewpoint, 'step'> & Partial<Viewpoint>,
  host: string,
  name: string,
): Value {
  const { step } = reader;
  const { apart, ask } = step.run.interpreter.sharing;
  // Alike hosts share results (`by-host.ts`). `apart` keeps the questions about `host` from counting as ones about the
  // reader.
  const value = apart(() =>
    mayRace(step, host, name)
      ? unknownValue('order', step.node)
      : readRanks(inHostvars, { step: fromOutside(step), host }, name),
  );
  // A host that reads itself knows which conditions it has met, so it may know more. Asking whether it is that host ends
  // the sharing with other readers, so that is asked only if the value is not known.
  const readsItself =
    value.kind !== 'known' &&
    reader.host !== undefined &&
    ask((asked) => asked === host, reader.host);
  return readsItself ? readRanks(inHostvars, { ...reader, host }, name) : value;
}

/** Of Ansible's own variables, `hostvars` lacks those of the play and the role. */
export function readMagicOfHost(step: Step, host: string, name: string): Value | undefined {
  if (!isInHostvars(name)) return undefined;
  return step.run.interpreter.sharing.apart(() =>
    readMagic({ step: fromOutside(step), host }, name, aboveInHostvars),
  );
}

/** The step as another host sees it. That the reader has got into a block does not mean that the other host has. */
export const fromOutside = oncePerObject(withoutConditions);

/** The tasks of the playbook that may set a variable on any host. */
export function listWritesOf({ run: { state } }: Step, name: string): readonly Write<unknown>[] {
  return [state.added, state.loaded, state.facts].flatMap((log): readonly Write<unknown>[] =>
    log.find([name]),
  );
}

/** Whether it is open if the other host has already run a task that sets the name, as with `serial` or `strategy: free`. */
function mayRace(step: Step, host: string, name: string): boolean {
  // The outermost part of the run around the step in which hosts may be at different tasks.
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
  return listWritesOf(step, name).some(
    ({ step: { time }, isShared }) =>
      time >= stretch.start &&
      time < stretch.end &&
      (isShared || step.run.appliesTo(host) !== 'no'),
  );
}
