/**
 * What a play sees: a resolved inventory with the `group_vars` and `host_vars` beside it and beside
 * the playbooks. Only the files of the selected hosts are read. Without such folders, the inventory
 * is returned as it is. The diagnostics are warnings about files that cannot be read.
 */
import { buildGroups } from '../output/groups.js';
import { carriedVariables, type CarriedVariables } from '../output/host-carriers.js';
import { memo } from '../../base/data/memo.js';
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { variableName } from '../../inventory/model/safe-name.js';
import { resolveHosts, type Resolution } from '../../pipeline.js';
import type { System } from '../../base/platform/system.js';
import { listFiles, type HostFiles, type VarsFile } from '../../inventory/resolve/host-files.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { everything } from '../../inventory/resolve/select.js';
import { displayName } from '../../base/source/display-name.js';
import { startOf } from '../../base/source/source.js';
import type { ParseText } from '../../formats/yaml/read/parse.js';
import type { Keyring } from '../../formats/vault/keyring.js';
import { addFiles } from './host-values.js';
import { readPlaySettings, type PlaySettings } from '../vars-files/play-settings.js';
import {
  openPlayFolders,
  rankGroups,
  type PlannedSource,
  type PlayFolders,
} from '../vars-files/precedence.js';
import { decryptVarsFile, readVarsFile, type VarsPath } from '../vars-files/read-vars-file.js';
import type { AnyInventory } from '../../inventory/resolve/ordinary.js';
import { settleFolders } from './reduce-layers.js';

/** What users say about their plays. */
export interface PlayOptions {
  readonly playbookDir: string | undefined;
  readonly openKeyring: () => Keyring;
}

export interface PlayRequest {
  readonly settings: PlaySettings;
  readonly resolved: ResolvedInventory;
  /** Resolves all hosts and services, which groups depend on. Omitted if `resolved` has them all. */
  readonly resolveAll?: (() => Outcome<ResolvedInventory>) | undefined;
  readonly parse?: ParseText | undefined;
}

/** Encrypted files stay unread. */
export function viewAsPlay(system: System, request: PlayRequest): Outcome<ResolvedInventory> {
  const plan = planPlay(system, request);
  return plan === undefined ? { value: request.resolved, diagnostics: [] } : finish(request, plan);
}

/** Like `viewAsPlay`, but decrypts what it can. The keyring is opened only for an encrypted file. */
export async function viewAsPlayDecrypted(
  system: System,
  request: PlayRequest,
  openKeyring: () => Keyring,
): Promise<Outcome<ResolvedInventory>> {
  const { ordinary }: AnyInventory = request.resolved.inventory;
  if (ordinary !== undefined)
    return { value: request.resolved, diagnostics: ordinary.listUnread(request.resolved) };
  const plan = planPlay(system, request);
  if (plan === undefined) return { value: request.resolved, diagnostics: [] };
  let keyring: Keyring | undefined;
  for (const [path, file] of plan.files)
    if (file.isEncrypted)
      plan.files.set(path, await decryptVarsFile(file, (keyring ??= openKeyring())));
  return finish(request, plan);
}

/** Adds the files to some or all hosts of a loaded inventory. */
export function viewSelection(
  system: System,
  resolution: Pick<Resolution, 'loaded' | 'resolved'>,
  { playbookDir, openKeyring }: PlayOptions,
): Promise<Outcome<ResolvedInventory>> {
  const request = requestSelection(system, resolution, playbookDir);
  return viewAsPlayDecrypted(system, request, openKeyring);
}

export function requestSelection(
  system: System,
  { loaded, resolved }: Pick<Resolution, 'loaded' | 'resolved'>,
  playbookDir: string | undefined,
): PlayRequest {
  return {
    settings: readPlaySettings(system, [loaded.inventory.path], playbookDir),
    resolved,
    resolveAll: () => resolveHosts(loaded, everything),
  };
}

interface PlayPlan {
  /** For each selected host. Hosts without files of their own share a list if their groups are equal. */
  readonly sources: ReadonlyMap<string, readonly PlannedSource[]>;
  readonly files: Map<VarsPath, VarsFile>;
  readonly carriedBy: CarriedVariables;
  readonly unlisted: readonly Diagnostic[];
}

function planPlay(
  system: System,
  { settings, resolved, resolveAll, parse }: PlayRequest,
): PlayPlan | undefined {
  const folders = openPlayFolders(system, settings);
  if (folders.all.length === 0) return undefined;
  const whole = resolveAll?.() ?? { value: resolved, diagnostics: [] };
  const groupsOfHost = rankGroups(buildGroups(whole.value));
  const shared = new Map<object, readonly PlannedSource[]>();
  const sources = new Map<string, readonly PlannedSource[]>();
  for (const { host } of resolved.hosts) {
    const groups = groupsOfHost(host.name);
    const common = memo(shared, groups, () => [...folders.planGroups(groups), 'host' as const]);
    const own = folders.planHost(host.name);
    sources.set(host.name, own.length === 1 ? common : [...common.slice(0, -1), ...own]);
  }
  const files = new Map<VarsPath, VarsFile>();
  for (const list of new Set(sources.values()))
    for (const source of list)
      if (typeof source !== 'string')
        memo(files, source, () => readVarsFile(system, source, parse));
  const mayCompete =
    !hasErrors(whole.diagnostics) && [...files.keys()].some(({ kind }) => kind === 'group_vars');
  return {
    sources,
    files,
    carriedBy: mayCompete ? carriedVariables(whole.value) : () => new Map(),
    unlisted: reportUnlisted(system, folders),
  };
}

function reportUnlisted(system: System, { all }: PlayFolders): readonly Diagnostic[] {
  return all
    .flatMap(({ unlisted }) => unlisted)
    .map((path) => {
      const name = displayName(system.cwd, path);
      const message = `\`${name}\` cannot be listed, and its files may override values`;
      return diagnostic('ansible/unread-vars-file', startOf({ path, name, text: '' }), message);
    });
}

function finish({ resolved, settings }: PlayRequest, plan: PlayPlan): Outcome<ResolvedInventory> {
  const spelling = findSpellings(resolved.inventory);
  const files = new Map([...plan.files].map(([path, file]) => [path, respell(file, spelling)]));
  const describe = (planned: readonly PlannedSource[], carried: Iterable<string>): HostFiles => {
    const sources = planned
      .filter((source) => source !== 'all')
      .flatMap((source) => (typeof source === 'string' ? source : (files.get(source) ?? [])));
    const keys = listFiles({ sources }).flatMap(({ vars }) => vars.entries.map(({ key }) => key));
    return {
      sources: settings.mergesMaps ? settleFolders(sources) : sources,
      mergesMaps: settings.mergesMaps,
      names: new Map(keys.map((key) => [key, spelling.inAnsible.get(key) ?? key])),
      carried: new Set(carried),
    };
  };
  const described = new Map<readonly PlannedSource[], Map<string, HostFiles>>();
  const value = addFiles(resolved, (host) => {
    const planned = plan.sources.get(host) ?? [];
    if (planned.every((source) => typeof source === 'string')) return undefined;
    const carried = plan.carriedBy(host);
    const byCarriers = memo(described, planned, () => new Map<string, HostFiles>());
    const carriers = [...new Set(carried.values())].join();
    return memo(byCarriers, carriers, () => describe(planned, carried.keys()));
  });
  const unread = [...files.values()].flatMap((file) => file.unread ?? []);
  return { value, diagnostics: [...plan.unlisted, ...unread] };
}

/** The variables that Ansible receives under another name, such as `api-token` as `api_token`. */
interface Spellings {
  readonly inAnsible: ReadonlyMap<string, string>;
  readonly inInventory: ReadonlyMap<string, string>;
}

function findSpellings({ vars, tags, hosts, ansible }: Inventory): Spellings {
  const inAnsible = new Map<string, string>();
  const owners = [...tags.values(), ...new Set(hosts.map(({ definition }) => definition))];
  for (const layer of [...vars, ...owners.map((owner) => owner.vars)])
    for (const { key } of layer?.entries ?? []) {
      const name = variableName(key, ansible);
      if (name !== key) inAnsible.set(key, name);
    }
  return { inAnsible, inInventory: new Map([...inAnsible].map(([key, name]) => [name, key])) };
}

/**
 * Spells the variables of a file as the inventory does. `api-token` in a file does not override the
 * inventory's `api-token`, and no template can name it, so it is dropped.
 */
function respell(file: VarsFile, { inAnsible, inInventory }: Spellings): VarsFile {
  if (inAnsible.size === 0) return file;
  const entries = file.vars.entries
    .filter(({ key }) => !inAnsible.has(key))
    .map((entry) => ({ ...entry, key: inInventory.get(entry.key) ?? entry.key }));
  return { ...file, vars: { ...file.vars, entries } };
}
