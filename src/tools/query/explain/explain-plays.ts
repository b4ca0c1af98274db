/**
 * Explains one variable of a host in each play that can apply to it, and in the roles of these plays.
 * Plays and roles with the same result are listed together.
 */
import type { Leaf } from '../../../ansible/layers/fold.js';
import { keyOfValue } from '../../../ansible/playbooks/nodes.js';
import type { Gap } from '../../../ansible/playbooks/project-files.js';
import { findReaders, type Reader } from '../../../ansible/analysis/plays/find-readers.js';
import type { Plays } from '../../../ansible/analysis/plays/open-plays.js';
import type { PossibleValue } from '../../../ansible/analysis/plays/possible-values.js';
import {
  listInRole,
  listOutside,
  listWorkOutside,
  type Step,
} from '../../../ansible/analysis/plays/steps.js';
import {
  askPlays,
  type VariableInPlays,
  type VariableInScope,
} from '../../../ansible/analysis/plays/variable-in-plays.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { isSensitive } from '../../../base/secrecy/secrecy.js';
import { isWithin } from '../../../base/source/relative-path.js';
import type { Span } from '../../../base/source/source.js';
import type { Layer } from '../../../inventory/resolve/layer.js';
import type { ResolvedHost } from '../../../inventory/resolve/resolved-host.js';
import { identical } from '../../../inventory/resolve/unify.js';
import type { BriefResult } from './explain-text.js';

export interface VariableRead {
  readonly span: Span;
  readonly step: Step;
  /** The variable that is read there, if it is another whose template reads this one. */
  readonly through: string | undefined;
  /** Set if the value has templates: their result for this reader. */
  readonly result?: ReadResult;
}

export interface ReadResult {
  readonly text: string;
  readonly data: object;
  readonly brief: BriefResult;
  /** True if the explanation above the plays has the same result. */
  readonly isShown: boolean;
}

export interface PlayResult {
  /** A role is listed only if it sees another value than the rest of its play. */
  readonly scopes: Step[];
  /** As the first scope sees the variable. */
  readonly first: VariableInScope;
  readonly leaves: readonly Leaf[];
  /** The layers of plays and roles that set the variable, in any of the scopes. */
  readonly layers: Set<Layer>;
  readonly possible: Map<string, PossibleValue>;
  /** What could not be read, and may set the variable in these scopes. */
  readonly gaps: Set<Gap>;
  /** The first in each file of each step. */
  readonly reads: VariableRead[];
}

export interface PlaysExplanation {
  readonly results: readonly PlayResult[];
  /** The plays that do not visibly read the variable. */
  readonly others: readonly PlayResult[];
  readonly gaps: readonly Gap[];
}

export const maxReads = 8;

interface Run {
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
  const run: Run = { variable, results: new Map(), gaps: new Set(project.gaps) };
  const others = new Map<string, PlayResult>();
  const isListed = project.isNamed || isReadByAnsible(name);
  for (const start of plays.listStarts(host.host.name)) {
    const list = (read: string): readonly Reader[] => findReaders(start.run, host.host.name, read);
    let [readers, through]: [readonly Reader[], string | undefined] = [list(name), undefined];
    for (const alias of readers.length > 0 || isListed ? [] : see(start).listAliases())
      if (readers.length === 0) [readers, through] = [list(alias), alias];
    if (readers.length > 0 || isListed)
      addPlay(run, start, { readers, through, isListed, host: host.host.name });
    else addScope({ ...run, results: others }, start);
  }
  return { results: [...run.results.values()], others: [...others.values()], gaps: [...run.gaps] };
}

/** Equal if the same places give the same value. A task in a loop gives several. */
const keyOf = oncePerObject(({ leaves }: VariableInScope) =>
  [
    keyOfWinners(leaves),
    ...leaves.map(({ value }) => (value && 'value' in value ? String(value.value) : '')),
  ].join('\n'),
);

interface PlayReaders {
  readonly readers: readonly Reader[];
  readonly through: string | undefined;
  /** True if what the play sees outside its roles counts even without a reader. */
  readonly isListed: boolean;
  readonly host: string;
}

function addPlay(run: Run, start: Step, { readers, through, isListed, host }: PlayReaders): void {
  const { see, findUncertainty } = run.variable;
  // The start of a play or role stands for many tasks. If they may differ, each shows what it sees.
  const expand = (step: Step): readonly Step[] => {
    const values = step.task || step.isLoading ? [] : findUncertainty(step).values;
    const home = step.use?.role.path;
    if (home === undefined)
      return values.length > 0 && listWorkOutside(step.run, host).length > 0
        ? listOutside(step.run, host)
        : [step];
    const steps = values.some(({ span }) => isWithin(home, span.source.path))
      ? listInRole(step, host)
      : [];
    return steps.length > 0 ? steps : [step];
  };
  const all = readers.flatMap(({ step, spans }) =>
    expand(step).map((own) => ({ step: own, spans })),
  );
  const keys = new Set(all.map(({ step }) => keyOf(see(step))));
  const shown = new Set(
    all
      .flatMap(({ step }) => see(step).leaves.flatMap(({ winners }) => winners))
      .map(({ span }) => placeOf(span)),
  );
  const isOpen = ({ span, value }: PossibleValue): boolean =>
    ![span, ...(value?.kind === 'map' ? value.entries.map((entry) => entry.value) : [])].some(
      (own) => shown.has(placeOf(own)),
    );
  if (keys.has(keyOf(see(start)))) addScope(run, start, () => false);
  // What `get` answers and warns of is shown where it holds, although no task visibly reads it there.
  const isReadOutside = all.some(({ step }) => step.use === undefined && !step.isLoading);
  for (const step of isListed && (!isReadOutside || findUncertainty(start).values.length > 0)
    ? expand(start)
    : [])
    addScope(run, step, step.task ? undefined : isOpen);
  for (const { step, spans } of all) {
    const { reads } = addScope(run, step, step.task ? undefined : isOpen);
    for (const [span] of groupedBy(spans, ({ source }) => source).values())
      reads.push({ span, step, through });
  }
}

function addScope(
  { variable, results, gaps }: Run,
  scope: Step,
  isKept: (value: PossibleValue) => boolean = () => true,
): PlayResult {
  const seen = variable.see(scope);
  const { leaves, playLayers } = seen;
  const result = memo(results, keyOf(seen), (): PlayResult => ({
    scopes: [],
    first: seen,
    leaves,
    layers: new Set(),
    possible: new Map(),
    gaps: new Set(),
    reads: [],
  }));
  const isCovered = result.scopes.some(
    ({ play, use }) =>
      play === scope.play && (use === undefined || use.role.path === scope.use?.role.path),
  );
  if (!isCovered) result.scopes.push(scope);
  for (const layer of playLayers) result.layers.add(layer);
  const uncertainty = variable.findUncertainty(scope);
  for (const value of uncertainty.values.filter(isKept))
    result.possible.set(
      `${placeOf(value.span)} ${value.value ? keyOfValue(value.value) : ''}`,
      value,
    );
  for (const gap of uncertainty.gaps) for (const set of [gaps, result.gaps]) set.add(gap);
  return result;
}

export function placeOf({ source, start }: Span): string {
  return `${source.path}:${start}`;
}

/** Every play reads the settings of the connection. */
export function isReadByAnsible(name: string): boolean {
  return name.startsWith('ansible_');
}

/** One for each file and result. */
export function listDistinctReads({ reads }: PlayResult): readonly VariableRead[] {
  const alike = groupedBy(
    reads,
    ({ span, result }) => `${span.source.path}\n${result?.text ?? ''}`,
  );
  return [...alike.values()].map(([first]) => first);
}

export function keyOfWinners(leaves: readonly Leaf[]): string {
  const places = leaves.flatMap(({ winners }) => winners.map(({ span }) => placeOf(span)));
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
