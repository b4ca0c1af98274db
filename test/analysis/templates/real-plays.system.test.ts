/** `get --evaluate` against real plays on the newest ansible-core. `TEMPLATE_PROJECTS` sets their number. */
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import fc from 'fast-check';
import { nodeSystem } from '../../../src/base/platform/system.js';
import { ansibleVersions, isAtLeast, projectRoot, temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { writeFiles } from '../../support/repository.js';
import {
  templateHosts,
  templateNames,
  templateProject,
} from '../../support/analysis/template-projects.js';

const count = Number(process.env.TEMPLATE_PROJECTS ?? 10);
const runner = join(projectRoot, 'test/support/run-plays.py');
const inventory = ['-i', 'inventory/inventory.yaml'];

/**
 * `values` maps `HOST NAME` to JSON, for each value that is known. The text tells `1` from `1.0`. Nothing is claimed about
 * `cycles`: Ansible follows one until Python's stack is full, and still has a result if a filter drops that error.
 */
async function predict(cwd: string) {
  const system = { ...nodeSystem, cwd, env: {} };
  const values: Record<string, string> = {};
  const cycles = new Set<string>();
  for (const host of templateHosts)
    for (const name of templateNames) {
      const args = ['get', host, name, '--evaluate', '--json', '--playbook', 'site.yml'];
      const { exitCode, stdout, stderr } = await runCommandLine(system, [...args, ...inventory]);
      if (exitCode === 0) values[`${host} ${name}`] = stdout.trimEnd();
      else expect(stderr).to.include('cannot be evaluated');
      if (stderr.includes('the templates form a cycle')) cycles.add(`${host} ${name}`);
    }
  return { values, cycles };
}

describe('get --evaluate', function () {
  it('gives the values of a real play, and fails where the play does', async function () {
    const ansible = (await ansibleVersions()).at(-1);
    if (ansible === undefined || !isAtLeast(ansible, 2, 19)) this.skip();
    const projects = [];
    for (const files of fc.sample(templateProject, count)) {
      const folder = temporaryFolder('project');
      writeFiles(folder, files);
      chmodSync(join(folder, 'inventory/inventory.yaml'), 0o755);
      projects.push({ folder, files, ...(await predict(folder)) });
    }
    const input = JSON.stringify(
      projects.map(({ folder }) => [folder, [...inventory, 'site.yml']]),
    );
    const { stdout, stderr } = await ansible.run('python', [runner], { input });
    const outputs = stdout.split(/^PROJECT /m).slice(1);
    expect(outputs, stderr).to.have.length(count);
    for (const [index, { files, values, cycles }] of projects.entries()) {
      const seen = [...(outputs[index] ?? '').matchAll(/"msg": "SAW (\S+ \w+) ([\w+/=]+)"/g)];
      const played = Object.fromEntries(
        seen.flatMap(([, key = '', text = '']) => (cycles.has(key) ? [] : [[key, atob(text)]])),
      );
      expect(values, Object.entries(files).flat().join('\n')).to.deep.equal(played);
    }
    const evaluated = projects.flatMap(({ values }) => Object.keys(values));
    expect(evaluated.length).to.be.above((count * templateHosts.length * templateNames.length) / 2);
  });
});
