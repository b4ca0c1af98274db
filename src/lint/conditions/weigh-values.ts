/** Decides which of the values of a variable can break a condition, if there are several. */
import type { Definition } from '../../analysis/search/definitions.js';
import type { Candidates } from '../../analysis/traces/task-values.js';
import { isBroken, limited, type Possible } from './possible-types.js';

interface Weighed {
  readonly definition: Definition;
  readonly possibles: readonly Possible[];
}

/** What is known about the way from the places that set a variable to a condition. */
export interface WayToCondition {
  readonly listCandidates: () => readonly Candidates[];
  /** Whether a playbook may run both the definition and the condition. */
  readonly runsWith: (definition: Definition) => boolean;
  /** Whether only the candidates can show that the task gets this value. */
  readonly needsRun: (definition: Definition) => boolean;
}

/**
 * A value counts if a host gets it at the task, unless one that may be a boolean may replace it there. The
 * others, and those in `replaced`, only keep an edit from being offered.
 */
export function weighValues(
  [definitions, replaced]: readonly [readonly Definition[], readonly Definition[]],
  read: (definition: Definition) => readonly Possible[],
  { listCandidates, runsWith, needsRun }: WayToCondition,
): readonly Possible[] {
  if (definitions.length === 0) return [{ type: 'undefined' }];
  const values = definitions.map((definition) => ({ definition, possibles: read(definition) }));
  const isBlameless = values.every(isSound);
  const candidates =
    !isBlameless && (values.length > 1 || definitions.some(needsRun)) ? listCandidates() : [];
  const mayReach = ({ definition }: Weighed): boolean =>
    isBlameless || (runsWith(definition) && !(candidates.length > 0 && needsRun(definition)));
  // Without a run in which the task has a value, all count that may reach it.
  const lists = candidates.some((list) => list.length > 0)
    ? candidates.flatMap((list) => findValues(list, values))
    : [values.filter(isLoaded).filter(mayReach)];
  const counted = new Set(lists.flatMap(listCounted));
  const lose = (one: Possible): Possible => ({ ...one, mayLose: true });
  const weighed = values
    .toSorted((a, b) => Number(isDefault(a)) - Number(isDefault(b)))
    .flatMap((value) => {
      if (!counted.has(value)) return value.possibles.map(lose);
      // A stronger value may fill an empty one wherever it matters.
      const isStrongest = lists.every(
        ([first = value]) => first.definition.kind === value.definition.kind,
      );
      return value.possibles.map((one) =>
        isStrongest || one.isTrue ? one : { ...one, isTrue: undefined },
      );
    });
  return limited([...weighed, ...replaced.flatMap(read).filter(isBroken).map(lose)]);
}

/** Where the inventory is not known, each of its values gives a list, and only that of `all` hides the defaults. */
function findValues(list: Candidates, values: readonly Weighed[]): readonly (readonly Weighed[])[] {
  const find = (part: Candidates): readonly Weighed[] =>
    part.flatMap((place) =>
      values.filter((own) => {
        const { kind, span, value = span } = own.definition;
        if (typeof place === 'string')
          return place === 'tasks' && kind === 'set_fact' && isSound(own);
        return value.start === place.start && value.source.text === place.source.text;
      }),
    );
  const at = list.indexOf('inventory');
  if (at < 0) return [find(list)];
  const own = values.filter(({ definition }) =>
    /^(?:(?:group|host)_vars|inventory)$/.test(definition.kind),
  );
  const isForAll = own.some(({ definition }) => definition.owner === 'all');
  return [
    ...own.map((value) => [...find(list.slice(0, at)), value]),
    ...(isForAll ? [] : [find(list)]),
  ];
}

/** A task that only may set another type than a boolean mostly uses the name for something else. */
function listCounted(list: readonly Weighed[]): readonly Weighed[] {
  const firstSound = list.findIndex(isSound);
  if (firstSound < 0) return list;
  return list
    .slice(0, firstSound + 1)
    .filter(
      (value) =>
        isSound(value) ||
        !/^(?:set_fact|register|vars_prompt)$/.test(value.definition.kind) ||
        value.possibles.some(({ isFlag }) => isFlag),
    );
}

function isSound({ possibles }: Weighed): boolean {
  return !possibles.some((one) => isBroken(one) || one.type === 'undefined');
}

function isLoaded({ definition }: Weighed): boolean {
  return definition.kind !== 'file';
}

function isDefault({ definition }: Weighed): boolean {
  return definition.kind === 'role_defaults';
}
