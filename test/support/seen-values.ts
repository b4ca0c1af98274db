/** Runs the plays of many projects in one Ansible process, and returns what they print as `SAW HOST BASE64`. */
import { join } from 'node:path';
import { expect } from 'chai';
import { projectRoot, type ansibleVersions } from './ansible.js';

type Ansible = Awaited<ReturnType<typeof ansibleVersions>>[number];

export const playRunner = join(projectRoot, 'test/support/run-plays.py');

/** For each folder, host → the value that it printed, and the whole output. */
export async function runPlays(
  ansible: Ansible,
  folders: readonly string[],
  args: readonly string[],
  env: Record<string, string>,
) {
  const input = JSON.stringify(folders.map((folder) => [folder, args]));
  const { stdout, stderr } = await ansible.run('python', [playRunner], { env, input });
  const outputs = stdout.split(/^PROJECT /m).slice(1);
  expect(outputs, stderr).to.have.length(folders.length);
  return outputs.map((output) => {
    const seen = [...output.matchAll(/SAW (\S+) ([\w+/=]+)"/g)].map(
      ([, host = '', text = '']) => [host, JSON.parse(atob(text)) as unknown] as const,
    );
    return { seen: Object.fromEntries(seen), output };
  });
}
