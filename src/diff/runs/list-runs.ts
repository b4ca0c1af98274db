/**
 * Lists the commands that bring a change to the hosts, such as `ansible-playbook -i prod web.yml --limit web1`.
 * A command may have too many hosts or plays, but never too few.
 */
import { otherHost } from '../../analysis/traces/steps.js';
import type { Files } from '../../ansible/files/files.js';
import { relativePath } from '../../base/source/relative-path.js';
import { runFolder } from '../../base/source/display-name.js';
import { listExtraFiles, listExtraVars } from '../../ansible/vars-files/extra-vars.js';
import { isStandInName, noInventory } from '../../base/text/stand-in-names.js';
import { findHome } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { isAbsolute } from 'node:path';
import type { System } from '../../base/platform/system.js';
import type { ComparedInventory } from '../compare/compare-sides.js';
import type { WordedComparison } from '../model/comparison.js';
import type { Run, Runs } from '../model/runs.js';
import { nameOn, inHostOrder } from '../plays/play-side.js';
import { deployPlaybook, listAffected, type AffectedPlaybook } from './affected-playbooks.js';
import { chooseLimit } from './choose-limit.js';
import { narrowPlaybooks } from './narrow-playbooks.js';
import type { SideOrigin } from '../sides/side.js';
import { splitBy, unite } from '../model/lists.js';

/**
 * `system` is this machine, and `worded` is the review as it is shown. `calls` is the comparison of the tasks, and is
 * undefined if they were not compared. The caller may still mark the result as incomplete, for things that the review
 * could not check.
 */
export function listRuns(
  system: System,
  { calls, origins }: ComparedInventory,
  worded: WordedComparison,
): Runs {
  // There is no command if the tasks were not compared, or if the sides are two inventories, such as staging and
  // production. The empty list is complete only if the tasks were not compared and nothing has changed.
  if (!calls?.request.isOneInventory)
    return { list: [], isComplete: !calls && worded.changes.length + worded.tasks.length === 0 };
  const side = calls.sides.new;
  const { files } = side;
  // `isNamed` says that the user has named the playbooks with `--playbook`.
  const { isNamed, playbooks } = side.project();
  const affected = listAffected(calls, worded);
  // Ansible finds `ansible.cfg` only in the working directory, so the commands start in its folder.
  const configFolder =
    system.env.ANSIBLE_CONFIG === undefined ? findHome(files.config()) : undefined;
  const cwd = files.system.realPath(configFolder ?? runFolder(files.system));
  // A path as the command has it: relative to that folder, and never like an option.
  const toArgument = (path: string): string => {
    const argument = isAbsolute(path) ? relativePath(cwd, path) || '.' : path;
    return argument.startsWith('-') ? `./${argument}` : argument;
  };
  const sources = listSources(files, origins.new).flatMap((path) => ['-i', toArgument(path)]);
  const extraVars = listExtraFiles(files).flatMap((path) => ['-e', `@${toArgument(path)}`]);
  // A value of `-e name=value` may be a secret, so the commands leave it out.
  const lacksValues = listExtraVars(files).length > listExtraFiles(files).length;
  // Makes one command, for the playbooks that it runs. `stops` are their tasks, and `plays` has the affected hosts of
  // each play. `needs` are the options without which a run does not get to the change.
  const toRun = (group: readonly [AffectedPlaybook, ...AffectedPlaybook[]]): Run => {
    const [{ path }] = group;
    const stops = group.flatMap((playbook) => playbook.stops);
    const hosts = inHostOrder(
      side,
      group.flatMap(({ plays }) => [...plays.values()].flatMap((ofPlay) => [...ofPlay])),
    );
    // A `trap` is a task that makes a `--limit` unsafe.
    const { limit, trap } = chooseLimit(calls, stops, hosts);
    const paths =
      isNamed && path !== deployPlaybook ? playbooks.map((playbook) => playbook.path) : [path];
    return {
      playbook: isAbsolute(path) ? nameOn(side, path) : path,
      // The made-up hosts, which stand for those that the inventory lacks, are not listed.
      hosts: hosts.filter((host) => host !== otherHost && !isStandInName(host)),
      limit,
      directory: relativePath(system.realPath(system.cwd), cwd) || '.',
      command: [
        'ansible-playbook',
        ...sources,
        ...paths.map(toArgument),
        ...extraVars,
        ...(limit ? ['--limit', limit] : []),
      ],
      trap,
      needs: unite(group, ({ needs }) => [...needs]),
      lacksValues,
    };
  };
  // The named playbooks run one after the other, so they are one command. `deployPlaybook`, which applies the services
  // of a typed inventory, is a second one. Without names, each playbook that `narrowPlaybooks` keeps is a command.
  const playbooksByCommand = isNamed
    ? splitBy(affected, ({ path }) => path === deployPlaybook)
    : narrowPlaybooks(calls, affected).map((playbook) => [playbook] as const);
  // An entry that is neither a task nor a play stands for something that was not read or compared.
  const hasUnreadParts = worded.tasks.some(
    ({ kind, status }) => status === 'may change' && kind !== 'task' && kind !== 'play',
  );
  return {
    list: playbooksByCommand.map(toRun),
    isComplete: !hasUnreadParts && affected.every(({ needs }) => needs.size === 0),
  };
}

/** The sources of the inventory, for `-i`. Empty if Ansible's settings name the same ones. */
function listSources(files: Files, { environment }: SideOrigin): readonly string[] {
  const { system } = files;
  const sources = environment?.sources.filter((source) => !source.endsWith(noInventory)) ?? [];
  const configured = files.config().get(settings.DEFAULT_HOST_LIST)?.value ?? [];
  const [ofEnvironment, ofSettings] = [sources, configured].map((paths) =>
    paths.map((path) => system.realPath(path)).join(),
  );
  return ofEnvironment === ofSettings ? [] : sources;
}
