/**
 * The entries of "Not known" for changed files whose effect could not be worked out, such as "library/probe.py
 * cannot tell what this changes on web1".
 */
import { type UncomparedFile, splitBy, type Group } from '../model/review.js';
import { aside, row, type Entry, type Cells } from './page.js';
import {
  describeScope,
  joinScopes,
  selectDoubts,
  type MergedReview,
  type WithInventories,
} from './merged-review.js';
import { nameSome } from '../../base/text/some-names.js';

type File = WithInventories<UncomparedFile>;

/** With more files than this, those of one folder share an entry. */
const maxSingle = 12;

/**
 * The files of a role share an entry, and so do those that the same file names. Files that reach no host come last. A
 * file of requirements in which only versions change (`hasOnlyBumps`) is left to the entries for those versions.
 */
export function listUncomparedFiles(merged: MergedReview): readonly Entry[] {
  const files = selectDoubts(merged, 'uncompared-file')
    .map(({ uncompared, inventories }) => ({ ...uncompared, inventories }))
    .filter(({ hasOnlyBumps }) => !hasOnlyBumps);
  /** The part of a name that the files of one entry share. It is the whole name for a file that stays alone. */
  const folderOf = ({ file, role, namedIn }: File): string => {
    if (merged.isVerbose) return file;
    if (namedIn !== undefined) return '';
    if (role !== undefined && file.startsWith(`${role}/`)) return `${role}/`;
    return files.length > maxSingle ? file.slice(0, file.lastIndexOf('/') + 1) : file;
  };
  const rank = ([{ isUncertain, hosts }]: Group<File>): number =>
    isUncertain ? 2 : Number(hosts.length === 0);
  const byFolder = splitBy(files, (file) =>
    [folderOf(file), file.reason, file.isUncertain, file.namedIn].join(),
  );
  const groups = byFolder.sort((left, right) => rank(left) - rank(right));
  return groups.map((group) => describeFiles(merged, group, folderOf(group[0])));
}

function describeFiles(merged: MergedReview, group: Group<File>, folder: string): Entry {
  const [{ reason, isUncertain, namedIn, file: first }] = group;
  const start = group.every(({ file }) => file === first) ? '' : folder;
  const names = nameSome(group.map((file) => file.file.slice(start.length) + remarkOn(file)));
  const title = start === '' ? names : `${start}: ${names}`;
  const scope = joinScopes(group);
  const entry = (...cells: Cells): Entry => [row('?', [title, ...cells])];
  if (reason !== undefined) return entry(`cannot tell what this changes on hosts: ${reason}`);
  if (isUncertain) return entry('changed, but no play is known to load it');
  if (scope.hosts.length === 0) return entry('changed, but reaches no host');
  const chain = aside(namedIn === undefined ? '' : `a name in ${namedIn} may lead there`);
  return entry(`cannot tell what this changes on ${describeScope(merged, scope)}`, chain);
}

/** What happens to the file, in parentheses. Empty for an ordinary edit. */
function remarkOn(file: UncomparedFile): string {
  const { action, hasOtherEdits, isStillNamed } = file;

  if (isStillNamed) return ' (removed, but a play may still need it)';
  const { old = [], new: added = [] } = file.loneRequirements ?? {};
  const edits = [
    ...(added.length > 0 ? [`adds ${nameSome(added)}`] : []),
    ...(old.length > 0 ? [`removes ${nameSome(old)}`] : []),
  ];
  if (edits.length > 0) return ` (${edits.join('; ')})`;
  if (hasOtherEdits) return ' (edits other than those versions)';
  return action === 'changed' ? '' : ` (${action})`;
}
