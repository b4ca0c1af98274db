/** Runs `--list` and `--host` in this process, with a temporary cache folder. */
import { mkdirSync, readdirSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { HotRequest, ListRequest } from '../../../src/cli/ansible/hot-arguments.js';
import { answerAnsible } from '../../../src/cli/ansible/hot.js';
import type { CommandResult } from '../../../src/cli/terminal/output.js';
import { answerFromCache } from '../../../src/cli/ansible/stored.js';
import { nodeDisk, type Disk } from '../../../src/ansible/cache/disk.js';
import { nodeSystem, type System } from '../../../src/base/platform/system.js';
import { temporaryFolder } from '../ansible.js';

export interface Answer {
  readonly from: 'cache' | 'computed';
  readonly text: string;
  readonly exitCode: number;
  readonly stderr: string;
}

export interface Sandbox {
  readonly folder: string;
  /** The cache's folder; it does not exist at first. */
  readonly cache: string;
  readonly env: Record<string, string | undefined>;
  readonly pathOf: (name: string) => string;
}

/** Creates a folder with these files, and an environment that enables the cache. */
export function createSandbox(files: Readonly<Record<string, string>>): Sandbox {
  const folder = temporaryFolder('world');
  const cache = join(temporaryFolder('home'), 'cache');
  const pathOf = (name: string): string => join(folder, name);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(pathOf(name)), { recursive: true });
    writeFileSync(pathOf(name), text);
  }
  return {
    folder,
    cache,
    pathOf,
    env: { INVENTORY_SCRIPT_CACHE: '1', INVENTORY_SCRIPT_CACHE_DIR: cache },
  };
}

/** Returns the real system inside a sandbox, with the clock advanced by `later`. */
export function systemOf({ folder, env }: Sandbox, later = 0): System {
  return { ...nodeSystem, cwd: folder, env, now: () => Date.now() + later };
}

export const list: ListRequest = {
  kind: 'list',
  file: 'inventory.yaml',
  compact: false,
  tags: [],
  services: [],
  cache: undefined,
};

export function host(name: string, compact = false): HotRequest {
  return { kind: 'host', host: name, file: 'inventory.yaml', compact, cache: undefined };
}

/**
 * Handles a request as the program does. `takes` limits how much the reader accepts before it
 * closes the pipe.
 */
export async function run(
  sandbox: Sandbox,
  request: HotRequest = list,
  options: { later?: number; disk?: Disk; takes?: number } = {},
): Promise<Answer> {
  const { later = 0, disk = nodeDisk, takes = Infinity } = options;
  const system = systemOf(sandbox, later);
  const stored = answerFromCache(system, request, sandbox.pathOf('script'), disk);
  const result = stored ?? (await answerAnsible(system, request, sandbox.pathOf('script'), disk));
  const { exitCode, stderr } = result;
  return {
    from: stored === undefined ? 'computed' : 'cache',
    text: deliverTo(result, takes),
    exitCode,
    stderr,
  };
}

/** Returns the output of a run without a cache. */
export async function fresh(sandbox: Sandbox, request: HotRequest = list): Promise<string> {
  return (await run(sandbox, { ...request, cache: 'avoid' })).text;
}

/** All names in the cache's folder; none if it does not exist. */
export function filesOf({ cache }: Sandbox): string[] {
  return statSync(cache, { throwIfNoEntry: false })?.isDirectory() === true
    ? readdirSync(cache)
    : [];
}

/** Returns the path of the only cache entry. */
export function entryOf(sandbox: Sandbox): string {
  const names = filesOf(sandbox);
  if (names.length !== 1 || names[0]?.endsWith('.entry') !== true)
    throw new Error(`not one entry: ${names.join(', ')}`);
  return join(sandbox.cache, names[0]);
}

/** Backdates the timestamps of a file. Its ctime remains current. */
export function age(path: string): void {
  utimesSync(path, 1_000_000, 1_000_000);
}

function deliverTo({ stdout, onDelivered: delivered }: CommandResult, takes: number): string {
  const pieces: Buffer[] = [];
  let length = 0;
  let isComplete = true;
  for (const piece of typeof stdout === 'string' ? [stdout] : stdout) {
    pieces.push(Buffer.from(piece));
    length += piece.length;
    isComplete = length <= takes;
    if (!isComplete) break;
  }
  delivered?.(isComplete);
  return Buffer.concat(pieces).toString();
}
