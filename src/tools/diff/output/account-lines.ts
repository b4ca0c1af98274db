/** The lines on plays, on lost definitions, and on the files that are not compared. Each list has a bound. */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { formatLocation } from '../../../base/source/position.js';
import { counted } from '../../../base/text/counted.js';
import { namesText } from '../../../base/text/fold-ranges.js';
import { escapeControls } from '../../../base/text/terminal.js';
import { listSome, line, type Block, type DiffSection } from '../change-line.js';
import type { Change, Diff, UncomparedFile } from '../model.js';
import type { TaskChanges } from '../task-changes.js';

const maxLines = 12;

export function describeNotices(
  subject: 'play' | 'definition',
  changes: readonly Change[],
): Pick<DiffSection, 'label' | 'blocks'> & { readonly title?: string } {
  const { size } = new Set(changes.map(({ name }) => name));
  const unread = changes.filter(({ action }) => action === 'changed').length;
  const title = `Variables that are no longer ${unread < changes.length ? 'set or ' : ''}read`;
  return subject === 'play'
    ? { label: counted(size, 'play'), blocks: playBlocks(changes) }
    : {
        label: counted(size, 'variable'),
        blocks: definitionBlocks(changes),
        ...(unread > 0 && { title }),
      };
}

export function listFileSections({
  notCompared = [],
  comparesPlays,
  tasks,
}: Pick<Diff, 'notCompared' | 'comparesPlays' | 'tasks'>): readonly DiffSection[] {
  if (notCompared.length === 0) return [];
  const hasVariables = notCompared.some(
    ({ kind, reordered, isUncertain }) =>
      (kind === 'variables' && reordered === undefined && !isUncertain) || kind === 'playbook',
  );
  const hint = line(' ', ['--all-playbooks compares the variables of plays and roles']);
  const unreadable = notCompared.flatMap(({ file, reason }) =>
    reason === undefined ? [] : [[line(' ', [file, reason])]],
  );
  const readable = notCompared.filter(({ reason }) => reason === undefined);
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
  return [{ title: 'Not compared', count: 0, label: counted(notCompared.length, 'file'), blocks }];
}

const documentation = /\.(?:md|rst|adoc)$|(?:^|\/)(?:README|LICENSE|CHANGELOG)[^/]*$|(?:^|\/)\.git/;

type Unclaimed = Pick<Diff, 'otherFiles' | 'notCompared'>;

/** Whether a changed file that no task is known to use could be one that a role finds by itself. */
export function hasUnclaimedContent({ otherFiles = [], notCompared = [] }: Unclaimed): boolean {
  const files = [...otherFiles, ...notCompared.filter(({ kind }) => kind === 'content')];
  return files.some(({ file }) => !documentation.test(file));
}

/** Whether "no differences" would only hold for what could be read. */
export function restsOnUnread(diff: TaskChanges & Unclaimed): boolean {
  return assumesUnreadFiles(diff) || (diff.assumingUndefined ?? []).length > 0;
}

/** Whether a changed file is unclaimed, and a role is not installed. */
function assumesUnreadFiles(diff: TaskChanges & Unclaimed): boolean {
  return (diff.missingCode ?? []).length > 0 && hasUnclaimedContent(diff);
}

/** What a comparison of tasks or files takes for granted. */
export function listAssumptions(
  diff: TaskChanges & Unclaimed,
  quote: (name: string) => string,
): readonly string[] {
  const { unreadReaders = [], unreadVaults = [], missingCode = [], assumingUndefined = [] } = diff;
  return [
    ...(assumesUnreadFiles(diff)
      ? [
          `What is not installed is assumed to read only the files that a variable names, and the templates/, files/ and vars/ of its playbook: ${listSome([...new Set(missingCode)].map(quote))}`,
        ]
      : []),
    ...(unreadReaders.length === 0
      ? []
      : [
          `What is missing or could not be read might also read the changed values or groups of other hosts: ${listSome(unreadReaders.map(quote))}`,
        ]),
    ...(assumingUndefined.length === 0
      ? []
      : [
          `What is missing or could not be read is assumed not to set the undefined variables of these tasks: ${listSome(assumingUndefined.map(quote))}`,
        ]),
    ...(unreadVaults.length === 0
      ? []
      : [
          `Encrypted files are assumed to override no visible value: ${listSome(unreadVaults.map(quote))}`,
        ]),
  ];
}

/** The last lines of a diff. `quote` marks a name. */
export function listClosingLines(
  diff: Pick<Diff, 'ownLookups' | 'otherFiles' | 'hostFiles' | 'notCompared'> & TaskChanges,
  quote: (name: string) => string = escapeControls,
): readonly string[] {
  const list = (names: readonly string[]): string => listSome(names.map(quote), 3);
  const { ownLookups = [], otherFiles = [], tasks, hostFiles = [] } = diff;
  const hasTemplates =
    tasks &&
    [...tasks, ...hostFiles].some(({ lines }) => lines.some(({ text }) => text.includes('{{')));
  const plugins = ownLookups.length === 1 ? 'plugin' : 'plugins';
  const files = counted(otherFiles.length, 'other file');
  return [
    ...(hasTemplates
      ? [
          `${quote('{{ … }}')} is not filled in where it reads text that the change did not touch, since that may be a secret`,
        ]
      : []),
    ...listAssumptions(diff, quote),
    ...(ownLookups.length === 0
      ? []
      : [`The project's lookup ${plugins} ${list(ownLookups)} may read what changed`]),
    ...(otherFiles.length === 0
      ? []
      : [`${files} changed: ${list(otherFiles.map(({ file }) => file))}`]),
  ];
}

/** Plays that gain or lose the same hosts share a line. */
function playBlocks(changes: readonly Change[]): readonly Block[] {
  const groups = groupedBy(changes, ({ action, hosts = [], isUncertain, old, new: current }) =>
    [action, isUncertain, old === undefined, current === undefined, ...hosts].join(' '),
  );
  return withinBound([...groups.values()], 'play', (similar) => {
    const [{ action, hosts = [], isUncertain, old, new: current }] = similar;
    const verb = action === 'joined' ? 'gain' : 'lose';
    const state = old === undefined ? 'added' : 'removed';
    return [
      line(action === 'joined' ? '+' : '-', [
        listSome(similar.map(({ name }) => name)) + (old && current ? '' : `, ${state},`),
        `${isUncertain ? `may ${verb}` : verb + (similar.length === 1 ? 's' : '')} ${counted(hosts.length, 'host')}: ${namesText(hosts, 3)}`,
      ]),
    ];
  });
}

function definitionBlocks(changes: readonly Change[]): readonly Block[] {
  return withinBound(
    changes.map((change) => [change] as const),
    'variable',
    ([{ name, old, new: current, consumers = [], isUncertain }]) => {
      const reads = listSome(consumers.map(({ span }) => formatLocation(span)));
      const noLonger = isUncertain ? 'may no longer be' : 'no longer';
      const cells = current?.span
        ? [
            `is set at ${formatLocation(current.span)}, but ${noLonger} read anywhere`,
            `was read at ${reads}`,
          ]
        : [
            `is read at ${reads}, but ${noLonger} set anywhere`,
            old?.span ? `was at ${formatLocation(old.span)}` : '',
          ];
      return [line('-', [name, ...cells])];
    },
  );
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
  const sorted = [...groups.filter(reachesHosts), ...groups.filter((own) => !reachesHosts(own))];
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
function describeReached(hosts: readonly string[]): string {
  const others = hosts.filter((host) => host !== 'localhost');
  if (others.length === 0) return hosts.length === 0 ? 'no host' : 'localhost';
  const local = others.length < hosts.length ? 'localhost and ' : '';
  return `${local}${counted(others.length, 'host')}: ${namesText(others, 3)}`;
}

function remarkOn(file: UncomparedFile): string {
  const { action, kind, reordered, isPartlyCompared, isStillNamed } = file;
  if (reordered !== undefined) return ` (the order of keys in ${listSome(reordered)})`;
  if (isStillNamed) return ' (removed, but a play may still need it)';
  if (isPartlyCompared)
    return ` (compared only for ${kind === 'content' ? 'some tasks' : 'other plays'})`;
  return action === 'changed' ? '' : ` (${action})`;
}

export function withinBound<Group extends readonly unknown[]>(
  groups: readonly Group[],
  noun: string,
  toBlock: (group: Group) => Block,
): readonly Block[] {
  const shown = groups.slice(0, groups.length === maxLines + 1 ? undefined : maxLines);
  const rest = groups.slice(shown.length).flat().length;
  const more = line(' ', [`… and ${counted(rest, `more ${noun}`)}; --json lists all`]);
  return [...shown.map(toBlock), ...(rest === 0 ? [] : [[more]])];
}
