/** A failure is claimed only if the installed ansible-core certainly refuses the playbook. */
import { expect } from 'chai';
import { newestCore } from '../../../../src/analysis/playbooks/core-keywords.js';
import { runCommandLine } from '../../../support/command-line.js';
import { memorySystem } from '../../../support/memory-system.js';

const future = `2.${newestCore.minor + 1}.0`;

/** The old side has the task without the keyword. */
async function run(version: string, keyword: string, args: readonly string[]): Promise<string> {
  const project = (folder: string, task: string): Record<string, string> => ({
    [`${folder}/inventory.yaml`]: 'hosts: [{name: web1}]',
    [`${folder}/site.yml`]: `- {hosts: all, tasks: [{${task}}]}`,
  });
  const files = {
    ...project('/old', 'command: go'),
    ...project('/new', `command: go, ${keyword}`),
    '/new/more.yml': '- ping:\n',
    '/python/ansible/release.py': `__version__ = '${version}'\n`,
  };
  const system = memorySystem(files, { cwd: '/new', env: { PYTHONPATH: '/python' } });
  const { stdout, stderr } = await runCommandLine(system, args);
  return stdout + stderr;
}

describe('the installed version of ansible-core', () => {
  const rows = [
    ['2.14.18', 'becom: true', '0 tasks run, 1 fails'],
    ['2.14.18', 'loop_control: {break_when: [true]}', '0 tasks run, 1 fails'],
    ['2.18.6', 'loop_control: {break_when: [true]}', '1 task runs\n'],
    ['2.14.18', 'register: my-result', '1 task runs\n'],
    ['2.16.14', 'register: my-result', '0 tasks run, 1 fails'],
    ['2.16.14', 'vars: [{a: 1}]', '1 task runs\n'],
    ['2.18.6', 'vars: [{a: 1}]', '0 tasks run, 1 fails'],
    ['2.18.6', 'register: {code: _task.result.rc}', '0 tasks run, 1 fails'],
    ['2.22.1', 'register: {code: _task.result.rc}', '1 task runs\n'],
  ] as const;
  for (const [version, keyword, summary] of rows)
    it(`decides with ${version} about \`${keyword}\``, async () => {
      expect(await run(version, keyword, ['tasks', 'web1'])).to.contain(`web1: ${summary}`);
    });

  for (const [version, summary] of [
    ['2.15.13', '2 tasks run\n'],
    ['2.16.0', '0 tasks run, 1 fails'],
  ] as const)
    it(`decides with ${version} about \`include\``, async () => {
      const tasks = 'args: {}}, {include: more.yml';
      expect(await run(version, tasks, ['tasks', 'web1'])).to.contain(`web1: ${summary}`);
    });

  it('only may refuse a playbook if it is newer than our lists', async () => {
    expect(await run(future, 'novelty: 1', ['tasks', 'web1']))
      .to.contain('1 task runs\n')
      .and.contain('note: at site.yml:1, Ansible may refuse site.yml: `novelty` is no keyword');
    expect(await run(future, 'novelty: 1', ['lint'])).to.contain('hint: Ansible may refuse');
    expect(await run(future, 'novelty: 1', ['diff', '/old', '/new', '--tasks']))
      .to.contain('may change, because Ansible may refuse the playbook')
      .and.contain('because Ansible may refuse the playbook');
  });
});
