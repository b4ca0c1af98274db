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

/** The result still has the disabled hosts. `sourced` is undefined without host sources. */
export function assembleInventory(
  workspace: Workspace,
  sourced: SourcedDefinitions | undefined,
): Outcome<Inventory> {
  const written = (sourced ?? workspace).files;
  const defaulted = written.some((file) => file.hostDefaults !== undefined)
    ? addHostDefaults(written, workspace.inclusions)
    : undefined;
  const { files, defaults } = defaulted?.value ?? { files: written, defaults: new Map() };
  const combined = combineWithAmendedTags(workspace, files);
  const amendments = sourced?.amendments ?? files.flatMap((file) => file.amendments);
  const amended =
    amendments.length === 0
      ? undefined
      : amendHosts(combined.value.hosts, amendments, {
          hasAllWritten: workspace.complete,
          completeSources: sourced?.completeSources ?? new Set(),
        });
  const hasAllHosts = workspace.complete && sourced?.hostSources.isComplete !== false;
  const listed = applyLists(
    { ...combined.value, hosts: amended?.value ?? combined.value.hosts },
    { hasAllHosts, hasSources: sourced !== undefined },
  );
  const withTags = listed.value;
  const hasLayers =
    defaults.size > 0 ||
    amendments.some(transportLayerOf) ||
    files.some(({ tags }) => tags.some((tag) => tag.transportLayer));
  const completed = hasLayers ? completeTransports(withTags, defaults) : undefined;
  const inventory = { ...withTags, hosts: completed?.value ?? withTags.hosts };
  const diagnostics = checkInventory(inventory, files, workspace, hasAllHosts);
  return {
    value: inventory,
    diagnostics: [combined, defaulted, amended, listed, completed, { diagnostics }].flatMap(
      (step) => step?.diagnostics ?? [],
    ),
  };
}

function applyLists(inventory: Inventory, options: ListOptions): Outcome<Inventory> {
  return [...inventory.tags.values()].some((tag) => tag.hosts ?? tag.patterns)
    ? addListingTags(inventory, options)
    : { value: inventory, diagnostics: [] };
}

function combineWithAmendedTags(
  { path, complete }: Workspace,
  files: readonly FileDefinitions[],
): Outcome<Inventory> {
  const combined = combineDefinitions(path, files);
  if (!files.some(({ tags }) => tags.some((tag) => tag.amendment))) return combined;
  const { value, diagnostics } = amendTags(combined.value, files, complete);
  return { value, diagnostics: [...combined.diagnostics, ...diagnostics] };
}
