/**
 * Finds the existing path that a missing one is a typo (a *slip*) for, such as `templates/nginx.conf` for
 * `tempaltes/nginx.conf`. The slip may be in the name of the file or of a folder.
 */
import { resolve } from 'node:path';
import type { ProjectFiles } from './project-files.js';
import { findMisspelled, likelyNames } from '../../base/text/suggest.js';
import { areTwins, differInLetters } from '../../base/text/twins.js';

export interface NearPath {
  /** The corrected name, as it would be written. */
  readonly name: string;
  /** Where the missing file would lie, if it were in the same base folder. */
  readonly missingPath: string;
  /** The part of the written name that has the slip, between two slashes. */
  readonly segment: string;
  /** The word of `segment` that has the slip. `.`, `_` and `-` separate words. */
  readonly word: string;
}

/**
 * Finds an existing path that is one slip from `name`. `bases` are the folders in which Ansible looks for `name`, in
 * order. `fits` says whether a path is of the wanted kind.
 */
export function findNearPath(
  files: ProjectFiles,
  bases: readonly string[],
  name: string,
  fits = files.exists,
): NearPath | undefined {
  const segments = name.split('/');
  for (const base of bases)
    for (const [index, segment] of segments.entries()) {
      const folder = resolve(base, segments.slice(0, index).join('/'));
      if (!files.admits(folder)) continue;
      // `listNames` omits hidden files such as `.bashrc`.
      const names = segment.startsWith('.')
        ? files.system.listFolder(folder)
        : files.listNames(folder);
      const meant = findMisspelled(segment, names ?? []);
      if (meant === undefined || !isSlip(segment, meant)) continue;
      const corrected = segments.with(index, meant).join('/');
      if (!fits(resolve(base, corrected))) continue;
      const word = findChangedWord(segment, meant);
      return { name: corrected, missingPath: resolve(base, name), segment, word };
    }
  return undefined;
}

/**
 * Whether a written name is a slip for an existing one. They must be *twins*, which are one edit apart. Names that
 * differ in a number, or in a letter of an abbreviation, are alike on purpose, as `id_rsa` and `id_dsa` are.
 */
export function isSlip(written: string, existing: string): boolean {
  if (!areTwins(written, existing) || !differInLetters(written, existing)) return false;
  if (written.length !== existing.length) return true;
  const isSwapOrRespelling = likelyNames(written, [existing])?.isCertain === true;
  return isSwapOrRespelling || findChangedWord(written, existing).length > 3;
}

function findChangedWord(written: string, existing: string): string {
  const existingWords = existing.split(/[._-]/);
  return written.split(/[._-]/).find((word, index) => word !== existingWords[index]) ?? '';
}
