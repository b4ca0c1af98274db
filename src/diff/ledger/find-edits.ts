/**
 * Finds what a change has edited in a YAML file of Ansible. The file is cut into *units*, such as tasks and variables,
 * and a unit is edited if the other side has no equal one. If the tasks `[a, b]` become `[b, c]`, then `a` is edited on
 * the old side, `c` is edited on the new side, and `b` is kept.
 */
import type { Files } from '../../ansible/files/files.js';
import { oncePerObject } from '../../base/data/memo.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { type Both, keepSurplus } from '../model/both.js';
import type { SideKey } from '../model/model.js';
import type { Unit } from './model.js';
import { readUnits } from './read-units.js';
import { keyOfUnit } from './spelling.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { readSource } from '../../analysis/playbooks/project-files.js';

/** A unit, with where it stands. */
export interface PlacedUnit extends Unit {
  readonly side: SideKey;
  /** The real path of its file. */
  readonly path: string;
}

/** A key that is the same for equal units. */
export const identify = oncePerObject(keyOfUnit);

/**
 * The units of a file. The list is empty if the side lacks the file. It is undefined if the file is encrypted, too
 * large, or has none of Ansible's shapes.
 */
export function listUnits(
  files: Files,
  side: SideKey,
  path: string,
): readonly PlacedUnit[] | undefined {
  if (files.system.kindOf(path) === undefined) return [];
  const source = readSource(files, path);
  const root = source && !isVaultText(source.text) ? files.parse(source) : undefined;
  const realPath = files.system.realPath(path);
  return root?.ok === true
    ? readUnits(classifyPath({ files }, path), root.value)?.map((unit) => ({
        ...unit,
        side,
        path: realPath,
      }))
    : undefined;
}

export interface Matching {
  /** The units that the other side has less often. */
  readonly edited: Both<readonly PlacedUnit[]>;
  /** The units that both sides have, in their new order. */
  readonly kept: readonly Both<PlacedUnit>[];
}

/** Of several equal units, the first on one side is paired with the first on the other. */
export function matchUnits(units: Both<readonly PlacedUnit[]>): Matching {
  const byKey = groupedBy(units.old, identify);
  // Each group is reversed, so that `pop` takes its first unit.
  const unpairedOld = new Map(
    Array.from(byKey, ([key, equalUnits]) => [key, equalUnits.toReversed()]),
  );
  return {
    edited: keepSurplus(units, identify),
    kept: units.new.flatMap((unit) => {
      const old = unpairedOld.get(identify(unit))?.pop();
      return old === undefined ? [] : { old, new: unit };
    }),
  };
}
