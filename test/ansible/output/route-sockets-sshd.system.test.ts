/** Two sites have one private address behind different jump hosts, on real servers. */
import { expect } from 'chai';
import { mkdirSync, symlinkSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { ansibleVersions, temporaryFolder, tool, toolPath } from '../../support/ansible.js';
import { enabledPlugins, withCollection } from '../../support/plugin.js';
import { writeFiles } from '../../support/repository.js';
import { privateLogin, startSshServers } from '../../support/services/sshd.js';
import { writeInventory } from '../../support/tool.js';

type Site = 'live' | 'stage';

const play = `
- hosts: web
  gather_facts: false
  tasks:
    - raw: 'true'
    - meta: reset_connection
    - raw: 'true'
    - raw: 'echo "on $MACHINE"'
`;

const plugin = { ...withCollection, ANSIBLE_INVENTORY_ENABLED: enabledPlugins[0] ?? '' };

/** Each row has the logins that one play needs: two with a reset, and three if nothing is shared. */
const rows = [
  { route: 'proxy_jump', reader: 'script', homeLength: 58, logins: 2 },
  { route: 'proxy_jump', reader: 'plugin', homeLength: 58, logins: 2 },
  { route: 'arguments', reader: 'link', homeLength: 58, logins: 2 },
  { route: 'arguments', reader: 'script', homeLength: 67, logins: 3 },
  { route: 'proxy_jump', reader: 'plugin', homeLength: 80, logins: 2, hasFolder: true },
  { route: 'group_vars/web.yml', reader: 'script', homeLength: 58, logins: 2 },
  { route: 'host_vars/web1.yml', reader: 'plugin', homeLength: 58, logins: 2 },
  { route: 'ansible.cfg', reader: 'script', homeLength: 58, logins: 2 },
] as const;

const versions = await ansibleVersions();

describe('the connection of a fixed route', () => {
  let network: Awaited<ReturnType<typeof startSshServers<Site | `${Site}gate`>>>;
  before(async () => {
    network = await startSshServers(['live', 'stage', 'livegate', 'stagegate'], {
      livegate: 'live',
      stagegate: 'stage',
    });
  });
  after(() => {
    network.stop();
  });

  /** The text of the inventory, and the ssh arguments with its jump. */
  function describeSite(
    site: Site,
    route: (typeof rows)[number]['route'],
  ): readonly [string, string] {
    const { servers, knownHosts } = network;
    const gate = `${site}gate` as const;
    const trust = (name: string) =>
      `-F /dev/null -o BatchMode=yes -o UserKnownHostsFile=${knownHosts} -o HostKeyAlias=${name}`;
    const command = `ssh ${trust(gate)} -i ${servers[gate].key} -p ${servers[gate].port} -W %h:%p ${gate}@127.0.0.1`;
    const args = `-o ProxyCommand="${command}"`;
    const jumps: Record<string, string> = {
      proxy_jump: 'transport: {proxy_jump: {host: gate}}',
      arguments: `vars: {ansible_ssh_common_args: '${args}'}`,
    };
    const login = (name: Site | typeof gate) =>
      `port: ${servers[name].port}, identity_file: ${servers[name].key}, extra_args: ${trust(name)}`;
    const text = `
tags:
  web: {${jumps[route] ?? ''}}
hosts:
  - {name: gate, transport: {${login(gate)}, host: 127.0.0.1, user: ${gate}}}
  - {name: web1, tags: [web], transport: {${login(site)}, host: ${privateLogin.host}, user: ${privateLogin.user}}}
`;
    return [text, args];
  }

  for (const ansible of versions)
    for (const [index, row] of rows.entries())
      it(`is its own, and is reset, with ${Object.values(row).join(', ')} and ${ansible.label}`, async () => {
        const base = join(network.folder, `${index}-${ansible.version}`);
        const home = `${base}-`.padEnd(row.homeLength, 'h');
        expect(home).to.have.lengthOf(row.homeLength);
        mkdirSync(home);
        for (const site of ['stage', 'live'] as const) {
          const cwd = temporaryFolder();
          const [text, args] = describeSite(site, row.route);
          const inventory = writeInventory(cwd, text);
          const jump = row.route === 'ansible.cfg' ? `ssh_common_args = ${args}\n` : '';
          if (row.route.endsWith('.yml'))
            writeFiles(cwd, { [row.route]: `ansible_ssh_common_args: '${args}'\n` });
          const folder = 'hasFolder' in row ? `control_path_dir = ${base}\n` : '';
          writeFiles(cwd, {
            'play.yml': play,
            'ansible.cfg': `[ssh_connection]\n${folder}${jump}`,
          });
          if (row.reader === 'link') symlinkSync(tool, join(cwd, 'link'));
          const before = network.servers[site].logins();
          const { code, stdout, stderr } = await ansible.run(
            'ansible-playbook',
            ['-v', '-i', row.reader === 'link' ? './link' : inventory, 'play.yml'],
            {
              cwd,
              env: {
                ...(row.reader === 'plugin' && plugin),
                HOME: home,
                PATH: [network.clients, toolPath()].join(delimiter),
                ANSIBLE_CONFIG: join(cwd, 'ansible.cfg'),
                ANSIBLE_TIMEOUT: '60',
              },
            },
          );
          expect(code, stdout + stderr).to.equal(0);
          expect(stdout, stdout + stderr).to.include(`"on ${site}"`);
          expect(network.servers[site].logins() - before).to.equal(row.logins);
        }
      });
});
