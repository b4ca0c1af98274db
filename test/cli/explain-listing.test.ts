/** The list that `explain HOST` prints, in a terminal and in a pipe. */
import { expect } from 'chai';
import { withScreen } from '../../src/cli/terminal/screen.js';
import { runCommandLine } from '../support/command-line.js';
import { expectGolden, fixtureFolder } from '../support/golden.js';
import { memorySystem } from '../support/memory-system.js';
import { vaultText } from '../support/vault.js';

const files = {
  '/fleet/inventory.yaml': `tags:
  web: {vars: {packages: [nginx], workers: 2}}
  eu: {vars: {workers: 4}}
hosts:
  - {name: web1, tags: [web, eu], vars: {packages: !append [htop]}}
`,
  '/fleet/group_vars/all.yml': `port: 8080
shop:
  url: "http://{{ inventory_hostname }}:{{ port }}"
  cache: &cache {size: 64, policy: lru}
  sessions: *cache
family: "{{ ansible_os_family }}"
admins: [ann, bob, carol, dave, erin, frank, grace, heidi, ivan, judy, mallory]
a_name_that_is_much_longer_than_all_of_the_others: true
`,
  '/fleet/group_vars/web.yml': vaultText('port: 80\n', 'password'),
};

async function listing(width: number | undefined, ...flags: readonly string[]): Promise<string> {
  const system = withScreen(memorySystem(files, { cwd: '/fleet' }), () => width);
  return (await runCommandLine(system, ['explain', 'web1', ...flags])).stdout;
}

describe('the list of all values of a host', () => {
  for (const width of [80, undefined])
    it(`has its layout in ${width ? 'a terminal' : 'a pipe'}`, async () => {
      const golden = fixtureFolder('layout', `explain-${width ?? 'pipe'}.txt`);
      expectGolden(golden, await listing(width), '/fleet');
    });

  it('has colours only in a terminal', async () => {
    expect(await listing(80, '--color')).to.include('\u001b[36mgroup_vars/all.yml\u001b[39m');
    expect(await listing(undefined, '--color')).to.equal(await listing(undefined));
  });

  it('keeps the end of a long value with --verbose, at any width', async () => {
    for (const width of [10, 47, 80]) expect(await listing(width, '-v')).to.include('"mallory"]');
  });
});
