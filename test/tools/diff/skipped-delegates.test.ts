/** From ansible-core 2.19 on, a `delegate_to` that cannot be evaluated fails a task even if that is skipped. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

/** The old side delegates to a group that does not exist. */
async function review(hosts: string, target: string): Promise<string> {
  const side = (folder: string, code: string) => ({
    [`${folder}/inventory.yaml`]: 'hosts: [{name: web1}]\n',
    [`${folder}/site.yml`]: `- {hosts: ${hosts}, tasks: [{command: go, delegate_to: "{{ ${code} }}", when: false}]}\n`,
  });
  const files = {
    ...side('/old', 'groups.managers[0]'),
    ...side('/new', target),
    '/python/ansible/release.py': "__version__ = '2.22.0'\n",
  };
  const system = memorySystem(files, { cwd: '/new', env: { PYTHONPATH: '/python' } });
  return (await runCommandLine(system, ['diff', '/old', '/new', '--tasks'])).stdout;
}

describe('a skipped task whose `delegate_to` failed', () => {
  it('no longer fails if the new one works', async () => {
    expect(await review('web1', 'inventory_hostname')).to.include('it no longer fails');
  });

  it('is not said to work on a host that does not exist yet', async () => {
    expect(await review('swarm', 'groups.managers | intersect(ansible_play_hosts) | first'))
      .to.include('groups.managers[0]')
      .and.not.include('no longer fails');
  });
});
