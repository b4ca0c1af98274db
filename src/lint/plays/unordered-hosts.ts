/**
 * Finds a host that is picked by its position from a group whose order Ansible does not fix, as in `groups.choir[0]`
 * or `hosts: choir[0]`. For `all`, any host is usually good enough, so that finding is a hint.
 */
import { spanOfNode } from '../../analysis/jinja/parse-code.js';
import { isPickedByChance } from '../../ansible/output/group-order.js';
import {
  findPicksInPatterns,
  reportPick,
  type PickByChance,
} from '../../ansible/output/picks-by-chance.js';
import { readBack, type ReadInventory } from '../../ansible/output/read-back.js';
import { listPatternParts } from '../../analysis/playbooks/named-targets.js';
import { findPickedHost } from '../../analysis/templates/result-order.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { walkExpressions } from '../../formats/jinja/template-files.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { asHint } from '../seriousness.js';
import { listParsedJinja } from '../syntax/parsed-jinja.js';

export function findPicksByChance(files: LintedFiles, hosts: LintedHosts): readonly Foldable[] {
  const inventory = readBack(hosts.resolved);
  const picks = [
    ...findPicksInPatterns(inventory, files.use.project.plays.flatMap(listPatternParts)),
    ...listInJinja(files, hosts, inventory),
  ];
  // A text that several plays use is listed several times.
  const byPlace = new Map(
    picks.map((pick) => [`${pick.span.start} ${pick.span.source.path}`, pick]),
  );
  return [...byPlace.values()].map((pick) => {
    const finding = reportPick(inventory, pick);
    return {
      diagnostic: pick.group === 'all' ? asHint(finding) : finding,
      fold: { key: pick.group, name: pick.group, describe: () => finding.message },
    };
  });
}

function listInJinja(
  files: LintedFiles,
  hosts: LintedHosts,
  inventory: ReadInventory,
): readonly PickByChance[] {
  const picks: PickByChance[] = [];
  for (const parsed of listParsedJinja(files, hosts)) {
    if (!parsed.text.value.includes('groups')) continue;
    walkExpressions(parsed.statements, (node) => {
      const { group, position = 0 } = findPickedHost(node) ?? {};
      const host = group === undefined ? undefined : inventory.membersOf(group).at(position);
      if (group === undefined || host === undefined) return;
      if (isPickedByChance(inventory, group, [host]) && parsed.text.usage.isReached())
        picks.push({ group, span: spanOfNode(parsed.text, node) });
    });
  }
  return picks;
}
