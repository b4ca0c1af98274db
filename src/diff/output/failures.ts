/**
 * The section "Fails": roles and files that no longer load, and the tasks and templates that fail. One cause is one
 * entry, so an undefined variable appears once, with all tasks that need it:
 *
 *     x port is no longer defined (it was at group_vars/all.yml:1)
 *         3 tasks on shop[1:2], such as "Fetch prices"  site.yml:7
 */
import { adviseOnSettings } from '../../analysis/playbooks/needed-setting.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { counted, plural } from '../../base/text/counted.js';
import { shorten } from '../../base/text/shorten.js';
import { nameSome, joinWithAnd } from '../../base/text/some-names.js';
import {
  findMissingName,
  isNewFailure,
  type MissingName,
  type ShownFile,
  type ShownTask,
  splitBy,
  unite,
  type Group,
} from '../model/review.js';
import { describeWays } from './conditions.js';
import { at, detail, remark, row, showLine, type Entry } from './page.js';
import {
  describeScope,
  joinScopes,
  selectDoubts,
  type MergedReview,
  type WithInventories,
  listNames,
} from './merged-review.js';
import { countPlaces, titleOf } from './task-entries.js';

/** A task or a file that fails. Only a file has a `path`, so `'path' in failing` tells them apart. */
type Failing = WithInventories<ShownTask> | WithInventories<ShownFile>;

/** A variable that the play expects from `-e` is undefined on purpose, so that is no failure. */
export function isFailing(entry: ShownTask | ShownFile): boolean {
  return entry.status === 'fails' && entry.missingName?.isExpected !== true;
}

export function listFailing({ tasks, files }: MergedReview): readonly Failing[] {
  return [...tasks, ...files].filter(isFailing);
}

/** The title is "Fails" only if something in the section would make `--fail-on failure` fail. */
export function titleOfFailures(merged: MergedReview): string {
  const isSure =
    listFailing(merged).some(isNewFailure) ||
    merged.loadFailures.length + selectDoubts(merged, 'lost-role').length > 0;
  return isSure ? 'Fails' : 'May fail';
}

export function listFailures(merged: MergedReview): readonly Entry[] {
  // Failures share an entry if they lack the same name, or names with the same `loss`: the reason why their definitions
  // no longer count, such as a role that the play has dropped. Other failures share one if they have the same place and
  // reason.
  const byCause = splitBy(listFailing(merged), (failing) => {
    const missingName = findMissingName(failing);
    return missingName
      ? (missingName.loss ?? missingName.name)
      : failing.place.text + reasonOf(failing);
  });
  const failingEntries = byCause.map((group) =>
    findMissingName(group[0]) ? describeMissing(merged, group) : describeOther(merged, group),
  );
  const loadFailures = merged.loadFailures.map((failure) => [
    row('x', [
      failure.reason,
      failure.hosts.length > 0 ? `on ${describeScope(merged, failure)}` : '',
      at(failure.place),
    ]),
  ]);
  return [...listLostRoles(merged), ...loadFailures, ...failingEntries];
}

/** One entry for the roles that the change has moved out of Ansible's search path. */
function listLostRoles(merged: MergedReview): readonly Entry[] {
  const lost = selectDoubts(merged, 'lost-role');
  const names = listNames(lost);
  if (lost.length === 0) return [];
  // The second argument marks up each name in the advice, and `String` leaves it plain.
  const advice = adviseOnSettings(
    lost.map(({ needs }) => needs),
    String,
  );
  return [
    [
      row('x', [
        `Ansible no longer finds the ${plural(names.length, 'role')} ${nameSome(names)}, so this review reads a guess`,
      ]),
      remark(`to mend it: ${advice}`),
    ],
  ];
}

function reasonOf(failing: Failing): string {
  return 'path' in failing ? failing.remarks.join('; ') : (failing.reason ?? '');
}

function nameOf(failing: Failing): string {
  if ('path' in failing) return failing.path;
  return failing.name === undefined ? titleOf(failing) : `"${shorten(failing.name, 60)}"`;
}

/** The lines with the changed arguments of a task, if the user has edited it or asks for `-v`. */
function showEditedArguments(merged: MergedReview, [first]: Group<Failing>): Entry {
  return 'path' in first || !(first.isEdited || merged.isVerbose) ? [] : first.lines.map(showLine);
}

/** A task, file or playbook that fails for another reason than an undefined name. */
function describeOther(merged: MergedReview, group: Group<Failing>): Entry {
  const [first] = group;
  const playbooks = unite(group, (failing) => ('path' in failing ? [] : failing.playbooks));
  const title = 'path' in first ? nameSome(group.map(nameOf)) : titleOf(first);
  const isPlaybook = 'kind' in first && first.kind === 'playbook';
  return [
    row('x', [
      isPlaybook ? `${plural(playbooks.length, 'playbook')} ${nameSome(playbooks)}` : title,
      ...describeWhere(merged, group),
      at(first.place),
    ]),
    ...first.lines.map(showLine),
    remark(reasonOf(first)),
  ];
}

/** The columns of a row that say when it fails: the hosts, the conditions (`describeWays`), and the tags. */
function describeWhere(merged: MergedReview, group: Group<Failing>): readonly string[] {
  const tags = 'path' in group[0] ? undefined : group[0].onlyWith;
  return [
    `on ${describeScope(merged, joinScopes(group))}`,
    ...describeWays(group, merged.isVerbose),
    tags ? `only with --tags ${tags.join(',')}` : '',
  ];
}

/**
 * The entry for undefined names. It gives the names, and then their *users*: the tasks and files that need them. A user
 * gets a row of its own if it is edited or the only one, or with `-v`. The others are counted.
 */
function describeMissing(merged: MergedReview, group: Group<Failing>): Entry {
  const missing = group.flatMap((failing) => findMissingName(failing) ?? []);
  // A user may have several findings, since hosts and playbooks may reach it in several ways.
  const users = splitBy(group, ({ place }) => place.text);
  const isListed = (findings: Group<Failing>): boolean =>
    merged.isVerbose || users.length === 1 || showEditedArguments(merged, findings).length > 0;
  const listed = users
    .filter(isListed)
    .flatMap((findings) => [
      detail(' ', [
        nameSome(findings.map(nameOf)),
        ...describeWhere(merged, findings),
        at(findings[0].place),
      ]),
      ...showEditedArguments(merged, findings),
    ]);
  return [
    ...describeNames(missing, merged.isVerbose),
    ...listed,
    ...countUsers(merged, users.filter((findings) => !isListed(findings)).flat()),
  ];
}

function describeNames(missing: readonly MissingName[], isVerbose: boolean): Entry {
  const names = listNames(missing);
  const places = unite(missing, ({ wasAt }) => wasAt ?? []);
  const subject = `${nameSome(names, isVerbose ? Infinity : 3)} ${plural(names.length, 'is', 'are')}`;
  const loss = missing[0]?.loss;
  if (loss !== undefined)
    return [
      row('x', [`${subject} no longer defined: ${loss}`]),
      remark(`set at ${nameSome(places, isVerbose ? Infinity : 1)}`),
    ];
  if (places.length > 0)
    return [row('x', [`${subject} no longer defined (it was at ${nameSome(places)})`])];
  return [row('x', [`${subject} not defined (if a run gives it, add -e ${names.join()}=VALUE)`])];
}

/** Such as `3 tasks on shop[1:2], such as "Fetch prices"`. */
function countUsers(merged: MergedReview, users: readonly Failing[]): Entry {
  const [example] = users;
  if (example === undefined) return [];
  const byNoun = groupedBy(users, (user) => ('path' in user ? 'file' : 'task'));
  const counts = Array.from(byNoun, ([noun, alike]) => counted(countPlaces(alike), noun));
  const where = describeScope(merged, joinScopes(users));
  return [
    detail(' ', [
      `${joinWithAnd(counts)} on ${where}, such as ${nameOf(example)}`,
      at(example.place),
    ]),
  ];
}
