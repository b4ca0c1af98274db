/** The lines of the ledger: the edits for which no effect was found, and those that reach no host. They have no values. */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { counted } from '../../../base/text/counted.js';
import { shorten } from '../../../base/text/shorten.js';
import { line, listSome, type Block, type DiffSection } from '../change-line.js';
import type { ShownEdit } from '../review.js';
import { withinBound } from './bounded-lines.js';

type Group = readonly [ShownEdit, ...ShownEdit[]];

/** A file with more edits than this takes one line. So does a role with more files, and the whole files of a role share one. */
const maxSingle = 2;

export function listEditSections(
  title: string,
  edits: readonly ShownEdit[],
  isUnfolded: boolean,
): readonly DiffSection[] {
  if (edits.length === 0) return [];
  const blocks = isUnfolded
    ? edits.map((edit) => describeGroup([edit]))
    : withinBound(fold(edits), 'edit', describeGroup);
  return [{ title, count: 0, label: counted(edits.length, 'edit'), blocks }];
}

function fold(edits: readonly ShownEdit[]): readonly Group[] {
  const byFile = groupedBy(edits, ({ place }) => place.file);
  const filesByRole = groupedBy([...byFile.values()], ([{ role }]) => role);
  const keyOf = (edit: ShownEdit): unknown => {
    const { role, place } = edit;
    if (role !== undefined && (edit.key === '' || (filesByRole.get(role)?.length ?? 0) > maxSingle))
      return role;
    return (byFile.get(place.file)?.length ?? 0) > maxSingle ? place.file : edit;
  };
  return [...groupedBy(edits, keyOf).values()];
}

function describeGroup(group: Group): Block {
  const [{ place, key, role = '' }] = group;
  const files = [...new Set(group.map((edit) => edit.place.file))];
  const [reason = '', otherReason] = new Set(group.map((edit) => edit.reason));
  const why = otherReason === undefined ? reason : `${reason}, and more (-v lists all)`;
  if (files.length > 1)
    return [
      line(' ', [
        `${role}/`,
        listSome(
          files.map((file) => file.slice(role.length + 1)),
          3,
        ),
        why,
      ]),
    ];
  const keys = [...new Set(group.map((edit) => shorten(edit.key, 60)))];
  return [
    line(' ', [key === '' ? place.file : `${place.file}:${place.line}`, listSome(keys, 4), why]),
  ];
}
