/**
 * The file of a cache entry, which is read and written as a whole:
 *
 *   1c291ca3         the CRC-32 of all that follows this line
 *   {"key": …}       the header, as JSON on one line
 *   …                the bytes of standard output, exactly
 *
 * The checksum detects damage, not tampering: whoever can write to the user's private folder already has the user's access.
 */
import type { UsedSocketFolder } from '../../formats/ansible-config/ssh-settings.js';
import type { Disk } from './disk.js';
import type { Observation } from './observe.js';
import type { FetchPlace } from '../../inventory/host-sources/fetch-environment.js';

/** The options that the output of `--list` depends on. */
export interface ListOptions {
  /** Absolute path of the inventory. */
  readonly path: string;
  readonly compact: boolean;
  readonly tags: readonly string[];
  readonly services: readonly string[];
  readonly includeDisabled?: boolean | undefined;
  /** True if the output is for the inventory plugin. */
  readonly plugin?: true | undefined;
}

/** The request that an entry was recorded for, and the conditions under which it is valid. */
export interface Header {
  /**
   * Everything that the output depends on, except for the results of `System` calls. See
   * `entryKey`.
   */
  readonly key: string;
  /** The part of the key that the user chose. */
  readonly options: ListOptions;
  /** Milliseconds since 1970. */
  readonly createdAt: number;
  /** The entry's lifetime in seconds. If null, it stays valid until an observation changes. */
  readonly timeout: number | null;
  /**
   * What enabled the cache. An `environment` entry is used only while the environment still enables
   * the cache.
   */
  readonly enabledBy: 'inventory' | 'environment' | 'default';
  /** The number of hosts that have all their variables in `_meta.hostvars`. */
  readonly hosts: number;
  /** Set if `--host` may have to say that `defaults` add to the variables of a host, which the entry cannot. */
  readonly hasDefaults?: true;
  readonly observations: readonly Observation[];
  /** One for each live source. The entry is used only where a fetch would have the same digest. */
  readonly environments?: readonly FetchEnvironment[] | undefined;
  /** The entry is used only where Ansible's settings give the same folders. */
  readonly socketFolders?: readonly UsedSocketFolder[] | undefined;
  /** A hash of Ansible's settings for ssh, which may have a route. */
  readonly sshSettings?: number;
}

interface FetchEnvironment extends FetchPlace {
  readonly digest: string | undefined;
}

export interface CacheEntry {
  readonly header: Header;
  readonly output: Buffer;
}

/** The length of the first line, with its line break. */
const checksumBytes = 9;

/** Undefined if the entry is missing, damaged or truncated. */
export function readEntry(disk: Disk, path: string): CacheEntry | undefined {
  const bytes = disk.read(path)?.bytes;
  if (bytes === undefined) return undefined;
  const rest = bytes.subarray(checksumBytes);
  const headerEnd = rest.indexOf('\n');
  if (headerEnd < 0 || bytes.toString('latin1', 0, checksumBytes) !== checksumLine([rest]))
    return undefined;
  return {
    header: JSON.parse(rest.toString('utf8', 0, headerEnd)) as Header,
    output: rest.subarray(headerEnd + 1),
  };
}

/** Replaces the entry at `path`. A failure is silent, and changes nothing. */
export function writeEntry(
  disk: Disk,
  path: string,
  header: Header,
  output: readonly Uint8Array[],
): void {
  const rest = [Buffer.from(`${JSON.stringify(header)}\n`), ...output];
  disk.write(path, [Buffer.from(checksumLine(rest)), ...rest]);
}

/** Loads `node:zlib` on demand, so that a run without the cache does not pay for it. */
function checksumLine(pieces: readonly Uint8Array[]): string {
  const { crc32 } = process.getBuiltinModule('node:zlib');
  const checksum = pieces.reduce((sum, piece) => crc32(piece, sum), 0);
  return `${checksum.toString(16).padStart(checksumBytes - 1, '0')}\n`;
}
