/** What a host has at a step, apart from the layers that an explanation shows. */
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
  listCertainLayers,
  listHostvarsLayers,
  listLayers,
  listWrittenLayers,
  read,
  type ScopeLayers,
} from '../plays/read.js';
import { listGapsUpTo } from '../plays/state.js';
import type { PlayRun, Step, GapWrite } from '../plays/trace.js';
import type { PlayLayer } from '../plays/written-layers.js';

export {
  fromOutside,
  listCertainLayers,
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

/** The value as it is written, with all that only may apply. */
export function readValue(step: Step, host: string, name: string): Value {
  const isItem = step.task !== undefined && listLoopVariables(step.task).includes(name);
  return isItem ? unknownValue('order', step.node) : read({ step, host }, name);
}

/** The value as it is written, if nothing applies that only may. */
export function findValue(
  step: Step,
  host: string,
  name: string,
  layers = listLayers(step, host, [name]),
): Node | undefined {
  const { below, above } = layers;
  const top = above.at(-1);
  const winner = top?.combines === 'replace' ? findEntry(top.vars, name) : undefined;
  if (winner !== undefined) return winner.value;
  const listed = layerOfInventory(step, host, name);
  return below.length + above.length === 0
    ? listed.vars.entries[0]?.value
    : foldValue([...below, listed, ...above], name);
}

/** The value of one variable in the inventory, as one layer. */
export function layerOfInventory(step: Step, host: string, name: string): PlayLayer {
  const own = step.isLoading ? undefined : viewHost(step, host).get(name);
  const vars = mapAt(own ?? nowhere, own ? [[name, own]] : []);
  return {
    kind: 'host',
    name: undefined,
    order: undefined,
    combines: step.run.interpreter.layers.combines,
    vars,
  };
}

/** Whether a file that cannot be read may set a variable that nothing else sets. */
export function hasUnreadFiles(step: Step, host: string): boolean {
  return read({ step, host }, unusedName).kind === 'unknown';
}

const unusedName = '-';

/** The roles and task files that cannot be read, and that the host may get to in a play. */
export function listOwnGaps(
  { gaps }: { readonly gaps: readonly GapWrite[] },
  host: string,
): readonly Gap[] {
  return gaps.flatMap(({ gap, isMetBy }) => (isMetBy(host) ? gap : []));
}

/** With those of the earlier plays, and the playbooks that cannot be read if the user has named them. */
export function listGaps(run: PlayRun, host: string): readonly Gap[] {
  const { project, keep } = run.interpreter;
  const gaps = keep(run, listGaps, () => listGapsUpTo(run));
  return keep(gaps, gaps.length === 0 ? '' : host, () =>
    distinctGaps([...(project.isNamed ? project.gaps : []), ...listOwnGaps({ gaps }, host)]),
  );
}
