/**
 * Explains one variable of a host in each play that can apply to it, and in the roles of these plays.
 * Plays and roles with the same result are listed together.
 */
import { explainLeaves, type Leaf } from '../../../ansible/layers/fold.js';
import { layersOf } from '../../../ansible/layers/host-layers.js';
import { readsIn } from '../../../ansible/playbooks/file-reads.js';
import type { Play, TaskScope } from '../../../ansible/playbooks/model.js';
import type { Plays, ScopeLayers } from '../../../ansible/playbooks/open-plays.js';
import {
  findUncertainty,
  fromSetter,
  type PossibleValue,
} from '../../../ansible/playbooks/possible-values.js';
import type { Gap } from '../../../ansible/playbooks/project-files.js';
import { iterateReads, mayRead, readsByName } from '../../../ansible/playbooks/reads.js';
import { findTaskVars } from '../../../ansible/playbooks/run-time.js';
import { contentsOf } from '../../../ansible/playbooks/scopes.js';
import { memo, once } from '../../../base/data/memo.js';
import type { Outcome } from '../../../base/diagnostics/diagnostic.js';
import { holdsSensitive, isSensitive } from '../../../base/secrecy/secrecy.js';
import type { Span } from '../../../base/source/source.js';
import type { Layer } from '../../../inventory/resolve/layer.js';
import type { ResolvedHost, ResolvedInventory } from '../../../inventory/resolve/resolved-host.js';
import { identical } from '../../../inventory/resolve/unify.js';

export interface VariableRead {
  readonly span: Span;
  /** The variable that is read there, if it is another whose template reads this one. */
  readonly through: string | undefined;
}

export interface PlayResult {
  /** A role is listed only if it sees another value than the rest of its play. */
  readonly scopes: TaskScope[];
  /** As the first scope sees the host. */
  readonly view: Outcome<ResolvedInventory>;
  readonly leaves: readonly Leaf[];
  /** The layers of plays and roles that set the variable, in any of the scopes. */
  readonly layers: Set<Layer>;
  readonly possible: Map<Span, PossibleValue>;
  /** One for each file, and one more than `maxReads` if there are more. */
  readonly reads: Map<string, VariableRead>;
}

export interface PlaysExplanation {
  readonly results: readonly PlayResult[];
  /** The plays that do not visibly read the variable. */
  readonly others: readonly PlayResult[];
  readonly gaps: readonly Gap[];
}

export interface Question {
  readonly host: ResolvedHost;
  readonly keys: readonly string[];
  /** The name of the variable in Ansible. */
  readonly name: string;
}

export const maxReads = 8;
const maxAliases = 20;

interface Run {
  readonly plays: Plays;
  readonly question: Question;
  readonly see: (scope: TaskScope) => ScopeView;
  readonly results: Map<string, PlayResult>;
  readonly gaps: Set<Gap>;
}

/** Named playbooks are explained whether or not they read the variable. */
export function explainPlays(plays: Plays, question: Question): PlaysExplanation {
  const { project } = plays;
  const { host, name } = question;
  const see = scopeViewer(plays, question);
  const run: Run = { plays, question, see, results: new Map(), gaps: new Set(project.gaps) };
  const others = new Map<string, PlayResult>();
  for (const play of project.plays) {
    const scopes =
      plays.appliesTo(play, host.host.name) === 'no' ? [] : contentsOf(project, play).scopes;
    const [outside] = scopes;
    if (outside === undefined) continue;
    const isListed = project.isNamed || isReadByAnsible(name);
    if (isListed) addScope(run, outside);
    const isRead =
      addReaders(run, scopes, name) ||
      isListed ||
      see(outside)
        .listAliases()
        .some((alias) => addReaders(run, scopes, alias));
    if (!isRead) addScope({ ...run, results: others }, outside);
  }
  return { results: [...run.results.values()], others: [...others.values()], gaps: [...run.gaps] };
}

function addScope({ plays, question, see, results, gaps }: Run, scope: TaskScope): PlayResult {
  const { key, view, leaves, host } = see(scope);
  const result = memo(results, key, (): PlayResult => ({
    scopes: [],
    view,
    leaves,
    layers: new Set(),
    possible: new Map(),
    reads: new Map(),
  }));
  const isCovered = result.scopes.some(
    ({ play, use }) =>
      play === scope.play && (use === undefined || use.role.path === scope.use?.role.path),
  );
  if (!isCovered) result.scopes.push(scope);
  const { below, above } = plays.listLayers(scope, question.host);
  for (const layer of [...below, ...above]) result.layers.add(layer);
  const uncertainty = findUncertainty(plays, scope, host, question.keys[0] ?? '');
  for (const value of uncertainty.values) result.possible.set(value.span, value);
  for (const gap of uncertainty.gaps) gaps.add(gap);
  return result;
}

/** Adds the scopes of a play that read a name. Once enough reads are listed, no more files are parsed. */
function addReaders(run: Run, scopes: readonly TaskScope[], name: string): boolean {
  const { plays, question, see, results } = run;
  let isRead = false;
  for (const scope of scopes) {
    const [outside = scope] = scopes;
    const isAsPlay = (): boolean => see(scope).key === see(outside).key;
    const ofPlay = isRead ? results.get(see(outside).key) : undefined;
    if (ofPlay && ofPlay.reads.size > maxReads && ofPlay.scopes.includes(outside) && isAsPlay())
      continue;
    const reads = iterateReads(plays.project, scope, name);
    const first = reads.next();
    if (first.done === true) continue;
    isRead = true;
    if (isAsPlay()) addScope(run, outside);
    const result = addScope(run, scope);
    for (const setter of findTaskVars(plays.project, scope, question.name))
      result.possible.set(setter.span, fromSetter(setter));
    addReads(result, [[first.value], reads], name === question.name ? undefined : name);
  }
  return isRead;
}

/** Every play reads the settings of the connection. */
function isReadByAnsible(name: string): boolean {
  return name.startsWith('ansible_');
}

function addReads(
  { reads }: PlayResult,
  lists: readonly Iterable<Span>[],
  through: string | undefined,
): void {
  for (const list of lists)
    for (const span of list) {
      if (reads.size > maxReads) return;
      memo(reads, span.source.path, () => ({ span, through }));
    }
}

interface ScopeView extends Pick<PlayResult, 'view' | 'leaves'> {
  /** Equal if the same places decide the value. */
  readonly key: string;
  readonly host: ResolvedHost;
  readonly listAliases: () => readonly string[];
}

function scopeViewer(
  plays: Plays,
  { host, keys, name }: Question,
): (scope: TaskScope) => ScopeView {
  const views = new Map<string, Map<ScopeLayers, ScopeView>>();
  const byScope = new Map<TaskScope, ScopeView>();
  const compute = (scope: TaskScope): ScopeView => {
    const view = plays.view(scope, [host]);
    const [seen = host] = view.value.hosts;
    const layers = layersOf(seen, view.value.inventory);
    const leaves = explainLeaves(layers, keys);
    return {
      key: keyOfWinners(leaves),
      view,
      leaves,
      host: seen,
      listAliases: once(() => listAliases(layers, name)),
    };
  };
  const keyOfPlay = (play: Play): string =>
    [play.folder.path, ...plays.listJoined(play, host.host.name)].join('\n');
  return (scope) =>
    memo(byScope, scope, () => {
      const byLayers = memo(views, keyOfPlay(scope.play), () => new Map<ScopeLayers, ScopeView>());
      return memo(byLayers, plays.listLayers(scope, host), () => compute(scope));
    });
}

export function keyOfWinners(leaves: readonly Leaf[]): string {
  const places = leaves.flatMap(({ winners }) =>
    winners.map(({ span }) => `${span.source.path}:${span.start}`),
  );
  return places.join('\n');
}

/** Whether two explanations end in the same value. */
export function haveSameValue(left: readonly Leaf[], right: readonly Leaf[]): boolean {
  const valuesOf = (leaves: readonly Leaf[]): ReadonlyMap<string, Leaf['value']> =>
    new Map(
      leaves
        .filter(({ outcome }) => outcome === 'value')
        .map(({ keys, value }) => [keys.join('\n'), value]),
    );
  const [values, others] = [valuesOf(left), valuesOf(right)];
  return (
    values.size === others.size &&
    [...values].every(([path, value]) => {
      const other = others.get(path);
      if (value === undefined || other === undefined) return false;
      // A sensitive map has no entries in its leaf.
      return value.kind === 'map' && isSensitive(value)
        ? keyOfWinners(left) === keyOfWinners(right)
        : identical(value, other);
    })
  );
}

/** The variables of the inventory whose templates read a variable, directly or through each other. */
function listAliases(layers: readonly Layer[], name: string): readonly string[] {
  const names = new Set([name]);
  for (const read of names)
    for (const { vars } of layers)
      if (names.size <= maxAliases && mayRead(read)(vars.source.text))
        for (const { key, value } of vars.entries)
          if (!holdsSensitive(value) && readsByName(readsIn(value), read).length > 0)
            names.add(key);
  return [...names].slice(1, maxAliases);
}
