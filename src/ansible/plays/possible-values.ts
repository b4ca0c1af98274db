/** What may override the value that the layers of a play give a host: all that only a run decides. */
import { oncePerObject } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { identical } from '../../inventory/resolve/unify.js';
import { findDecidingLayer, foldValue } from '../layers/fold.js';
import { describeLayer, layersOf } from '../layers/host-layers.js';
import { lineOf, type Play, type Project } from '../playbooks/model.js';
import { mayBe } from '../playbooks/name-pattern.js';
import type { Gap } from '../playbooks/project-files.js';
import { runsBefore } from '../playbooks/run-time.js';
import { contentsOf, linksOf } from '../playbooks/scopes.js';
import { hasWorkOutside, listOutside } from './earlier-steps.js';
import { listJoinable } from './joinable-layers.js';
import { listSetByOthers } from './set-by-others.js';
import type { Plays } from './open-plays.js';
import { findPrompts } from './play-host.js';
import type { PlayLayer } from './play-layers.js';
import type { Step } from './run.js';
import { walkForAll, walkSteps, type StepFilter } from './walk-steps.js';

export interface PossibleValue {
  /** A layer that may apply, or the action of a task. */
  readonly kind: Layer['kind'];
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

/** `host` is the host as the step sees it. */
export function findUncertainty(
  plays: Plays,
  step: Step,
  host: ResolvedHost,
  name: string,
): Uncertainty {
  const { loaded } = plays.inventory;
  const layers = loaded ? layersOf(host, loaded.inventory) : (host.files?.listLayers() ?? []);
  const result = foldValue(layers, name);
  const isMerged = result?.kind === 'map' && host.files?.mergesMaps === true;
  const winner = isMerged ? undefined : findDecidingLayer(layers, name);
  const { below, above } = plays.listLayers(step, host).possible;
  // The layers in `layers` may be copies with another spelling.
  const isWinner = (layer: PlayLayer): boolean =>
    layer.condition === undefined &&
    layer.kind === winner?.kind &&
    isSamePlace(layer.vars, winner.vars);
  const isAbove = above.some(isWinner);
  const beatsDefaults = winner !== undefined && !below.some(isWinner);
  const rivals = [
    ...(beatsDefaults ? [] : below.slice(below.findLastIndex(isWinner) + 1)),
    ...(isAbove ? [] : listJoinedLayers(plays, step, host, isMerged ? undefined : name)),
    ...above.slice(above.findLastIndex(isWinner) + 1),
  ];
  const values = [
    ...listWithoutLayers(plays.project, step.play, name, isAbove ? winner : undefined),
    ...rivals.toReversed().flatMap((layer) => fromLayer(layer, name)),
  ];
  const ofPlays = listGaps(plays, step.play, host.host.name);
  const ofRivals = [...rivals, ...listInputs(winner, above)].flatMap(({ gap }) =>
    gap === undefined || ofPlays.includes(gap) ? [] : gap,
  );
  const isOther = (value: Node | undefined): boolean =>
    value === undefined || result === undefined || !identical(value, result);
  const others = values.filter(({ value }) => isOther(value));
  const run = plays.runOf(host.host.name);
  // What a task sets may be replaced again, or outranked, before any other sees it.
  const isSeen = (): boolean =>
    listOutside(run, step.play).some((own) => {
      const value = run.scopeAt(own).get(plays.nameInAnsible(name));
      return value !== result && isOther(value);
    });
  const isSettled =
    step.kind === 'play' && others.length > 0 && hasWorkOutside(run, step.play) && !isSeen();
  return {
    values: isSettled ? [] : others,
    gaps: [...new Set([...ofRivals, ...ofPlays])],
  };
}

/** The layers that may have decided what the winning task has set. */
function listInputs(winner: Layer | undefined, above: readonly PlayLayer[]): readonly PlayLayer[] {
  return winner?.kind === 'set_fact' || winner?.kind === 'include_vars' ? above : [];
}

/** What prompts and the tasks of other hosts may set. `winner` is undefined unless it is above the inventory. */
function listWithoutLayers(
  project: Project,
  play: Play,
  name: string,
  winner: Layer | undefined,
): readonly PossibleValue[] {
  const losesToPrompts =
    winner === undefined || /^(?:add_host|play_vars|import_vars)$/.test(winner.kind);
  return [
    ...(winner?.kind === 'role_params' ? [] : listSetByOthers(project, play, name)),
    ...(losesToPrompts ? findPrompts(play, name) : []).map((span) => ({
      how: 'vars_prompt' as const,
      span,
      value: undefined,
    })),
  ]
    .map(({ how, span, value }) => ({ kind: how, span, value, origin: how, isTask: true }))
    .reverse();
}

function isSamePlace(left: Span, right: Span): boolean {
  return left.source === right.source && left.start === right.start;
}

const taskOrigins: Partial<Record<Layer['kind'], string>> = {
  'task vars': 'vars of a task or block, only there',
  loop_var: 'item of a loop, only there',
  include_vars: 'include_vars',
  set_fact: 'set_fact',
  register: 'register',
  add_host: 'add_host',
};

function fromLayer(layer: PlayLayer, name: string): PossibleValue | [] {
  const { kind, vars, condition } = layer;
  if (condition === undefined) return [];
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
    origin: taskOrigins[kind] ?? `${describeLayer(layer)}, ${condition}`,
    isTask: kind in taskOrigins,
  };
}

/** It accepts no step, so only the roles and files with templated includes or gaps are entered. */
const includesOf = oncePerObject((project: Project): StepFilter => ({
  test: () => false,
  accepts: () => false,
  isWhole: ({ play, use }) => use !== undefined && linksOf(project, play, use).gaps.length > 0,
}));

const withGaps = oncePerObject((project: Project) =>
  project.plays.filter(
    (play) =>
      contentsOf(project, play).gaps.length > 0 ||
      walkForAll(project, play, includesOf(project)) === undefined,
  ),
);

/** The playbooks, roles and task files that cannot be read, and can run for the host up to this play. */
export function listGaps(plays: Plays, play: Play, host: string): readonly Gap[] {
  const { project } = plays;
  const run = plays.runOf(host);
  const list = (): readonly Gap[] => [
    ...(project.isNamed ? project.gaps : []),
    ...withGaps(project)
      .filter(
        (other) =>
          (other === play || runsBefore(project, other, play)) && run.appliesTo(other) !== 'no',
      )
      .flatMap((other) => listOwnGaps(plays, other, host)),
  ];
  return run.keep(listGaps, play, list, []);
}

/** A name that is evaluated for the host has the gap of its result, if any. */
export function listOwnGaps(plays: Plays, play: Play, host: string): readonly Gap[] {
  const { gaps, resolved } = walkSteps(plays.runOf(host), play, includesOf(plays.project));
  return [
    ...contentsOf(plays.project, play).gaps.filter(({ span }) => !resolved.has(span)),
    ...gaps,
  ];
}

/** The layers of the groups that the host may join, as far as they are above the last that sets `name`. */
function listJoinedLayers(
  plays: Plays,
  step: Step,
  { host }: ResolvedHost,
  name: string | undefined,
): readonly PlayLayer[] {
  const view = plays.runOf(host.name).viewJoinable(step);
  return (view ? listJoinable(view, name) : []).map((layer) => {
    const join = view?.joins.get(layer);
    return {
      ...layer,
      condition: join ? `if ${join.how} at ${lineOf(join.span)} adds the host` : '',
    };
  });
}
