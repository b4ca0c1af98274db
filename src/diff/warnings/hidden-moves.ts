/**
 * Decides whether a change may have moved variables to a place that cannot be read, such as a vault. A name that has
 * lost its visible definition may then still be set, and gets no warning.
 */
import { basename } from 'node:path';
import { hidesSetters, listAbsentParts } from '../../analysis/names/unseen-setters.js';
import { mapBoth, type Both, sideKeys } from '../model/both.js';
import type { ChangedFile } from '../plays/changed-files.js';
import { type PlaySide, existsOn } from '../plays/play-side.js';
import { findUse, toNameScope } from '../plays/side-users.js';

/**
 * Whether the change edits a place that may set names unseen (such as a vault, a submodule or the requirements), may
 * hide a file of variables from Git, or makes a play ask for one more role or file that is not there.
 */
export function mayHideNames(sides: Both<PlaySide>, edited: readonly ChangedFile[]): boolean {
  const isEdited = edited.some((file) =>
    sideKeys.some((key) => isUnreadable(sides[key], file[key])),
  );
  if (isEdited || mayIgnoreVariables(sides, edited)) return true;
  const absent = mapBoth(sides, (side) => listAbsentParts(side.project()));
  return [...absent.new].some((name) => !absent.old.has(name));
}

function isUnreadable(side: PlaySide, path: string): boolean {
  return side.unreadSources.includes(path) || hidesSetters(toNameScope(side), path);
}

/** Whether the change edits a `.gitignore` and deletes a file of variables, which may then stay on the disk. */
function mayIgnoreVariables(sides: Both<PlaySide>, edited: readonly ChangedFile[]): boolean {
  return (
    edited.some((file) => basename(file.new) === '.gitignore') &&
    edited.some(
      (file) =>
        !existsOn(sides.new, file.new) &&
        findUse(sides.old.plays(), file.old)?.kind === 'variables',
    )
  );
}
