/** From ansible-core 2.19 on, a `delegate_to` that cannot be evaluated fails a task even if that is skipped. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { systemWithSides } from '../../support/diff/diff-edits.js';

/** The old side delegates to a group that does not exist. */
async function review(hosts: string, target: string): Promise<string> {
  const side = (code: string) => ({
    'inventory.yaml': 'hosts: [{name: web1}]\n',
    'site.yml': `- {hosts: ${hosts}, tasks: [{command: go, delegate_to: "{{ ${code} }}", when: false}]}\n`,
  });
  const system = systemWithSides(side('edited, but every host skips it'), side(target));
  return (await runCommandLine(system, ['diff', '/old', '/new', '--tasks'])).stdout;
}

describe('a skipped task whose `delegate_to` failed', () => {
  it('no longer fails if the new one works', async () => {
    expect(await review('web1', 'inventory_hostname')).to.include('it no longer fails');
  });

  it('is not said to work on a host that does not exist yet', async () => {
    expect(await review('swarm', 'groups.managers | intersect(ansible_play_hosts) | first'))
      .to.include('edited, but every host skips it')
      .and.not.include('no longer fails');
  });
});
