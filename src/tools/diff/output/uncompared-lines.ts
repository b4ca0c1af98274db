/** The lines on the changed files that are not compared. */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { counted } from '../../../base/text/counted.js';
import { listSome, line, type Block, type DiffSection } from '../change-line.js';
import type { ShownRemainder, UncomparedFile } from '../review.js';
import { maxLines, withinBound } from './bounded-lines.js';
import { describeHosts } from '../host-words.js';

export function listUncomparedSections(
  uncompared: readonly UncomparedFile[],
  { comparesPlays, depth }: ShownRemainder,
): readonly DiffSection[] {
  const tasks = depth === 'tasks';
  if (uncompared.length === 0) return [];
  const hasVariables = uncompared.some(
    ({ kind, reordered, isUncertain }) =>
      (kind === 'variables' && reordered === undefined && !isUncertain) || kind === 'playbook',
  );
  const hint = line(' ', ['--all-playbooks compares the variables of plays and roles']);
  const withReasons = groupedBy(
    uncompared.filter(({ reason }) => reason !== undefined),
    ({ file, role, reason, isUncertain }) => (isUncertain ? `${role} ${reason}` : file),
  );
  const unreadable = Array.from(withReasons.values(), (group) => {
    const [{ file, role = '', reason = '' }] = group;
    const names = group.map((member) => member.file.slice(role.length + 1));
    return [line(' ', [group.length === 1 ? file : `${role}/: ${listSome(names, 3)}`, reason])];
  });
  const readable = uncompared.filter(({ reason }) => reason === undefined);
  const blocks = [
    ...withinBound(unreadable, 'file', (block) => block),
    ...fileBlocks(readable.filter(({ isUncertain }) => !isUncertain)),
    ...fileBlocks(readable.filter(({ isUncertain }) => isUncertain)),
    ...(hasVariables && !comparesPlays && !tasks ? [[hint]] : []),
    ...(!tasks &&
    readable.some(
      ({ kind, isUncertain }) => kind !== 'settings' && kind !== 'source' && !isUncertain,
    )
      ? [[line(' ', ['--tasks compares the tasks and files of each host'])]]
      : []),
  ];
  return [{ title: 'Not compared', count: 0, label: counted(uncompared.length, 'file'), blocks }];
}

/** The files of a role share a line. Those that reach no host come last. */
function fileBlocks(files: readonly UncomparedFile[]): readonly Block[] {
  const isLong = files.length > maxLines;
  const folderOf = ({ file, role }: UncomparedFile): string =>
    role !== undefined && file.startsWith(`${role}/`)
      ? `${role}/`
      : file.slice(0, isLong ? file.lastIndexOf('/') + 1 : undefined);
  const groups = [...groupedBy(files, folderOf).values()];
  const reachesHosts = (group: readonly UncomparedFile[]): boolean =>
    group.some(({ hosts }) => hosts.length > 0);
  const sorted = [
    ...groups.filter(reachesHosts),
    ...groups.filter((group) => !reachesHosts(group)),
  ];
  return withinBound(sorted, 'file', (group) => {
    const folder = group.length === 1 ? '' : folderOf(group[0]);
    const names = group.map((file) => file.file.slice(folder.length) + remarkOn(file));
    const hosts = [...new Set(group.flatMap((file) => file.hosts))];
    return [
      line(' ', [
        `${folder === '' ? '' : `${folder}: `}${listSome(names, 3)}`,
        group[0].isUncertain ? 'no play is known to load it' : `reaches ${describeReached(hosts)}`,
      ]),
    ];
  });
}

/** `localhost` counts apart, because the inventory need not have it. */
export function describeReached(hosts: readonly string[]): string {
  const others = hosts.filter((host) => host !== 'localhost');
  if (others.length === 0) return hosts.length === 0 ? 'no host' : 'localhost';
  const local = others.length < hosts.length ? 'localhost and ' : '';
  return `${local}${describeHosts(others)}`;
}

function remarkOn(file: UncomparedFile): string {
  const { action, kind, reordered, isPartlyCompared, isStillNamed } = file;
  if (reordered !== undefined) return ` (the order of keys in ${listSome(reordered)})`;
  if (isStillNamed) return ' (removed, but a play may still need it)';
  if (isPartlyCompared && kind === 'settings') return ' (edits other than those versions)';
  if (isPartlyCompared)
    return ` (compared only for ${kind === 'content' ? 'some tasks' : 'other plays'})`;
  return action === 'changed' ? '' : ` (${action})`;
}
