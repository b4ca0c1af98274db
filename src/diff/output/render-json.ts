/** Formats a review as JSON, as documented in `docs/json.md`. Each list of hosts is written once, and entries refer to it by index. */
import {
  anyHost,
  hostOfNoGroup,
  isStandInName,
  readStandInName,
} from '../../base/text/stand-in-names.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { jsonList, jsonObject, type JsonStyle } from '../../inventory/model/json.js';
import { hostSets } from '../model/host-sets.js';
import {
  findMissingName,
  nameModule,
  isCertain,
  isFailingDoubt,
  isNewFailure,
} from '../model/review.js';
import type {
  ChangesForPrograms,
  Review,
  ShownFile,
  ShownNotice,
  ShownRemainder,
  ShownTask,
  SideName,
  UncomparedFile,
  VersionChange,
} from '../model/review.js';
import {
  changeJson,
  countHosts,
  object,
  optional,
  placeJson,
  string,
  type Pairs,
  type SetNumbers,
} from './change-json.js';
import { wordAssumptions } from './assumptions.js';
import { selectDoubts, unite } from './pool.js';

export type JsonReview = Review<ChangesForPrograms>;

const style: JsonStyle = { unit: '  ', redact: true, markTemplates: false };

/** The JSON text with a final newline. */
export function renderDiffJson(review: JsonReview): string {
  const leftOut = listLeftOut(review);
  const unread = leftOut.length === 0 ? [] : [['left_out', JSON.stringify(leftOut)] as const];
  return `${jsonObject([...listDiffFields(review), ...unread], style, '')}\n`;
}

/** The fields of the document, each with its JSON. A part of a document on several inventories leaves out what they share. */
export function listDiffFields(review: JsonReview, isPart = false): Pairs {
  const { names, hosts, comparesTasks } = review;
  const { areHostsKnown } = review.verdict;
  const { changes, notices } = review.changes;
  const setOf = hostSets();
  const sets: (readonly string[])[] = [];
  const numberOf: SetNumbers = (members) => {
    const number = setOf(members);
    sets[number] ??= members;
    return number;
  };
  // The sets of the changes themselves keep their numbers, whatever their templates add.
  for (const change of changes) if (change.hosts !== undefined) numberOf(change.hosts);
  const texts = changes.map((change) => changeJson(change, numberOf));
  const noticeTexts = [
    ...notices.map((notice) => changeJson(notice, numberOf)),
    ...review.taskNotices.map(taskNoticeJson),
  ];
  const uncompared = selectDoubts(review, 'uncompared-file').map((doubt) =>
    uncomparedJson(doubt.uncompared, numberOf),
  );
  const withHosts = (task: ShownTask): string => taskJson(task, numberOf);
  const lookups = selectDoubts(review, 'own-lookup').map(({ name }) => name);
  return [
    ['format', '1'],
    ['equal', String(review.verdict.exitCode === 0)],
    ...listGateFields(review.verdict, [review]),
    ['old', sideJson(names.old)],
    ['new', sideJson(names.new)],
    ['hosts', hostCountsJson(hosts)],
    ...(areHostsKnown ? [] : [['hosts_known', 'false'] as const]),
    listField('changes', texts),
    ...(noticeTexts.length === 0 ? [] : [listField('notices', noticeTexts)]),
    ...(comparesTasks
      ? [
          listField(
            'host_files',
            review.files.map((file) => fileJson(file, numberOf)),
          ),
          listField('other_tasks', nameTasks(review.tasks, numberOf)),
          listField('tasks', review.tasks.map(withHosts)),
        ]
      : []),
    assumptionsField([review]),
    listField('not_compared', uncompared),
    ...listVersionFields(selectDoubts(review, 'version-change'), numberOf),
    ...(isPart ? [] : listSharedFields(review)),
    ...(lookups.length === 0 ? [] : [['own_lookups', JSON.stringify(lookups)] as const]),
    listField(
      'host_sets',
      sets.map((members) => JSON.stringify(members.filter((host) => !isStandInName(host)))),
    ),
    ...(areHostsKnown ? [] : [listField('host_patterns', sets.map(patternsJson))]),
  ];
}

/** For a gate: the verdict, and all that it rests on. */
export function listGateFields(
  { gate, failOn, exitCode }: Pick<JsonReview['verdict'], 'gate' | 'failOn' | 'exitCode'>,
  reviews: readonly JsonReview[],
): Pairs {
  if (gate === undefined) return [];
  return [
    ['gate', string(gate === 'passes' && exitCode === 2 ? 'unknown' : gate)],
    listField('failures', [...new Set(reviews.flatMap(listFailures))]),
    ...(failOn === 'warning'
      ? [listField('warnings', [...new Set(reviews.flatMap(listWarnings))])]
      : []),
  ];
}

function listWarnings({ warnings }: JsonReview): readonly string[] {
  return warnings.map(({ code, place, description, subject, suggestion, remark }) =>
    JSON.stringify({ code, place: place.text, description, subject, suggestion, remark }),
  );
}

function listFailures({ tasks, files, loadFailures, doubts }: JsonReview): readonly string[] {
  const ofEntries = [...tasks, ...files].filter(isNewFailure).map((entry) => ({
    place: entry.place.text,
    reason: 'path' in entry ? entry.remarks.join('; ') : (entry.reason ?? entry.lines.at(-1)?.text),
    variable: findMissingName(entry)?.name,
    was_at: findMissingName(entry)?.wasAt,
    loss: findMissingName(entry)?.loss,
  }));
  return [
    ...loadFailures.map(({ place, reason }) => ({ place: place.text, reason })),
    ...doubts
      .filter(isFailingDoubt)
      .map(({ name }) => ({ reason: `Ansible does not find the role \`${name}\`` })),
    ...ofEntries,
  ].map((failure) => JSON.stringify(failure));
}

/** The stand-ins of a set, each as Ansible's pattern for the hosts that it stands for. */
function patternsJson(hosts: readonly string[]): string {
  const patterns = hosts.filter(isStandInName).map((name) => {
    if (name === anyHost) return 'all';
    if (name === hostOfNoGroup) return 'ungrouped';
    const { groups, host } = readStandInName(name);
    return [host, ...groups].filter(Boolean).join(':&');
  });
  return JSON.stringify(patterns);
}

function hostCountsJson(hosts: JsonReview['hosts']): string {
  return object([
    ['old', String(hosts.old)],
    ['new', String(hosts.new)],
    ['touched', String(hosts.touched)],
  ]);
}

export function listField(key: string, items: readonly string[]): Pairs[number] {
  return [key, jsonList(items, style, '  ')];
}

export function assumptionsField(reviews: readonly ShownRemainder[]): Pairs[number] {
  const sentences = new Set(reviews.flatMap(wordAssumptions));
  return listField('assumptions', [...sentences].map(string));
}

/** What is said once about a change, however many inventories it has. */
export function listSharedFields(remainder: ShownRemainder): Pairs {
  const files = selectDoubts(remainder, 'other-file').map(({ file, action }) =>
    object([
      ['file', string(file)],
      ['action', string(action)],
    ]),
  );
  const edits = selectDoubts(remainder, 'unexplained-edit').map(({ place, key, reason }) =>
    object([
      ['place', placeJson(place)],
      ['key', key === '' ? 'null' : string(key)],
      ['reason', string(reason)],
    ]),
  );
  return [
    listField('other_files', files),
    ...(remainder.comparesTasks ? [listField('unexplained', edits)] : []),
  ];
}

function locate(
  { place, hosts }: Pick<ShownTask, 'place' | 'hosts'>,
  numberOf: SetNumbers,
): object {
  return { task: place.text, host_count: countHosts(hosts), host_set: numberOf(hosts) };
}

/** Each task once, with all its hosts. */
function nameTasks(tasks: readonly ShownTask[], numberOf: SetNumbers): readonly string[] {
  const byTask = groupedBy(
    tasks.filter(({ kind }) => kind !== 'play'),
    ({ place, name = '' }) => `${place.text} ${name}`,
  );
  return Array.from(byTask.values(), (entries) => {
    const [{ name, place }] = entries;
    const hosts = unite(entries, (entry) => entry.hosts);
    return JSON.stringify({ name, ...locate({ place, hosts }, numberOf) });
  });
}

function fileJson(file: ShownFile, numberOf: SetNumbers): string {
  const { path, status, source, conditions, notifies, remarks, lines } = file;
  return JSON.stringify({
    path,
    status: status.replaceAll(' ', '_'),
    certain: isCertain(file),
    bumped: file.bumped,
    source,
    ...locate(file, numberOf),
    conditions,
    notifies,
    remarks,
    lines: lines.map(({ sign, text }) => sign + text),
  });
}

function listVersionFields(changes: readonly VersionChange[], numberOf: SetNumbers): Pairs {
  const items = changes.map(({ type, name, file, versions, copy, hosts, ...change }) =>
    JSON.stringify({
      type,
      name,
      file,
      old: versions.old ?? null,
      new: versions.new ?? null,
      other_source: change.hasOtherSource,
      copy: copy.kind,
      ...(copy.kind === 'installed' && { installed: copy.version ?? null, fits: copy.fits }),
      host_count: countHosts(hosts),
      host_set: numberOf(hosts),
      more_hosts_possible: change.mayHaveMoreHosts,
    }),
  );
  return items.length === 0 ? [] : [listField('required_versions', items)];
}

function taskNoticeJson({ name, place, reason }: ShownNotice): string {
  return JSON.stringify({ subject: 'task', action: 'changed', name, task: place.text, reason });
}

function taskJson(task: ShownTask, numberOf: SetNumbers): string {
  const { status, name = null, role, place, playbooks, hosts, conditions } = task;
  return JSON.stringify({
    status: status.replaceAll(' ', '_'),
    certain: isCertain(task),
    bumped: task.status === 'may change' ? task.bumped : undefined,
    module: nameModule(task),
    name,
    role,
    task: place.text,
    playbooks,
    host_count: countHosts(hosts),
    host_set: numberOf(hosts),
    stand_in: task.standIn,
    conditions,
    only_with_tags: task.onlyWith,
    notifies: task.notifies,
    reason: task.reason,
    readers: task.readers,
    lines: task.lines.map(({ sign, text }) => (sign === ' ' ? text : sign + text)),
  });
}

/** Without `numberOf`, the hosts are left out. */
export function uncomparedJson(
  { file, action, kind, role, hosts, isUncertain, reason }: UncomparedFile,
  numberOf?: SetNumbers,
): string {
  return object([
    ['file', string(file)],
    ['action', string(action)],
    ['kind', string(kind)],
    ...optional('role', role, string),
    ...optional('uncertain', isUncertain, String),
    ...optional('reason', reason, string),
    ...optional('host_count', numberOf, () => String(countHosts(hosts))),
    ...optional('host_set', numberOf, (find) => String(find(hosts))),
  ]);
}

function sideJson({ kind, name, commit, path, exists }: SideName): string {
  return object([
    ['kind', string(kind.replace(' ', '_'))],
    ['name', string(name)],
    ...(commit === undefined ? [] : [['commit', string(commit)] as const]),
    ['path', string(path)],
    ['exists', String(exists)],
  ]);
}

export function listLeftOut(
  review: ShownRemainder,
): readonly { readonly file: string; readonly reason: string }[] {
  return selectDoubts(review, 'left-out-source').map(({ file, reason }) => ({ file, reason }));
}
