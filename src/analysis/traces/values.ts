/**
 * Answers questions about one host at one *step* of a play, which is a task or the start of a play or role: what value
 * a variable has, which groups the host has joined, and which roles and files on its way could not be read.
 *
 *     vars: {port: 80}
 *     tasks:
 *       - set_fact: {port: 81}
 *         when: probe.changed
 *       - debug: {var: port}      # for `port`, `readValue` gives "80 or 81" here, and `findValue` gives 80
 */
import { nowhere } from '../../base/source/source.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import { foldValue } from '../../ansible/layers/fold.js';
import { mapAt } from '../playbooks/nodes.js';
import { distinctGaps, type Gap } from '../playbooks/project-files.js';
import { listLoopVariables } from '../playbooks/tasks.js';
import { unknownValue, type Value } from '../playbooks/value.js';
import type { HostView } from '../plays/hosts.js';
import { fromOutside } from '../plays/hostvars.js';
import type { Membership } from '../plays/joins.js';
import { membershipAt } from '../plays/membership.js';
import {
  listHostvarsLayers,
  listLayers,
  listWrittenLayers,
  read,
  type ScopeLayers,
} from '../plays/read.js';
import { listGapsUpTo } from '../plays/state.js';
import type { PlayRun, Step, GapWrite } from '../plays/trace.js';
import { type PlayLayer, plainLayer } from '../plays/written-layers.js';

export {
  fromOutside,
  listHostvarsLayers,
  listLayers,
  listWrittenLayers,
  type PlayLayer,
  type ScopeLayers,
};

export function findMembership(step: Step, host: string): Membership {
  return membershipAt({ step })(host);
}

/** The host in the inventory, with the variables folders of the play and the groups that it has joined. */
export function viewHost(step: Step, host: string): HostView {
  return step.run.interpreter.hosts.see(step.play.folder, host, findMembership(step, host));
}

/**
 * The value of a variable, with its templates not evaluated. If only a run decides which place sets it, the result has
 * one option for each place. The item of the task's own loop is unknown.
 */
export function readValue(step: Step, host: string, name: string): Value {
  const isItem = step.task !== undefined && listLoopVariables(step.task).includes(name);
  return isItem ? unknownValue('order', step.node) : read({ step, host }, name);
}

/**
 * The value of a variable from only the places that certainly set it, with its templates not evaluated. `layers` are
 * the maps of variables that the play puts `below` and `above` the inventory, lowest first.
 */
export function findValue(
  step: Step,
  host: string,
  name: string,
  layers = listLayers(step, host, [name]),
): Node | undefined {
  const { below, above } = layers;
  const top = above.at(-1);
  // If the highest layer replaces the value, the inventory need not be asked.
  const winner = top?.combines === 'replace' ? findEntry(top.vars, name) : undefined;
  if (winner !== undefined) return winner.value;
  const inventoryLayer = layerOfInventory(step, host, name);
  return below.length + above.length === 0
    ? inventoryLayer.vars.entries[0]?.value
    : foldValue([...below, inventoryLayer, ...above], name);
}

/** The value of one variable in the inventory, as one layer. */
export function layerOfInventory(step: Step, host: string, name: string): PlayLayer {
  // What Ansible evaluates while it loads a play, such as `hosts`, has no host.
  const value = step.isLoading ? undefined : viewHost(step, host).get(name);
  const vars = mapAt(value ?? nowhere, value ? [[name, value]] : []);
  return { ...plainLayer('host', vars), combines: step.run.interpreter.layers.combines };
}

/** Whether a file that cannot be read may set a variable that nothing else sets. */
export function hasUnreadFiles(step: Step, host: string): boolean {
  return read({ step, host }, unusedName).kind === 'unknown';
}

/** No variable has this name. */
const unusedName = '-';

/** The *gaps* of one play that the host may get to. A gap is a role or file that cannot be read. */
export function listOwnGaps(
  { gaps }: { readonly gaps: readonly GapWrite[] },
  host: string,
): readonly Gap[] {
  return gaps.flatMap(({ gap, isMetBy }) => (isMetBy(host) ? gap : []));
}

/**
 * The gaps that the host may get to in a play or an earlier one. If the user has named the playbooks, those that cannot
 * be read count too.
 */
export function listGaps(run: PlayRun, host: string): readonly Gap[] {
  const { project, keep } = run.interpreter;
  // `keep` is a cache by object and key.
  const gaps = keep(run, listGaps, () => listGapsUpTo(run));
  // Without gaps in the plays, all hosts share one answer.
  return keep(gaps, gaps.length === 0 ? '' : host, () =>
    distinctGaps([...(project.isNamed ? project.gaps : []), ...listOwnGaps({ gaps }, host)]),
  );
}
