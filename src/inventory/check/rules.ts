/** Runs every rule that needs no resolved host, on the whole inventory. Reads no file. */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { FileDefinitions, Inventory } from '../model/inventory.js';
import { checkAmendedAndDisabled } from './amendments.js';
import { checkExpressions } from './expressions.js';
import { checkGroupNames, checkGroupVariables } from './groups.js';
import { checkDefaultTags, checkHostTags } from './hosts.js';
import { checkJumpHosts } from './jump-hosts.js';
import { checkMarkerPlacement } from './markers.js';
import { checkSecretSources, checkServices, checkSerial } from './services.js';
import { checkState } from './state.js';
import { checkTags } from './tags.js';
import { checkTransports } from './transport.js';
import { checkVariableNames } from './variables.js';
import type { Workspace } from '../load/load.js';
import { checkRemovals } from './unit-owners.js';
import { checkDefaults } from './written-defaults.js';
import { hasDefaults } from '../model/has-defaults.js';

/**
 * Returns the diagnostics of all rules. `withDefaults` are the files with the hosts of sources, and with default
 * tags. `hasAllHosts` is false if a missing file or an unread source may have more hosts.
 */
export function checkInventory(
  inventory: Inventory,
  withDefaults: readonly FileDefinitions[],
  { files, documents, complete }: Workspace,
  hasAllHosts: boolean,
): Diagnostic[] {
  const defaults = files.flatMap((file) => file.hostDefaults ?? []);
  // These are the entries that stand in the files, without the hosts that were made from records.
  const writtenHosts = withDefaults
    .flatMap((file) => [...file.hosts, ...file.amendments])
    .filter(({ record }) => record === undefined);
  return [
    ...checkHostTags(writtenHosts, inventory.tags, complete),
    ...checkDefaultTags(defaults, inventory.tags, complete),
    ...checkTransports(writtenHosts, files, inventory),
    ...(writtenHosts.some(({ entry, disabled }) => entry ?? disabled)
      ? checkAmendedAndDisabled(writtenHosts, inventory.hosts)
      : []),
    ...checkJumpHosts(inventory, hasAllHosts),
    ...checkTags(inventory, complete),
    ...checkServices(inventory.services),
    ...checkRemovals(inventory),
    ...checkSerial(files),
    ...checkSecretSources(inventory.secretSources),
    ...checkVariableNames(files),
    ...documents.flatMap(checkMarkerPlacement),
    ...checkGroupNames(inventory),
    ...checkGroupVariables(inventory.ansible),
    ...(hasDefaults(inventory) ? checkDefaults(inventory, files) : []),
    ...checkExpressions(inventory.ansible),
    ...checkState(files[0]),
  ];
}
