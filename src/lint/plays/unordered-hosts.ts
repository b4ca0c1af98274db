/**
 * Finds a host that is picked by its position from a group whose order Ansible does not fix, as in `groups.choir[0]`
 * or `hosts: choir[0]`. For `all`, any host is usually good enough, so that finding is a hint.
 */
import { spanOfNode, collectFromExpressions } from '../../analysis/jinja/parse-code.js';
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
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { listParsedJinja } from '../syntax/parsed-jinja.js';
import { hintIf, foldRepeats } from './shape-findings.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { keyOfSpan } from '../../analysis/playbooks/model.js';

export function findPicksByChance(files: LintedFiles, hosts: LintedHosts): readonly Foldable[] {
  const inventory = readBack(hosts.resolved);
  const picks = [
    ...findPicksInPatterns(inventory, files.project.plays.flatMap(listPatternParts)),
    ...listInJinja(files, hosts, inventory),
  ];
  // A text that several plays use is listed several times.
  return lastOfEach(picks, ({ span }) => keyOfSpan(span)).map((pick) =>
    foldRepeats(hintIf(pick.group === 'all', reportPick(inventory, pick)), {
      key: pick.group,
      name: pick.group,
    }),
  );
}

function listInJinja(
  files: LintedFiles,
  hosts: LintedHosts,
  inventory: ReadInventory,
): readonly PickByChance[] {
  return listParsedJinja(files, hosts)
    .filter(({ text }) => text.value.includes('groups'))
    .flatMap(({ text, statements }) =>
      collectFromExpressions(statements, (node): PickByChance | [] => {
        const { group, position = 0 } = findPickedHost(node) ?? {};
        if (group === undefined) return [];
        const host = inventory.membersOf(group).at(position);
        return host !== undefined &&
          isPickedByChance(inventory, group, [host]) &&
          text.usage.isReached()
          ? { group, span: spanOfNode(text, node) }
          : [];
      }),
    );
}
