/** Finds `ansible_group_priority` where Ansible ignores it, and where a deeper group wins in spite of it. */
import { findAnsibleRule } from '../../../ansible/layers/loss-rules.js';
import { isSameData } from '../../../ansible/unconverted/host-layers.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { spanOf, type Span } from '../../../base/source/source.js';
import { someNames } from '../../../base/text/some-names.js';
import type { Item } from '../../../formats/inventory-text/item.js';
import { asHint, unlessRefuted } from '../seriousness.js';
import { listSections } from '../written/inventory-lines.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import type { LintedFiles, LintedHosts, ProjectInputs } from '../inputs.js';
import { openDoubts } from './doubts.js';

const code = 'lint/ineffective-priority';

function isPriority({ key }: Item): boolean {
  return key === 'ansible_group_priority';
}

export function findMisplacedPriorities(
  { scanned: files }: LintedFiles,
  { hosts }: Partial<ProjectInputs>,
): readonly Foldable[] {
  const help =
    hosts?.inventory.format === 'typed'
      ? 'remove it, and move the values that should win to a tag with a higher `order`'
      : "set it among the group's variables in the inventory file";
  const report = (span: Span, place: string): Foldable => ({
    diagnostic: diagnostic(code, span, `\`ansible_group_priority\` has no effect ${place}`, {
      help,
    }),
  });
  const inFiles = files.flatMap(({ content, root }) => (content === 'vars' ? root.children : []));
  const onHosts = listSections(files, 'hosts').flatMap(({ lines }) =>
    lines.flatMap(({ children }) => children),
  );
  return [
    ...inFiles
      .filter(isPriority)
      .map((item) =>
        report(item, 'in a variables file, which Ansible reads after it has ordered the groups'),
      ),
    ...onHosts.filter(isPriority).map((item) => report(item, 'on a host')),
  ];
}

/** It is a hint if the priority decides another value. */
export function findOutrankedPriorities(
  files: LintedFiles,
  hosts: LintedHosts,
): readonly Foldable[] {
  const doubts = openDoubts(files, hosts);
  const ruled = groupedBy(
    hosts.listOverrides().overrides,
    ({ high, low }) => findAnsibleRule(high.layer, low.layer).rule,
  );
  const deciding = new Set(ruled.get('priority')?.map(({ high }) => high.layer.name));
  const outranked = groupedBy(ruled.get('depth') ?? [], ({ high, low, winner, loser }) => {
    const [deep, shallow] = [high.layer.rank?.group, low.layer.rank?.group];
    const isOutranked = (shallow?.priority ?? 0) > Math.max(deep?.priority ?? 1, 1);
    return isOutranked && !isSameData(winner.node, loser.node) ? shallow?.name : undefined;
  });
  return listSections(files.scanned, 'vars').flatMap(({ group, lines }) => {
    const [item, losses] = [lines.findLast(isPriority), outranked.get(group)];
    if (item === undefined || losses === undefined) return [];
    const [{ high }] = losses;
    const names = losses
      .filter((loss) => loss.high.layer.name === high.layer.name)
      .map(({ low }) => low.entry.key);
    const message = `group \`${group}\` loses ${someNames(names)} to the deeper group \`${high.layer.name ?? ''}\`: a priority only orders groups of the same depth`;
    const finding = diagnostic(code, item, message, {
      related: [{ span: spanOf(high.entry), message: 'this value wins' }],
      help: 'nest the two groups equally deep, or set the value on the hosts',
    });
    const doubt = doubts.ofWinner(losses[0]);
    return unlessRefuted({ diagnostic: deciding.has(group) ? asHint(finding) : finding }, doubt);
  });
}
