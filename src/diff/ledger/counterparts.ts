/**
 * Looks up what the other side of a change has in place of an edited value. If `mode: 0644` becomes `mode: "0644"`, the
 * value *survives*, since only its spelling differs. If it becomes `mode: "0600"`, the two values are *rivals*.
 *
 * In the code, a `Leaf` is one scalar with the keys that lead to it, and a unit is the task, play or variable that
 * holds it. The `scope` of a leaf says what its keys belong to: a module such as `copy`, a `task`, a `play` or a
 * `variable`.
 */
import { findWrittenUses } from '../../analysis/search/uses.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { concatBoth, mapBoth, otherOf, sideKeys, type Both } from '../model/both.js';
import type { PlacedUnit } from './find-edits.js';
import type { Leaf } from './model.js';
import type { JoinedEvidence } from './open-evidence.js';
import { spell, textOf } from './spelling.js';

export interface Counterparts {
  /** Whether the other side has this literal under the same key and in the same scope, perhaps in another spelling. */
  readonly survives: (unit: PlacedUnit, leaf: Leaf) => boolean;
  /** The leaves of the other side under the same key, or under a key that leads to it or into it. */
  readonly listRivals: (unit: PlacedUnit, leaf: Leaf) => readonly Leaf[];
  /** The edited variables with this name on a side. */
  readonly variables: Both<ReadonlyMap<string, readonly PlacedUnit[]>>;
  /**
   * Whether a variable only has another name on the other side, and nothing uses the old name any more. It is also true
   * if one side writes the name and the other computes it.
   */
  readonly isRenamed: (unit: PlacedUnit) => boolean;
}

/** `unitsBySide` has the edited units, and those of the unchanged files that only this side runs. */
export function openCounterparts(
  unitsBySide: Both<readonly PlacedUnit[]>,
  evidence: JoinedEvidence,
): Counterparts {
  const variables = mapBoth(unitsBySide, (units) =>
    groupedBy(
      units.filter(({ kind }) => kind === 'variable'),
      ({ name }) => name,
    ),
  );
  const renames = findRenames(variables, evidence);
  const newNames = new Set(renames.values());
  const computedNames = findComputedNames(variables);
  const leafKeys = mapBoth(
    unitsBySide,
    (units) =>
      new Set(units.flatMap((unit) => unit.leaves.map((leaf) => keyOfLeaf(unit, leaf, renames)))),
  );
  const leavesByHead = mapBoth(unitsBySide, indexByHead);
  return {
    survives: (unit, leaf) => leafKeys[otherOf(unit.side)].has(keyOfLeaf(unit, leaf, renames)),
    listRivals: (unit, leaf) =>
      findOverlapping(leavesByHead[otherOf(unit.side)].get(headOf(unit, leaf)) ?? [], leaf),
    variables,
    isRenamed: ({ side, name }) =>
      computedNames.has(name) || (side === 'old' ? renames.has(name) : newNames.has(name)),
  };
}

/**
 * Equal for a leaf and its survivor on the other side. If `port` is renamed to `http_port`, the old `{{ port }}` has
 * the key of the new `{{ http_port }}`.
 */
function keyOfLeaf(unit: PlacedUnit, leaf: Leaf, renames: ReadonlyMap<string, string>): string {
  // `spell` gives equal texts for values that mean the same, and starts that of a template with `template`.
  const spelled = spell(leaf);
  return JSON.stringify([
    headOf(unit, leaf),
    leaf.keys,
    unit.side === 'old' && spelled.startsWith('template')
      ? spelled.replaceAll(/\w+/g, (word) => renames.get(word) ?? word)
      : spelled,
  ]);
}

/** The scope and first key of a leaf, such as `copy dest` or `variable port`. Rivals always have the same *head*. */
function headOf({ kind, name }: PlacedUnit, { scope, keys }: Leaf): string {
  return `${scope} ${kind === 'variable' ? name : (keys[0] ?? '')}`;
}

function indexByHead(units: readonly PlacedUnit[]): ReadonlyMap<string, readonly Leaf[]> {
  const leaves = new Map<string, Leaf[]>();
  for (const unit of units)
    for (const leaf of unit.leaves) memo(leaves, headOf(unit, leaf), () => []).push(leaf);
  return leaves;
}

/**
 * A path is the keys of a leaf, joined by line breaks. `at` maps a path to the leaves there, and `below` maps it to one
 * of the leaves that lie deeper.
 */
const indexByPath = oncePerObject((leaves: readonly Leaf[]) => {
  const at = groupedBy(leaves, ({ keys }) => keys.join('\n'));
  const below = new Map<string, Leaf>();
  for (const leaf of leaves) for (const path of listParents(leaf)) below.set(path, leaf);
  return { at, below };
});

/** The `leaves` at the path of `leaf` or above it, and one of those below it, which stands for them all. */
function findOverlapping(leaves: readonly Leaf[], leaf: Leaf): readonly Leaf[] {
  const { at, below } = indexByPath(leaves);
  const path = leaf.keys.join('\n');
  return [...listParents(leaf), path]
    .flatMap((keys) => at.get(keys) ?? [])
    .concat(below.get(path) ?? []);
}

/** The paths above a leaf. For the keys `a` and `b`, these are the empty path and `a`. */
function listParents({ keys }: Leaf): readonly string[] {
  return keys.map((_key, depth) => keys.slice(0, depth).join('\n'));
}

/** A text that is equal for variables with the same values. `mask` may take out what is not to count. */
function keyOfValues(
  units: readonly PlacedUnit[] | undefined,
  mask: (text: string) => string = (text) => text,
): string {
  return JSON.stringify(
    units?.map(({ leaves }) => leaves.map((leaf) => [leaf.keys, mask(spell(leaf))])),
  );
}

/**
 * Finds the variables whose name is written on one side and computed on the other. If `members: VALUE` becomes
 * `"{{ key }}": VALUE` with `key: members`, or the other way round, it gives `members`, `{{ key }}` and `key`.
 */
function findComputedNames(variables: Counterparts['variables']): ReadonlySet<string> {
  return new Set(
    sideKeys.flatMap((side) =>
      [...variables[side]].flatMap(([template, definitions]) => {
        // Matches a name that is one plain template, such as `{{ key }}`. The variable `key` must have a single value.
        const [, key = ''] = /^\{\{ *(\w+) *\}\}$/.exec(template) ?? [];
        const [leaf, secondLeaf] = variables[side].get(key)?.flatMap(({ leaves }) => leaves) ?? [];
        if (leaf === undefined || secondLeaf !== undefined) return [];
        const name = textOf(leaf.value);
        const isSame = keyOfValues(variables[otherOf(side)].get(name)) === keyOfValues(definitions);
        return isSame ? [template, key, name] : [];
      }),
    ),
  );
}

/**
 * Maps old names to new ones. A name that only the old side has is paired with one that only the new side has, if their
 * values are the same. A value may read a variable that is renamed too, so all such names are masked in it:
 *
 *     old                   new                        masked
 *     port: 80              http_port: 80              80
 *     url: ":{{ port }}"    uri: ":{{ http_port }}"    ":{{ ? }}"
 *
 * Several names with the same value are paired in their order.
 */
function findRenames(
  variables: Counterparts['variables'],
  { projects }: JoinedEvidence,
): ReadonlyMap<string, string> {
  // Ansible itself reads the names that start with `ansible_`, so they cannot be renamed.
  const unsharedBySide = mapBoth(variables, (byName, side) =>
    [...byName.keys()].filter(
      (name) => !variables[otherOf(side)].has(name) && !name.startsWith('ansible_'),
    ),
  );
  const unsharedNames = new Set(concatBoth(unsharedBySide));
  const mask = (text: string): string =>
    text.replaceAll(/\w+/g, (word) => (unsharedNames.has(word) ? '?' : word));
  const byValue = mapBoth(unsharedBySide, (names, side) =>
    groupedBy(names, (name) => keyOfValues(variables[side].get(name), mask)),
  );
  const isUnusedNow = (name: string): boolean =>
    projects.new.every((project) => findWrittenUses(project, name).length === 0);
  return new Map(
    [...byValue.old].flatMap(([value, names]) =>
      names.flatMap((name, index) => {
        const newName = byValue.new.get(value)?.[index];
        return newName !== undefined && isUnusedNow(name) ? [[name, newName] as const] : [];
      }),
    ),
  );
}
