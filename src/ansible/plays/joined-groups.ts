/** The groups that `group_by` and `add_host` have put a host into before a scope, certainly or possibly. */
import { oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { itemsOf, stringsIn } from '../playbooks/fields.js';
import type { Play, TaskScope } from '../playbooks/model.js';
import { fitsPattern, toPattern } from '../playbooks/name-pattern.js';
import type { ResolvedName } from '../playbooks/resolve-name.js';
import { describeCreated, listCreated, runsBefore, type Created } from '../playbooks/run-time.js';
import { findEarlierPlays, listEarlier, mayHave, type EarlierStep } from './earlier-steps.js';
import { findReach, hasFlag, listRounds, type Round } from './rounds.js';
import type { Run, Step, TaskStep } from './run.js';
import type { StepFilter } from './walk-steps.js';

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
  accepts: ({ task }) => task?.action === 'group_by',
};

export const additions: StepFilter = {
  test: (text) => text.includes('add_host'),
  accepts: ({ task }) => task?.action === 'add_host',
};

/** Gives the run of the host for which `add_host` runs in a play, and whether that is certain. */
export type FindAdder = (play: Play) => { readonly run: Run; readonly isCertain: boolean };

/** For a play, only the earlier plays count: they decide its hosts. */
export function listJoins(
  run: Run,
  host: string,
  scope: TaskScope | Play,
  findAdder: FindAdder,
): readonly Join[] {
  const { project } = run;
  const play = 'play' in scope ? scope.play : scope;
  const own = listEarlier(run, scope, groupings);
  const { plays, isOrdered } = findEarlierPlays(project, play, additions);
  const hasOwn = 'play' in scope && mayHave(project, play, additions);
  const added = [...plays, ...(hasOwn ? [play] : [])].flatMap((other, index) => {
    const isOwn = index === plays.length && 'play' in scope;
    if (!isOwn && runsBefore(project, play, other)) return guessAdded(run, host, other);
    return listAdded(other, isOwn ? scope : undefined, findAdder).flatMap(({ names, ...join }) => {
      const isNamed = names.some(({ text, reach }) => reach === 'known' && text === host);
      if (!isNamed && !names.some(({ text }) => fitsPattern(toPattern(text), host))) return [];
      return { ...join, isCertain: join.isCertain && isNamed && (isOwn || isOrdered) };
    });
  });
  const unordered = own.unordered.flatMap((other) =>
    listCreated(project, [other])
      .filter(({ how }) => how === 'group_by')
      .map(asGuess),
  );
  return [...own.steps.flatMap((step) => readJoins(run, step)), ...added, ...unordered];
}

function asGuess(created: Created): Join {
  return { ...created, parents: [], isCertain: false };
}

function guessAdded({ project }: Run, host: string, play: Play): readonly Join[] {
  const all = listCreated(project, [play]).filter(({ how }) => how === 'add_host');
  const fits = ({ kind, isOpen, patterns }: Created): boolean =>
    kind === 'host' && (isOpen || patterns.some((pattern) => fitsPattern(pattern, host)));
  return all
    .filter(
      ({ kind, span }) => kind === 'group' && all.some((own) => own.span === span && fits(own)),
    )
    .map(asGuess);
}

interface Added extends Join {
  /** The hosts that the task adds. */
  readonly names: readonly ResolvedName[];
}

/** `add_host` runs once for a play, with the variables of its first host. */
function listAdded(
  play: Play,
  scope: TaskScope | undefined,
  findAdder: FindAdder,
): readonly Added[] {
  const adder = findAdder(play);
  const { run } = adder;
  const list = (): readonly Added[] =>
    listEarlier(run, scope ?? endOf(run, play), additions)
      .steps.filter(({ step }) => step.play === play)
      .flatMap(({ step, isCertain }) =>
        readRounds(run, step).flatMap(({ round, isReached }) => {
          const names = resolveAll(run, step, round, ['name', 'host', 'hostname']);
          const groups = resolveAll(run, step, round, ['groups', 'group', 'groupname']);
          const isSure = isCertain && isReached && adder.isCertain;
          return groups.map((group) => ({ ...toJoin(step, group, [], isSure), names }));
        }),
      );
  return run.keep(listAdded, scope ?? play, list, []);
}

const endOf = (run: Run, play: Play): Step => endsOf(run.project.files)(play);
const endsOf = oncePerObject((_files: object) =>
  oncePerObject((play: Play): Step => ({
    play,
    use: undefined,
    parents: [],
    taskFiles: [],
    kind: 'file',
    node: play.node,
    parent: undefined,
    position: [Infinity],
    isOutOfOrder: false,
  })),
);

function readRounds(
  run: Run,
  step: Step,
): readonly { readonly round: Round; readonly isReached: boolean }[] {
  return listRounds(run, step).flatMap((round) => {
    const reach = findReach(run, step, round);
    return reach === 'no' ? [] : { round, isReached: reach === 'yes' };
  });
}

function readJoins(run: Run, { step, isCertain }: EarlierStep): readonly Join[] {
  const read = (): readonly Join[] =>
    readRounds(run, step).flatMap(({ round, isReached }) => {
      const parents = resolveAll(run, step, round, ['parents']);
      const known = parents.filter(({ reach }) => reach === 'known');
      const isSure = isReached && known.length === parents.length && !hasFlag(step, 'run_once');
      return [
        ...resolveAll(run, step, round, ['key']).map((key) => toJoin(step, key, known, isSure)),
        ...parents
          .filter((name) => !known.includes(name))
          .map((name) => toJoin(step, name, [], false)),
      ];
    });
  const joins = run.keep(readJoins, step, read, []);
  return isCertain ? joins : joins.map((join) => ({ ...join, isCertain: false }));
}

/** The names in some arguments of a task. Each may be a list, and `add_host` splits groups at commas. */
function resolveAll(
  { resolver }: Run,
  { task }: Step,
  { scope }: Round,
  keys: readonly string[],
): readonly ResolvedName[] {
  const resolve = (node: Node): readonly ResolvedName[] => {
    const value = resolver.evaluate(scope, node);
    return value?.kind === 'list'
      ? stringsIn(value.items).map((text) => ({ text, reach: 'known' }))
      : stringsIn([node]).map((text) => resolver.resolve(scope, text, node));
  };
  return keys
    .flatMap((key) => itemsOf(nodeAt(task?.args, key)).flatMap(resolve))
    .flatMap((name) =>
      keys.includes('groups') && name.reach === 'known'
        ? name.text.split(',').map((text) => ({ ...name, text: text.trim() }))
        : name,
    );
}

function toJoin(
  { play, task }: TaskStep,
  name: ResolvedName,
  parents: readonly ResolvedName[],
  isCertain: boolean,
): Join {
  const describe = ({ text }: ResolvedName): Created => describeCreated(play, task, 'group', text);
  const nameOf = (own: ResolvedName): string => describe(own).patterns[0]?.join('') ?? own.text;
  const isKnown = name.reach === 'known';
  return {
    ...describe(name),
    ...(isKnown && { group: nameOf(name) }),
    parents: parents.map(nameOf).filter((parent) => parent !== 'all'),
    isCertain: isCertain && isKnown,
  };
}
