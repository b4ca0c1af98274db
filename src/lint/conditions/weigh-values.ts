/**
 * Decides which definitions of a variable can break a condition, if there are several:
 *
 *     use_tls: ""      # roles/web/defaults/main.yml
 *     use_tls: true    # group_vars/all.yml
 *
 * Here `when: use_tls` is fine, since no host gets the empty string. Its type is then marked with `mayLose`.
 *
 * A value is *sound* if it cannot break a condition. A *ranking* lists the values that one host may have at the task,
 * highest first.
 */
import type { Definition } from '../../analysis/search/definitions.js';
import type { Candidates } from '../../analysis/traces/task-values.js';
import { isBroken, limited, type PossibleType } from './possible-types.js';
import { isOfPlays } from './reaching-definitions.js';

/** A definition with the types that its value may have. */
interface TypedValue {
  readonly definition: Definition;
  readonly possibles: readonly PossibleType[];
}

/** What is known about the way from the places that set a variable to a condition. */
interface WayToCondition {
  /** Runs the plays, and lists for each host the places from which the task may get the value, highest first. */
  readonly listCandidates: () => readonly Candidates[];
  /** Whether a playbook may run both the definition and the condition. */
  readonly runsWith: (definition: Definition) => boolean;
  /** Whether only a run of the plays can show that the task gets this value. */
  readonly needsRun: (definition: Definition) => boolean;
}

/**
 * Returns the types of all definitions, which `read` gives. A definition counts if some host gets it at the task,
 * unless one that may be a boolean may override it there. The types of the other definitions, and of the `replaced`
 * ones, get `mayLose`: they cause no finding, and only affect its wording and its advice.
 */
export function weighValues(
  [definitions, replaced]: readonly [readonly Definition[], readonly Definition[]],
  read: (definition: Definition) => readonly PossibleType[],
  { listCandidates, runsWith, needsRun }: WayToCondition,
): readonly PossibleType[] {
  if (definitions.length === 0) return [{ type: 'undefined' }];
  const values = definitions.map((definition) => ({ definition, possibles: read(definition) }));
  const areAllSound = values.every(isSound);
  // Running the plays is costly, so it is done only if a value is suspect and the files leave a doubt.
  const candidates =
    !areAllSound && (values.length > 1 || definitions.some(needsRun)) ? listCandidates() : [];
  // Asked only if no run gives the task a value. If a play does run the task, a value that needs a run has not reached
  // it.
  const mayReachTask = ({ definition }: TypedValue): boolean =>
    areAllSound || (runsWith(definition) && !(candidates.length > 0 && needsRun(definition)));
  // If no run gives the task a value, one ranking has all values that may reach it.
  const rankings = candidates.some((ranked) => ranked.length > 0)
    ? candidates.flatMap((ranked) => findValues(ranked, values))
    : [values.filter(isLoaded).filter(mayReachTask)];
  const counted = new Set(rankings.flatMap(listCounted));
  const lose = (possible: PossibleType): PossibleType => ({ ...possible, mayLose: true });
  // The defaults of roles come last, since a message names the first value that counts.
  const weighed = values
    .toSorted((a, b) => Number(isDefault(a)) - Number(isDefault(b)))
    .flatMap((value) => {
      if (!counted.has(value)) return value.possibles.map(lose);
      // If some host has a higher kind of definition, an empty value may be filled wherever it matters. It then loses
      // its `isTrue: false`, since it is not certainly false.
      const isStrongest = rankings.every(
        ([first = value]) => first.definition.kind === value.definition.kind,
      );
      return value.possibles.map((possible) =>
        isStrongest || possible.isTrue ? possible : { ...possible, isTrue: undefined },
      );
    });
  return limited([...weighed, ...replaced.flatMap(read).filter(isBroken).map(lose)]);
}

/**
 * Turns the candidates of one host into rankings of values. A candidate is the place of a value, or one of two words.
 * `tasks` stands for any task that may have run before. `inventory` stands for what the inventory may give a host that
 * it does not list. Each value of the inventory then gives a ranking of its own, and only a value for the group `all`
 * hides the defaults of roles.
 */
function findValues(
  candidates: Candidates,
  values: readonly TypedValue[],
): readonly (readonly TypedValue[])[] {
  const toRanking = (places: Candidates): readonly TypedValue[] =>
    places.flatMap((place) =>
      values.filter((typed) => {
        const { kind, span, value = span } = typed.definition;
        // Of the tasks that may have run before, only a sound `set_fact` counts.
        if (typeof place === 'string')
          return place === 'tasks' && kind === 'set_fact' && isSound(typed);
        return value.start === place.start && value.source.text === place.source.text;
      }),
    );
  const inventoryIndex = candidates.indexOf('inventory');
  if (inventoryIndex < 0) return [toRanking(candidates)];
  const ofInventory = values.filter((typed) => isLoaded(typed) && !isOfPlays(typed.definition));
  const isForAll = ofInventory.some(({ definition }) => definition.owner === 'all');
  return [
    ...ofInventory.map((value) => [...toRanking(candidates.slice(0, inventoryIndex)), value]),
    ...(isForAll ? [] : [toRanking(candidates)]),
  ];
}

/**
 * The values of a ranking that count, which are those down to the first sound one. Above that one, a value that a task
 * or prompt sets is left out unless it is a word such as `yes`: such a task mostly uses the name for something else.
 */
function listCounted(ranked: readonly TypedValue[]): readonly TypedValue[] {
  const firstSound = ranked.findIndex(isSound);
  if (firstSound < 0) return ranked;
  return ranked
    .slice(0, firstSound + 1)
    .filter(
      (value) =>
        isSound(value) ||
        !/^(?:set_fact|register|vars_prompt)$/.test(value.definition.kind) ||
        value.possibles.some(({ isFlag }) => isFlag),
    );
}

/** Whether a value cannot break a condition: each of its types is a boolean, or unknown. */
function isSound({ possibles }: TypedValue): boolean {
  return !possibles.some((possible) => isBroken(possible) || possible.type === 'undefined');
}

/** False for the kind `file`, which is a map of variables that nothing is known to load. */
function isLoaded({ definition }: TypedValue): boolean {
  return definition.kind !== 'file';
}

function isDefault({ definition }: TypedValue): boolean {
  return definition.kind === 'role_defaults';
}
