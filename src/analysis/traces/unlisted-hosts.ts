/**
 * Finds the hosts of plays that a typed inventory does not list: the implicit `localhost`, and those from `add_host`.
 *
 *     - add_host: {name: new1, groups: web}      # `new1` is in the group of the tag `web`, but does not have the tag
 *
 * Such a host gets only what the inventory's options `defaults` and `group_variables` put on its groups, and Ansible
 * combines that by its own rules. `lint` warns where it therefore lacks a variable, or has another value than a listed
 * host.
 */
import { textAt, type Span } from '../../base/source/source.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import type { Tag } from '../../inventory/model/inventory.js';
import { tagGroup, variableName } from '../../inventory/model/safe-name.js';
import { indexTagsByGroup } from '../../inventory/model/tag-groups.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { foldValue } from '../../ansible/layers/fold.js';
import { listSharedLayers } from '../../ansible/layers/host-layers.js';
import { listLayersOfAddedHost, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import { listWithIncluded } from '../../inventory/resolve/whole-lists.js';
import type { Play, Project } from '../playbooks/model.js';
import { keyOfValue } from '../playbooks/nodes.js';
import { canCreate, readCreated, runsBefore } from '../playbooks/run-time.js';
import { listDistinctScopes, listTasks } from '../playbooks/scope-files.js';
import { stringsAt } from '../playbooks/fields.js';

interface Unlisted {
  readonly label: string;
  /** The tag into whose group `add_host` puts it. */
  readonly tag?: Tag;
  /** The plays that run on it. */
  readonly plays: readonly Play[];
}

/** A variable that an unlisted host lacks, or for which it has another value than a listed one. */
export interface Difference {
  readonly name: string;
  readonly entry: Span;
  /** False if the host gets no value at all. */
  readonly hasOther: boolean;
}

/** The unlisted hosts that some play runs on. */
export function listUnlisted(
  project: Project,
  inventory: OpenInventory,
  resolved: ResolvedInventory,
): readonly Unlisted[] {
  const candidates = [
    findLocalhost(project, inventory),
    ...listAdded(project, inventory, resolved),
  ];
  return candidates.filter(({ plays }) => plays.length > 0);
}

/**
 * Compares a listed host that has only this tag with an unlisted host in the group of the tag. Without a tag, both are
 * only in `all`.
 */
export function listDifferences(
  inventory: OpenInventory,
  { inventory: typedInventory }: ResolvedInventory,
  tag: Tag | undefined,
): readonly Difference[] {
  const { ansible } = typedInventory;
  const layersOfListed = listSharedLayers(
    typedInventory,
    tag ? listWithIncluded(typedInventory, tag) : [],
  );
  const layersOfUnlisted = listLayersOfAddedHost(
    inventory,
    tag ? [tagGroup(tag.name, ansible)] : [],
  );
  const { mergesMaps } = inventory.readSettings(undefined);
  // A *layer* is one map of variables, and `foldValue` merges the layers into the value of one variable. Several layers
  // may set a variable, and the caller keeps its first difference. So the entries are reversed, to put the entry of the
  // highest layer first.
  return layersOfListed
    .flatMap(({ vars }) => vars.entries)
    .reverse()
    .flatMap((entry) => {
      const name = variableName(entry.key, ansible);
      const listedValue = foldValue(layersOfListed, entry.key);
      if (listedValue === undefined) return [];
      const unlistedValue = foldValue(layersOfUnlisted, name);
      // Without `group_variables`, any value that the unlisted host has is from `defaults`, and is meant for such
      // hosts.
      if (!ansible.groupVariables) return unlistedValue ? [] : { name, entry, hasOther: false };
      // A missing value is left to the rule `ansible/not-on-group`. With `hash_behaviour=merge`, Ansible merges maps
      // itself.
      if (unlistedValue === undefined || (unlistedValue.kind === 'map' && mergesMaps)) return [];
      return keyOfValue(unlistedValue) === keyOfValue(listedValue)
        ? []
        : { name, entry, hasOther: true };
    });
}

/** The names in the `hosts` of a play. */
function listTargets({ node }: Play): readonly string[] {
  return stringsAt(node, 'hosts').flatMap((pattern) => pattern.trim().split(/\s*[,:]\s*/));
}

function findLocalhost(project: Project, inventory: OpenInventory): Unlisted {
  const isLocal = (name: string): boolean => controllerNames.has(name);
  const plays = project.plays.filter((play) => listTargets(play).some(isLocal));
  return {
    label: 'the implicit `localhost`',
    plays: inventory.listHosts().some(isLocal) ? [] : plays,
  };
}

/** One unlisted host for each `add_host` that puts new hosts into the group of a tag. */
function listAdded(
  project: Project,
  inventory: OpenInventory,
  resolved: ResolvedInventory,
): readonly Unlisted[] {
  const byGroup = indexTagsByGroup(resolved.inventory);
  const mentionsAddHost = (text: string): boolean => text.includes('add_host');
  // A scope is one role, or the tasks of a play outside its roles.
  return listDistinctScopes(project).flatMap((scope) =>
    listTasks(project, scope, mentionsAddHost).flatMap((task) => {
      // `add_host: {name: new1, groups: web}` gives two items: one of the kind `host`, and one of the kind `group`.
      const created = mentionsAddHost(task.action) ? readCreated(scope.play, task) : [];
      // A task that adds a listed host to a group creates no new host. It may do so if it reads the names of existing
      // hosts, or if the name that it adds fits a listed one.
      const mayBeListed =
        /inventory_hostname|play_hosts|\bgroups[.[]/.test(textAt(task.node)) ||
        created.some(
          (added) =>
            added.kind === 'host' && inventory.listHosts().some((host) => canCreate(added, host)),
        );
      const groupPatterns = created.flatMap(({ kind, patterns }) =>
        kind === 'group' && !mayBeListed ? patterns : [],
      );
      return groupPatterns.flatMap((fixedParts) => {
        // A pattern lists the fixed texts around the templates in a name. Joined with `*`, a name with a template
        // matches the group of no tag.
        const group = fixedParts.join('*');
        const tag = byGroup.get(group);
        const plays = project.plays.filter(
          (play) => listTargets(play).includes(group) && runsBefore(project, scope.play, play),
        );
        return tag ? { label: `a host that \`add_host\` puts into \`${group}\``, tag, plays } : [];
      });
    }),
  );
}
