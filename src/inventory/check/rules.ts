/**
 * Runs every rule that needs no resolved host. Files are combined first, so rules see the whole
 * inventory.
 */
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import { addHostDefaults } from '../model/host-defaults.js';
import type { FileDefinitions, Host, Inclusion, Inventory } from '../model/inventory.js';
import type { Document } from '../../formats/yaml/node.js';
import type { TypeScope } from '../types/parse-text.js';
import { combineDefinitions } from '../model/combine-definitions.js';
import { checkExpressions } from './expressions.js';
import { checkGroupNames, checkGroupVariables } from './groups.js';
import { checkDefaultTags, checkHostTags } from './hosts.js';
import { checkJumpHosts } from './jump-hosts.js';
import { checkMarkerPlacement } from './markers.js';
import { checkSecretSources, checkServices } from './services.js';
import { checkState } from './state.js';
import { checkTags } from './tags.js';
import { checkTransports } from './transport.js';
import { checkTypes, type Declarations } from './types.js';
import { checkVariableNames } from './variables.js';
import type { HostSources } from '../model/host-source.js';

/** The input of the rules. `complete` is false if a missing file may define more names. */
export interface WorkspaceInput {
  readonly path: string;
  readonly files: readonly FileDefinitions[];
  readonly inclusions: readonly Inclusion[];
  readonly documents: readonly Document[];
  readonly complete: boolean;
  /** The types of upstreams, by the names that this inventory gives them. */
  readonly upstreamTypes?: TypeScope | undefined;
  /** Adds the hosts of `host_sources`, whose fields can have these types; undefined if there are none. */
  readonly addSourceHosts?:
    | ((types: TypeScope | undefined) => Outcome<SourcedDefinitions>)
    | undefined;
}

/** The definitions of an inventory with the hosts of its sources. */
export interface SourcedDefinitions {
  /** Each `each` entry is followed by the definitions for its records, which are already checked. */
  readonly files: readonly FileDefinitions[];
  /** Applies the entries with `amends`. */
  readonly amend: (hosts: readonly Host[]) => Outcome<readonly Host[]>;
  readonly hostSources: HostSources;
}

/** The definitions of an inventory, and its declared types and variables. */
export interface CheckedInventory {
  readonly inventory: Inventory;
  /** Undefined if it has neither `types` nor `variables`. */
  readonly declarations: Declarations | undefined;
  /** Undefined if it has no host sources. */
  readonly hostSources?: HostSources | undefined;
}

/** Combines the files of a workspace and checks every definition and reference in them. */
export function checkWorkspace({
  path,
  files,
  inclusions,
  documents,
  complete,
  upstreamTypes,
  addSourceHosts,
}: WorkspaceInput): Outcome<CheckedInventory> {
  const declared = files.some((file) => file.types.length + file.variables.length > 0)
    ? checkTypes(files, complete, upstreamTypes)
    : undefined;
  const sourced = addSourceHosts?.(declared?.value.types ?? upstreamTypes);
  const { files: allFiles = files, hostSources } = sourced?.value ?? {};
  const defaults = files.flatMap((file) => file.hostDefaults ?? []);
  const completed =
    defaults.length === 0
      ? { value: allFiles, diagnostics: [] }
      : addHostDefaults(allFiles, inclusions);
  const combined = combineDefinitions(path, completed.value);
  const amended = sourced?.value.amend(combined.value.hosts);
  const inventory = amended ? { ...combined.value, hosts: amended.value } : combined.value;
  const hosts = completed.value
    .flatMap((file) => [...file.hosts, ...file.amendments])
    .filter(({ record }) => record === undefined);
  const allDiagnostics: Diagnostic[] = [
    ...[sourced, combined, completed, amended].flatMap((step) => step?.diagnostics ?? []),
    ...checkHostTags(hosts, inventory.tags, complete),
    ...checkDefaultTags(defaults, inventory.tags, complete),
    ...checkTransports(hosts, defaults),
    ...checkJumpHosts(inventory, complete && hostSources?.isComplete !== false),
    ...checkTags(inventory, complete),
    ...checkServices(inventory.services),
    ...checkSecretSources(inventory.secretSources),
    ...checkVariableNames(files),
    ...documents.flatMap(checkMarkerPlacement),
    ...checkGroupNames(inventory),
    ...checkGroupVariables(inventory.ansible),
    ...checkExpressions(inventory.ansible),
    ...(declared?.diagnostics ?? []),
    ...checkState(files[0]),
  ];
  return {
    value: { inventory, declarations: declared?.value, ...(hostSources && { hostSources }) },
    diagnostics: allDiagnostics,
  };
}
