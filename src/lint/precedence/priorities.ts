/**
 * Finds an `ansible_group_priority` that does not do what its author expects. Either it stands where Ansible ignores
 * it, as in `group_vars/web.yml`, or a deeper group wins in spite of it:
 *
 *     [web:vars]
 *     ansible_group_priority=10
 *     port=80                      # loses to the `port` of `paris`, if `paris` is a child of the group `france`
 */
import { findAnsibleRule } from '../../ansible/layers/loss-rules.js';
import { isSameData } from '../../ansible/ordinary/host-layers.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { spanOf, type Span } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import type { Item } from '../../formats/inventory-text/item.js';
import { variableLayers } from '../../inventory/model/variable-layers.js';
import { plain, type Finding } from '../finding.js';
import { filesOf, type Linted } from '../linted.js';
import { asHint, unlessRefuted } from '../seriousness.js';
import { listSections, listLines } from '../written/inventory-lines.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { LintedFiles, LintedHosts, ProjectInputs } from '../inputs.js';
import { openDoubts } from './doubts.js';

const code = 'lint/ineffective-priority';

const typedHelp = 'instead, set `priority` on the tag whose `group_vars` should win';

function isPriority({ key }: Pick<Item, 'key'>): boolean {
  return key === 'ansible_group_priority';
}

/** The `vars` of a typed inventory reach Ansible as variables of hosts, which rank no group. */
export function findPrioritiesInVars(linted: Linted): Finding[] {
  const message = '`ansible_group_priority` has no effect in `vars`';
  return variableLayers(filesOf(linted))
    .flatMap(({ entries }) => entries.filter(isPriority))
    .map((entry) => plain(diagnostic(code, entry, message, { help: typedHelp })));
}

/** Finds the priorities in variables files and on hosts. Ansible reads them only among the group variables of an inventory. */
export function findMisplacedPriorities(
  { scanned: files }: LintedFiles,
  { hosts }: Partial<ProjectInputs>,
): readonly Foldable[] {
  const help =
    hosts?.inventory.format === 'typed'
      ? typedHelp
      : "set it among the group's variables in the inventory file";
  const report = (span: Span, place: string): Foldable => ({
    diagnostic: diagnostic(code, span, `\`ansible_group_priority\` has no effect ${place}`, {
      help,
      forGate: { cause: `It has no effect ${place}.` },
    }),
  });
  const inFiles = files.flatMap(({ content, root }) => (content === 'vars' ? root.children : []));
  const onHosts = listLines(files, 'hosts').flatMap(({ children }) => children);
  return [
    ...inFiles
      .filter(isPriority)
      .map((item) =>
        report(item, 'in a variables file, which Ansible reads after it has ordered the groups'),
      ),
    ...onHosts.filter(isPriority).map((item) => report(item, 'on a host')),
  ];
}

/**
 * Finds a group that has a raised priority and still loses a value, because Ansible sorts groups by depth first. It is only
 * a hint if that priority decides some other value.
 */
export function findOutrankedPriorities(
  files: LintedFiles,
  hosts: LintedHosts,
): readonly Foldable[] {
  // Finds the sources of the inventory that were not read, and that could prove a finding wrong.
  const unreadSources = openDoubts(files, hosts);
  // In an override, `high` is the variable that wins and `low` the one that loses. The `layer` of each is the map of
  // variables that has it, and is named after its group. The rule is the reason why Ansible prefers `high`.
  const byRule = groupedBy(
    hosts.listOverrides().overrides,
    ({ high, low }) => findAnsibleRule(high.layer, low.layer).rule,
  );
  const groupsWinningByPriority = new Set(
    byRule.get('priority')?.map(({ high }) => high.layer.name),
  );
  // The values that are lost by depth, grouped by the losing group, if that has the higher priority.
  const lossesByGroup = groupedBy(byRule.get('depth') ?? [], ({ high, low, winner, loser }) => {
    const deep = high.layer.rank?.group;
    const shallow = low.layer.rank?.group;
    // The default priority is 1, so a raised one is above that, and above that of the winner.
    const isOutranked = (shallow?.priority ?? 0) > Math.max(deep?.priority ?? 1, 1);
    return isOutranked && !isSameData(winner.node, loser.node) ? shallow?.name : undefined;
  });
  return listPriorities(files, hosts).flatMap(({ group, span }) => {
    const losses = lossesByGroup.get(group);
    if (span === undefined || losses === undefined) return [];
    const [{ high }] = losses;
    const names = losses
      .filter((loss) => loss.high.layer.name === high.layer.name)
      .map(({ low }) => low.entry.key);
    const message = `group \`${group}\` loses ${someNames(names)} to the deeper group \`${high.layer.name ?? ''}\`: a priority only orders groups of the same depth`;
    const finding = diagnostic(code, span, message, {
      related: [{ span: spanOf(high.entry), message: 'this value wins' }],
      help: 'nest the two groups equally deep, or set the value on the hosts',
      forGate: {
        cause:
          'The group loses to a deeper one, because a priority only orders groups of the same depth.',
      },
    });
    const unreadSource = unreadSources.ofWinner(losses[0]);
    return unlessRefuted(
      { diagnostic: groupsWinningByPriority.has(group) ? asHint(finding) : finding },
      unreadSource,
    );
  });
}

/** Where each group gets its priority: in an ordinary source, or from its tag. */
function listPriorities(
  { scanned }: LintedFiles,
  { inventory }: LintedHosts,
): readonly { readonly group: string; readonly span: Span | undefined }[] {
  return [
    ...listSections(scanned, 'vars').map(({ group, lines }) => ({
      group,
      span: lines.findLast(isPriority),
    })),
    ...inventory
      .listGroups()
      .map(({ name, prioritySpan }) => ({ group: name, span: prioritySpan })),
  ];
}
