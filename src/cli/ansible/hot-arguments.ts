/**
 * Recognizes the arguments that Ansible passes. Such a call is named "hot", because Ansible
 * waits for it before every play, so it does not load the commands. This module returns a request
 * only for a `--list` or `--host` call that is clearly valid. Anything else is left to yargs,
 * which also reports errors. This module does not know the command names: `mayBeCommand` only checks
 * whether the FILE argument looks like one.
 */
import { parseArgs } from 'node:util';
import type { CacheFlag } from '../../ansible/cache/cache.js';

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
  /** True if the caller is the inventory plugin. */
  readonly plugin?: true | undefined;
}

export interface HostRequest extends Request {
  readonly kind: 'host';
  readonly host: string;
  readonly file: string | undefined;
  readonly compact: boolean;
  readonly cache: CacheFlag;
}

export type HotRequest = ListRequest | HostRequest;

/** The version of the private format in which the program answers the plugin. */
export const pluginFormat = '2';

const flag = { type: 'boolean' } as const;
const texts = { type: 'string', multiple: true } as const;
const options = {
  list: flag,
  compact: flag,
  'no-cache': flag,
  'refresh-cache': flag,
  renew: flag,
  'include-disabled': flag,
  host: texts,
  inventory: { ...texts, short: 'i' },
  tag: texts,
  service: texts,
  'plugin-format': texts,
} as const;

/** Returns the request that the arguments make, or undefined if they need yargs. */
export function parseHotArguments(args: readonly string[]): HotRequest | undefined {
  let parsed;
  try {
    parsed = parseArgs({ args: [...args], options, allowPositionals: true });
  } catch {
    return undefined;
  }
  const { values, positionals } = parsed;
  const files = [...(values.inventory ?? []), ...positionals];
  const hosts = values.host ?? [];
  const [tags, services] = [splitNames(values.tag), splitNames(values.service)];
  const format = values['plugin-format']?.join();
  if (tags === undefined || services === undefined || files.length > 1) return undefined;
  if (format !== undefined && format !== pluginFormat) return undefined;
  if ([...files, ...hosts, ...tags, ...services].some((word) => /^(?:[-=]|$)/.test(word)))
    return undefined;
  const common = {
    file: files[0],
    compact: values.compact === true,
    cache: chooseCacheFlag((name) => values[name] === true),
    ...(values['include-disabled'] === true && { includeDisabled: true }),
  };
  if (values.list === true)
    return hosts.length > 0
      ? undefined
      : { kind: 'list', ...common, tags, services, ...(format && { plugin: true }) };
  const [host] = hosts;
  const hasFlagsOfList = tags.length + services.length > 0 || format !== undefined;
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

/** Lists the names in values such as `web,db`. Returns undefined if a name is empty. */
function splitNames(values: readonly string[] = []): readonly string[] | undefined {
  const names = values.flatMap((value) => value.split(','));
  return names.includes('') ? undefined : names;
}
