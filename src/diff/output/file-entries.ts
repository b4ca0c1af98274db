/**
 * The entries for the files that change on hosts. Files with the same changed lines share one, even if their hosts
 * or destinations differ:
 *
 *     ~ /etc/screen.conf  notifies "Restart screen"
 *         - dim=30
 *         + dim=40
 */
import { type ShownFile, splitBy, unite, type Group } from '../model/review.js';
import { describeNotified, describeWays } from './conditions.js';
import { keyOfScope, type Effect } from './effects.js';
import { aside, detail, remark, row, showLine, type Entry, signs } from './page.js';
import { joinScopes, type MergedReview, type WithInventories } from './merged-review.js';
import { describeExpected } from './task-entries.js';
import { showsHole } from '../../analysis/host-files/model.js';
import { nameSome } from '../../base/text/some-names.js';

type File = WithInventories<ShownFile>;

/** In the order of the output. */
const statusOrder: readonly ShownFile['status'][] = [
  'changed',
  'added',
  'no longer written',
  'may change',
  'fails',
];

/**
 * Makes one *effect* for each group of files that share an entry. An effect has the printed `rows`, the hosts and
 * inventories that get them (its *scope*), and the fields by which the page sorts and folds it. `causes` are the
 * changed variables and files that it reads.
 */
export function listFileEffects(merged: MergedReview, files: readonly File[]): readonly Effect[] {
  return splitBy(files, (file) => keyOfEntry(merged, file))
    .flatMap(splitOverlapping)
    .sort(([left], [right]) => statusOrder.indexOf(left.status) - statusOrder.indexOf(right.status))
    .map((group) => {
      const [{ status, path, lines, source = path }] = group;
      return {
        ...joinScopes(group),
        rows: describeFiles(merged, group),
        sign: signs[status],
        noun: 'file',
        causes: unite(group, ({ causes }) => causes),
        names: unite(group, (file) => file.path),
        // The user may have edited its template, so a changed file counts as an edit.
        isEdited: status === 'changed' || status === 'may change',
        // Effects with the same origin are results of one template on different hosts, which the page may fold.
        origin: `${status} ${lines.length === 0 && status === 'may change' ? path : source}`,
      };
    });
}

/** Equal for the files that may share an entry. */
function keyOfEntry({ isVerbose }: MergedReview, file: File): string {
  const { status, notifies, remarks, lines, place } = file;
  // Without `-v`, an entry shows only the written `when` (`guards`), and labels such as "rescue" for other conditions.
  const conditions = isVerbose ? file.conditions : [file.guards, file.labels];
  // Such files show no lines, so all those of the same hosts share an entry.
  if (status === 'no longer written') return keyOfScope(file);
  return JSON.stringify([status, notifies, remarks, lines, conditions, place.text]);
}

/**
 * Splits a group of files with the same lines by their hosts, if one entry would mislead. Hosts that each get their own
 * destinations may share an entry. But if `a` gains one file, and the new host `b` gains that and another, one entry
 * would say that both gain both.
 */
function splitOverlapping(group: Group<File>): readonly Group<File>[] {
  if (group.every(({ path }) => path === group[0].path)) return [group];
  const byScope = splitBy(group, keyOfScope);
  const hosts = byScope.flatMap(([file]) => file.hosts);
  return new Set(hosts).size === hosts.length ? [group] : byScope;
}

/** The rows of one entry: the paths, the changed lines, and the remarks. */
function describeFiles({ isVerbose }: MergedReview, group: Group<File>): Entry {
  const [{ status, lines, remarks, missingName }] = group;
  const paths = nameSome(
    group.map(({ path }) => path),
    isVerbose || group.length <= 8 ? Infinity : 3,
  );
  if (status === 'no longer written')
    return [row('-', [paths, status]), ...unite(group, (file) => file.remarks).map(remark)];
  // An added file has its remarks in the first row. So has a file with one remark and no lines, unless it fails.
  const hasRemarksInFirstRow =
    status === 'added' || (status !== 'fails' && remarks.length === 1 && lines.length === 0);
  // The template is named if the destination has a part that only a run knows (`showsHole`), since it then tells the
  // files apart. It is not repeated if it is among the causes.
  const sources = group.flatMap(({ source, path, causes }) =>
    source && (isVerbose || showsHole(path)) && !causes.includes(source) ? source : [],
  );
  // The file may fail on an undefined variable that the play expects from `-e`. One remark then says so.
  const remarksBelow = missingName?.isExpected ? [describeExpected(missingName.name)] : remarks;
  return [
    row(signs[status], [
      paths,
      hasRemarksInFirstRow ? remarks.join(', ') : '',
      // The conditions under which the file is written.
      ...describeWays([group[0]], isVerbose),
      describeNotified(group),
      aside(sources.length === 0 ? '' : `source ${nameSome(sources)}`),
    ]),
    // A line without a sign is a heading of the file, such as `[Service]`.
    ...lines.map((line) =>
      line.sign === ' ' ? detail(' ', [aside(`  ${line.text}`)]) : showLine(line),
    ),
    ...(hasRemarksInFirstRow ? [] : remarksBelow).map(remark),
  ];
}
