/**
 * Explains one variable of a host in each play that can apply to it, and in the roles of these plays.
 * Plays and roles with the same result are listed together.
 */
import type { Leaf } from '../../../ansible/layers/fold.js';
import type { TaskScope } from '../../../ansible/playbooks/model.js';
import type { Plays } from '../../../ansible/plays/open-plays.js';
import { fromSetter, type PossibleValue } from '../../../ansible/plays/possible-values.js';
import type { Gap } from '../../../ansible/playbooks/project-files.js';
import { iterateReads } from '../../../ansible/playbooks/reads.js';
import { findTaskVars } from '../../../ansible/playbooks/run-time.js';
import { contentsOf } from '../../../ansible/playbooks/scopes.js';
import {
  askPlays,
  type VariableInPlays,
  type VariableInScope,
} from '../../../ansible/plays/variable-in-plays.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { isSensitive } from '../../../base/secrecy/secrecy.js';
import type { Span } from '../../../base/source/source.js';
import type { Layer } from '../../../inventory/resolve/layer.js';
import type { ResolvedHost } from '../../../inventory/resolve/resolved-host.js';
import { identical } from '../../../inventory/resolve/unify.js';

export interface VariableRead {
  readonly span: Span;
  /** The variable that is read there, if it is another whose template reads this one. */
  readonly through: string | undefined;
}

export interface PlayResult {
  /** A role is listed only if it sees another value than the rest of its play. */
  readonly scopes: TaskScope[];
  /** As the first scope sees the variable. */
  readonly first: VariableInScope;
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

export const maxReads = 8;

interface Run {
  readonly plays: Plays;
  readonly variable: VariableInPlays;
  readonly results: Map<string, PlayResult>;
  readonly gaps: Set<Gap>;
}

/** Named playbooks are explained whether or not they read the variable. */
export function explainPlays(
  plays: Plays,
  host: ResolvedHost,
  keys: readonly string[],
): PlaysExplanation {
  const { project } = plays;
  const variable = askPlays(plays, host, keys);
  const { name, see } = variable;
  const run: Run = { plays, variable, results: new Map(), gaps: new Set(project.gaps) };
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

/** Equal if the same places decide the value. */
const keyOf = oncePerObject(({ leaves }: VariableInScope) => keyOfWinners(leaves));

function addScope({ variable, results, gaps }: Run, scope: TaskScope): PlayResult {
  const seen = variable.see(scope);
  const { leaves, playLayers } = seen;
  const result = memo(results, keyOf(seen), (): PlayResult => ({
    scopes: [],
    first: seen,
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
  for (const layer of playLayers) result.layers.add(layer);
  const uncertainty = variable.findUncertainty(scope);
  for (const value of uncertainty.values) result.possible.set(value.span, value);
  for (const gap of uncertainty.gaps) gaps.add(gap);
  return result;
}

/** Adds the scopes of a play that read a name. Once enough reads are listed, no more files are parsed. */
function addReaders(run: Run, scopes: readonly TaskScope[], name: string): boolean {
  const { plays, variable, results } = run;
  const keyIn = (scope: TaskScope): string => keyOf(variable.see(scope));
  let isRead = false;
  for (const scope of scopes) {
    const [outside = scope] = scopes;
    const isAsPlay = (): boolean => keyIn(scope) === keyIn(outside);
    const ofPlay = isRead ? results.get(keyIn(outside)) : undefined;
    if (ofPlay && ofPlay.reads.size > maxReads && ofPlay.scopes.includes(outside) && isAsPlay())
      continue;
    const reads = iterateReads(plays.project, scope, name);
    const first = reads.next();
    if (first.done === true) continue;
    isRead = true;
    if (isAsPlay()) addScope(run, outside);
    const result = addScope(run, scope);
    for (const setter of findTaskVars(plays.project, scope, variable.name))
      result.possible.set(setter.span, fromSetter(setter));
    addReads(result, [[first.value], reads], name === variable.name ? undefined : name);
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
