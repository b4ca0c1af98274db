/**
 * A hand-written parser for the arguments that Ansible passes. Such a call is named "hot", because Ansible
 * waits for it before every play, so it must not load a command-line library. The parser returns a request
 * only for a `--list` or `--host` call that is clearly valid. Anything else is left to the full parser,
 * which also reports errors. This module does not know the command names: `mayBeCommand` only checks
 * whether the FILE argument looks like one.
 */
import type { CacheFlag } from '../../tools/cache/cache.js';
import type { PluginOptions } from '../../tools/cache/layout.js';
import { memo } from '../../base/data/memo.js';
import { fail, ok, type Result } from '../../base/data/result.js';

interface Request {
  /**
   * The names of commands, to suggest one if the inventory does not exist; undefined if they were
   * not loaded.
   */
  readonly commandNames?: readonly string[];
  /** True for `--include-disabled`. The environment can ask for that too. */
  readonly includeDisabled?: boolean;
}

export interface ListRequest extends Request {
  readonly kind: 'list';
  readonly file: string | undefined;
  readonly compact: boolean;
  /** Selected tags and services, in order; empty means all. */
  readonly tags: readonly string[];
  readonly services: readonly string[];
  readonly cache: CacheFlag;
  /** The options of the inventory plugin; undefined if the caller is not that plugin. */
  readonly plugin?: PluginOptions | undefined;
}

export interface HostRequest extends Request {
  readonly kind: 'host';
  readonly host: string;
  readonly file: string | undefined;
  readonly compact: boolean;
  readonly cache: CacheFlag;
}

export type HotRequest = ListRequest | HostRequest;

/** The flags parsed so far, with their values in order. */
interface HotFlags {
  readonly booleans: Set<string>;
  readonly values: Map<string, string[]>;
}

const booleanFlags = new Set([
  '--list',
  '--compact',
  '--no-cache',
  '--refresh-cache',
  '--renew',
  '--include-disabled',
]);
const flagsWithValue = new Set([
  '--host',
  '--inventory',
  '--tag',
  '--service',
  '--plugin-format',
  '--plugin-cache',
]);

/** Returns the request that the arguments make, or undefined if they need the full parser. */
export function parseHotArguments(args: readonly string[]): HotRequest | undefined {
  const flags = collectFlags(args);
  if (flags === undefined) return undefined;
  const files = flags.values.get('--inventory') ?? [];
  const hosts = flags.values.get('--host') ?? [];
  const tags = splitNames(flags.values.get('--tag'));
  const services = splitNames(flags.values.get('--service'));
  if (tags === undefined || services === undefined || files.length > 1) return undefined;
  const common = {
    file: files[0],
    compact: flags.booleans.has('--compact'),
    cache: chooseCacheFlag((name) => flags.booleans.has(`--${name}`)),
    ...(flags.booleans.has('--include-disabled') && { includeDisabled: true }),
  };
  const plugin = readPluginFlags(
    flags.values.get('--plugin-format')?.join(),
    flags.values.get('--plugin-cache')?.join(),
  );
  if (!plugin.ok) return undefined;

  if (flags.booleans.has('--list')) {
    if (hosts.length > 0) return undefined;
    return {
      kind: 'list',
      ...common,
      tags,
      services,
      ...(plugin.value && { plugin: plugin.value }),
    };
  }

  const [host] = hosts;
  const hasFlagsOfList = tags.length + services.length > 0 || plugin.value !== undefined;
  if (host === undefined || hosts.length > 1 || hasFlagsOfList) return undefined;
  return { kind: 'host', host, ...common };
}

/**
 * True if the FILE argument is a bare word, which the caller must check against the command names.
 */
export function mayBeCommand({ file }: HotRequest): boolean {
  return file !== undefined && /^[a-z][a-z-]*$/.test(file);
}

/** Picks the flag that decides about the cache: `--no-cache` wins over `--refresh-cache`, which wins over `--renew`. */
export function chooseCacheFlag(
  isSet: (name: 'no-cache' | 'refresh-cache' | 'renew') => boolean,
): CacheFlag {
  if (isSet('no-cache')) return 'avoid';
  if (isSet('refresh-cache')) return 'refresh';
  return isSet('renew') ? 'renew' : undefined;
}

/** Reads the values of `--plugin-format` and `--plugin-cache`, which the inventory plugin passes. */
export function readPluginFlags(
  format: string | undefined,
  timeout: string | undefined,
): Result<PluginOptions | undefined> {
  if (format === undefined)
    return timeout === undefined ? ok(undefined) : fail('--plugin-cache requires --plugin-format');
  // The plugin recognizes this message by the name of the flag.
  if (format !== '1') return fail(`--plugin-format expects 1, got ${JSON.stringify(format)}`);
  if (timeout === undefined) return ok({ cacheTimeout: undefined });
  return /^\d+$/.test(timeout)
    ? ok({ cacheTimeout: Number(timeout) })
    : fail(`--plugin-cache expects a number of seconds, got ${JSON.stringify(timeout)}`);
}

/** Sorts the arguments by flag. Returns undefined for an unknown flag, or for a flag without a usable value. */
function collectFlags(args: readonly string[]): HotFlags | undefined {
  const flags: HotFlags = { booleans: new Set(), values: new Map() };
  for (let index = 0; index < args.length; index++) {
    const { flag, value } = splitArgument(args[index] ?? '');
    if (booleanFlags.has(flag) && value === undefined) {
      flags.booleans.add(flag);
      continue;
    }
    if (!flagsWithValue.has(flag)) return undefined;
    const flagValue = value ?? args[++index];
    if (flagValue === undefined || flagValue === '' || flagValue.startsWith('-')) return undefined;
    memo(flags.values, flag, () => []).push(flagValue);
  }
  return flags;
}

/**
 * Splits `--flag=value`, `-iFILE` and a bare FILE into flag and value; a separate value is the next
 * argument.
 */
function splitArgument(argument: string): {
  readonly flag: string;
  readonly value: string | undefined;
} {
  if (argument === '-i') return { flag: '--inventory', value: undefined };
  if (argument.startsWith('--')) {
    const index = argument.indexOf('=');
    return index < 0
      ? { flag: argument, value: undefined }
      : { flag: argument.slice(0, index), value: argument.slice(index + 1) };
  }
  if (argument.startsWith('-i'))
    return { flag: '--inventory', value: argument.slice(2).replace(/^=/, '') };
  if (argument.startsWith('-')) return { flag: '', value: undefined };
  return { flag: '--inventory', value: argument };
}

/** Lists the names in values such as `web,db`. Returns undefined if a name is empty. */
function splitNames(values: readonly string[] = []): readonly string[] | undefined {
  const names = values.flatMap((value) => value.split(','));
  return names.includes('') ? undefined : names;
}
