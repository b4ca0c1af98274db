/**
 * Compares the values that plays see. Plays are compared only for the variables that can differ, and
 * those with the same folder and the same layers for these variables are compared once.
 */
import { resolve } from 'node:path';
import { viewAsPlay, type PlayLayers } from '../../../ansible/layers/play-view.js';
import { describePlay, type TaskScope } from '../../../ansible/playbooks/model.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { asSensitive } from '../../../base/secrecy/secrecy.js';
import type { MapNode, Node } from '../../../formats/yaml/node.js';
import type { Layer } from '../../../inventory/resolve/layer.js';
import { identical } from '../../../inventory/resolve/unify.js';
import type { HostPair } from '../match-hosts.js';
import type { TagRenames } from '../match-tags.js';
import type { Change, SideKey } from '../model.js';
import type { Difference } from '../node-differences.js';
import { compareVariables } from '../variables.js';
import { mapBoth, type Both, type PlaySide } from './play-side.js';
import { relativePath } from '../../../base/source/relative-path.js';
import { safeName } from '../../../inventory/model/safe-name.js';
import { compareUnreadFiles } from '../unread-files.js';
import type { ResolvedInventory } from '../../../inventory/resolve/resolved-host.js';
import type { Allowance } from '../derived/allowance.js';
import { addDerivedValues } from '../derived/add-derived.js';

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
}

export interface ViewChanges {
  readonly changes: readonly SeenChange[];
  readonly differences: readonly Difference[];
  /** The layers of plays that were compared, restricted to the variables that can differ. */
  readonly layers: Both<readonly MapNode[]>;
  /** The hosts that a play applies to. */
  readonly hosts: ReadonlySet<string>;
}

/** What one side adds to the inventory for a host. */
interface Context {
  readonly playbookDir: string | undefined;
  readonly joined: readonly string[];
  readonly layers: PlayLayers | undefined;
}

interface Case {
  readonly contexts: Both<Context>;
  /** The scopes that see each host in this way. */
  readonly hosts: Map<HostPair, TaskScope[]>;
}

/** Without `withLayers`, only the variables folders beside the playbooks count. */
export function compareViews(
  comparison: Comparison,
  scopes: readonly Both<TaskScope | undefined>[],
  withLayers: boolean,
): ViewChanges {
  const entries = scopes.flatMap((pair) =>
    comparison.pairs.flatMap((hosts) => {
      const contexts = findContexts(comparison.sides, pair, hosts, withLayers);
      const scope = pair.new ?? pair.old;
      return contexts && scope
        ? {
            contexts,
            hosts,
            scope: pair.old?.use && !scope.use ? { ...scope, use: pair.old.use } : scope,
          }
        : [];
    }),
  );
  const hosts = new Set(entries.map((entry) => entry.hosts.new.host.name));
  const inFolders = collectCases(entries, () => undefined).map((each) =>
    compareCase(comparison, each, withLayers ? undefined : 'inventory'),
  );
  if (!withLayers) return { ...joinResults(inFolders), hosts, layers: { old: [], new: [] } };
  const names = new Set(
    inFolders.flatMap(({ changes }) => changes.flatMap(({ change }) => change.keys[0] ?? [])),
  );
  const changedNames = oncePerObject((old: PlayLayers) =>
    oncePerObject((current: PlayLayers) => findChangedNames(old, current)),
  );
  const lists = new Set(
    entries.map(({ contexts }) =>
      changedNames(contexts.old.layers ?? noLayers)(contexts.new.layers ?? noLayers),
    ),
  );
  for (const list of lists) for (const name of list) names.add(name);
  const restrictors = mapBoth(comparison.sides, (side) => layerRestrictor(side, names));
  const cases =
    names.size === 0 ? [] : collectCases(entries, (layers, key) => restrictors[key](layers));
  const layers = mapBoth(comparison.sides, (_side, key) => [
    ...new Set(
      cases
        .flatMap(({ contexts }) => listLayers(contexts[key].layers ?? noLayers))
        .map(({ vars }) => vars),
    ),
  ]);
  const results =
    cases.length === 0 ? inFolders : cases.map((each) => compareCase(comparison, each));
  const joined = joinResults(results);
  const derived = joined.changes.length === 0 ? [] : followTemplates(comparison, entries);
  return { ...joined, changes: [...joined.changes, ...derived], hosts, layers };
}

/** The changes that reach templates, once more. A template may read any variable of its play. */
function followTemplates(comparison: Comparison, entries: readonly Entry[]): readonly SeenChange[] {
  const concealers = mapBoth(comparison.sides, (side) =>
    layerRestrictor(side, { has: () => true }),
  );
  return collectCases(
    entries.filter(({ scope }) => scope.use === undefined),
    (layers, key) => concealers[key](layers),
  )
    .flatMap((each) => compareCase(comparison, each, 'play').changes)
    .filter(({ change }) => change.derived !== undefined);
}

interface Entry {
  readonly contexts: Both<Context>;
  readonly hosts: HostPair;
  readonly scope: TaskScope;
}

function collectCases(
  entries: readonly Entry[],
  restrict: (layers: PlayLayers, key: SideKey) => PlayLayers | undefined,
): readonly Case[] {
  const cases = new Map<string, Case>();
  const numbers = new Map<unknown, number>();
  for (const entry of entries) {
    const contexts = mapBoth(entry.contexts, (context, key) => ({
      ...context,
      layers: context.layers && restrict(context.layers, key),
    }));
    const key = [contexts.old, contexts.new].flatMap(({ playbookDir, joined, layers }) => [
      playbookDir,
      joined.join(),
      memo(numbers, layers, () => numbers.size),
    ]);
    const { hosts } = memo(cases, key.join('\n'), (): Case => ({ contexts, hosts: new Map() }));
    memo(hosts, entry.hosts, () => []).push(entry.scope);
  }
  return [...cases.values()];
}

const noLayers: PlayLayers = { below: [], above: [] };

function listLayers({ below, above }: PlayLayers): readonly Layer[] {
  return [...below, ...above];
}

/** A side on which the play does not apply to the host has only the variables folders. */
function findContexts(
  sides: Both<PlaySide>,
  scopes: Both<TaskScope | undefined>,
  hosts: HostPair,
  withLayers: boolean,
): Both<Context> | undefined {
  const applied = mapBoth(scopes, (scope, key) =>
    scope && sides[key].plays().appliesTo(scope.play, hosts[key].host.name) !== 'no'
      ? scope
      : undefined,
  );
  if (applied.old === undefined && applied.new === undefined) return undefined;
  return mapBoth(applied, (scope, key): Context => {
    const other = key === 'old' ? 'new' : 'old';
    const otherFolder = relativePath(sides[other].root, scopes[other]?.play.folder.path ?? '');
    const plays = sides[key].plays();
    const isUsed = withLayers && scope !== undefined;
    return {
      playbookDir: scopes[key]?.play.folder.path ?? resolve(sides[key].root, otherFolder),
      joined: isUsed ? plays.listJoined(scope.play, hosts[key].host.name) : [],
      layers: isUsed ? plays.listLayers(scope, hosts[key]) : undefined,
    };
  });
}

/** The variables whose values, in the order of their layers, are not the same. */
function findChangedNames(old: PlayLayers, current: PlayLayers): readonly string[] {
  const valuesOf = ({
    below,
    above,
  }: PlayLayers): ReadonlyMap<string, readonly (Node | undefined)[]> => {
    const values = new Map<string, (Node | undefined)[]>();
    for (const { vars } of below)
      for (const { key, value } of vars.entries) memo(values, key, () => []).push(value);
    // An undefined item marks a value that is above the inventory.
    for (const { vars } of above)
      for (const { key, value } of vars.entries) memo(values, key, () => []).push(undefined, value);
    return values;
  };
  const [before, after] = [valuesOf(old), valuesOf(current)];
  const isSame = (left: Node | undefined, right: Node | undefined): boolean =>
    left && right ? identical(left, right) : left === right;
  return [...new Set([...before.keys(), ...after.keys()])].filter((name) => {
    const [left = [], right = []] = [before.get(name), after.get(name)];
    return (
      left.length !== right.length || left.some((value, index) => !isSame(value, right[index]))
    );
  });
}

/** Returns a function that keeps only some variables of the layers. Those of installed roles become secrets. */
function layerRestrictor(
  side: PlaySide,
  names: Pick<ReadonlySet<string>, 'has'>,
): (layers: PlayLayers) => PlayLayers | undefined {
  const { files } = side.plays().project;
  const numbers = new Map<Layer, number>();
  const results = new Map<string, PlayLayers>();
  const restrict = oncePerObject((layer: Layer): readonly Layer[] => {
    const entries = layer.vars.entries.filter(
      ({ key }) => names.has(key) || names.has(safeName(key)),
    );
    if (entries.length === 0) return [];
    const vars = { ...layer.vars, entries };
    const isInstalled = files.isInstalled(vars.source.path);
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

const withoutPlayVars = "evaluated with the inventory's values; add --playbook for those of a play";

type CaseResult = Pick<ViewChanges, 'changes' | 'differences'>;

/** With a `basis`, the layers are complete, and templates are evaluated. */
function compareCase(
  { sides, renames, allowance }: Comparison,
  { contexts, hosts }: Case,
  basis?: 'inventory' | 'play',
): CaseResult {
  const listed = [...hosts.keys()];
  const views = mapBoth(sides, ({ side, inventory }, key) => {
    const { playbookDir, joined, layers } = contexts[key];
    const selected = { ...side.resolved, hosts: listed.map((pair) => pair[key]) };
    return {
      ...side,
      resolved: viewAsPlay(inventory, selected, {
        playbookDir,
        addedGroups: () => joined,
        playLayers: () => layers,
      }).value,
    };
  });
  const pairs = listed.map((pair, index) =>
    mapBoth(views, ({ resolved }, key) => resolved.hosts[index] ?? pair[key]),
  );
  const { changes: written, differences } = compareVariables(views.old, views.new, pairs, renames);
  const viewAll = (key: SideKey): ResolvedInventory =>
    viewAsPlay(sides[key].inventory, sides[key].side.resolved, {
      playbookDir: contexts[key].playbookDir,
    }).value;
  const changes =
    basis === undefined
      ? written
      : addDerivedValues(written, {
          ...views,
          pairs,
          viewAll,
          allowance,
          notes: basis === 'play' ? [] : [withoutPlayVars],
        });
  const unread = compareUnreadFiles(views.old, views.new);
  const scopesByHost = new Map([...hosts].map(([pair, scopes]) => [pair.new.host.name, scopes]));
  const seenBy = oncePerObject((names: readonly string[]) => [
    ...new Set(names.flatMap((name) => scopesByHost.get(name) ?? [])),
  ]);
  return {
    changes: [...unread, ...changes].map((change) => ({
      change,
      seenBy: seenBy(change.hosts ?? []),
    })),
    differences,
  };
}

function joinResults(results: readonly CaseResult[]): CaseResult {
  return {
    changes: results.flatMap(({ changes }) => changes),
    differences: results.flatMap(({ differences }) => differences),
  };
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
