/**
 * Finds a task that is delegated to a host whose `ansible_host` reads `inventory_hostname`:
 *
 *     ansible_host: "{{ inventory_hostname }}.example.org"    # in group_vars
 *     delegate_to: db1                                        # in a task for web1
 *
 * In such a task, `inventory_hostname` is still `web1`, so the task reaches the wrong machine. Only the first such task
 * is reported for each `ansible_host`.
 */
import { textOf } from '../../analysis/playbooks/fields.js';
import type { Play, Project } from '../../analysis/playbooks/model.js';
import { listDistinctScopes, taskLister } from '../../analysis/playbooks/scope-files.js';
import { keywordOf } from '../../analysis/playbooks/tasks.js';
import { listNeeded } from '../../analysis/names/needed-variables.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { once } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { spanOf } from '../../base/source/source.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import type { Node } from '../../formats/yaml/node.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { listTemplated } from '../templates/templated-values.js';
import { playsOf } from './ask-project.js';

export function findMisdirectedTasks(
  { project }: LintedFiles,
  hosts: LintedHosts,
): readonly Foldable[] {
  const byTarget = once(() =>
    groupedBy(listDelegations(project), ({ keyword }) => textOf(keyword)),
  );
  const addresses = listTemplated(hosts).values.filter(
    ({ name, entry }) =>
      /^ansible_(?:ssh_)?host$/.test(name) &&
      listNeeded(entry.value).some((need) => /^inventory_hostname(?:_short)?$/.test(need.name)),
  );
  return addresses.flatMap(({ name, entry, listHosts }) => {
    const plays = playsOf(project, hosts);
    for (const { name: target } of listHosts().filter((host) => !controllerNames.has(host.name)))
      for (const { play, keyword } of byTarget().get(target) ?? []) {
        const original = hosts.inventory
          .listHosts()
          .find((host) => host !== target && plays.appliesTo(play, host) === 'yes');
        if (original === undefined) continue;
        const message = `this task is delegated to \`${target}\`, but its \`${name}\` then reads the \`inventory_hostname\` of \`${original}\``;
        return {
          diagnostic: diagnostic('lint/misdirected-task', keyword, message, {
            help: 'write the address down for the host, or compute it with `compose`',
            related: [{ span: spanOf(entry), message: `\`${name}\` is set here` }],
          }),
        };
      }
    return [];
  });
}

function listDelegations(project: Project): readonly { play: Play; keyword: Node }[] {
  const listTasks = taskLister(project, (text) => text.includes('delegate_to'));
  return project.plays.flatMap((play) =>
    listDistinctScopes(project, [play])
      .flatMap(listTasks)
      .flatMap((task) => keywordOf(task, 'delegate_to') ?? [])
      .map((keyword) => ({ play, keyword })),
  );
}
