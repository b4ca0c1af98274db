/**
 * Runs every rule that needs no resolved host. Files are combined first, so rules see the whole
 * inventory.
 */
import type { Diagnostic, Outcome } from '../diagnostics/diagnostic.js';
import { addHostDefaults } from '../model/host-defaults.js';
import type { FileDefinitions, Inclusion, Inventory } from '../model/inventory.js';
import type { Document } from '../syntax/node.js';
import type { TypeScope } from '../types/parse-text.js';
import { combineDefinitions } from '../model/combine-definitions.js';
import { checkExpressions } from './expressions.js';
import { checkGroupNames } from './groups.js';
import { checkDefaultTags, checkHostTags } from './hosts.js';
import { checkJumpHosts } from './jump-hosts.js';
import { checkMarkerPlacement } from './markers.js';
import { checkSecretSources, checkServices } from './services.js';
import { checkState } from './state.js';
import { checkTags } from './tags.js';
import { checkTransports } from './transport.js';
import { checkTypes, type Declarations } from './types.js';
import { checkVariableNames } from './variables.js';

/** The input of the rules. `complete` is false if a missing file may define more names. */
export interface WorkspaceInput {
  readonly path: string;
  readonly files: readonly FileDefinitions[];
  readonly inclusions: readonly Inclusion[];
  readonly documents: readonly Document[];
  readonly complete: boolean;
  /** The types of upstreams, by the names that this inventory gives them. */
  readonly upstreamTypes?: TypeScope | undefined;
}

/** The definitions of an inventory, and its declared types and variables. */
export interface CheckedInventory {
  readonly inventory: Inventory;
  /** Undefined if it has neither `types` nor `variables`. */
  readonly declarations: Declarations | undefined;
}

/** Combines the files of a workspace and checks every definition and reference in them. */
export function checkWorkspace({
  path,
  files,
  inclusions,
  documents,
  complete,
  upstreamTypes,
}: WorkspaceInput): Outcome<CheckedInventory> {
  const defaults = files.flatMap((file) => file.hostDefaults ?? []);
  const completed =
    defaults.length === 0 ? { value: files, diagnostics: [] } : addHostDefaults(files, inclusions);
  const { value: inventory, diagnostics } = combineDefinitions(path, completed.value);
  const declared = files.some((file) => file.types.length + file.variables.length > 0)
    ? checkTypes(files, complete, upstreamTypes)
    : undefined;
  const hosts = completed.value.flatMap((file) => file.hosts);
  const allDiagnostics: Diagnostic[] = [
    ...diagnostics,
    ...completed.diagnostics,
    ...checkHostTags(hosts, inventory.tags, complete),
    ...checkDefaultTags(defaults, inventory.tags, complete),
    ...checkTransports(hosts, defaults),
    ...checkJumpHosts(inventory, complete),
    ...checkTags(inventory, complete),
    ...checkServices(inventory.services),
    ...checkSecretSources(inventory.secretSources),
    ...checkVariableNames(files),
    ...documents.flatMap(checkMarkerPlacement),
    ...checkGroupNames(inventory),
    ...checkExpressions(inventory.ansible),
    ...(declared?.diagnostics ?? []),
    ...checkState(files[0]),
  ];
  return { value: { inventory, declarations: declared?.value }, diagnostics: allDiagnostics };
}
