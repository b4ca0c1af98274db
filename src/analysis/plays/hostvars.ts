/** What `hostvars` has at a step: the inventory, what tasks have set, and `-e`. Every command reads other hosts here. */
import { oncePerObject } from '../../base/data/memo.js';
import type { Lookups } from '../playbooks/choices.js';
import { unknownValue, type Value } from '../playbooks/value.js';
import { isInHostvars } from '../templates/magic-variables.js';
import { membersAt } from './membership.js';
import { listGivenFacts } from './play-vars.js';
import { aboveInHostvars, inHostvars, readMagic, readRanks } from './ranks.js';
import { finderAt, outsideRoles } from './sources.js';
import type { Viewpoint, Step, Write } from './trace.js';

/** The reads of one task, for all its hosts. If each host reads all the others, that takes quadratic time. */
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

/** The value of `hostvars[host][name]` as it is written. Without the host of the reader, it holds for any reader. */
export function readOfHost(
  reader: Pick<Viewpoint, 'step'> & Partial<Viewpoint>,
  host: string,
  name: string,
): Value {
  const { step } = reader;
  const { apart, ask } = step.run.interpreter.sharing;
  const value = apart(() =>
    mayRace(step, host, name)
      ? unknownValue('order', step.node)
      : readRanks(inHostvars, { step: fromOutside(step), host }, name),
  );
  // A host knows more about itself. Asking this last lets all readers share a known value.
  const isOwn =
    value.kind !== 'known' && reader.host !== undefined && ask((one) => one === host, reader.host);
  return isOwn ? readRanks(inHostvars, { ...reader, host }, name) : value;
}

/** Of Ansible's own variables, `hostvars` lacks those of the play and the role. */
export function readMagicOfHost(step: Step, host: string, name: string): Value | undefined {
  if (!isInHostvars(name)) return undefined;
  return step.run.interpreter.sharing.apart(() =>
    readMagic({ step: fromOutside(step), host }, name, aboveInHostvars),
  );
}

/** The step without its conditions. That the reader has got into a block does not mean that another host has. */
export const fromOutside = oncePerObject((step: Step): Step => ({
  ...step,
  scope: { ...step.scope, conditions: [] },
}));

/** The tasks of the playbook that may set a variable on any host. */
export function listWritesOf({ run: { state } }: Step, name: string): readonly Write<unknown>[] {
  return [state.added, state.loaded, state.facts].flatMap((log): readonly Write<unknown>[] =>
    log.find([name]),
  );
}

/** Whether the other host may be before or after a task that sets the name, as with `serial` or `free`. */
function mayRace(step: Step, host: string, name: string): boolean {
  const stretch = step.scope.conditions.find((one) => one.stretch?.isInStep === false)?.stretch;
  if (stretch === undefined) return false;
  // The name of an include cannot wait for the later tasks, which an earlier batch has already run.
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
