/**
 * Compares the values that plays see. Plays are compared only for the variables that can differ, and
 * those with the same folder and the same layers for these variables are compared once.
 */
import type { PlayLayers } from '../../ansible/layers/play-view.js';
import { describePlay, type TaskScope } from '../../analysis/playbooks/model.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import type { MapNode } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { safeName } from '../../inventory/model/safe-name.js';
import type { Allowance } from '../derived/allowance.js';
import type { HostPair } from '../inventory/match-hosts.js';
import type { TagRenames } from '../inventory/match-tags.js';
import type { Change, SideKey } from '../model.js';
import type { Difference } from '../inventory/node-differences.js';
import { compareUnreadFiles } from '../inventory/unread-files.js';
import { compareVariables } from '../inventory/variables.js';
import { createTemplateFollower, type TemplateFollower } from './follow-templates.js';
import { collectCases, viewCase, type Case, type Entry } from './play-cases.js';
import { mapBoth, type Both } from '../both.js';
import type { PlaySide } from './play-side.js';

export interface Comparison {
  readonly sides: Both<PlaySide>;
  /** For the results of templates in all plays. */
  readonly allowance: Allowance;
  readonly pairs: readonly HostPair[];
  readonly renames: TagRenames;
}

/** A change of some hosts, as a play or role sees it. */
export interface SeenChange {
  readonly change: Change;
  readonly seenBy: readonly TaskScope[];
  /** Those of its hosts that only may get there. */
  readonly possibleHosts: readonly string[];
}

export interface ViewChanges {
  readonly changes: readonly SeenChange[];
  readonly differences: readonly Difference[];
  /** The layers of plays that were compared, restricted to the variables that can differ. */
  readonly layers: Both<readonly MapNode[]>;
}

const withoutPlayVars = {
  kind: 'run-time',
  text: "evaluated with the inventory's values; add --playbook for those of a play",
} as const;

/** Only the variables folders beside the playbooks count. */
export function compareFolders(comparison: Comparison, entries: readonly Entry[]): ViewChanges {
  const { sides, allowance } = comparison;
  const results = collectCases(entries, () => undefined).map((each) =>
    compareCase(comparison, each, createTemplateFollower(sides, allowance, [withoutPlayVars])),
  );
  return {
    changes: results.flatMap((result) => withScopes(result.each, result.changes)),
    differences: listDifferences(results),
    layers: { old: [], new: [] },
  };
}

/** What differs without the layers of the plays. */
export function listInFolders(
  comparison: Comparison,
  entries: readonly Entry[],
): readonly Change[] {
  return collectCases(entries, () => undefined).flatMap(
    (each) => compareCase(comparison, each).changes,
  );
}

/** Compares the variables in `names`, and the files that cannot be read. */
export function compareViews(
  comparison: Comparison,
  entries: readonly Entry[],
  names: ReadonlySet<string>,
): ViewChanges {
  const { sides } = comparison;
  const restrictors = mapBoth(comparison.sides, (side) => layerRestrictor(side, names));
  const restrict = (layers: PlayLayers, key: SideKey): PlayLayers | undefined =>
    names.size === 0 ? undefined : restrictors[key](layers);
  const isCompared = ({ keys: [name] }: Pick<Change, 'keys'>): boolean =>
    name === undefined || names.has(name);
  const results = collectCases(entries, restrict).map((each) => {
    const result = compareCase(comparison, each);
    return { ...result, changes: result.changes.filter(isCompared) };
  });
  const layers = mapBoth(sides, (_side, key) => [
    ...new Set(
      results
        .flatMap(({ each }) => listLayers(each.contexts[key].layers ?? noLayers))
        .map(({ vars }) => vars),
    ),
  ]);
  const changesOf = changeNarrower(results);
  // Plays that need the same groups are named together.
  const seen = collectCases(entries, restrict, 'joined').flatMap((each) =>
    withScopes(each, changesOf(each)),
  );
  const changed = results.flatMap(({ each, changes }) => {
    // Templates are followed in a role only to find out whether the order of a map matters.
    const reorders = changes.some((change) => change.reorders !== undefined);
    const touched = new Set(changes.flatMap(({ hosts = [] }) => hosts));
    return [...each.hosts].flatMap(([pair, own]) =>
      touched.has(pair.new.host.name)
        ? own.filter(({ scope }) => reorders || scope.use === undefined)
        : [],
    );
  });
  const inOrder = new Set(changed);
  const derived = followTemplates(
    comparison,
    entries.filter((entry) => inOrder.has(entry)),
    changesOf,
  );
  return { changes: [...seen, ...derived], differences: listDifferences(results), layers };
}

/** Returns a function that gives the changes of a case that is a part of a compared one. */
function changeNarrower(results: readonly CaseResult[]): (part: Case) => readonly Change[] {
  const byEntry = new Map(
    results.flatMap(({ each, changes }) =>
      [...each.hosts.values()].flat().map((entry) => [entry, changes] as const),
    ),
  );
  return (part) => {
    const [[first] = []] = part.hosts.values();
    const order = new Map([...part.hosts.keys()].map((pair, index) => [pair.new.host.name, index]));
    const narrow = oncePerObject((hosts: readonly string[]) =>
      hosts
        .filter((host) => order.has(host))
        .sort((left, right) => (order.get(left) ?? 0) - (order.get(right) ?? 0)),
    );
    return ((first && byEntry.get(first)) ?? []).flatMap((change) => {
      const hosts = narrow(change.hosts ?? []);
      return hosts.length === 0 ? [] : { ...change, hosts };
    });
  };
}

/**
 * The changes that reach a template, each with the results that it changes. A template may read any
 * variable of its play, so these cases have whole layers.
 */
function followTemplates(
  { sides, allowance }: Comparison,
  entries: readonly Entry[],
  changesOf: (part: Case) => readonly Change[],
): readonly SeenChange[] {
  const concealers = mapBoth(sides, (side) => layerRestrictor(side, undefined));
  const follow = createTemplateFollower(sides, allowance, []);
  return collectCases(entries, (layers, key, { listAllLayers }) =>
    concealers[key](listAllLayers?.(key) ?? layers),
  ).flatMap((each) => {
    const written = changesOf(each).filter(({ subject }) => subject === 'variable');
    const changes = written.length === 0 ? [] : follow(each, viewCase(sides, each), written);
    return withScopes(
      each,
      changes.filter(({ derived }) => derived !== undefined),
    );
  });
}

const noLayers: PlayLayers = { below: [], above: [] };

function listLayers({ below, above }: PlayLayers): readonly Layer[] {
  return [...below, ...above];
}

/** Returns a function that keeps only `names` in the layers, or all. Those of installed roles become secrets. */
function layerRestrictor(
  side: PlaySide,
  names: ReadonlySet<string> | undefined,
): (layers: PlayLayers) => PlayLayers | undefined {
  const { files } = side.plays().project;
  const numbers = new Map<Layer, number>();
  const results = new Map<string, PlayLayers>();
  const restrict = oncePerObject((layer: Layer): readonly Layer[] => {
    const entries = names
      ? layer.vars.entries.filter(({ key }) => names.has(key) || names.has(safeName(key)))
      : layer.vars.entries;
    if (entries.length === 0) return [];
    const vars = names ? { ...layer.vars, entries } : layer.vars;
    const isInstalled = files.isInstalled(vars.source.path) || side.isInstalled(vars.source.path);
    return [
      { ...layer, vars: isInstalled ? { ...asSensitive(vars), sensitive: undefined } : vars },
    ];
  });
  return oncePerObject((layers: PlayLayers) => {
    const [below, above] = [layers.below.flatMap(restrict), layers.above.flatMap(restrict)];
    const key = [below, above]
      .map((list) => list.map((layer) => memo(numbers, layer, () => numbers.size)).join())
      .join(' ');
    return below.length + above.length === 0
      ? undefined
      : memo(results, key, () => ({ below, above }));
  });
}

interface CaseResult {
  readonly each: Case;
  readonly changes: readonly Change[];
  readonly differences: readonly Difference[];
}

function compareCase(
  { sides, renames }: Comparison,
  each: Case,
  follow?: TemplateFollower,
): CaseResult {
  const views = viewCase(sides, each);
  const { changes: written, differences } = compareVariables(
    views.old,
    views.new,
    views.pairs,
    renames,
  );
  const changes = [
    ...compareUnreadFiles(views.old, views.new),
    ...(follow?.(each, views, written) ?? written),
  ];
  return { each, changes, differences };
}

function withScopes({ hosts }: Case, changes: readonly Change[]): readonly SeenChange[] {
  const byHost = new Map([...hosts].map(([pair, entries]) => [pair.new.host.name, entries]));
  const seenBy = oncePerObject((names: readonly string[]) => [
    ...new Set(names.flatMap((name) => byHost.get(name) ?? []).map(({ scope }) => scope)),
  ]);
  const listPossible = oncePerObject((names: readonly string[]) =>
    names.filter((name) => byHost.get(name)?.every(({ isPossible }) => isPossible)),
  );
  return changes.map((change) => {
    const names = change.hosts ?? [];
    return { change, seenBy: seenBy(names), possibleHosts: listPossible(names) };
  });
}

function listDifferences(results: readonly CaseResult[]): readonly Difference[] {
  return results.flatMap(({ differences }) => differences);
}

/** A role is named only if the rest of its play does not see the change. */
export function describeScopes(scopes: Iterable<TaskScope>): readonly string[] {
  const whole = new Set<string>(
    [...scopes].flatMap(({ play, use }) => (use ? [] : describePlay(play))),
  );
  const inRoles = [...scopes].flatMap(({ play, use }) =>
    use === undefined || whole.has(describePlay(play))
      ? []
      : `the role ${use.role.name} in ${describePlay(play)}`,
  );
  return [...new Set([...whole, ...inRoles])];
}
