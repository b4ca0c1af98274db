/**
 * The entries for the roles and collections whose version changes in `requirements.yml`, such as "role nginx  1.2 →
 * 1.3".
 */
import type { VersionChange } from '../model/review.js';
import type { Effect } from './effects.js';
import { aside, remark, row, value, type Entry, type Row, type Sign } from './page.js';
import { describeScope, selectDoubts, type MergedReview } from './merged-review.js';

/**
 * The changes for which each side has its own copy of the role or collection, so that the review shows their
 * effects.
 */
export function listVersionEffects(merged: MergedReview): readonly Effect[] {
  return selectDoubts(merged, 'version-change')
    .filter(({ isCompared }) => isCompared)
    .map((change) => ({
      hosts: change.hosts,
      inventories: change.inventories,
      rows: [describeVersions('~', change), remark(describeCopy(change))],
      sign: '~',
      noun: 'version',
      names: [change.name],
      isEdited: true,
      causes: [],
    }));
}

/** The changes whose two versions could not be compared, for the section "Not known". */
export function listUnreadVersions(merged: MergedReview): readonly Entry[] {
  return selectDoubts(merged, 'version-change')
    .filter(({ isCompared }) => !isCompared)
    .map((change) => {
      const others = change.mayHaveMoreHosts ? ', and possibly on others' : '';
      const users =
        change.hosts.length === 0
          ? 'no host is known to use it'
          : `used on ${describeScope(merged, change)}${others}`;
      return [describeVersions('?', change), remark(`${users}; ${describeCopy(change)}`)];
    });
}

function describeVersions(
  sign: Sign,
  { type, name, file, versions, hasOtherSource }: VersionChange,
): Row {
  const { old = 'any version', new: current = 'any version' } = versions;
  const step = old === current ? old : `${old} → ${current}`;
  return row(sign, [
    `${type} ${name}`,
    value(step),
    hasOtherSource ? 'from another source' : '',
    aside(file),
  ]);
}

function describeCopy({ copy, isCompared }: VersionChange): string {
  const consequence = 'so the versions are not compared';
  switch (copy.kind) {
    case 'installed': {
      const version = copy.version === undefined ? '' : ` ${copy.version}`;
      const misfit = copy.fits === 'neither' ? ', which is neither of the two' : '';
      return `both sides read the installed version${version}${misfit}, ${consequence}`;
    }
    case 'tracked':
      return isCompared
        ? 'it is part of the project, so each side reads its own copy'
        : `its copy in the project has not changed, ${consequence}`;
    case 'missing':
      return `it is not installed, ${consequence}`;
    case 'unknown':
      return `it is not known which installed collection comes from this repository, ${consequence}`;
  }
}
