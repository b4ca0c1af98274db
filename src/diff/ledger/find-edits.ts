/**
 * Finds what a change has edited in its files. A file is cut into *units*, such as tasks and variables. A unit is edited if the
 * other side has no equal one, and reordered if it has one in another place.
 */
import { maxLength } from '../../analysis/playbooks/project-files.js';
import type { Files } from '../../ansible/files/files.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { longestIncreasingSubsequence } from '../../base/data/increasing.js';
import { oncePerObject } from '../../base/data/memo.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { mapBoth, otherOf, sideKeys, type Both } from '../model/both.js';
import type { SideKey } from '../model/model.js';
import type { Unit } from './model.js';
import { readUnits } from './read-units.js';
import { keyOfUnit } from './spelling.js';
import { classifyPath } from '../../ansible/files/path-kind.js';

/** A unit, with where it stands. */
export interface PlacedUnit extends Unit {
  readonly side: SideKey;
  /** The real path of its file. */
  readonly path: string;
}

export const identify = oncePerObject(keyOfUnit);

/** Empty for a file that the side lacks. Undefined if it is encrypted, too large, or has none of Ansible's shapes. */
export function listUnits(
  files: Files,
  side: SideKey,
  path: string,
): readonly PlacedUnit[] | undefined {
  if (files.system.kindOf(path) === undefined) return [];
  const source = files.read(path, maxLength);
  const root = source.ok && !isVaultText(source.value.text) ? files.parse(source.value) : undefined;
  const real = files.system.realPath(path);
  return root?.ok === true
    ? readUnits(classifyPath({ files }, path), root.value)?.map((unit) => ({
        ...unit,
        side,
        path: real,
      }))
    : undefined;
}

export interface Matching {
  /** The units that the other side has less often. */
  readonly edited: Both<readonly PlacedUnit[]>;
  /** The others, in their new order. */
  readonly kept: readonly Both<PlacedUnit>[];
}

/** Of several equal units, the first on one side is paired with the first on the other. */
export function matchUnits(units: Both<readonly PlacedUnit[]>): Matching {
  const byKey = mapBoth(units, (list) => groupedBy(list, identify));
  const partners = new Map<PlacedUnit, PlacedUnit>();
  for (const side of sideKeys)
    for (const [key, equalUnits] of byKey[side])
      for (const [index, unit] of equalUnits.entries()) {
        const partner = byKey[otherOf(side)].get(key)?.[index];
        if (partner !== undefined) partners.set(unit, partner);
      }
  return {
    edited: mapBoth(units, (list) => list.filter((unit) => !partners.has(unit))),
    kept: units.new.flatMap((unit) => {
      const old = partners.get(unit);
      return old === undefined ? [] : { old, new: unit };
    }),
  };
}

/**
 * The fewest of these pairs that have to move to give the new order. They come in the new order, and from one old file.
 * Variables have no order, and equal units cannot be told apart.
 */
export function findReordered(
  pairs: readonly Both<PlacedUnit>[],
  isRepeated: (unit: PlacedUnit) => boolean,
): readonly Both<PlacedUnit>[] {
  const ordered = pairs.filter(
    ({ new: unit }) => !['variable', 'metadata', 'block'].includes(unit.kind) && !isRepeated(unit),
  );
  const staying = longestIncreasingSubsequence(ordered.map(({ old }) => old.span.start));
  return ordered.filter((_pair, index) => !staying.has(index));
}
