/**
 * The groups that `group_by` and `add_host` have put a host into before a scope, certainly or possibly.
 * A fact in the key of `group_by` can only name an empty group, or one that is named like a system.
 */
import { oncePerObject } from '../../base/data/memo.js';
import type { Play, TaskScope } from '../playbooks/model.js';
import { fitsPattern, isTemplated } from '../playbooks/name-pattern.js';
import type { ResolvedName } from '../playbooks/resolve-name.js';
import { describeCreated, listCreated, splitNames, type Created } from '../playbooks/run-time.js';
import { resolveArguments, type Additions } from './added-hosts.js';
import { listEarlier } from './earlier-steps.js';
import { isHandler, mayFollowHandlers } from './handler-files.js';
import { hasFlag, listTurns, type Turn } from './rounds.js';
import { isTaskStep, playOf, type Run, type TaskStep } from './run.js';
import { walkSteps, type StepFilter } from './walk-steps.js';

/** A group that a task adds the host to. */
export interface Join extends Created {
  /** Set if the name is known. */
  readonly group?: string;
  /** The groups that the task makes it a child of. */
  readonly parents: readonly string[];
  readonly isCertain: boolean;
}

export const groupings: StepFilter = {
  test: (text) => text.includes('group_by'),
  isRare: true,
  accepts: ({ task }) => task?.action === 'group_by',
};

/** For a play, only the earlier plays count: they decide its hosts. */
export function listJoins(
  run: Run,
  host: string,
  scope: TaskScope | Play,
  added: Additions,
): readonly Join[] {
  const { steps, unordered } = listEarlier(run, scope, groupings);
  // A task that runs again, as in a playbook that is imported twice, is taken to name the same groups.
  const evaluated = new Set<unknown>([
    ...steps.map(({ step }) => step.node),
    'node' in scope && scope.node,
  ]);
  const play = playOf(scope);
  const inHandlers = listCreated(
    run.project,
    mayFollowHandlers(scope) && !unordered.includes(play) ? [play] : [],
  ).filter(({ span }) => isHandler(run.project, play, span));
  return [
    ...steps.flatMap(({ step, isCertain }) => {
      const joins = readStep(run, step);
      return isCertain ? joins : joins.map(asPossible);
    }),
    ...added.turns.flatMap(readAddHost),
    ...[...listCreated(run.project, unordered), ...inHandlers]
      .filter(({ how, span }) => how === 'group_by' && !evaluated.has(span))
      .map(asGuess),
    ...guessAdded(host, [...listCreated(run.project, added.unordered), ...inHandlers]),
  ];
}

/** The groups that one `group_by` names for the host of the run; undefined if the run has no such task before `until`. */
export function listJoinsOf(
  run: Run,
  { play, span }: Created,
  until?: readonly number[],
): readonly Join[] | undefined {
  const steps = walkSteps(run, play, groupings, until)
    .steps.filter(isTaskStep)
    .filter(({ node }) => node === span);
  return steps.length === 0 ? undefined : steps.flatMap((step) => readStep(run, step));
}

function readStep(run: Run, step: TaskStep): readonly Join[] {
  return run.keep(readGroupBy, step, () => listTurns(run, step).flatMap(readGroupBy), []);
}

const asPossible = oncePerObject((join: Join): Join => ({ ...join, isCertain: false }));

function asGuess(created: Created): Join {
  const [[group, ...rest] = []] = created.patterns;
  const isNamed = group !== undefined && rest.length === 0 && !created.isOpen;
  return { ...created, ...(isNamed && { group }), parents: [], isCertain: false };
}

function guessAdded(host: string, created: readonly Created[]): readonly Join[] {
  const all = created.filter(({ how }) => how === 'add_host');
  const fits = ({ kind, isOpen, patterns }: Created): boolean =>
    kind === 'host' && (isOpen || patterns.some((pattern) => fitsPattern(pattern, host)));
  const tasks = new Set(all.filter(fits).map(({ span }) => span));
  return all.filter(({ kind, span }) => kind === 'group' && tasks.has(span)).map(asGuess);
}

function readGroupBy(turn: Turn): readonly Join[] {
  const parents = resolveArguments(turn, ['parents']);
  const named = parents.filter(({ reach }) => reach === 'known');
  const others = parents.filter(({ reach }) => reach !== 'known');
  const isCertain = turn.isCertain && others.length === 0 && !hasFlag(turn.step, 'run_once');
  return [
    ...resolveArguments(turn, ['key']).map((key) => toJoin({ ...turn, isCertain }, key, named)),
    ...others.map((name) => toJoin(turn, name)),
  ];
}

/** All hosts and all later plays share a turn. */
const readAddHost = oncePerObject((turn: Turn): readonly Join[] =>
  resolveArguments(turn, ['groups', 'group', 'groupname'])
    .flatMap((name) =>
      splitNames(name.text).map((text): ResolvedName => ({
        ...name,
        text,
        reach: isTemplated(text) ? name.reach : 'known',
      })),
    )
    .map((name) => toJoin(turn, name)),
);

function toJoin(
  { step, isCertain }: Turn,
  name: ResolvedName,
  parents: readonly ResolvedName[] = [],
): Join {
  const describe = ({ text }: ResolvedName): Created =>
    describeCreated(step.play, step.task, 'group', text);
  const nameOf = (own: ResolvedName): string => describe(own).patterns[0]?.join('') ?? own.text;
  const isKnown = name.reach === 'known';
  return {
    ...describe(name),
    ...(isKnown && { group: nameOf(name) }),
    parents: parents.map(nameOf).filter((parent) => parent !== 'all'),
    // The newest versions keep the spaces in a name.
    isCertain: isCertain && isKnown && !name.text.includes(' '),
  };
}
