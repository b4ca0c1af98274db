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
const order: readonly ShownFile['status'][] = [
  'changed',
  'added',
  'no longer written',
  'may change',
  'fails',
];

export function listFileEffects(merged: MergedReview, files: readonly File[]): readonly Effect[] {
  return splitBy(files, (file) => keyOfResult(merged, file))
    .flatMap(splitOverlapping)
    .sort(([left], [right]) => order.indexOf(left.status) - order.indexOf(right.status))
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
function keyOfResult({ isVerbose }: MergedReview, file: File): string {
  const { status, notifies, remarks, lines, place } = file;
  const conditions = isVerbose ? file.conditions : [file.guards, file.labels];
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
  const parts = splitBy(group, keyOfScope);
  const hosts = parts.flatMap(([file]) => file.hosts);
  return new Set(hosts).size === hosts.length ? [group] : parts;
}

function describeFiles({ isVerbose }: MergedReview, group: Group<File>): Entry {
  const [{ status, lines, remarks, missingName }] = group;
  const paths = nameSome(
    group.map(({ path }) => path),
    isVerbose || group.length <= 8 ? Infinity : 3,
  );
  if (status === 'no longer written')
    return [row('-', [paths, status]), ...unite(group, (file) => file.remarks).map(remark)];
  // The remarks of a brief entry stand in its first row.
  const isBrief =
    status === 'added' || (status !== 'fails' && remarks.length === 1 && lines.length === 0);
  // The source tells files apart whose destination only a run knows.
  const sources = group.flatMap(({ source, path, causes }) =>
    source && (isVerbose || showsHole(path)) && !causes.includes(source) ? source : [],
  );
  const below = missingName?.isExpected ? [describeExpected(missingName.name)] : remarks;
  return [
    row(signs[status], [
      paths,
      isBrief ? remarks.join(', ') : '',
      ...describeWays([group[0]], isVerbose),
      describeNotified(group),
      aside(sources.length === 0 ? '' : `source ${nameSome(sources)}`),
    ]),
    // A line without a sign is a heading of the file, such as `[Service]`.
    ...lines.map((line) =>
      line.sign === ' ' ? detail(' ', [aside(`  ${line.text}`)]) : showLine(line),
    ),
    ...(isBrief ? [] : below).map(remark),
  ];
}
