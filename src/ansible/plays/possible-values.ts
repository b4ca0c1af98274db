/** What may override the value that the layers of a play give a host: all that only a run decides. */
import { oncePerObject, memo } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { identical } from '../../inventory/resolve/unify.js';
import { findDecidingLayer, foldValue } from '../layers/fold.js';
import { describeLayer, layersOf } from '../layers/host-layers.js';
import { openPlayFolders } from '../vars-files/precedence.js';
import {
  lineOf,
  type Play,
  type PlaybookFolder,
  type TaskScope,
  type Project,
} from '../playbooks/model.js';
import type { Plays } from './open-plays.js';
import type { Gap } from '../playbooks/project-files.js';
import { findSetters, listCreated, runsBefore, type Setter } from '../playbooks/run-time.js';
import { contentsOf } from '../playbooks/scopes.js';

export interface PossibleValue {
  /** A layer that may apply, or the action of a task. */
  readonly kind: Layer['kind'] | Setter['how'];
  readonly span: Span;
  /** Undefined if it is not written down. */
  readonly value: Node | undefined;
  /** Such as "vars of role a, after the task at site.yml:7". */
  readonly origin: string;
  /** True for a task, and false for a layer. */
  readonly isTask: boolean;
}

export interface Uncertainty {
  /** Highest first. Values that equal the result are omitted. */
  readonly values: readonly PossibleValue[];
  /** What could not be read, and may set the variable. */
  readonly gaps: readonly Gap[];
}

/** `host` is the host as the scope sees it. */
export function findUncertainty(
  plays: Plays,
  scope: TaskScope,
  host: ResolvedHost,
  name: string,
): Uncertainty {
  const { loaded } = plays.inventory;
  const layers = loaded ? layersOf(host, loaded.inventory) : (host.files?.listLayers() ?? []);
  const result = foldValue(layers, name);
  const isMerged = result?.kind === 'map' && host.files?.mergesMaps === true;
  const winner = isMerged ? undefined : findDecidingLayer(layers, name);
  const { below, above } = plays.listLayers(scope, host).possible;
  // The layers in `layers` may be copies with another spelling.
  const isWinner = (layer: Layer & { condition?: string | undefined }): boolean =>
    layer.condition === undefined &&
    layer.kind === winner?.kind &&
    isSamePlace(layer.vars, winner.vars);
  const isAbove = above.some(isWinner);
  const beatsDefaults = winner !== undefined && !below.some(isWinner);
  const rivals = [
    ...(beatsDefaults ? [] : below.slice(below.findLastIndex(isWinner) + 1)),
    ...above.slice(above.findLastIndex(isWinner) + 1),
  ];
  const setters =
    winner?.kind === 'role_params'
      ? []
      : listSetters(plays, scope.play, host.host.name, name).filter(
          ({ how }) => how !== 'add_host' || !isAbove,
        );
  const joined = isAbove ? [] : listJoinedLayers(plays, scope, host, isMerged ? undefined : name);
  const values = [
    ...setters.filter(({ gap }) => gap === undefined).map(fromSetter),
    ...[...joined, ...rivals]
      .toReversed()
      .flatMap((layer) =>
        layer.condition === undefined ? [] : fromLayer(layer, layer.condition, name),
      ),
  ];
  const gaps = [
    ...[...rivals, ...setters].flatMap(({ gap }) => gap ?? []),
    ...listGaps(plays, scope.play, host.host.name),
  ];
  return {
    values: values.filter(
      ({ value }) => value === undefined || result === undefined || !identical(value, result),
    ),
    gaps: [...new Set(gaps)],
  };
}

function isSamePlace(left: Span, right: Span): boolean {
  return left.source === right.source && left.start === right.start;
}

export function fromSetter({ how, span, value }: Setter): PossibleValue {
  const origin = how === 'task vars' ? 'vars of a task or block, only there' : how;
  return { kind: how, span, value, origin, isTask: true };
}

function fromLayer(layer: Layer, condition: string, name: string): PossibleValue | [] {
  const value = findEntry(layer.vars, name)?.value;
  const origin = `${describeLayer(layer)}, ${condition}`;
  if (value !== undefined) return { kind: layer.kind, span: value, value, origin, isTask: false };
  const isUnreadFile = layer.isUnread === true && layer.kind === 'group_vars';
  return isUnreadFile ? { kind: layer.kind, span: layer.vars, value, origin, isTask: false } : [];
}

const selections = oncePerObject((_project: Project) => new Map<string, readonly Play[]>());

/**
 * The play itself and those that can run before it, as far as they pass a test. Few do, so each is
 * tested once for `key`, and not again for every later play.
 */
function listPlaysUpTo(
  project: Project,
  play: Play,
  key: string,
  test: (play: Play) => boolean,
): readonly Play[] {
  return memo(selections(project), key, () => project.plays.filter(test)).filter(
    (other) => other === play || runsBefore(project, other, play),
  );
}

function listSetters(plays: Plays, play: Play, host: string, name: string): readonly Setter[] {
  const { project } = plays;
  const hasSetters = (other: Play): boolean => findSetters(project, other, name).length > 0;
  const setters = listPlaysUpTo(project, play, `sets ${name}`, hasSetters).flatMap((other) =>
    findSetters(plays.project, other, name).filter(({ how, isDelegated }) =>
      how === 'vars_prompt'
        ? other === play
        : isDelegated === true || plays.appliesTo(other, host) !== 'no',
    ),
  );
  return [...new Set(setters)].reverse();
}

/** The playbooks, roles and task files that cannot be read, and can run for the host up to this play. */
export function listGaps(plays: Plays, play: Play, host: string): readonly Gap[] {
  const { project } = plays;
  return [
    ...(project.isNamed ? project.gaps : []),
    ...listPlaysUpTo(project, play, 'gaps', (other) => contentsOf(project, other).gaps.length > 0)
      .filter((other) => plays.appliesTo(other, host) !== 'no')
      .flatMap((other) => contentsOf(project, other).gaps),
  ];
}

const groupsWithFiles = oncePerObject(({ inventory }: Plays) =>
  oncePerObject((folder: PlaybookFolder): readonly string[] =>
    openPlayFolders(inventory.files.system, inventory.readSettings(folder.path))
      .all.filter(({ kind }) => kind === 'group_vars')
      .flatMap((varsFolder) => varsFolder.entries.map((entry) => varsFolder.findOwner(entry))),
  ),
);

/** The layers of the groups that the host may join, as far as they are above the last that sets `name`. */
function listJoinedLayers(
  plays: Plays,
  scope: TaskScope,
  host: ResolvedHost,
  name: string | undefined,
): readonly JoinedLayer[] {
  const { layers, present } = memo(joinedViews(host), scope, () => viewJoined(plays, scope, host));
  const top = name === undefined ? undefined : findDecidingLayer(present, name);
  return layers
    .slice(top === undefined ? 0 : layers.lastIndexOf(top) + 1)
    .filter((layer) => 'isJoined' in layer);
}

interface JoinedLayer extends Layer {
  readonly isJoined: true;
  readonly condition: string;
}

interface JoinedView {
  /** The layers of the host if it joins every group that it may. */
  readonly layers: readonly (Layer | JoinedLayer)[];
  /** Those among them that it has anyway. */
  readonly present: readonly Layer[];
}

/** A host that a play sees is a new object once more of its files have been read. */
const joinedViews = oncePerObject((_host: ResolvedHost) => new Map<TaskScope, JoinedView>());

function viewJoined(plays: Plays, scope: TaskScope, host: ResolvedHost): JoinedView {
  const { play } = scope;
  const hostName = host.host.name;
  const none = { layers: [], present: [] };
  if (!listCreated(plays.project).some(({ kind }) => kind === 'group')) return none;
  const joined = plays.listJoined(play, hostName);
  const own = new Set(['all', ...plays.listGroups(hostName), ...joined]);
  const candidates = new Set([
    ...groupsWithFiles(plays)(play.folder),
    ...plays.inventory.listGroups().map((group) => group.name),
  ]);
  const others = [...candidates].filter(
    (group) => !own.has(group) && plays.mayJoin(play, hostName, group),
  );
  const [first] = others;
  if (first === undefined) return none;
  const { hosts, inventory } = plays.view(scope, [host], {
    addedGroups: () => [...joined, ...others],
  }).value;
  const names = new Set(layersOf(host, inventory).map((layer) => layer.name));
  const layers = layersOf(hosts[0] ?? host, inventory).map((layer): Layer | JoinedLayer => {
    if (!layer.kind.startsWith('group') || names.has(layer.name)) return layer;
    const task =
      plays.mayJoin(play, hostName, layer.name ?? '') ?? plays.mayJoin(play, hostName, first);
    const condition = task ? `if ${task.how} at ${lineOf(task.span)} adds the host` : '';
    return { ...layer, isJoined: true, condition };
  });
  return { layers, present: layers.filter((layer) => !('isJoined' in layer)) };
}
