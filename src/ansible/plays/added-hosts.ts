/** The `add_host` tasks that name a host of the inventory. Each runs once, with the variables of the first host that gets to it. */
import { oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { itemsOf, stringsIn } from '../playbooks/fields.js';
import type { Play, Project, TaskScope } from '../playbooks/model.js';
import { fitsPattern, toPattern } from '../playbooks/name-pattern.js';
import type { ResolvedName } from '../playbooks/resolve-name.js';
import { runsBefore } from '../playbooks/run-time.js';
import { listDistinctScopes, listTasks } from '../playbooks/scope-files.js';
import { listAssigned } from '../playbooks/tasks.js';
import { findEarlierPlays, listOwn, mayHave, mayHaveEnded } from './earlier-steps.js';
import { arrivesAt, listTurns, type Turn } from './rounds.js';
import { playOf, type Run } from './run.js';
import { walkForAll, type StepFilter } from './walk-steps.js';

/** Gives the run of the host for which `add_host` runs in a play, and whether it certainly does. */
export type FindAdder = (play: Play) => { readonly run: Run; readonly isCertain: boolean };

/** In a play on a group that tasks fill, this many hosts are tried. Only in a small inventory are all compared. */
const [maxTried, maxCompared] = [50, 8];

/** `runOf` gives the run of a host, or without a name that of any host. */
export function findAdder(
  play: Play,
  matcher: { findFirst(play: Play): string | undefined; namesLocalhost(play: Play): boolean },
  hosts: ReadonlySet<string>,
  runOf: (host: string | undefined) => Run,
): ReturnType<FindAdder> {
  const listed = matcher.findFirst(play);
  const first =
    listed !== undefined && runOf(listed).appliesTo(play) === 'yes' ? listed : undefined;
  const isInOrder = ['serial', 'order'].every((key) => nodeAt(play.node, key) === undefined);
  if (first !== undefined && isInOrder) return { run: runOf(first), isCertain: true };
  if (matcher.namesLocalhost(play)) return { run: runOf(undefined), isCertain: true };
  const tried = first === undefined ? [...hosts].slice(0, maxTried) : [first];
  const runs = tried.map(runOf);
  const certain = runs.find((run) => run.appliesTo(play) === 'yes');
  const isOnlyHost =
    first === undefined &&
    hosts.size <= maxCompared &&
    runs.every((run) => run === certain || run.appliesTo(play) === 'no');
  return {
    run: (isOnlyHost ? certain : undefined) ?? runOf(undefined),
    isCertain: certain !== undefined,
  };
}

export interface Additions {
  /** In the order of the run. Each has the run of the host that adds. */
  readonly turns: readonly Turn[];
  /** The plays of which any `add_host` may have run too. Their tasks must not be evaluated for this scope. */
  readonly unordered: readonly Play[];
}

export const additions: StepFilter = {
  test: (text) => text.includes('add_host'),
  isRare: true,
  accepts: ({ task }) => task?.action === 'add_host',
};

/** For a play, only the earlier plays count. */
export function listAdditions(
  run: Run,
  host: string,
  scope: TaskScope | Play,
  {
    runOf,
    findAdder: adderOf,
  }: { readonly runOf: (host: undefined) => Run; readonly findAdder: FindAdder },
): Additions {
  const { project } = run;
  const play = playOf(scope);
  const { plays, certain } = findEarlierPlays(project, play, additions);
  const unordered = plays.filter(
    (other) => !certain.has(other) && runsBefore(project, play, other),
  );
  const earlier = plays.filter((other) => !unordered.includes(other));
  const own = 'play' in scope && mayHave(project, play, additions) ? [scope] : [];
  // Following the first host of each play is costly, and few plays can reach such a task.
  const mayAdd = (part: TaskScope | Play): boolean =>
    listOwn(runOf(undefined), part, additions).steps.length > 0 ||
    mayLeadFurther(runOf(undefined), part);
  const adding = run.keep(
    listAdditions,
    play,
    () => earlier.filter((other) => run.keep(additions.test, other, () => mayAdd(other), true)),
    earlier,
  );
  const turns = [...adding, ...own.filter(mayAdd)].flatMap((part) => {
    const { named, unnamed } = indexTurns(part, adderOf, runOf(undefined));
    const isInOrder = 'play' in part || certain.has(part);
    return [
      ...(named.get(host) ?? []).map((turn) => (isInOrder ? turn : asPossible(turn))),
      ...unnamed.flatMap(({ turn, text }) =>
        fitsPattern(toPattern(text), host) ? asPossible(turn) : [],
      ),
    ];
  });
  return { turns, unordered };
}

/** Whether the variables of a host can name a file that is not among the candidates. */
function mayLeadFurther(anyHost: Run, part: TaskScope | Play): boolean {
  return listOwn(anyHost, part, additions).gaps.some(({ kind }) => kind === 'templated');
}

const asPossible = oncePerObject((turn: Turn): Turn => ({ ...turn, isCertain: false }));

/** The variables that the `add_host` tasks of a play set, as they are written. */
export function listAddedNames(project: Project, play: Play): readonly string[] {
  const tasks = listDistinctScopes(project, [play])
    .flatMap((scope) => listTasks(project, scope, additions.test))
    .filter(({ action }) => action === 'add_host');
  return [...new Set(tasks.flatMap(listAssigned).map(({ key }) => key))];
}

interface TurnIndex {
  readonly named: Map<string, Turn[]>;
  readonly unnamed: { readonly turn: Turn; readonly text: string }[];
}

/** The turns of a whole play, or those before a scope in its play. */
function indexTurns(part: TaskScope | Play, adderOf: FindAdder, anyHost: Run): TurnIndex {
  const { run, isCertain: isRun } = adderOf(playOf(part));
  const list = (): TurnIndex => {
    const index: TurnIndex = { named: new Map(), unnamed: [] };
    const turns = listOwn(run, part, additions).steps.flatMap(({ step, isCertain }) =>
      listTurns(run, step).map((turn) => (isCertain && isRun ? turn : asPossible(turn))),
    );
    for (const turn of [...turns, ...listLaterTurns(run, part, anyHost)]) {
      for (const { text, reach } of resolveArguments(turn, ['name', 'host', 'hostname']))
        if (reach === 'known') index.named.set(text, [...(index.named.get(text) ?? []), turn]);
        else index.unnamed.push({ turn, text });
    }
    return index;
  };
  return run.keep(indexTurns, part, list, { named: new Map(), unnamed: [] });
}

/** A task that the first host may not get to runs for another one. */
function listLaterTurns(first: Run, part: TaskScope | Play, anyHost: Run): readonly Turn[] {
  if (first === anyHost && !mayLeadFurther(anyHost, part)) return [];
  const play = playOf(part);
  const listSteps = (run: Run) => listOwn(run, part, additions).steps.map(({ step }) => step);
  const own = listSteps(first);
  const reached = new Set(
    own.filter((step) => arrivesAt(first, step) && !mayHaveEnded(first, step)),
  );
  if (reached.size === own.length && walkForAll(first.project, play, additions)) return [];
  const others = first.listInPlay(play).filter((run) => run !== first);
  return (others.length > maxCompared ? [anyHost, ...others.slice(0, 1)] : others).flatMap((run) =>
    listSteps(run).flatMap((step) =>
      reached.has(step) ? [] : listTurns(run, step).map(asPossible),
    ),
  );
}

/** The names in some arguments of a task. Each may be a list. */
export function resolveArguments(
  { run, step, scope }: Turn,
  keys: readonly string[],
): readonly ResolvedName[] {
  const resolve = (node: Node): readonly ResolvedName[] => {
    const value = run.resolver.evaluate(scope, node);
    return value?.kind === 'list'
      ? stringsIn(value.items).map((text) => ({ text, reach: 'known' }))
      : stringsIn([node]).map((text) => run.resolver.resolve(scope, text, node));
  };
  return keys.flatMap((key) => itemsOf(nodeAt(step.task.args, key)).flatMap(resolve));
}
