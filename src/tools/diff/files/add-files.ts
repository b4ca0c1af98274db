/**
 * Adds to a diff what changes in the files on its hosts. Nothing is decrypted for that.
 * Loads late: only `--files`, and a change that other hosts may read, need it.
 */
import type { TaskChoice } from '../../../ansible/analysis/host-files/choose-tasks.js';
import { listHostFiles } from '../../../ansible/analysis/catalog/files-of-hosts.js';
import type { FileWrite, HostFile, Segment } from '../../../ansible/analysis/host-files/model.js';
import { listOtherTasks } from '../../../ansible/analysis/host-files/other-tasks.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, once, oncePerObject } from '../../../base/data/memo.js';
import { byCodePoint } from '../../../base/data/order.js';
import { displayName } from '../../../base/source/display-name.js';
import { formatLocation } from '../../../base/source/position.js';
import { inputsOf, listInputs } from '../../../inventory/expr/template-files.js';
import type { ChangedFile } from '../account/changed-files.js';
import { mapBoth, otherOf, type Both } from '../both.js';
import type { Diff, SideKey } from '../model.js';
import { readInventory, type PlaySide } from '../plays/play-side.js';
import { describeChange, type Description } from './describe-change.js';
import { chooseAllReaders, findEdits } from './find-sought.js';
import { createFingerprints, type Fingerprints } from './fingerprints.js';
import type { FileChange, TaskChange } from './model.js';
import { compareTasks, pairFiles, type WritePair } from './pair-files.js';
import type { Publicity } from './publish-lines.js';
import { listStillUncompared } from './still-uncompared.js';
import { isSecretInput, listRenderedSecrets, publishPath } from '../secrets/rendered-secrets.js';
import { createSecretTest } from '../secrets/secret-paths.js';

/** `changed` has the changed files apart from those of the inventory, and `all` has these too. */
export function addFiles(
  sides: Both<PlaySide>,
  diff: Diff,
  { changed, all }: Readonly<Record<'changed' | 'all', readonly ChangedFile[]>>,
): Diff {
  const prints = createFingerprints();
  const edits = findEdits(sides, diff, all);
  const question = { edits, isCompared: true };
  const list = (paths?: ReadonlySet<string>): Both<readonly HostFile[]> =>
    mapBoth(sides, (side) => listHostFiles(side.plays(), question, paths));
  const listPaths = ({ writes }: WritePair): string => (writes.new ?? writes.old)?.path ?? '';
  // A task that the edits do not reach may write the same file before or after one that they do.
  const files = list(edits && new Set(pairFiles(sides, list(), prints).map(listPaths)));
  const pairs = pairFiles(sides, files, prints);
  const choices = chooseAllReaders(sides, diff, changed);
  const tasks = mapBoth(choices, (choice, key) =>
    choice ? listOtherTasks(sides[key].plays(), question, choice) : [],
  );
  const isOnBoth = (host: string): boolean =>
    readInventory(sides.old).hosts.has(host) === readInventory(sides.new).hosts.has(host);
  const secrets = diff.secrets && [
    ...diff.secrets,
    ...listContents(pairs).flatMap(listRenderedSecrets),
  ];
  return {
    ...diff,
    secrets,
    hostFiles: describeAll(sides, pairs, {
      ...openPublicity(sides, { ...diff, secrets }, all, pairs),
      prints,
    }),
    otherTasks: compareTasks(tasks, isOnBoth, prints).map((task) => ({
      ...task,
      hosts: inOrder(sides.new, task.hosts),
    })),
    notCompared: listStillUncompared(sides, diff.notCompared ?? [], files, tasks),
  };
}

/** The distinct contents that may have the values of variables. */
function listContents(pairs: readonly WritePair[]): readonly (readonly Segment[])[] {
  const contents = new Set(
    pairs.flatMap(({ writes }) => [writes.old?.content, writes.new?.content]),
  );
  return [...contents].flatMap((content) =>
    content && 'segments' in content && content.kind !== 'copy' ? [content.segments] : [],
  );
}

/** The files and tasks that change on hosts which the diff does not name. */
export function listReaders(
  sides: Both<PlaySide>,
  choices: Both<TaskChoice>,
  touched: ReadonlySet<string>,
): readonly TaskChange[] {
  const prints = createFingerprints();
  const files = mapBoth(choices, (tasks, key) =>
    listHostFiles(sides[key].plays(), { tasks, isCompared: true }),
  );
  const tasks = mapBoth(choices, (choice, key) =>
    listOtherTasks(sides[key].plays(), { isCompared: true }, choice),
  );
  const writes = pairFiles(sides, files, prints).flatMap(
    ({ host, writes: { old, new: write = old } }) =>
      write === undefined || touched.has(host) ? [] : { host, write },
  );
  const ofFiles = Array.from(
    groupedBy(writes, ({ write }) => formatLocation(write.span)).values(),
    (own) => ({
      name: own[0].write.path,
      span: own[0].write.span,
      hosts: own.map(({ host }) => host),
    }),
  );
  return [...ofFiles, ...compareTasks(tasks, (host) => !touched.has(host), prints)].map((task) => ({
    ...task,
    hosts: inOrder(sides.new, task.hosts),
  }));
}

const rankHosts = oncePerObject(
  ({ inventory }: PlaySide) => new Map(inventory.listHosts().map((host, rank) => [host, rank])),
);

/** Hosts that the inventory lacks come last. */
function inOrder(side: PlaySide, hosts: readonly string[]): readonly string[] {
  const ranks = rankHosts(side);
  return [...new Set(hosts)].sort(
    (a, b) => (ranks.get(a) ?? ranks.size) - (ranks.get(b) ?? ranks.size),
  );
}

function openPublicity(
  sides: Both<PlaySide>,
  diff: Diff,
  files: readonly ChangedFile[],
  pairs: readonly WritePair[],
): Publicity {
  const texts = mapBoth(sides, ({ inventory }, key) =>
    once(() =>
      files.flatMap((file) => {
        const source = inventory.files.read(file[key], maxSearched);
        return source.ok ? source.value.text : [];
      }),
    ),
  );
  const has = mapBoth(texts, (list) => {
    const answers = new Map<string, boolean>();
    return (text: string): boolean =>
      memo(answers, text, () => list().some((own) => own.includes(text)));
  });
  const names = once(
    () =>
      new Set(
        [sides.old, sides.new]
          .map(readInventory)
          .flatMap(({ hosts, groups }) => [...hosts, ...groups.keys()]),
      ),
  );
  const isSecret = createSecretTest(diff.secrets ?? []);
  return {
    isSecret: oncePerObject((input) => isSecretInput(input, isSecret)),
    hiddenSides: new Set([...diff.hiddenSides, ...pairs.flatMap(listExposed)]),
    isEdited: (text, key) => has[key](text) && !has[otherOf(key)](text),
    isName: (text) => names().has(text),
  };
}

/** A longer file is not searched for the strings that a change has touched. */
const maxSearched = 1024 * 1024;

/** The encrypted values that a file reads. Their places in lists do not count. */
const listSecrets = oncePerObject(({ content }: FileWrite): ReadonlySet<string> => {
  const inputs = listInputs('segments' in content ? inputsOf(content.segments) : []);
  return new Set(
    inputs.flatMap(({ kind, name }) =>
      kind === 'secret' && name !== '' ? name.replaceAll(/\[\d+\]/g, '') : [],
    ),
  );
});

/** A side that lacks a secret of the other one may have its plain text. */
function listExposed({ writes: { old, new: current } }: WritePair): readonly SideKey[] {
  if (old === undefined || current === undefined) return [];
  const lacks = (own: FileWrite, other: FileWrite): boolean =>
    [...listSecrets(other)].some((name) => !listSecrets(own).has(name));
  return [
    ...(lacks(old, current) ? ['old' as const] : []),
    ...(lacks(current, old) ? ['new' as const] : []),
  ];
}

function describeAll(
  sides: Both<PlaySide>,
  pairs: readonly WritePair[],
  tools: Publicity & { readonly prints: Fingerprints },
): readonly FileChange[] {
  const { cwd } = sides.new.inventory.files.system;
  const described = new Map<
    FileWrite | undefined,
    Map<FileWrite | undefined, Description | undefined>
  >();
  const changes = new Map<string, FileChange & { readonly hosts: string[] }>();
  for (const { host, writes, hasRivals } of pairs) {
    const byNew = memo(
      described,
      writes.old,
      () => new Map<FileWrite | undefined, Description | undefined>(),
    );
    const own = memo(byNew, writes.new, () => describeChange(writes, tools));
    const write = writes.new ?? writes.old;
    if (own === undefined || write === undefined) continue;
    const { span, source, notifies } = write;
    const status = hasRivals && own.status !== 'fails' ? 'may change' : own.status;
    const isLone = status !== own.status && own.status !== 'changed';
    const remarks = isLone
      ? [`this task ${writes.new ? 'now' : 'no longer'} writes it, beside another`]
      : own.remarks;
    const change = {
      ...own,
      status,
      remarks,
      path: publishPath(write, tools.isSecret),
      notifies,
      conditions: write.conditions.map(({ written }) => written),
    };
    memo(changes, JSON.stringify(change), () => ({
      ...change,
      span,
      source: source && displayName(cwd, source),
      hosts: [],
    })).hosts.push(host);
  }
  return Array.from(changes.values(), (change) => ({
    ...change,
    hosts: inOrder(sides.new, change.hosts),
  })).sort((left, right) => byCodePoint(left.path, right.path));
}
