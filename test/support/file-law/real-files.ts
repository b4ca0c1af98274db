/** Runs projects with real Ansible, and returns the files on their hosts. `LAW_CACHE` names a folder that keeps them. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { projectRoot, temporaryFolder, type Ansible } from '../ansible.js';
import { writeFiles } from '../repository.js';
import {
  hostNames,
  listPlainFiles,
  renderHosts,
  renderProject,
  worlds,
  type Project,
} from './project.js';

export interface RealFile {
  readonly text: string;
  readonly mode: string;
}

export interface RealRun {
  /** By `HOST PATH`. */
  readonly files: Readonly<Record<string, RealFile | undefined>>;
  readonly error?: string | undefined;
}

const cache = process.env.LAW_CACHE;

/** With fewer workers than hosts, Ansible would wait for them in a busy loop. */
const args = [
  '--forks=3',
  '-i',
  'hosts.ini',
  '-c',
  'local',
  '--vault-password-file',
  'password.txt',
  'site.yml',
];
const env = { ANSIBLE_INJECT_FACT_VARS: 'true' };

/** For each project, its run in each world. */
export async function runProjects(
  ansible: Ansible,
  projects: readonly Project[],
): Promise<RealRun[][]> {
  const root = temporaryFolder('hosts');
  const jobs = projects.map((project) =>
    worlds.map((world) => {
      const subject = JSON.stringify([
        ansible.version,
        listPlainFiles(project),
        renderHosts(world),
      ]);
      const key = createHash('sha256').update(subject).digest('hex');
      return { project, world, key, folder: join(root, key), run: readCache(key) };
    }),
  );
  const missing = jobs.flat().filter(({ run }) => run === undefined);
  for (const { project, world, folder } of missing)
    writeFiles(folder, { ...renderProject(project, world), ...renderHosts(world) });
  const outputs = await play(
    ansible,
    'write-files.py',
    missing.map(({ folder }) => [folder, []]),
  );
  for (const [index, job] of missing.entries()) {
    job.run = { files: readDisks(job.folder), error: findError(outputs[index] ?? '') };
    if (cache && job.run.error === undefined)
      writeFiles(cache, { [job.key]: JSON.stringify(job.run) });
  }
  rmSync(root, { recursive: true });
  return jobs.map((own) => own.flatMap(({ run }) => run ?? []));
}

function readCache(key: string): RealRun | undefined {
  const path = cache && join(cache, key);
  return path && existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as RealRun) : undefined;
}

/** Each run is a folder, and the flags that it adds. */
export async function play(
  ansible: Ansible,
  script: string,
  runs: readonly (readonly [string, readonly string[]])[],
): Promise<readonly string[]> {
  if (runs.length === 0) return [];
  const runner = join(projectRoot, 'test/support/file-law', script);
  const input = JSON.stringify(runs.map(([folder, flags]) => [folder, [...args, ...flags]]));
  const { stdout, stderr } = await ansible.run('python', [runner], { input, env });
  const outputs = stdout.split(/^PROJECT /m).slice(1);
  expect(outputs, stderr).to.have.length(runs.length);
  return outputs.map((output) => (output.includes('PLAY RECAP') ? output : output + stderr));
}

export function findError(output: string): string | undefined {
  const isFinished = output.includes('PLAY RECAP') && !/(?:failed|unreachable)=[1-9]/.test(output);
  return isFinished
    ? undefined
    : (/^(?:fatal|failed): .*/m.exec(output)?.[0] ?? output.slice(-600));
}

function readDisks(folder: string): RealRun['files'] {
  const entries = hostNames.flatMap((host) => {
    const etc = join(folder, 'hosts', host, 'etc');
    return readdirSync(etc)
      .filter((name) => name !== '.keep')
      .map((name) => {
        const mode = (statSync(join(etc, name)).mode & 0o777).toString(8).padStart(4, '0');
        return [
          `${host} etc/${name}`,
          { text: readFileSync(join(etc, name), 'utf8'), mode },
        ] as const;
      });
  });
  return Object.fromEntries(entries);
}
