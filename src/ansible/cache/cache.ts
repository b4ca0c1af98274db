/**
 * Caches the output of `--list`, if the inventory or the user asks for that, or by default as
 * `default-entries.ts` decides. On a hit, the entry is printed without loading the resolver; `--host`
 * extracts its host from the entry for the whole list.
 *
 * Correctness. The output of a successful run depends on only two things:
 *
 * 1. The digest of the built program, the Node version, the inventory's path and the options. These
 * form the entry's key, which is compared in full.
 *
 * 2. The results of the `System` calls made while the inventory was loaded and resolved. All I/O goes through
 * `System`, which an architecture test enforces. `observe` records every call with its result,
 * including missing files, and disables caching if a call cannot be repeated. The working directory
 * is not recorded: it only affects file names in messages, and a successful run prints none.
 *
 * Live sources add a third: the environment, because it decides whether their snapshots may be used.
 * Routes add Ansible's ssh settings and its folder for sockets, which a hit looks up again.
 *
 * If the key matches and every call still has the same result, a new run would therefore print the
 * same bytes.
 *
 * Files are compared by their stamp rather than their content: the device, inode, size, mtime and
 * ctime (in nanoseconds) of the descriptor that was read. A write updates the ctime, which programs
 * cannot set, and replacing the file changes the inode. Only two changes within one clock tick can
 * have the same time, so a file that changed less than 2 s before it was read is also compared by a
 * hash of its content. The stamp is taken before reading, so a change during the read invalidates
 * the entry. Writes through a shared memory mapping may not update the stamp immediately, but
 * editors do not write that way.
 *
 * A hit does not read the inventory, so the entry itself records its timeout and who enabled the
 * cache. Changing these settings changes an inventory file, which invalidates the entry.
 *
 * Integrity. An entry is one file with one checksum (`entry.ts`), which every hit verifies before it
 * prints anything.
 */
import { dirname, join } from 'node:path';
import { shortHash } from '../../base/data/short-hash.js';
import { cacheFolder } from '../../base/platform/cache-folder.js';
import type { System } from '../../base/platform/system.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { parseYesNo } from '../../base/text/parse-yes-no.js';
import { findSocketFolder, readSshSettings } from '../../formats/ansible-config/ssh-settings.js';
import { build } from './build.js';
import { isUsableFolder, type Disk } from './disk.js';
import { readEntry, writeEntry, type CacheEntry, type Header, type ListOptions } from './entry.js';
import { extractHost } from './extract-host.js';
import { revalidate, withAttributes, type Observation } from './observe.js';
import { recordEntry, type Chunk, type Delivery } from './record-entry.js';
import { maxAgeSeconds, outputFile } from './tidy.js';
import { digestEnvironment } from '../../inventory/host-sources/fetch-environment.js';

/**
 * The option on the command line: `--no-cache`, `--refresh-cache`, `--renew`, or none. Unlike
 * `refresh`, `renew` does not enable the cache.
 */
export type CacheFlag = 'avoid' | 'refresh' | 'renew' | undefined;

/** How a run may use the cache. */
interface CachePlan {
  readonly folder: string;
  readonly reads: boolean;
  /** True if the user enabled the cache, regardless of the inventory. */
  readonly isEnabledByUser: boolean;
}

/**
 * The cache setting of an inventory. An object enables the cache, with `timeout` in seconds. `none`
 * means that the inventory does not ask for it. `never` forbids caching, even if the user enables it.
 */
export type CacheSetting = { readonly timeout: number | undefined } | 'none' | 'never';

export { cacheFolder };

/** The subfolder of the cache that contains compiled code. */
export const codeFolderName = 'v8';

const enablingVariable = 'INVENTORY_SCRIPT_CACHE';

/**
 * Decides how a run uses the cache. The flag overrides the environment, which overrides the
 * inventory (checked later). Returns undefined if the cache must not be used.
 */
export function planCache(system: System, flag: CacheFlag): CachePlan | undefined {
  const isEnabled = parseYesNo(system.env[enablingVariable]);
  if (flag === 'avoid' || (flag !== 'refresh' && isEnabled === false)) return undefined;
  const folder = cacheFolder(system);
  if (folder === undefined) return undefined;
  return {
    folder,
    reads: flag === undefined,
    isEnabledByUser: flag === 'refresh' || isEnabled === true,
  };
}

/** The plan and the disk that a run uses to cache its output. */
export interface CacheAccess {
  readonly disk: Disk;
  readonly plan: CachePlan;
}

/** The cached output of `--list`; undefined if it must be computed. */
export function storedList(
  system: System,
  { disk, plan }: CacheAccess,
  options: ListOptions,
): Delivery | undefined {
  const cached = findEntry(system, disk, plan, options);
  return cached && { output: [cached.output], finish: cached.renew };
}

/** The output of `--host` from the cached list; undefined if it must be computed, as it always must with `--compact`. */
export function storedHost(
  system: System,
  { disk, plan }: CacheAccess,
  options: Omit<ListOptions, 'tags' | 'services'>,
  name: string,
): Delivery | undefined {
  if (options.compact) return undefined;
  const cached = findEntry(system, disk, plan, { ...options, tags: [], services: [] });
  // With `variables: groups`, the list lacks the values that a host gets from its groups.
  if (cached === undefined || cached.header.hosts === 0 || cached.header.hasDefaults)
    return undefined;
  const host = extractHost(cached.output, name);
  return host && { output: [host], finish: cached.renew };
}

/**
 * Caches the output of `--list` as it is computed. Returns undefined if caching is disabled or
 * impossible.
 */
export function recordList(
  system: System,
  { disk, plan }: CacheAccess,
  options: ListOptions,
  run: {
    readonly setting: CacheSetting;
    /** Called only if nobody has asked for the cache, since it may start Git. */
    readonly isCachedByDefault: (observations: readonly Observation[]) => boolean;
    /** The calls of `System` with their results; undefined if one of them cannot be repeated. */
    readonly observations: readonly Observation[] | undefined;
    readonly chunks: Iterable<Chunk>;
    /** When the output becomes too old, whatever the settings say. */
    readonly expiresAt?: number | undefined;
    readonly environments?: Header['environments'];
    readonly socketFolders?: Header['socketFolders'];
    readonly hasDefaults?: boolean;
  },
): Delivery | undefined {
  const { setting, observations, chunks, environments, expiresAt = Infinity } = run;
  const createdAt = system.now();
  const secondsLeft = Math.floor((expiresAt - createdAt) / 1000);
  if (secondsLeft < 1 || observations === undefined || setting === 'never') return undefined;
  const asker = plan.isEnabledByUser ? 'environment' : 'default';
  const enabledBy = setting === 'none' ? asker : 'inventory';
  const hasFolder =
    enabledBy === 'default'
      ? run.isCachedByDefault(observations) && ensureOwnFolder(system, disk, plan.folder)
      : ensureFolder(disk, plan.folder);
  if (!hasFolder) return undefined;
  const key = entryKey(options);
  // Only the end of an entry makes a run ask Git again.
  const ownTimeout = setting === 'none' ? undefined : setting.timeout;
  const configuredTimeout = enabledBy === 'default' ? maxAgeSeconds : (ownTimeout ?? null);
  const header: Omit<Header, 'hosts'> = {
    key,
    options,
    createdAt,
    timeout: secondsLeft < (configuredTimeout ?? Infinity) ? secondsLeft : configuredTimeout,
    enabledBy,
    observations: withAttributes(system, observations),
    environments,
    socketFolders: run.socketFolders,
    sshSettings: digestSshSettings(system),
    ...(run.hasDefaults && { hasDefaults: true }),
  };
  return recordEntry(disk, entryPath(plan, options), chunks, header);
}

/** Checks whether an entry is still up to date; `foreign` means that another version wrote it. */
export function entryStatus(
  system: System,
  { key, options, observations, timeout, createdAt }: Header,
): 'current' | 'outdated' | 'foreign' {
  if (key !== entryKey(options)) return 'foreign';
  return isUnexpired(timeout, createdAt, system.now()) &&
    revalidate(system, observations) !== undefined
    ? 'current'
    : 'outdated';
}

/**
 * The folder for Node's compile cache, which contains no user data. Unless the user enabled the
 * cache, it is created only inside a folder of the user, so that `sudo` leaves nothing in another home.
 */
export function codeFolder(disk: Disk, plan: CachePlan | undefined): string | undefined {
  if (plan === undefined) return undefined;
  const isUsable =
    plan.isEnabledByUser || disk.ownsFolder(dirname(plan.folder))
      ? ensureFolder(disk, plan.folder)
      : isUsableFolder(disk, plan.folder);
  return isUsable ? join(plan.folder, codeFolderName) : undefined;
}

/** Like `ensureFolder`, but creates it only inside a folder of the user, so that `sudo` leaves nothing in another home. */
export function ensureOwnFolder(system: System, disk: Disk, folder: string): boolean {
  const nearest = pathAndParents(folder).find((path) => system.kindOf(path) !== undefined);
  return nearest !== undefined && disk.ownsFolder(nearest) && ensureFolder(disk, folder);
}

/** Creates the folder if it is missing, and returns whether it is usable. */
function ensureFolder(disk: Disk, folder: string): boolean {
  const status = disk.folderStatus(folder);
  if (status.ok && status.value === 'missing') disk.makeFolder(folder);
  return isUsableFolder(disk, folder);
}

/** A valid entry. Call `renew` after using it, so that later runs have less to check. */
interface CacheHit extends CacheEntry {
  readonly renew: () => void;
}

/** Reads the entry for these options, if there is one and a new run would print the same. */
function findEntry(
  system: System,
  disk: Disk,
  plan: CachePlan,
  options: ListOptions,
): CacheHit | undefined {
  if (!plan.reads || !isUsableFolder(disk, plan.folder)) return undefined;
  const key = entryKey(options);
  const path = entryPath(plan, options);
  const entry = readEntry(disk, path);
  if (entry === undefined) return undefined;
  const { header, output } = entry;
  const observations =
    header.key === key && mayBeUsed(header, plan, system.now()) && fitsEnvironment(system, header)
      ? revalidate(system, header.observations)
      : undefined;
  if (observations === undefined) return undefined;
  const renew = (): void => {
    if (observations !== header.observations)
      writeEntry(disk, path, { ...header, observations }, [output]);
  };
  return { header, output, renew };
}

function mayBeUsed(
  { enabledBy, timeout, createdAt }: Header,
  plan: CachePlan,
  currentTime: number,
): boolean {
  if (enabledBy === 'environment' && !plan.isEnabledByUser) return false;
  return isUnexpired(timeout, createdAt, currentTime);
}

/** Whether the variables of the environment that live sources depend on, and the settings for ssh, are the same as when the entry was written. */
function fitsEnvironment(
  system: System,
  { environments = [], socketFolders = [], sshSettings }: Header,
): boolean {
  return (
    sshSettings === digestSshSettings(system) &&
    environments.every((each) => each.digest === digestEnvironment(system, each)) &&
    socketFolders.every(({ variable, path, room }) => {
      const current = findSocketFolder(system, variable);
      return current.path === path && current.room === room;
    })
  );
}

function digestSshSettings(system: System): number {
  return shortHash(JSON.stringify(readSshSettings(system)));
}

function isUnexpired(timeout: number | null, createdAt: number, currentTime: number): boolean {
  return (
    timeout === null || (currentTime >= createdAt && currentTime - createdAt <= timeout * 1000)
  );
}

/** Serializes everything that the output depends on, except for the results of `System` calls. */
function entryKey(options: ListOptions): string {
  const { path, compact, tags, services, plugin, includeDisabled = false } = options;
  const selection = [tags, services, includeDisabled];
  return JSON.stringify([build, process.version, path, compact, selection, plugin]);
}

function entryPath({ folder }: CachePlan, options: ListOptions): string {
  return join(folder, outputFile(options.path, entryKey(options)));
}
