/**
 * Lists the values that a run may give a variable in place of the one that a host certainly has:
 *
 *     # group_vars/all.yml has `port: 80`
 *     - set_fact: {port: 8080}
 *       when: probe is failed    # after this task, `port` is 80, and 8080 is a possible value
 *
 * The `group_vars` of a group that the host may join, and a file that cannot be read (a *gap*), may replace a value
 * too.
 * Values come from *layers*, which are maps of variables. A layer with a `condition` only may apply, and any other is
 * certain. A *step* is a task, or the start of a play or role.
 */
import { findEntry, type Node } from '../../formats/yaml/node.js';
import { isSameInOrder } from '../../inventory/resolve/key-order.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { identical } from '../../inventory/resolve/unify.js';
import { findDecidingLayer, foldValue } from '../../ansible/layers/fold.js';
import { describeLayer, layersOf } from '../../ansible/layers/host-layers.js';
import { lineOf } from '../playbooks/model.js';
import { mayBe } from '../jinja/name-pattern.js';
import type { Gap } from '../playbooks/project-files.js';
import { listJoinable } from '../plays/joinable-layers.js';
import type { Viewpoint } from '../plays/trace.js';
import type { Plays } from './open-plays.js';
import { listOutside, listWorkOutside, type Step } from './steps.js';
import { listGaps, readValue, viewHost, type PlayLayer } from './values.js';
import type { PossibleValue } from '../answer-model/model.js';
import type { ScopeLayers } from '../plays/read.js';
import { nodeAt } from '../../formats/yaml/look-up.js';

export interface Uncertainty {
  /** Highest first. Values that equal the certain one are omitted. */
  readonly values: readonly PossibleValue[];
  /** What could not be read, and may set the variable. */
  readonly gaps: readonly Gap[];
}

/** The kinds of layers that Ansible has while it loads a play, such as `role_defaults` and `vars_files`. */
const kindsWhileLoading = /^(?:role_|play_vars|import_vars|vars_|extra_vars|task vars)/;

/**
 * All certain layers of a host at a step, where `host` is the host as that step sees it. While Ansible loads a play, it
 * has no layers of the inventory.
 */
export function layersAt({ inventory }: Plays, step: Step, host: ResolvedHost): readonly Layer[] {
  const { loaded } = inventory;
  const layers = loaded ? layersOf(host, loaded.inventory) : (host.files?.listLayers() ?? []);
  return step.isLoading ? layers.filter(({ kind }) => kindsWhileLoading.test(kind)) : layers;
}

/** Like `findUncertaintyIn`, for a caller that has no layers yet. `host` is the host as the step sees it. */
export function findUncertainty(
  plays: Plays,
  step: Step,
  host: ResolvedHost,
  name: string,
): Uncertainty {
  return findUncertaintyIn(
    plays,
    { step, host: host.host.name },
    layersAt(plays, step, host),
    name,
  );
}

/**
 * `layers` are the certain layers of the host at the step, at least those with the variable. In the example of the
 * header, the `winner` is `group_vars/all.yml`, and the layer of the `set_fact` is one of the `rivals` above it. That
 * layer has a condition and another value, so 8080 is listed. With `-e port=80`, no layer would be above the winner.
 */
export function findUncertaintyIn(
  plays: Plays,
  viewpoint: Viewpoint,
  layers: readonly Layer[],
  name: string,
): Uncertainty {
  const { step, host } = viewpoint;
  const certainValue = foldValue(layers, name);
  const isMerged = certainValue?.kind === 'map' && step.run.interpreter.layers.combines === 'merge';
  // The layer that gives the certain value. A merged map has none, since every layer can add to it.
  const winner = isMerged ? undefined : findDecidingLayer(layers, name);
  const { possible } = plays.listLayers(step, host);
  // The layers that could beat the winner. `toPossibleValue` later drops the certain ones.
  const rivals = listAbove(winner, possible, () =>
    step.isLoading ? [] : listJoinedLayers(step, host, name, isMerged),
  );
  const isSame = plays.countsKeyOrder ? isSameInOrder : identical;
  const isOtherValue = (value: Node | undefined): boolean =>
    value === undefined || certainValue === undefined || !isSame(value, certainValue);
  // A layer whose keys are all overwritten adds nothing to a merged map, though it may change the order of the keys.
  const mayChangeValue = (layer: PlayLayer): boolean =>
    !isMerged || plays.countsKeyOrder === true || !isOverwritten(layer, possible.above, name);
  const values = rivals
    .filter(mayChangeValue)
    .toReversed()
    .flatMap((layer) => toPossibleValue(layer, name))
    .filter(({ value }) => isOtherValue(value));
  const gaps = listRelevantGaps(viewpoint, winner, rivals, possible.above);

  // Whether a task may see another value than the certain one.
  const seesOtherValue = (task: Step): boolean => {
    const value = readValue(task, host, plays.nameInAnsible(name));
    return value.kind !== 'known' || (value.node !== certainValue && isOtherValue(value.node));
  };
  const isStartOfPlay = step.kind === 'play' && !step.isLoading;
  // The start of a play stands for its tasks outside roles. If one `set_fact` may change the variable and the next
  // certainly changes it back, no task that does work sees the possible value, and so it is dropped.
  // `listWorkOutside` gives those tasks, and `listOutside` adds the end of the play to them.
  const noTaskSeesValues =
    isStartOfPlay &&
    values.length > 0 &&
    listWorkOutside(step.run, host).length > 0 &&
    !listOutside(step.run, host).some(seesOtherValue);
  return { values: noTaskSeesValues ? [] : values, gaps };
}

/**
 * The layers that rank above the winner, lowest first. `below` and `above` are those of the play on either side of the
 * inventory, and `listJoined` gives those that the host may get in the inventory by joining groups.
 */
function listAbove(
  winner: Layer | undefined,
  { below, above }: ScopeLayers['possible'],
  listJoined: () => readonly PlayLayer[],
): readonly PlayLayer[] {
  // The winner may be a copy with another spelling, so it is recognised by its place.
  const isWinner = ({ condition, kind, vars }: PlayLayer): boolean =>
    condition === undefined &&
    kind === winner?.kind &&
    vars.source === winner.vars.source &&
    vars.start === winner.vars.start;
  const afterWinner = (layers: readonly PlayLayer[]): readonly PlayLayer[] =>
    layers.slice(layers.findLastIndex(isWinner) + 1);
  // `below` has the defaults of roles. A winner that is not among them, and so is in the inventory or in `above`, beats
  // them all.
  const beatsDefaults = winner !== undefined && !below.some(isWinner);
  return [
    ...(beatsDefaults ? [] : afterWinner(below)),
    ...(above.some(isWinner) ? [] : listJoined()),
    ...afterWinner(above),
  ];
}

/**
 * The unread files that may change the value: first those of the `rivals`, and then those on the host's way through the
 * plays. `aboveInventory` has all layers of the play that rank above the inventory.
 */
function listRelevantGaps(
  { step, host }: Viewpoint,
  winner: Layer | undefined,
  rivals: readonly PlayLayer[],
  aboveInventory: readonly PlayLayer[],
): readonly Gap[] {
  // Nothing beats `-e`, and no task has run while Ansible loads the play.
  const ofRun = winner?.kind === 'extra_vars' || step.isLoading ? [] : listGaps(step.run, host);
  // If a task has set the winner, any unread file of the play may have decided its value, and not only a higher one.
  const isSetByTask = winner?.kind === 'set_fact' || winner?.kind === 'include_vars';
  const layers = isSetByTask ? [...rivals, ...aboveInventory] : rivals;
  const ofLayers = layers.flatMap(({ gap }) =>
    gap === undefined || ofRun.includes(gap) ? [] : gap,
  );
  return ofLayers.length === 0 ? ofRun : [...new Set([...ofLayers, ...ofRun])];
}

/** Whether the certain layers above `layer` replace each key of its map, so that merging that map changes nothing. */
function isOverwritten(layer: PlayLayer, above: readonly PlayLayer[], name: string): boolean {
  const value = nodeAt(layer.vars, name);
  if (value?.kind !== 'map' || !above.includes(layer)) return false;
  const maps = above
    .slice(above.indexOf(layer) + 1)
    .flatMap(({ condition, vars }) => (condition === undefined ? (nodeAt(vars, name) ?? []) : []));
  return value.entries.every(
    (entry) =>
      entry.value.kind !== 'map' &&
      maps.some((map) => map.kind === 'map' && findEntry(map, entry.key)),
  );
}

/** The kinds of layers that a task or a prompt makes. */
const kindsOfTasks = /^(?:task vars|loop_var|include_vars|set_fact|register|add_host|vars_prompt)$/;

/** The value of a layer that only may apply. Empty for a certain layer, and for one without the variable. */
function toPossibleValue(layer: PlayLayer, name: string): PossibleValue | [] {
  const { kind, vars, condition } = layer;
  if (condition === undefined) return [];
  // The key of a `set_fact` may be a template that gives the name, as in `"{{ item }}_port": 80`.
  const { value } =
    findEntry(vars, name) ??
    vars.entries.find(({ key }) => kind === 'set_fact' && mayBe(key, name)) ??
    {};
  const isUnreadFile = layer.isUnread === true && kind === 'group_vars';
  if (value === undefined && !isUnreadFile) return [];
  return {
    kind,
    span: value ?? vars,
    value: value?.kind === 'unknown' ? undefined : value,
    origin: describeLayer(layer) + describeCondition(layer) + describeLimit(layer),
    isTask: kindsOfTasks.test(kind),
  };
}

/**
 * The words after the origin that say when a layer applies. The `vars` and the loop variable of a task hold only in
 * that task. Other layers of tasks and prompts get no words.
 */
function describeCondition({ kind, condition = '' }: PlayLayer): string {
  if (kind === 'task vars' || kind === 'loop_var') return ', only there';
  return kindsOfTasks.test(kind) ? '' : `, ${condition}`;
}

function describeLimit({ result }: PlayLayer): string {
  const isLimited =
    result?.kind === 'unknown' && result.cause === 'limit' && result.subject === 'hostvars';
  return isLimited ? ', which exceeds the limit on reads of hostvars' : '';
}

/**
 * The layers of the groups that `group_by` or `add_host` may put the host into, as far as they would beat its value in
 * the inventory.
 */
function listJoinedLayers(
  step: Step,
  host: string,
  name: string,
  isMerged: boolean,
): readonly PlayLayer[] {
  const view = viewHost(step, host).viewJoinable();
  const layers = view ? listJoinable(view, isMerged ? undefined : name) : [];
  return layers
    .filter(({ vars, isUnread }) => isUnread === true || findEntry(vars, name))
    .map((layer) => {
      const join = view?.joins.get(layer);
      return {
        ...layer,
        condition: join ? `if ${join.how} at ${lineOf(join.span)} adds the host` : '',
      };
    });
}
