/**
 * Formats a review as JSON, as documented in `docs/json.md`. Each list of hosts is written once, in `host_sets`, and an
 * entry refers to it by index, as in `"host_count": 2, "host_set": 0`.
 *
 * `jsonLines` writes an object with a line for each field, and `jsonLine` writes one on a single line. Both leave out
 * undefined fields. `written` marks a text that is JSON already, so that it is not quoted again.
 */
import {
  isStandInName,
  anyHost,
  hostOfNoGroup,
  readStandInName,
} from '../../base/text/stand-in-names.js';
import { hostSets } from '../model/host-sets.js';
import {
  namesOf,
  isNewFailure,
  isCertain,
  findMissingName,
  listResults,
  nameModule,
  resultOf,
  type InventoryEntry,
  type UncomparedFile,
  type Verdict,
  type VersionChange,
  type SideName,
  type InventoryReview,
  type ChangesForPrograms,
  type Review,
  type ShownRemainder,
  type ShownTask,
  type ShownFile,
  splitBy,
  unite,
} from '../model/review.js';
import { wordAssumptions } from './assumptions.js';
import { changeData, placeData, type HostFields } from './change-json.js';
import { statusOf, explainStatus } from './inventories.js';
import { written, jsonLines, jsonLine, unlessEmpty } from './json-text.js';
import { selectDoubts } from './merged-review.js';
import { oncePerObject } from '../../base/data/memo.js';
import { lastOfEach } from '../../base/data/distinct.js';

type JsonReview = InventoryReview<ChangesForPrograms>;

/**
 * The JSON text with a final newline. Its top level has the fields of the main inventory, and those of the whole
 * change. `rest` is the result for the changed files that no inventory uses. A *doubt* is something that could not be
 * checked, and `selectDoubts` picks those of one kind. With `listsInventories`, each inventory also gets an item in
 * `inventories`.
 */
export function renderReviewJson(
  { inventories, rest, verdict }: Review<ChangesForPrograms>,
  listsInventories: boolean,
): string {
  const reviews = listResults(inventories);
  const [main] = listResults(inventories.filter(({ isMain }) => isMain));
  const withAllDoubts = { ...rest, doubts: [...reviews, rest].flatMap(({ doubts }) => doubts) };
  const uncompared = selectDoubts(withAllDoubts, 'uncompared-file').map(
    (doubt) => doubt.uncompared,
  );
  const fields = {
    // Without the list of inventories, the main one reports the doubts of all.
    ...(main &&
      inventoryFields(listsInventories ? main : { ...main, doubts: withAllDoubts.doubts })),
    ...verdictFields(verdict, reviews),
    assumptions: unite([...reviews, rest], wordAssumptions),
    other_files: selectDoubts(rest, 'other-file').map(({ file, action }) => ({ file, action })),
    unexplained: rest.comparesTasks ? listUnexplained(rest) : undefined,
    ...(listsInventories
      ? {
          not_compared: lastOfEach(uncompared, ({ file }) => file).map(uncomparedData),
          inventories: inventories.map((entry) => written(jsonLines(entryFields(entry), '    '))),
        }
      : { left_out: listLeftOut(withAllDoubts) }),
  };
  return `${jsonLines(fields)}\n`;
}

/** One item of `inventories`. */
function entryFields(entry: InventoryEntry<JsonReview>): object {
  const { file, causes } = entry;
  const review = resultOf(entry);
  return {
    file,
    status: statusOf(entry),
    causes,
    reason: explainStatus(entry),
    left_out: review && listLeftOut(review),
    diff: review && written(jsonLines(inventoryFields(review), '      ')),
  };
}

/** The fields for the review of one inventory. */
function inventoryFields(review: JsonReview): object {
  const { names, hosts, verdict, changes } = review;
  // Gives equal lists of hosts the same number, counting from 0.
  const numberOf = hostSets();
  const sets: (readonly string[])[] = [];
  // Gives the fields by which an entry refers to its hosts, and adds the list to `sets` if it is new. So `host_sets`
  // must come after all fields that call this.
  const hostFields = oncePerObject((members: readonly string[]) => {
    const number = numberOf(members);
    sets[number] ??= members;
    return { host_count: listRealHosts(members).length, host_set: number };
  });
  // The hosts of the changes are numbered first, so that their numbers do not depend on the results of templates.
  for (const change of changes.changes) if (change.hosts !== undefined) hostFields(change.hosts);
  return {
    ...verdictFields(verdict, [review]),
    old: sideData(names.old),
    new: sideData(names.new),
    hosts: { old: hosts.old, new: hosts.new, touched: hosts.touched },
    changes: changes.changes.map((change) => changeData(change, hostFields)),
    notices: unlessEmpty([
      ...changes.notices.map((notice) => changeData(notice, hostFields)),
      ...review.taskNotices.map(({ name, place, reason }) => ({
        subject: 'task',
        action: 'changed',
        name,
        task: place.text,
        reason,
      })),
    ]),
    ...(review.comparesTasks && {
      host_files: review.files.map((file) => fileData(file, hostFields)),
      other_tasks: nameTasks(review.tasks, hostFields),
      tasks: review.tasks.map((task) => taskData(task, hostFields)),
    }),
    runs: review.runs.list.map(
      ({ playbook, hosts: affected, limit = null, directory, command }) => ({
        playbook,
        hosts: affected,
        limit,
        directory,
        command,
      }),
    ),
    runs_complete: review.runs.isComplete,
    assumptions: wordAssumptions(review),
    not_compared: selectDoubts(review, 'uncompared-file').map(({ uncompared }) => ({
      ...uncomparedData(uncompared),
      ...hostFields(uncompared.hosts),
    })),
    required_versions: unlessEmpty(
      selectDoubts(review, 'version-change').map((change) => versionData(change, hostFields)),
    ),
    own_lookups: unlessEmpty(namesOf(selectDoubts(review, 'own-lookup'))),
    host_sets: sets.map(listRealHosts),
    host_patterns: verdict.areHostsKnown ? undefined : sets.map(listPatterns),
  };
}

/** The verdict. With `--fail-on`, the failures and warnings that decide it are listed too. */
function verdictFields(
  { gate, failOn, exitCode, areHostsKnown }: Verdict,
  reviews: readonly JsonReview[],
): object {
  // Several inventories may have the same item, so items are compared by their JSON text.
  const listDistinct = (list: (review: JsonReview) => readonly object[]): readonly unknown[] =>
    unite(reviews, (review) => list(review).map(jsonLine)).map(written);
  return {
    format: 1,
    equal: exitCode === 0,
    // The exit code 2 says that hosts are missing or that the change is too large, so a pass proves nothing.
    gate: gate === 'passes' && exitCode === 2 ? 'unknown' : gate,
    failures: gate && listDistinct(listFailures),
    warnings: failOn === 'warning' ? listDistinct(listWarnings) : undefined,
    hosts_known: areHostsKnown ? undefined : false,
  };
}

/** Leaves out the made-up hosts that stand in for unknown ones. */
function listRealHosts(hosts: readonly string[]): readonly string[] {
  return hosts.filter((host) => !isStandInName(host));
}

function listWarnings({ warnings }: JsonReview): readonly object[] {
  return warnings.map(({ code, place, description, subject, suggestion, remark }) => ({
    code,
    place: place.text,
    description,
    subject,
    suggestion,
    remark,
  }));
}

function listFailures(review: JsonReview): readonly object[] {
  const { tasks, files, loadFailures } = review;
  return [
    ...loadFailures.map(({ place, reason }) => ({ place: place.text, reason })),
    ...selectDoubts(review, 'lost-role').map(({ name }) => ({
      reason: `Ansible does not find the role \`${name}\``,
    })),
    ...[...tasks, ...files].filter(isNewFailure).map((entry) => {
      const { name, wasAt, loss } = findMissingName(entry) ?? {};
      // Only a file has a `path`.
      const reason =
        'path' in entry ? entry.remarks.join('; ') : (entry.reason ?? entry.lines.at(-1)?.text);
      return { place: entry.place.text, reason, variable: name, was_at: wasAt, loss };
    }),
  ];
}

/** Ansible's patterns, such as `web:&prod`, for the made-up hosts in a list. */
function listPatterns(hosts: readonly string[]): readonly string[] {
  return hosts.filter(isStandInName).map((name) => {
    if (name === anyHost) return 'all';
    if (name === hostOfNoGroup) return 'ungrouped';
    const { groups, host } = readStandInName(name);
    return [host, ...groups].filter(Boolean).join(':&');
  });
}

function listUnexplained(rest: ShownRemainder): readonly object[] {
  return selectDoubts(rest, 'unexplained-edit').map(({ place, key, reason }) => ({
    place: placeData(place),
    key: key || null,
    reason,
  }));
}

/** Each task once, with all its hosts. */
function nameTasks(tasks: readonly ShownTask[], hostFields: HostFields): readonly object[] {
  const byTask = splitBy(
    tasks.filter(({ kind }) => kind !== 'play'),
    ({ place, name = '' }) => `${place.text} ${name}`,
  );
  return byTask.map((entries) => {
    const [{ name, place }] = entries;
    return {
      name,
      task: place.text,
      ...hostFields(unite(entries, ({ hosts }) => hosts)),
    };
  });
}

function statusFields(entry: (ShownFile | ShownTask) & Pick<ShownFile, 'bumped'>): object {
  return {
    status: entry.status.replaceAll(' ', '_'),
    certain: isCertain(entry),
    bumped: entry.bumped,
  };
}

function fileData(file: ShownFile, hostFields: HostFields): object {
  const { path, source, conditions, notifies, remarks, lines } = file;
  return {
    path,
    ...statusFields(file),
    source,
    task: file.place.text,
    ...hostFields(file.hosts),
    conditions,
    notifies,
    remarks,
    lines: lines.map(({ sign, text }) => sign + text),
  };
}

function taskData(task: ShownTask, hostFields: HostFields): object {
  const { name = null, role, place, playbooks, conditions, notifies, reason, readers } = task;
  return {
    ...statusFields(task),
    module: nameModule(task),
    name,
    role,
    task: place.text,
    playbooks,
    ...hostFields(task.hosts),
    stand_in: task.standIn,
    conditions,
    only_with_tags: task.onlyWith,
    notifies,
    reason,
    readers,
    lines: task.lines.map(({ sign, text }) => (sign === ' ' ? text : sign + text)),
  };
}

function versionData(change: VersionChange, hostFields: HostFields): object {
  const { type, name, file, versions, copy } = change;
  return {
    type,
    name,
    file,
    old: versions.old ?? null,
    new: versions.new ?? null,
    other_source: change.hasOtherSource,
    copy: copy.kind,
    ...(copy.kind === 'installed' && { installed: copy.version ?? null, fits: copy.fits }),
    ...hostFields(change.hosts),
    more_hosts_possible: change.mayHaveMoreHosts,
  };
}

function uncomparedData({ file, action, kind, role, isUncertain, reason }: UncomparedFile): object {
  return { file, action, kind, role, uncertain: isUncertain, reason };
}

function sideData({ kind, name, commit, path, exists }: SideName): object {
  return { kind: kind.replace(' ', '_'), name, commit, path, exists };
}

function listLeftOut(review: ShownRemainder): readonly object[] | undefined {
  return unlessEmpty(
    selectDoubts(review, 'left-out-source').map(({ file, reason }) => ({ file, reason })),
  );
}
