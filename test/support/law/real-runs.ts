/** Runs the playbooks of projects with real Ansible, and returns what their tasks print. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Ansible } from '../ansible.js';
import { writeFiles } from '../repository.js';
import { runPlays } from '../seen-values.js';
import type { Data } from './draft.js';
import { extraVarsFile, iniInventory, renderProject, type Project } from './project.js';

/** What one task saw on one host. A variable that is not defined is absent. */
export interface Sighting {
  readonly task: string;
  readonly play: string;
  readonly host: string;
  readonly values: Data;
}

export interface RealRun {
  readonly core: string;
  readonly project: Project;
  readonly playbook: string;
  readonly sightings: readonly Sighting[];
  /** The end of the output, if the playbook did not finish on all hosts. */
  readonly error: string | undefined;
}

const cache = process.env.LAW_CACHE;

/** `folders` has the folder in which each project is written. */
export async function runProjects(
  ansible: Ansible,
  folders: ReadonlyMap<Project, string>,
): Promise<RealRun[]> {
  const runs: RealRun[] = [];
  // One process runs many projects, and reads its settings only once.
  for (const mergesMaps of [false, true])
    for (const playbook of ['site.yml', 'other.yml']) {
      const share = [...folders.keys()].filter(
        ({ settings, playbooks }) =>
          settings.mergesMaps === mergesMaps && playbooks.includes(playbook),
      );
      const outputs = new Map(share.map((own) => [own, readCache(ansible, own, playbook)]));
      const missing = share.filter((project) => outputs.get(project) === undefined);
      const results =
        missing.length === 0
          ? []
          : await runPlays(
              ansible,
              missing.map((project) => folders.get(project) ?? ''),
              ['-i', iniInventory, '-c', 'local', '-e', `@${extraVarsFile}`, playbook],
              { ANSIBLE_HASH_BEHAVIOUR: mergesMaps ? 'merge' : 'replace' },
            );
      for (const [index, project] of missing.entries()) {
        const output = results[index]?.output ?? '';
        outputs.set(project, output);
        if (cache) writeFiles(cache, { [keyOf(ansible, project, playbook)]: output });
      }
      for (const [project, output] of outputs)
        runs.push({ core: ansible.version, project, playbook, ...read(output) });
    }
  return runs;
}

function keyOf({ version }: Ansible, project: Project, playbook: string): string {
  const subject = JSON.stringify([version, playbook, renderProject(project)]);
  return createHash('sha256').update(subject).digest('hex');
}

function readCache(ansible: Ansible, project: Project, playbook: string): string | undefined {
  const path = cache && join(cache, keyOf(ansible, project, playbook));
  return path && existsSync(path) ? readFileSync(path, 'utf8') : undefined;
}

function read(output = ''): Pick<RealRun, 'sightings' | 'error'> {
  const sightings = [...output.matchAll(/"SAW (\S+) (\S+) (\S+) ([\w+/=]+)"/g)].map(
    ([, task = '', play = '', host = '', text = '']) => {
      const entries = Object.entries(JSON.parse(atob(text)) as Data);
      const values = Object.fromEntries(entries.filter(([, value]) => value !== null));
      return { task, play, host, values };
    },
  );
  const isFinished = output.includes('PLAY RECAP') && !/(?:failed|unreachable)=[1-9]/.test(output);
  const error = /^fatal: (?!.*on purpose).*/m.exec(output)?.[0] ?? output.slice(-300);
  return { sightings, error: isFinished ? undefined : error };
}
