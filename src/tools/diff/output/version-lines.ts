/** The lines on the roles and collections whose required version changes. */
import { counted } from '../../../base/text/counted.js';
import { joinWithAnd } from '../../../base/text/some-names.js';
import { line, type Block, type DiffSection } from '../change-line.js';
import type { VersionChange } from '../review.js';
import { withinBound } from './bounded-lines.js';
import { describeReached } from './uncompared-lines.js';

export function listVersionSections(changes: readonly VersionChange[]): readonly DiffSection[] {
  if (changes.length === 0) return [];
  const groups = changes.map((change) => [change] as const);
  const blocks = withinBound(groups, 'version', ([change]) => describeChange(change));
  return [
    { title: 'Required versions', count: 0, label: counted(changes.length, 'change'), blocks },
  ];
}

/** Such as "2 roles and 1 collection change version". Several inventories may have the same change. */
export function countVersions(changes: readonly VersionChange[]): readonly string[] {
  const distinct = [...new Map(changes.map(({ type, name }) => [type + name, type])).values()];
  const counts = ['role', 'collection'].flatMap((noun) => {
    const { length } = distinct.filter((type) => type === noun);
    return length === 0 ? [] : counted(length, noun);
  });
  const verb = distinct.length === 1 ? 'changes' : 'change';
  return counts.length === 0 ? [] : [`${joinWithAnd(counts)} ${verb} version`];
}

function describeChange(change: VersionChange): Block {
  const { type, name, file, versions, hasOtherSource, hosts, mayHaveMoreHosts } = change;
  const { old = 'any version', new: current = 'any version' } = versions;
  const step = old === current ? old : `${old} → ${current}`;
  const users =
    hosts.length === 0
      ? 'no host is known to use it'
      : `used by ${describeReached(hosts)}${mayHaveMoreHosts ? ', and possibly others' : ''}`;
  return [
    line('~', [
      `${type} ${name}`,
      hasOtherSource ? `${step}, from another source` : step,
      `${file}; ${users}`,
    ]),
    line(' ', [`  ${describeCopy(change)}`]),
  ];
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
