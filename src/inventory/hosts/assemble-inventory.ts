/**
 * Turns the definitions of all files into one checked inventory. A host first gets its default tags,
 * its amendments and the tags that list or match it, because all its tags must be known before its transport is completed.
 */
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { checkInventory } from '../check/rules.js';
import type { SourcedDefinitions } from '../host-sources/add-source-hosts.js';
import type { Workspace } from '../load/load.js';
import { combineDefinitions } from '../model/combine-definitions.js';
import { transportLayerOf } from '../model/host-owner.js';
import type { FileDefinitions, Inventory } from '../model/inventory.js';
import { amendHosts } from './amend-hosts.js';
import { amendTags } from './amend-tags.js';
import { completeTransports } from './complete-transports.js';
import { addHostDefaults } from './host-defaults.js';
import type { ListOptions } from './members.js';
import { addListingTags } from './tag-lists.js';

/**
 * Returns the checked inventory, which still has the disabled hosts. `sourced` is undefined without host sources.
 * A step that the inventory does not need is skipped, so that its code is not loaded.
 */
export function assembleInventory(
  workspace: Workspace,
  sourced: SourcedDefinitions | undefined,
): Outcome<Inventory> {
  const { hostSources, completeSources = new Set<string>() } = sourced ?? {};

  // 1. Apply `host_defaults` to the hosts of each file.
  const withoutDefaults = (sourced ?? workspace).files;
  const defaulted = withoutDefaults.some((file) => file.hostDefaults !== undefined)
    ? addHostDefaults(withoutDefaults, workspace.inclusions)
    : undefined;
  const { files, defaults } = defaulted?.value ?? { files: withoutDefaults, defaults: new Map() };

  // 2. Join the files into one inventory, and apply the amendments of tags and of hosts.
  const combined = combineWithAmendedTags(workspace, files);
  const amendments = sourced?.amendments ?? files.flatMap((file) => file.amendments);
  const amended =
    amendments.length === 0
      ? undefined
      : amendHosts(combined.value.hosts, amendments, {
          hasAllWritten: workspace.complete,
          completeSources,
          hostSources,
        });

  // 3. Give each host the tags that list or match it.
  const hasAllHosts = workspace.complete && hostSources?.isComplete !== false;
  const listed = applyLists(
    { ...setUngroupedApart(combined.value), hosts: amended?.value ?? combined.value.hosts },
    { hasAllHosts, hasSources: sourced !== undefined, renames: hostSources?.renames },
  );
  const withTags = listed.value;

  // 4. Complete each transport with what defaults, tags and amendments say about it.
  const hasTransportLayers =
    defaults.size > 0 ||
    amendments.some(transportLayerOf) ||
    files.some(({ tags }) => tags.some((tag) => tag.transportLayer));
  const completed = hasTransportLayers ? completeTransports(withTags, defaults) : undefined;
  const inventory = { ...withTags, hosts: completed?.value ?? withTags.hosts };

  // 5. Check the finished definitions.
  const checked = { diagnostics: checkInventory(inventory, files, workspace, hasAllHosts) };
  const steps = [combined, defaulted, amended, listed, completed, checked];
  return { value: inventory, diagnostics: steps.flatMap((step) => step?.diagnostics ?? []) };
}

function combineWithAmendedTags(
  { path, complete, documents }: Workspace,
  files: readonly FileDefinitions[],
): Outcome<Inventory> {
  const combined = combineDefinitions(path, files, documents);
  if (!files.some(({ tags }) => tags.some((tag) => tag.amendment))) return combined;
  const { value, diagnostics } = amendTags(combined.value, files, complete);
  return { value, diagnostics: [...combined.diagnostics, ...diagnostics] };
}

/** With any other field than `defaults`, the tag stays among the others, where its name is an error. */
function setUngroupedApart(inventory: Inventory): Inventory {
  const ungrouped = inventory.tags.get('ungrouped');
  if (ungrouped?.defaults === undefined) return inventory;
  const { vars, transportLayer, hosts, patterns, priority, order, includes, services } = ungrouped;
  const hasMore = (vars ?? transportLayer ?? hosts ?? patterns ?? priority) !== undefined;
  if (hasMore || order !== 0 || includes.length + services.length > 0) return inventory;
  const tags = new Map(inventory.tags);
  tags.delete(ungrouped.name);
  return { ...inventory, tags, ungrouped };
}

function applyLists(inventory: Inventory, options: ListOptions): Outcome<Inventory> {
  return [...inventory.tags.values()].some((tag) => tag.hosts ?? tag.patterns)
    ? addListingTags(inventory, options)
    : { value: inventory, diagnostics: [] };
}
