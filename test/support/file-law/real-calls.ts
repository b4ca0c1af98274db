/** Runs projects with real Ansible, and returns the calls that each host would get. `LAW_CACHE` names a folder that keeps them. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder, type Ansible } from '../ansible.js';
import { digest } from '../recorded.js';
import { writeFiles } from '../repository.js';
import { hostNames, listPlainFiles, renderHosts, renderProject, type Project } from './project.js';
import { findError, play } from './real-files.js';

export interface RealCall {
  readonly module: string;
  readonly args: Record<string, unknown>;
  readonly text?: string | null;
}

export interface RealCalls {
  readonly calls: Readonly<Record<string, readonly RealCall[]>>;
  readonly error?: string | undefined;
}

export interface CallsJob {
  readonly files: Record<string, string>;
  readonly flags: readonly string[];
  /** Stands for the files, whose ciphertexts differ each time. */
  readonly key?: unknown;
}

export function jobOf(project: Project, world: number, flags: readonly string[] = []): CallsJob {
  return {
    files: { ...renderProject(project, world), ...renderHosts(world) },
    flags,
    key: [listPlainFiles(project), world],
  };
}

export async function recordCalls(
  ansible: Ansible,
  jobs: readonly CallsJob[],
): Promise<RealCalls[]> {
  const root = temporaryFolder('calls');
  const cache = process.env.LAW_CACHE ?? join(root, 'kept');
  const named = jobs.map(
    (job) => [digest(ansible.version, job.key ?? job.files, job.flags), job] as const,
  );
  const missing = [...new Map(named)].filter(([name]) => !existsSync(join(cache, name)));
  for (const [name, { files }] of missing) writeFiles(join(root, name), files);
  const outputs = await play(
    ansible,
    'record-calls.py',
    missing.map(([name, { flags }]) => [join(root, name), flags]),
  );
  for (const [index, [name]] of missing.entries()) {
    const calls = Object.fromEntries(
      [...hostNames, 'localhost'].map((host) => [
        host,
        readLines(join(root, name, 'hosts', host, 'calls')),
      ]),
    );
    writeFiles(cache, {
      // The items of `with_fileglob` have the folder of their project, which differs between two sides.
      [name]: JSON.stringify({ calls, error: findError(outputs[index] ?? '') }).replaceAll(
        join(root, name),
        '.',
      ),
    });
  }
  const results = named.flatMap(([name]) => readLines(join(cache, name)) as RealCalls[]);
  rmSync(root, { recursive: true });
  return results;
}

function readLines(path: string): unknown[] {
  return existsSync(path)
    ? readFileSync(path, 'utf8')
        .trim()
        .split('\n')
        .map((line): unknown => JSON.parse(line))
    : [];
}
