/**
 * From ansible-core 2.19 on, a condition must give a boolean. If a variable has several definitions, this file decides
 * which of them can reach the condition and break it:
 *
 *     use_tls: ""      # roles/web/defaults/main.yml
 *     use_tls: true    # group_vars/all.yml
 *
 * Here `when: use_tls` is fine, since no host gets the empty string. Its type is then marked with `mayLose`.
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

/** The values that one host may have at the task, highest precedence first. */
type Ranking = readonly TypedValue[];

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
 * unless a value that cannot break the condition may override it there. `replaced` are the definitions that an earlier
 * task of the same file certainly replaces. Their types, and those of the definitions that do not count, get `mayLose`:
 * they cause no finding, and only affect its wording and its advice.
 */
export function weighValues(
  [definitions, replaced]: readonly [readonly Definition[], readonly Definition[]],
  read: (definition: Definition) => readonly PossibleType[],
  way: WayToCondition,
): readonly PossibleType[] {
  if (definitions.length === 0) return [{ type: 'undefined' }];
  const values = definitions.map((definition) => ({ definition, possibles: read(definition) }));
  const rankings = listRankings(values, way);
  const counted = new Set(rankings.flatMap(listCounted));
  const markAsLosing = (possible: PossibleType): PossibleType => ({ ...possible, mayLose: true });
  // The defaults of roles come last, since a message names the first value that counts.
  const weighed = values
    .toSorted((a, b) => Number(isDefault(a)) - Number(isDefault(b)))
    .flatMap((value) => {
      if (!counted.has(value)) return value.possibles.map(markAsLosing);
      // Whether the highest value of every ranking has the kind of this one. An empty ranking passes.
      const isOfHighestKind = rankings.every(
        ([highest = value]) => highest.definition.kind === value.definition.kind,
      );
      // Suppose that a role has the default `""`, and `group_vars` fills it in for some hosts. These may be all hosts
      // for which the value matters, so the default no longer counts as certainly false (`isTrue: false`).
      return value.possibles.map((possible) =>
        isOfHighestKind || possible.isTrue ? possible : { ...possible, isTrue: undefined },
      );
    });
  // `limited` replaces a list that is too long with the type `unknown`.
  return limited([...weighed, ...replaced.flatMap(read).filter(isBroken).map(markAsLosing)]);
}

/** The rankings of all hosts. If no play gives the task a value, a single ranking has all values that may reach it. */
function listRankings(
  values: readonly TypedValue[],
  { listCandidates, runsWith, needsRun }: WayToCondition,
): readonly Ranking[] {
  const areAllSound = values.every(isSound);
  // Running the plays is costly, so it is done only if a value may break the condition and the files leave a doubt.
  const isRunNeeded =
    !areAllSound && (values.length > 1 || values.some(({ definition }) => needsRun(definition)));
  const candidatesOfHosts = isRunNeeded ? listCandidates() : [];
  if (candidatesOfHosts.some((candidates) => candidates.length > 0))
    return candidatesOfHosts.flatMap((candidates) => toRankings(candidates, values));
  const mayReachTask = ({ definition }: TypedValue): boolean => {
    if (areAllSound) return true;
    if (!runsWith(definition)) return false;
    // If a play does run the task, and has given it no value, then a value that needs a run has not reached it.
    return candidatesOfHosts.length === 0 || !needsRun(definition);
  };
  return [values.filter(isLoaded).filter(mayReachTask)];
}

/**
 * Turns the candidates of one host into rankings. A candidate is the place of a value, or one of two words:
 * - `tasks` stands for any task that may have run before.
 * - `inventory` stands for what the inventory may give a host that it does not list. Each value of the inventory then
 *   gives a ranking of its own, and only a value for the group `all` hides the defaults of roles.
 */
function toRankings(candidates: Candidates, values: readonly TypedValue[]): readonly Ranking[] {
  const toRanking = (places: Candidates): Ranking =>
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
 * The values of a ranking that count, which are those down to the first one that cannot break the condition. Above that
 * one, a value that a task or prompt sets is left out, since such a task mostly uses the name for something else. It
 * stays if it is a string such as `yes` (`isFlag`).
 */
function listCounted(ranked: Ranking): readonly TypedValue[] {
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
