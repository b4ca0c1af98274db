/**
 * Finds two tags of a host whose encrypted `group_vars` Ansible ranks against their `order`. The host
 * can then get the user from the `vars` of one tag, and the password from the vault of the other.
 * The rule needs no password.
 */
import { isFileLayer } from '../../analysis/file-use/other-uses.js';
import { findAnsibleRule } from '../../ansible/layers/loss-rules.js';
import { memo } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { someNames } from '../../base/text/some-names.js';
import { findEntry } from '../../formats/yaml/node.js';
import type { Tag } from '../../inventory/model/inventory.js';
import { indexTagsByGroup } from '../../inventory/model/tag-groups.js';
import type { FileLayer } from '../../inventory/resolve/host-files.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';

interface Vault {
  readonly tag: Tag;
  readonly file: FileLayer;
}

/**
 * Two vaults in the wrong order: Ansible prefers the file of `winner`, although the tag of `loser` has the higher
 * order.
 */
interface Reversal {
  readonly winner: Vault;
  readonly loser: Vault;
}

export function findReversedVaults(
  { folders }: LintedFiles,
  { inventory, views }: LintedHosts,
): readonly Foldable[] {
  if (inventory.loaded === undefined || folders.length === 0) return [];
  const tagsByGroup = indexTagsByGroup(inventory.loaded.inventory);
  const reversalsByFiles = new Map<string, readonly Reversal[]>();
  const byTags = new Map<string, Reversal & { readonly hosts: Set<string> }>();
  for (const { name, layers } of views.all.flatMap((view) => view.listHosts())) {
    const vaults = layers.filter(isFileLayer).flatMap((file): Vault | [] => {
      const tag = file.kind === 'group_vars' ? tagsByGroup.get(file.owner) : undefined;
      return tag !== undefined && file.isEncrypted ? { tag, file } : [];
    });
    const paths = vaults.map(({ file }) => file.vars.source.path).join('\n');
    for (const reversal of memo(reversalsByFiles, paths, () => listReversals(vaults))) {
      const key = `${reversal.winner.tag.name}\n${reversal.loser.tag.name}`;
      memo(byTags, key, () => ({ ...reversal, hosts: new Set<string>() })).hosts.add(name);
    }
  }
  return [...byTags.values()].map((reversal) => report(reversal, [...reversal.hosts]));
}

/** Lists the reversed pairs among the vaults of one host. `vaults` are in Ansible's order, lowest first. */
function listReversals(vaults: readonly Vault[]): readonly Reversal[] {
  return vaults.flatMap((winner, position) =>
    vaults
      .slice(0, position)
      .filter(({ tag, file }) => tag.order > winner.tag.order && mayShareName(file, winner.file))
      .map((loser) => ({ winner, loser })),
  );
}

function mayShareName(left: FileLayer, right: FileLayer): boolean {
  if (left.unread !== undefined || right.unread !== undefined) return true;
  return left.vars.entries.some(({ key }) => findEntry(right.vars, key) !== undefined);
}

function report({ winner, loser }: Reversal, hosts: readonly string[]): Foldable {
  const { rule, text } = findAnsibleRule(winner.file, loser.file);
  const message = `tag \`${loser.tag.name}\` has a higher order than \`${winner.tag.name}\`, but on ${someNames(hosts)}, the encrypted \`${winner.file.vars.source.name}\` wins over \`${loser.file.vars.source.name}\`: ${text}`;
  const help =
    rule === 'alphabet' || rule === 'priority'
      ? `if both files set a variable, set \`priority: ${(winner.tag.priority ?? 1) + 1}\` on \`${loser.tag.name}\``
      : 'if both files set a variable, move it to the `vars` of the tags as `!vault` text; `priority` only ranks groups of one depth in one folder';
  return { diagnostic: diagnostic('lint/vault-order', loser.tag, message, { help }) };
}
