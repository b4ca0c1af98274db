/**
 * Makes the entries of a review that say "may change" for what was not compared: changed files that cannot be read,
 * playbooks that cannot be read, and the hosts that a limit on the work has left out. An edited vault without a
 * password gives the reason "`group_vars/web/vault.yml` has changed, and cannot be read", with the hosts that may use
 * it.
 */
import { listUnreadPlaybooks } from '../../../analysis/catalog/catalog.js';
import { scanReadsOfHosts } from '../../../analysis/catalog/host-words.js';
import { isPlay } from '../../../analysis/file-users/file-users.js';
import { otherHost } from '../../../analysis/traces/steps.js';
import { hasWrongShape } from '../../../analysis/playbooks/project-files.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { isGitCryptText, isVaultText } from '../../../base/secrecy/vault-text.js';
import { startOf } from '../../../base/source/source.js';
import { someNames } from '../../../base/text/some-names.js';
import type { Both } from '../../model/both.js';
import { inHostOrder, type PlaySide } from '../../plays/play-side.js';
import { listReachedHosts } from '../../plays/side-users.js';
import { mayChange, toEntry, toUnreadChange, type CallChange } from '../../model/task-changes.js';
import type { CatalogDiff } from '../../tasks/differences.js';
import { openHiddenFiles } from '../../tasks/reach/hidden-rows.js';
import type { Edits } from '../../tasks/reach/edits.js';
import { createTextTest } from '../../tasks/reach/pair-playbooks.js';
import type { WorkLimit } from '../../tasks/reach/work-limit.js';
import type { UncomparedTasks } from '../../model/comparison.js';
import { namesOf } from '../../model/lists.js';

export function listUnreadChanges(
  sides: Both<PlaySide>,
  edits: Edits,
  compared: CatalogDiff,
): readonly CallChange[] {
  const side = sides.new;
  return [
    ...listUnreadFiles(side, edits, compared),
    ...listUnreadPlaybookChanges(side, edits, compared),
    ...listLimits(compared),
  ].map((change) => ({
    ...change,
    hosts: inHostOrder(
      side,
      // `otherHost` is a placeholder for the hosts that the inventory lacks.
      change.hosts.filter((host) => host !== otherHost),
    ),
  }));
}

/** The one entry for an inventory whose tasks were not compared at all, because it is broken or missing on one side. */
export function describeUncomparedTasks({ cause, file, hosts }: UncomparedTasks): CallChange {
  const { name } = file;
  const reason =
    cause === 'broken old side'
      ? `the old side has an error in \`${name}\`, so nothing is compared; the gate has only looked for errors in the edited files`
      : `\`${name}\` is only on the ${cause === 'only new' ? 'new' : 'old'} side, so the tasks of its hosts are not compared; \`tasks HOST\` lists them`;
  return toUnreadChange({ span: startOf({ ...file, text: '' }), name, reason, hosts });
}

/**
 * One entry for each changed file of variables that a side cannot read (`hidden`). The file may change each host that
 * loads it, reads it through `hostvars`, or has a task that may read one of its variables.
 */
function listUnreadFiles(
  side: PlaySide,
  edits: Edits,
  { differences, hiddenCauses }: CatalogDiff,
): readonly CallChange[] {
  const { findFile: findUnreadFile } = openHiddenFiles(edits);
  return edits.files
    .filter(({ hidden }) => hidden)
    .map(({ name, paths, listHosts, users }) => {
      const kind = isVaultFile(side, paths.new) ? 'vault' : 'unread';
      const span = startOf({ path: paths.new, name, text: '' });
      const reason = `\`${name}\` has changed, and cannot be read`;
      const hosts = [
        ...listHosts(),
        // `hostvars` lacks the variables of a file that only plays load.
        ...(users.every(isPlay) ? [] : listHostvarsReaders(side)),
        // The hosts of the tasks that were not evaluated, because the changed variables that they read (`causes`)
        // include one of this file.
        ...[...hiddenCauses].flatMap(([causes, hostsOfTasks]) =>
          findUnreadFile(causes) === name ? [...hostsOfTasks] : [],
        ),
        // The hosts with a task that may only look different because this file is unread.
        ...differences.flatMap(({ hiddenBy, host }) => (hiddenBy === name ? host : [])),
      ];
      return toEntry({ kind, ...mayChange, span, name, reason, hosts });
    });
}

/** One entry for the playbooks that cannot be read. Such a playbook may run on any host whose values change. */
function listUnreadPlaybookChanges(
  side: PlaySide,
  edits: Edits,
  { catalogs }: CatalogDiff,
): readonly CallChange[] {
  const hosts = side.inventory.listHosts().filter((host) => edits.hosts.has(host));
  const unread = hosts.length === 0 ? [] : listUnreadPlaybooks(catalogs.new);
  // A `gap` says what could not be read. Valid YAML of the wrong shape does not count, since Ansible runs none of it.
  const [first, ...others] = unread.map(({ gap }) => gap).filter((gap) => !hasWrongShape(gap));
  if (first === undefined) return [];
  const more = others.length === 0 ? '' : `; so may ${someNames(namesOf(others))}`;
  const reason = `${first.message}, and may read what changed${more}`;
  return [toUnreadChange({ span: first.span, name: first.name, reason, hosts })];
}

const lookupReason =
  'more tasks depend on a lookup that only Ansible can run, and that may read what changed';

/** Why hosts were left out of the comparison, and what the user can do about it. */
const limitReasons: Readonly<Record<WorkLimit | 'unasked', string>> = {
  unasked: 'the change reaches too many tasks for a quick review; --tasks compares more',
  calls: 'the change reaches too many tasks to compare; --playbook compares fewer',
  shown: 'the change reaches too many tasks to show, but the gate has checked them',
  gate: 'the change reaches too many tasks for the gate; run it for each playbook with --playbook, or split the change',
  guests:
    'too many groups and hosts may be in too many plays to compare; give the real hosts with -i or --run-sources, or split the change',
};

/** For the limits that only `--fail-on` has: whether it has still checked the hosts that were left out. */
const gateOutcomes: Partial<Record<WorkLimit, 'checked' | 'gave up'>> = {
  shown: 'checked',
  gate: 'gave up',
};

/**
 * One entry for each limit on the work that has left hosts out, and one for the hosts that the change reaches only
 * through a lookup which may read any variable.
 */
function listLimits({ leftOut, lookupReaders, work }: CatalogDiff): readonly CallChange[] {
  const limitEntries = Array.from(leftOut, ([limit, { step, hosts }]) =>
    toEntry({
      kind: 'unread',
      status: 'may change',
      why: { kind: 'over limit', gate: gateOutcomes[limit] },
      span: step.node,
      // The limit on calls is lower if the user has not asked for tasks, and then has advice of its own.
      reason: limitReasons[limit === 'calls' && work.limit === 'unasked' ? 'unasked' : limit],
      hosts: [...hosts],
    }),
  );
  // Both maps give some `step` of an affected playbook, which only serves as the place of the entry.
  const [step] = lookupReaders.values();
  if (step === undefined) return limitEntries;
  const hosts = [...lookupReaders.keys()];
  return [...limitEntries, toUnreadChange({ span: step.node, reason: lookupReason, hosts })];
}

function isVaultFile(side: PlaySide, path: string): boolean {
  const isVault = (text: string): boolean => isVaultText(text) && !isGitCryptText(text);
  return side.project().files.readIf(path, isVault) !== undefined;
}

function isSetByAnsible(name: string): boolean {
  return name === 'group_names' || name.startsWith('ansible_') || name.startsWith('inventory_');
}

/**
 * The hosts of the plays that read a variable of another host, and not just its facts. If a file in `group_vars` or
 * `host_vars` has such a read, all hosts count.
 */
const listHostvarsReaders = oncePerObject((side: PlaySide): readonly string[] => {
  const plays = side.plays();
  const readsHostvars = (text: string): boolean =>
    scanReadsOfHosts(text).some((read) => read.kind === 'any name' || !isSetByAnsible(read.name));
  const isInInventory = [...side.inventory.varsFiles.values()].some(({ vars }) =>
    readsHostvars(vars.source.text),
  );
  return isInInventory
    ? side.inventory.listHosts()
    : listReachedHosts(
        side,
        plays,
        plays.project.plays.filter(createTextTest(plays.project, readsHostvars)),
      );
});
