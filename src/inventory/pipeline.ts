/**
 * Runs the phases in order (load → host sources → check → resolve) and combines their diagnostics.
 * Only the first two read its files, and the last one those of `group_vars` and `host_vars` that it needs.
 * After an error, only the parts that could not be built are
 * skipped, so that one run reports all independent errors. Everything that needs hosts or
 * diagnostics goes through this module. Completion reads its names from the loaded files.
 *
 * `--list` calls `loadApplied` and then `resolveHosts`. `resolvePath`, `validatePath` and their variants
 * join the same phases for other commands.
 */
import { withoutSecrets } from '../base/diagnostics/conceal.js';
import {
  hasErrors,
  inFileOrder,
  withoutRepeats,
  type Diagnostic,
  type Outcome,
} from '../base/diagnostics/diagnostic.js';
import { checkTypes, type Declarations } from './check/types.js';
import { loadWorkspace, startLoading, type LoadOptions, type Workspace } from './load/load.js';
import type { FileDefinitions, Inventory } from './model/inventory.js';
import { layersLackedBy, type LacksLayer } from './resolve/broken-layers.js';
import { resolveInventory, type ResolvedInventory } from './resolve/resolve.js';
import type { SshConfiguration } from './resolve/route-sockets.js';
import { findSocketFolder, readSshSettings } from '../formats/ansible-config/ssh-settings.js';
import { everything, type Selection } from './resolve/select.js';
import type { System } from '../base/platform/system.js';
import type { StateRead } from './state/state.js';
import { ownExports, type OwnExport } from './upstream/own-exports.js';
import type { StateSources } from './upstream/state-sources.js';
import { runSteps, type Steps } from '../base/data/steps.js';
import { addSourceHosts, type SourcedDefinitions } from './host-sources/add-source-hosts.js';
import type { HostSources } from './model/host-source.js';
import { findOmittedFromGroups } from './resolve/group-variables.js';
import { includesDisabled } from '../base/platform/include-disabled.js';
import { assembleInventory } from './hosts/assemble-inventory.js';
import { checkWildcards, findMistakenWildcards } from './hosts/match/wildcard-warnings.js';
import { hasPatterns } from './model/tag-patterns.js';
import { withoutDisabled } from './model/disabled-hosts.js';
import { type Silencing, addWarnings } from './resolve/add-warnings.js';
import { acceptMistakes } from './check/accept-mistakes.js';
import { once } from '../base/data/memo.js';
import { hasDefaults } from './model/has-defaults.js';
import type { ValuesBeside } from './resolve/values-beside.js';
import { openBeside, projectMergesMaps } from './vars-files/open-beside.js';
import { hasVarsFolder, mayMeetFiles } from './vars-files/when-needed.js';
import { findSlips } from './check/slips.js';

/** An inventory that was loaded and checked. */
export interface LoadedInventory {
  readonly workspace: Workspace;
  readonly inventory: Inventory;
  /** Its types and declared variables, if any. */
  readonly declarations: Declarations | undefined;
  /** Its host sources, if any. */
  readonly hostSources?: HostSources | undefined;
  /** The exports with their types, and their values if known. */
  readonly exports: readonly OwnExport[];
  /** False if loading or checking found an error. */
  readonly sound: boolean;
  /** Identifies the hosts that lack a layer because loading or checking found an error. */
  readonly lacksLayer: LacksLayer;
  readonly ssh: SshConfiguration;
  /** Undefined if there are neither `defaults` nor variables files beside the inventory. */
  readonly openBeside: () => ValuesBeside | undefined;
}

/**
 * Reads the inventory at the absolute `path` with all files that it references, and checks all
 * definitions.
 */
export function loadInventory(
  system: System,
  path: string,
  options: LoadOptions = {},
): Outcome<LoadedInventory> {
  return check(readHostSources(system, loadWorkspace(system, path, options), options));
}

/**
 * Like `loadInventory`, but with the values that upstreams have applied. An upstream is another inventory,
 * which publishes values in its state. Returns a promise only if there are upstreams. Remote states are read
 * through `outside`, and state files through `states` if it is set.
 */
export function loadApplied(
  system: System,
  path: string,
  outside: System = system,
  { states: stateFiles, drafts, ...options }: AppliedOptions = {},
): Outcome<LoadedInventory> | Promise<Outcome<LoadedInventory>> {
  const { upstreams, resume } = startLoading(system, path, options);
  if (upstreams === undefined) return check(readHostSources(system, resume(), options));
  return upstreams
    .readStates(outside, { files: stateFiles, drafts })
    .then((states) => check(readHostSources(system, resume(states), options)));
}

/** Overrides how files are parsed and stored, and where states are read from. */
export interface AppliedOptions
  extends
    Pick<LoadOptions, 'parse' | 'store' | 'snapshots' | 'includeDisabled'>,
    Pick<StateSources, 'drafts'> {
  readonly states?: System | undefined;
}

/** Everything that was read for an inventory. */
interface Definitions {
  readonly system: System;
  readonly workspace: Workspace;
  readonly declarations: Declarations | undefined;
  /** The definitions with the hosts of host sources; undefined if there are no such sources. */
  readonly sourced: SourcedDefinitions | undefined;
  /** Whether disabled hosts stay. It is a function because it may read the environment, which keeps an output from being cached. */
  readonly keepsDisabled: () => boolean;
  readonly ssh: SshConfiguration;
}

/** Reads the records of host sources. Their fields can have declared types, so those come first. */
function readHostSources(
  system: System,
  loaded: Outcome<Workspace>,
  { snapshots, includeDisabled }: LoadOptions,
): Outcome<Definitions> {
  const workspace = loaded.value;
  const { path, files, complete, upstreams } = workspace;
  const declared = files.some((file) => file.types.length + file.variables.length > 0)
    ? checkTypes(files, complete, upstreams?.types)
    : undefined;
  const types = declared?.value.types ?? upstreams?.types;
  const sourced = files.some(usesHostSources)
    ? addSourceHosts(workspace, { system, inventory: path, ...snapshots }, types)
    : undefined;
  const outside = snapshots?.outside ?? system;
  const keepsDisabled = (): boolean => includeDisabled ?? includesDisabled(system);
  return {
    value: {
      system,
      workspace,
      declarations: declared?.value,
      sourced: sourced?.value,
      keepsDisabled,
      ssh: {
        readSettings: once(() => readSshSettings(outside)),
        findFolder: (variable) => findSocketFolder(outside, variable),
      },
    },
    diagnostics: [loaded, sourced, declared].flatMap((step) => step?.diagnostics ?? []),
  };
}

/** Whether a file declares a host source, or has an entry that refers to one. */
function usesHostSources({ hostSources, amendments, hosts }: FileDefinitions): boolean {
  return (
    hostSources.length > 0 ||
    hosts.some(({ entry }) => entry !== undefined) ||
    amendments.some(({ entry }) => entry?.each ?? entry?.amends)
  );
}

/** Joins the definitions into one inventory, checks it and its exports, and leaves out the disabled hosts. */
function check({
  value: definitions,
  diagnostics,
}: Outcome<Definitions>): Outcome<LoadedInventory> {
  const { system, workspace, declarations, sourced } = definitions;
  const { path, upstreams, hasProtectedFiles } = workspace;
  const checked = assembleInventory(workspace, sourced);
  const whole = withMergeSetting(checked.value, definitions);
  const enabled = withoutDisabled(whole);
  const hasDisabled = enabled.allHosts !== undefined;
  const kept = hasDisabled && definitions.keepsDisabled() ? whole : enabled;
  const inventory = hasProtectedFiles ? { ...kept, hasProtectedFiles } : kept;
  const exports =
    inventory.exports.length === 0
      ? noExports
      : ownExports(inventory.exports, {
          types: declarations?.types ?? upstreams?.types,
          referenceTypeOf: upstreams?.referenceTypeOf,
        });
  const allDiagnostics = [
    ...diagnostics,
    ...checked.diagnostics,
    ...exports.diagnostics,
    ...(upstreams?.diagnostics(workspace.complete) ?? []),
    ...findSlips(workspace),
    ...(hasPatterns(inventory)
      ? findMistakenWildcards(inventory, workspace.complete && !sourced?.hostSources)
      : []),
  ];
  const { documents, complete } = workspace;
  return {
    value: {
      workspace,
      inventory,
      declarations,
      ...(sourced && { hostSources: sourced.hostSources }),
      exports: exports.value,
      sound: !hasErrors(allDiagnostics),
      openBeside: once(() =>
        hasDefaults(inventory) || hasVarsFolder(system, path)
          ? openBeside(system, path)
          : undefined,
      ),
      lacksLayer: layersLackedBy(documents, allDiagnostics, complete),
      ssh: definitions.ssh,
    },
    diagnostics: finish(allDiagnostics, workspace),
  };
}

/** If Ansible merges maps, one on a group could undo a `!replace`. */
function withMergeSetting(inventory: Inventory, { system, workspace }: Definitions): Inventory {
  const matters =
    inventory.ansible.groupVariables && workspace.documents.some(({ usesMarkers }) => usesMarkers);
  return matters && projectMergesMaps(system, workspace.path)
    ? { ...inventory, mergesMaps: true }
    : inventory;
}

/** Applies what the author has accepted, and hides secrets. */
function finish(diagnostics: readonly Diagnostic[], workspace: Workspace): readonly Diagnostic[] {
  const hasMistakes = diagnostics.some(({ mistake }) => mistake !== undefined);
  const judged = hasMistakes ? acceptMistakes(diagnostics, workspace.documents) : diagnostics;
  return withoutSecrets(judged, workspace.secrets);
}

const noExports: Outcome<readonly OwnExport[]> = { value: [], diagnostics: [] };

/**
 * Resolves the selected hosts of a loaded inventory. The diagnostics cover only this phase: combine
 * them with those from loading, and use the value only if neither contains an error.
 */
export function resolveHosts(
  loaded: LoadedInventory,
  selection: Selection,
): Outcome<ResolvedInventory> {
  const { workspace, inventory, declarations, hostSources, sound, lacksLayer } = loaded;
  const usesMarkers = workspace.documents.some((document) => document.usesMarkers);
  const declared = declarations?.variables.variables ?? [];
  const needsBeside = usesMarkers || declared.length > 0 || mayMeetFiles(inventory);
  const { value, diagnostics } = resolveInventory(inventory, {
    selection,
    files: workspace.files,
    usesMarkers,
    beside: needsBeside ? loaded.openBeside() : undefined,
    openBeside: loaded.openBeside,
    complete:
      workspace.complete &&
      hostSources?.isComplete !== false &&
      workspace.files.some((file) => file.hostsKey !== undefined),
    sound,
    lacksLayer,
    declared,
    closedBy: declarations?.variables.closedBy,
    referenceTypeOf: workspace.upstreams?.referenceTypeOf,
    isStatic: workspace.upstreams?.isStatic ?? false,
    ssh: loaded.ssh,
  });
  return { value, diagnostics: finish(diagnostics, workspace) };
}

/**
 * Sorts diagnostics by the order in which files were read, then by position. Removes duplicates
 * caused by YAML aliases.
 */
export function inReadingOrder(
  { workspace }: LoadedInventory,
  diagnostics: readonly Diagnostic[],
): Diagnostic[] {
  const { documents, upstreams, secrets } = workspace;
  const paths = documents.map(({ source }) => source.path);
  const distinct = withoutRepeats(inFileOrder(diagnostics, paths));
  return [...withoutSecrets(upstreams?.withOrigins(distinct) ?? distinct, secrets)];
}

/**
 * Reads the state of each upstream of the inventory at `path`. The list is empty if it has no
 * upstreams.
 */
export async function readUpstreamStates(
  system: System,
  path: string,
  options: Pick<LoadOptions, 'store'> = {},
): Promise<readonly UpstreamState[]> {
  const { upstreams } = startLoading(system, path, options);
  const states = await upstreams?.readStates(system);
  return [...(states ?? [])].map(([name, read]) => ({
    name,
    read,
    remedy: upstreams?.applyRemedy(name) ?? '',
  }));
}

/** The state of an upstream, with advice on how to apply it. */
export interface UpstreamState {
  readonly name: string;
  readonly read: StateRead;
  readonly remedy: string;
}

/** A loaded and resolved inventory, with all diagnostics in file order. */
export interface Resolution {
  readonly loaded: LoadedInventory;
  readonly resolved: ResolvedInventory;
  readonly diagnostics: readonly Diagnostic[];
  /** False if there is an error other than a likely mistake, in which case `resolved` contains only what could be built. */
  readonly valid: boolean;
  /** Set only by `validatePath` and its variants. */
  readonly silencing?: Silencing;
}

/** Loads, checks and resolves the inventory at `path`, without reading any state. */
export function resolvePath(
  system: System,
  path: string,
  selection: Selection = everything,
  options: LoadOptions = {},
): Resolution {
  return resolve(loadInventory(system, path, options), selection);
}

/** Like `resolvePath`, but with the values that upstreams have applied. */
export function resolveApplied(
  system: System,
  path: string,
  selection: Selection = everything,
  outside: System = system,
): Resolution | Promise<Resolution> {
  const loaded = loadApplied(system, path, outside);
  return loaded instanceof Promise
    ? loaded.then((outcome) => resolve(outcome, selection))
    : resolve(loaded, selection);
}

function resolve(loaded: Outcome<LoadedInventory>, selection: Selection): Resolution {
  const resolved = resolveHosts(loaded.value, selection);
  const diagnostics = inReadingOrder(loaded.value, [
    ...loaded.diagnostics,
    ...resolved.diagnostics,
  ]);
  return {
    loaded: loaded.value,
    resolved: resolved.value,
    diagnostics,
    valid: !hasErrors(diagnostics),
  };
}

/**
 * Like `resolvePath`, but adds the warnings that only `validate` computes, applies ignore comments, and gives
 * likely mistakes as errors. A host source without a current snapshot is only a warning here.
 */
export function validatePath(
  system: System,
  path: string,
  selection: Selection = everything,
  options: LoadOptions = {},
): Resolution {
  return runSteps(validateSteps(system, path, selection, options));
}

/** The library's `validatePath`. As for the command `validate`, a likely mistake makes the inventory invalid. */
export function validateStrictly(...args: Parameters<typeof validatePath>): Resolution {
  const resolution = validatePath(...args);
  return { ...resolution, valid: !hasErrors(resolution.diagnostics) };
}

/** Like `validatePath`, but yields after each phase. */
export function* validateSteps(
  system: System,
  path: string,
  selection: Selection,
  options: LoadOptions,
): Steps<Resolution> {
  const workspace = loadWorkspace(system, path, options);
  yield;
  const loaded = check(
    readHostSources(system, workspace, {
      ...options,
      snapshots: { areOptional: true, ...options.snapshots },
    }),
  );
  yield;
  const resolution = resolve(loaded, selection);
  yield;
  return yield* withWarnings(resolution, selection);
}

/** Like `validatePath`, but with the values that upstreams have applied. */
export async function validateApplied(
  system: System,
  path: string,
  selection: Selection = everything,
  options: AppliedOptions = {},
): Promise<Resolution> {
  const loaded = await loadApplied(system, path, system, options);
  return runSteps(withWarnings(resolve(loaded, selection), selection));
}

/** Adds the warnings that only `validate` computes. Some need a valid inventory with all its hosts selected. */
function* withWarnings(resolution: Resolution, { hosts, tags }: Selection): Steps<Resolution> {
  const { loaded, resolved, valid, diagnostics } = resolution;
  const omitted =
    valid && loaded.inventory.ansible.groupVariables ? findOmittedFromGroups(resolved) : [];
  const hasAllHosts = loaded.workspace.complete && loaded.hostSources?.isComplete !== false;
  const wildcards = hasPatterns(loaded.inventory)
    ? checkWildcards(loaded.inventory, hasAllHosts, loaded.hostSources !== undefined)
    : [];
  const fullyResolved = valid && hosts.length + tags.length === 0 ? resolved : undefined;
  const warned = yield* addWarnings(
    loaded,
    fullyResolved,
    [...diagnostics, ...omitted, ...wildcards],
    (all) => inReadingOrder(loaded, all),
  );
  return { ...resolution, ...warned };
}
