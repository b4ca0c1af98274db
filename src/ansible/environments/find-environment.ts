/**
 * Finds the environment of a command that works on one: the sources that are named, or else an
 * inventory nearby, or else those of Ansible's `inventory` setting.
 * Loads late: Ansible names the inventory when it calls `--list`.
 */
import { basename, dirname, join, resolve } from 'node:path';
import { describeSetting, findReplacingSetting, isNamedBy } from './inventory-setting.js';
import { listTypedSources } from './configured-sources.js';
import { describeEnvironment, type Environment } from './environment.js';
import { findFormat, formatOf, readLeniently, resolveSources } from './source-format.js';
import { findKindOfSource } from '../files/file-kind.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import { notify } from '../../base/platform/notices.js';
import type { System } from '../../base/platform/system.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { readAnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { isForeignData, isInventoryName } from '../../inventory/load/recognize.js';
import {
  fileVariable,
  findInventory,
  type FindRequest,
  type Found,
  type NotFound,
} from './find-inventory.js';

interface EnvironmentRequest extends Pick<FindRequest, 'scriptPath'> {
  /** Every FILE and `-i FILE`. */
  readonly files: readonly string[];
  /** Without a password, an encrypted `inventory.yaml` counts as ours. */
  readonly hasPassword?: boolean;
}

/**
 * The first of `typed` is the inventory that was chosen. There is no `config`, because the settings
 * of the working directory apply.
 */
export function findEnvironment(
  system: System,
  { files, scriptPath, hasPassword = false }: EnvironmentRequest,
): Result<Environment, NotFound> {
  const accept = (
    sources: readonly string[],
    origin: Environment['origin'],
  ): Environment | undefined =>
    findFormat(system, sources) === 'ordinary' && (hasPassword || !isLocked(system, sources))
      ? { sources, typed: [], origin, config: undefined }
      : undefined;
  const named = accept(resolveSources(system, listNamed(system, files)), 'named');
  if (named !== undefined) return ok(named);
  const located = findInventory(system, { file: files[0], scriptPath }, (path) =>
    yieldsToSetting(system, path),
  );
  if ('cause' in located) {
    const configured =
      located.cause === 'nothing-named' ? accept(listConfigured(system), 'configured') : undefined;
    return configured === undefined ? fail(located) : ok(configured);
  }
  const nearby = located.origin === 'found' ? accept([located.path], 'found') : undefined;
  return ok(
    nearby ? (accept(listConfigured(system), 'configured') ?? nearby) : complete(system, located),
  );
}

/**
 * The environment of several `-i`, if exactly one of them is a typed inventory. As always, a folder
 * stands for the typed inventory in it.
 */
export function mergeWithTyped(system: System, files: readonly string[]): Environment | undefined {
  const named = resolveSources(system, files);
  const [typed, other] = new Set(
    named.filter((source) => findFormat(system, [source]) === 'typed'),
  );
  if (typed === undefined || other !== undefined) return undefined;
  const located = findInventory(system, { file: typed, scriptPath: typed });
  if ('cause' in located) return undefined;
  const sources = named.map((source) => (source === typed ? located.path : source));
  return { sources, typed: [located.path], origin: 'named', config: undefined };
}

/** For a command that reads only our format. The file may be in another, which the loader reports. */
export function findTypedInventory(system: System, request: FindRequest): Found | NotFound {
  // Without another candidate, the file need not be read before it is loaded.
  const hasRival = (path: string): boolean =>
    request.isSearched === true ||
    inventoryNames.every((name) => system.kindOf(join(dirname(path), name)) !== undefined) ||
    findReplacingSetting(system, readAnsibleConfig(system), path) !== undefined;
  return findInventory(system, request, (path) => hasRival(path) && yieldsToSetting(system, path));
}

export function listNamed({ env }: System, files: readonly string[]): readonly string[] {
  const fromEnvironment = env[fileVariable] ?? '';
  return files.length > 0 || fromEnvironment === '' ? files : [fromEnvironment];
}

function listConfigured(system: System): readonly string[] {
  const sources = readAnsibleConfig(system).get(settings.DEFAULT_HOST_LIST)?.value ?? [];
  return resolveSources(system, sources);
}

/** Whether a file with our usual name is encrypted as a whole, so that its format is unknown. */
export function isLocked(system: System, sources: readonly string[]): boolean {
  return sources
    .flatMap((path) => [path, ...inventoryNames.map((name) => join(path, name))])
    .some(
      (path) => isInventoryName(basename(path)) && isVaultText(readLeniently(system, path).text),
    );
}

/** Whether a file has our usual name, but is not what the user means. */
function yieldsToSetting(system: System, path: string): boolean {
  if (system.kindOf(path) !== 'file') return false;
  const file = readLeniently(system, path);
  if (file.text.startsWith('#!/usr/bin/env inventory-script\n')) return false;
  const kind = findKindOfSource(file);
  if (kind === 'playbook') return true;
  const isOrdinary = formatOf(kind) === 'ordinary';
  if (!isOrdinary && !isForeignData(file.text)) return false;
  const setting = findReplacingSetting(system, readAnsibleConfig(system), path);
  if (setting === undefined) return false;
  return !isOrdinary || findFormat(system, setting.value) !== 'unknown';
}

/** Adds the sources that Ansible reads together with a typed inventory that was not named. */
function complete(system: System, { path, origin }: Found): Environment {
  const sources = origin === 'named' ? [] : listConfigured(system);
  if (!isNamedBy(system, sources, path))
    return { sources: [path], typed: [path], origin, config: undefined };
  const isOther = (other: string): boolean => system.realPath(other) !== system.realPath(path);
  const others = listTypedSources(system, sources.filter(isOther)).filter(isOther);
  return { sources, typed: [path, ...others], origin: 'configured', config: undefined };
}

/** Tells the user if Ansible would not read the inventory that was found nearby. */
export function notifyOfOtherInventory(system: System, path: string): void {
  const setting = findReplacingSetting(system, readAnsibleConfig(system), path);
  if (setting === undefined) return;
  const name = describeEnvironment(system, { sources: [path] });
  notify(
    system,
    `using \`${name}\`, but Ansible uses ${describeSetting(system, setting)}; choose one with -i, or change the setting`,
  );
}

export interface OrdinarySources {
  /** Absolute paths, or lists of hosts. */
  readonly sources: readonly string[];
  /** True if they come from Ansible's `inventory` setting. */
  readonly areConfigured: boolean;
}

/**
 * The environment, if none of its sources is in our format. A recursive command in the working
 * directory gets it only if there is no typed inventory below.
 */
export function findOrdinarySources(
  system: System,
  { isRecursive, ...request }: EnvironmentRequest & { readonly isRecursive: boolean },
): OrdinarySources | undefined {
  const named = listNamed(system, request.files);
  const isSearch = isRecursive && named.every((word) => resolve(system.cwd, word) === system.cwd);
  const located = findEnvironment(system, isSearch ? { ...request, files: [] } : request);
  if (!located.ok || located.value.typed.length > 0) return undefined;
  if (isSearch && findFormat(system, [system.cwd]) === 'typed') return undefined;
  return { sources: located.value.sources, areConfigured: located.value.origin === 'configured' };
}

/** Whether `lint --recursive` would read these files or folders with Ansible. */
export function isOrdinaryInventory(system: System, files: readonly string[]): boolean {
  return (
    findOrdinarySources(system, { files, scriptPath: 'inventory-script', isRecursive: true }) !==
    undefined
  );
}
