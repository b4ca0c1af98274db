/**
 * Finds a tag of a typed inventory whose `group_vars` can never win over those of a wider tag. Suppose that `canary` uses
 * `match` to select some hosts of `web`, and that the group `web` is nested more deeply. Ansible ranks `group_vars` by
 * depth first, so `group_vars/canary` loses to `group_vars/web` on every host, whatever `order` and `priority` say.
 */
import { rankAllGroups } from '../../inventory/vars-files/group-ranks.js';
import { readVarsFile } from '../../inventory/vars-files/read-vars-file.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { spanOf } from '../../base/source/source.js';
import type { Entry } from '../../formats/yaml/node.js';
import { listDemandedTags } from '../../inventory/hosts/match/demanded-tags.js';
import { tagGroup } from '../../inventory/model/safe-name.js';
import { listTagGroups } from '../../inventory/model/tag-groups.js';
import type { VarsFile } from '../../inventory/resolve/host-files.js';
import { identical } from '../../inventory/resolve/unify.js';
import type { VarsFolder } from '../../inventory/vars-files/vars-folder.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { nodeAt } from '../../formats/yaml/look-up.js';

export function findShallowMatches(
  { folders }: LintedFiles,
  { inventory }: LintedHosts,
): readonly Foldable[] {
  const typed = inventory.loaded?.inventory;
  if (typed === undefined) return [];
  const depths = new Map(
    rankAllGroups(inventory.listGroups()).map(({ name, depth }) => [name, depth]),
  );
  const depthOf = (tag: string): number => depths.get(tagGroup(tag, typed.ansible)) ?? 1;
  const read = (folder: VarsFolder, tag: string): VarsFile[] =>
    listTagGroups(tag, typed).flatMap((owner) =>
      folder
        .findFiles(owner)
        .map((path) => readVarsFile(inventory.files, { kind: folder.kind, owner, path })),
    );
  const ofGroups = folders.filter(({ kind }) => kind === 'group_vars');
  return [...typed.tags.values()].flatMap((tag) =>
    listDemandedTags(tag, typed.tags)
      .filter((wider) => depthOf(wider) > depthOf(tag.name))
      .flatMap((wider) => {
        const [lost] = ofGroups.flatMap((folder) =>
          listLost(read(folder, tag.name), read(folder, wider)),
        );
        if (lost === undefined) return [];
        const message = `the \`group_vars\` of tag \`${tag.name}\` can never win over those of \`${wider}\`, which it matches a part of, because \`${wider}\` is deeper`;
        const finding = diagnostic('lint/shallow-match', tag, message, {
          related: [{ span: spanOf(lost), message: 'this value loses on every host' }],
          help: `add \`${wider}\` to the \`includes\` of \`${tag.name}\``,
        });
        return { diagnostic: { ...finding, secrets: [[spanOf(lost.value)]] } };
      }),
  );
}

/** The entries of `narrow` for which `wide` has another value. */
function listLost(narrow: readonly VarsFile[], wide: readonly VarsFile[]): Entry[] {
  const isOverridden = ({ key, value }: Entry): boolean =>
    wide.some(({ vars }) => !identical(value, nodeAt(vars, key) ?? value));
  return narrow.flatMap(({ vars }) => vars.entries.filter(isOverridden));
}
