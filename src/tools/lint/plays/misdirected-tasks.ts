/**
 * Finds a task that is delegated to a host whose `ansible_host` reads `inventory_hostname`. In such a task, that is
 * still the name of the original host, so the task reaches the wrong machine. One hint stands for each value.
 */
import { openPlays } from '../../../ansible/analysis/plays/open-plays.js';
import { textOf } from '../../../ansible/playbooks/fields.js';
import { listDistinctScopes, taskLister } from '../../../ansible/playbooks/scope-files.js';
import { listNeeded } from '../../../ansible/templates/needed-variables.js';
import { diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import { spanOf } from '../../../base/source/source.js';
import { controllerNames } from '../../../base/text/ansible-names.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { listTemplated } from '../templates/templated-values.js';

export function findMisdirectedTasks(
  { use: { project } }: LintedFiles,
  hosts: LintedHosts,
): readonly Foldable[] {
  const listTasks = taskLister(project, (text) => text.includes('delegate_to'));
  const addresses = listTemplated(hosts).values.filter(
    ({ name, entry }) =>
      /^ansible_(?:ssh_)?host$/.test(name) &&
      listNeeded(entry.value).some((need) => /^inventory_hostname(?:_short)?$/.test(need.name)),
  );
  return addresses.flatMap(({ name, entry, listHosts }) => {
    const targets = new Set(listHosts().map((host) => host.name));
    const plays = openPlays(project, hosts.inventory, hosts.resolved);
    for (const play of project.plays)
      for (const { blocks, node } of listDistinctScopes(project, [play]).flatMap(listTasks)) {
        const keyword = [...blocks, node]
          .flatMap((owner) => nodeAt(owner, 'delegate_to') ?? [])
          .at(-1);
        const target = textOf(keyword) ?? '';
        if (keyword === undefined || !targets.has(target) || controllerNames.has(target)) continue;
        const other = hosts.inventory
          .listHosts()
          .find((host) => host !== target && plays.appliesTo(play, host) === 'yes');
        if (other === undefined) continue;
        const message = `this task is delegated to \`${target}\`, but its \`${name}\` then reads the \`inventory_hostname\` of \`${other}\``;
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
