/**
 * Words the changed files whose effect could not be worked out, for the section "Not known" of the review:
 *
 *     ? library/probe.py  cannot tell what this changes on web1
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
 * The files of one role share an entry. So do the files to which names in the same other file may lead (`namedIn`). A
 * file of requirements in which only versions change (`hasOnlyBumps`) is left out, since each version has its own
 * entry.
 */
export function listUncomparedFiles(merged: MergedReview): readonly Entry[] {
  const files = selectDoubts(merged, 'uncompared-file')
    .map(({ uncompared, inventories }) => ({ ...uncompared, inventories }))
    .filter(({ hasOnlyBumps }) => !hasOnlyBumps);
  /** The start of the path that the files of one entry share. It is the whole path for a file that stays alone. */
  const sharedPrefixOf = ({ file, role, namedIn }: File): string => {
    if (merged.isVerbose) return file;
    if (namedIn !== undefined) return '';
    if (role !== undefined && file.startsWith(`${role}/`)) return `${role}/`;
    return files.length > maxSingle ? file.slice(0, file.lastIndexOf('/') + 1) : file;
  };
  // First come the files that reach hosts, then those that reach none, and last those that no play is known to load.
  const rank = ([{ isUncertain, hosts }]: Group<File>): number =>
    isUncertain ? 2 : Number(hosts.length === 0);
  const byFolder = splitBy(files, (file) =>
    [sharedPrefixOf(file), file.reason, file.isUncertain, file.namedIn].join(),
  );
  const groups = byFolder.sort((left, right) => rank(left) - rank(right));
  return groups.map((group) => describeFiles(merged, group, sharedPrefixOf(group[0])));
}

function describeFiles(merged: MergedReview, group: Group<File>, folder: string): Entry {
  const [{ reason, isUncertain, namedIn, file: first }] = group;
  const prefix = group.every(({ file }) => file === first) ? '' : folder;
  const names = nameSome(group.map((file) => file.file.slice(prefix.length) + remarkOn(file)));
  const title = prefix === '' ? names : `${prefix}: ${names}`;
  const scope = joinScopes(group);
  const entry = (...cells: Cells): Entry => [row('?', [title, ...cells])];
  if (reason !== undefined) return entry(`cannot tell what this changes on hosts: ${reason}`);
  if (isUncertain) return entry('changed, but no play is known to load it');
  if (scope.hosts.length === 0) return entry('changed, but reaches no host');
  const namerNote = aside(namedIn === undefined ? '' : `a name in ${namedIn} may lead there`);
  return entry(`cannot tell what this changes on ${describeScope(merged, scope)}`, namerNote);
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
