/**
 * Plays and `ssh -F` reach a host through two jump hosts, on real servers. Each server accepts only
 * its own user and key, and ssh accepts each server only with that host's options.
 */
import { expect } from 'chai';
import { execFile } from 'node:child_process';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { ansibleVersions, temporaryFolder, tool, toolPath } from '../../support/ansible.js';
import { enabledPlugins, withCollection } from '../../support/plugin.js';
import { longPrivateName, privateLogin, startSshServers } from '../../support/services/sshd.js';
import { writeInventory } from '../../support/tool.js';
import { vaultText } from '../../support/vault.js';

const execute = promisify(execFile);
const versions = await ansibleVersions();

/** The settings with which Ansible keeps a connection open, and would reuse it for the same address. */
const sharedConnections = (network: { clients: string; folder: string }, version: string) => ({
  PATH: [network.clients, toolPath()].join(delimiter),
  ANSIBLE_SSH_ARGS: '-o ControlMaster=auto -o ControlPersist=3s',
  ANSIBLE_SSH_CONTROL_PATH_DIR: join(network.folder, version),
  ANSIBLE_TIMEOUT: '60',
});

const readers = {
  script: {},
  plugin: { ...withCollection, ANSIBLE_INVENTORY_ENABLED: enabledPlugins[0] ?? '' },
};

describe('two jump hosts on real servers', () => {
  let network: Awaited<ReturnType<typeof startSshServers<'outer' | 'inner' | 'app'>>>;
  const folder = temporaryFolder();
  let inventory = '';
  const logins = () => Object.values(network.servers).map((server) => server.logins());
  const loginsSince = (before: number[]) =>
    logins().map((count, index) => count - (before[index] ?? 0));

  before(async () => {
    network = await startSshServers(['outer', 'inner', 'app']);
    const { outer, inner, app } = network.servers;
    const trust = `-F /dev/null -o BatchMode=yes -o UserKnownHostsFile=${network.knownHosts}`;
    const target = `type: ssh, host: 127.0.0.1, port: ${app.port}, user: app, identity_file: ${app.key}, extra_args: ${trust} -o HostKeyAlias=app`;
    inventory = writeInventory(
      folder,
      `
ansible: {compose: {ansible_ssh_port: inner_port}}
hosts:
  - name: outer
    vars:
      ansible_user: nobody
      ansible_ssh_user: outer
      ansible_ssh_host: 127.0.0.1
      ansible_ssh_port: ${outer.port}
      ansible_private_key_file: ${network.folder}/%r
      ansible_ssh_common_args: ${trust} -o "HostKeyAlias outer"
  - name: inner
    vars:
      inner_port: ${inner.port}
      ansible_host: "{{ '127.0.0.1' }}"
      ansible_ssh_user: nobody
    transport:
      type: ssh
      user: inner
      identity_file: ${inner.key}
      proxy_jump: {host: outer}
      extra_args: >
        ${trust} -o "HostKeyAlias {{ inventory_hostname }}"
        -o "SetEnv A=\\"$(exit 1); 'b'\\"" -o SendEnv=C;D
  - {name: app, transport: {${target}, proxy_jump: {host: inner}}}
  - {name: twin, transport: {${target}, proxy_jump: {host: outer}}}
`,
    );
    writeFileSync(
      join(folder, 'play.yml'),
      '- {hosts: "app,twin", gather_facts: false, serial: 1, tasks: [{raw: \'test "$USER" = app\'}]}\n',
    );
  });
  after(() => {
    network.stop();
  });

  for (const ansible of versions)
    it(`carry a play of ${ansible.label}, with a connection for each route`, async () => {
      const before = logins();
      const { code, stdout, stderr } = await ansible.run(
        'ansible-playbook',
        ['-i', inventory, 'play.yml'],
        { cwd: folder, env: sharedConnections(network, ansible.version) },
      );
      expect(code, stdout + stderr).to.equal(0);
      expect(loginsSince(before)).to.deep.equal([2, 1, 2]);
    });

  it('carry ssh with the configuration that `hosts` prints', async () => {
    const config = join(folder, 'ssh_config');
    const env = { PATH: [network.clients, toolPath()].join(delimiter) };
    const options = ['--host', 'app', '--format', 'ssh-config', '-o', config];
    await execute(tool, ['hosts', '-i', inventory, ...options], { env });
    const before = logins();
    const { stdout } = await execute('ssh', ['-F', config, 'app', 'echo $USER'], { env });
    expect(stdout).to.equal('app\n');
    expect(loginsSince(before)).to.deep.equal([1, 1, 1]);
  });
});

describe('two sites whose hosts have the same address and user', () => {
  let network: Awaited<ReturnType<typeof startSshServers<'eu' | 'us' | 'app'>>>;
  const folder = temporaryFolder();
  let inventory = '';

  before(async () => {
    network = await startSshServers(['eu', 'us', 'app']);
    const { servers, knownHosts } = network;
    const login = (name: keyof typeof servers) =>
      `type: ssh, port: ${servers[name].port}, user: ${name}, identity_file: ${servers[name].key}, extra_args: -F /dev/null -o BatchMode=yes -o UserKnownHostsFile=${knownHosts} -o HostKeyAlias=${name}`;
    inventory = writeInventory(
      folder,
      `
tags:
  eu: {transport: {${login('app')}, proxy_jump: {host: gate-eu}}}
  us: {transport: {${login('app')}, proxy_jump: {host: gate-us}}}
hosts:
  - {name: gate-eu, tags: [eu], transport: {${login('eu')}, host: 127.0.0.1}}
  - {name: gate-us, tags: [us], transport: {${login('us')}, host: 127.0.0.1}, disabled: true}
  - {name: db-eu, tags: [eu], transport: {host: 127.0.0.1}}
  - {name: db-us, tags: [us], transport: {host: 127.0.0.1}}
`,
    );
    writeFileSync(
      join(folder, 'play.yml'),
      '- {hosts: "db-*", gather_facts: false, serial: 1, tasks: [{raw: \'test "$USER" = app\'}]}\n',
    );
  });
  after(() => {
    network.stop();
  });

  for (const ansible of versions)
    it(`are each reached through the bastion of their tag by ${ansible.label}`, async () => {
      const logins = () => Object.values(network.servers).map((server) => server.logins());
      const before = logins();
      const { code, stdout, stderr } = await ansible.run(
        'ansible-playbook',
        ['-i', inventory, 'play.yml'],
        { cwd: folder, env: sharedConnections(network, ansible.version) },
      );
      expect(code, stdout + stderr).to.equal(0);
      expect(logins().map((count, index) => count - (before[index] ?? 0))).to.deep.equal([1, 1, 2]);
    });
});

describe('two inventories whose hosts have the same name, address and user', () => {
  type Site = 'live' | 'stage';
  let network: Awaited<ReturnType<typeof startSshServers<Site | `${Site}gate`>>>;
  const folder = temporaryFolder();

  const login = (name: Site | `${Site}gate`) =>
    `identity_file: ${network.servers[name].key}, extra_args: -F /dev/null -o BatchMode=yes -o UserKnownHostsFile=${network.knownHosts} -o HostKeyAlias=${name}`;
  /** Apart from the literal route, only the values in `vars` differ in the jumps of the two sites. */
  const gates = {
    literal: (site: Site) =>
      `transport: {${login(`${site}gate`)}, host: 127.0.0.1, user: ${site}gate, port: ${network.servers[`${site}gate`].port}}`,
    templated: (site: Site) => gateOf(site, '"{{ site }}gate"'),
    encrypted: (site: Site) =>
      gateOf(site, `!vault ${JSON.stringify(vaultText(`${site}gate`, 'secret'))}`),
  };
  const gateOf = (site: Site, user: string) =>
    `vars: {site: ${site}, door: ${network.servers[`${site}gate`].port}, ansible_port: "{{ door }}"}, transport: {host: 127.0.0.1, user: ${user}, identity_file: "${network.folder}/%r", extra_args: "-F /dev/null -o BatchMode=yes -o UserKnownHostsFile=${network.knownHosts} -o HostKeyAlias={{ site }}gate"}`;

  function writeSite(name: string, site: Site, gate: string): string {
    const { host, user } = privateLogin;
    mkdirSync(join(folder, name, site), { recursive: true });
    return writeInventory(
      join(folder, name, site),
      `
tags:
  web: {transport: {${login(site)}, user: ${user}, port: ${network.servers[site].port}, proxy_jump: {host: gate}}}
hosts:
  - {name: gate, ${gate}}
  - {name: web1, tags: [web], transport: {host: ${host}}}
`,
    );
  }

  before(async () => {
    network = await startSshServers(['live', 'stage', 'livegate', 'stagegate'], {
      livegate: 'live',
      stagegate: 'stage',
    });
    writeFileSync(join(folder, 'password'), 'secret');
    writeFileSync(
      join(folder, 'play.yml'),
      `
- hosts: web
  gather_facts: false
  tasks:
    - {raw: 'echo "on $MACHINE"'}
    - {raw: 'echo "local task on $MACHINE."', connection: local}
`,
    );
  });
  after(() => {
    network.stop();
  });

  const cases = [
    ['literal', 'script'],
    ['templated', 'script'],
    ['templated', 'plugin'],
    ['encrypted', 'script'],
  ] as const;
  for (const ansible of versions)
    for (const [route, reader] of cases)
      it(`each reach their own machine, and keep a local task, with a route that is ${route}, the ${reader} and ${ansible.label}`, async () => {
        const name = `${route}-${reader}-${ansible.version}`;
        const env = {
          ...sharedConnections(
            network,
            `${cases.findIndex(([a, b]) => a === route && b === reader)}-${ansible.version}`,
          ),
          ANSIBLE_SSH_ARGS: '-o ControlMaster=auto -o ControlPersist=30s',
          ...readers[reader],
        };
        const before = network.servers.live.logins();
        for (const site of ['live', 'stage', 'live'] as const) {
          const inventory = writeSite(name, site, gates[route](site));
          const { code, stdout, stderr } = await ansible.run(
            'ansible-playbook',
            ['-v', '-i', inventory, '--vault-password-file=password', 'play.yml'],
            { cwd: folder, env },
          );
          expect(code, stdout + stderr).to.equal(0);
          expect(stdout, stdout + stderr).to.include(`"on ${site}"`);
          expect(stdout).to.include('"local task on ."');
        }
        // The first connection was still open during the play on the other inventory.
        expect(network.servers.live.logins() - before).to.equal(1);
      });
});

describe('a host with a long address behind a jump', () => {
  let network: Awaited<ReturnType<typeof startSshServers<'gate' | 'app'>>>;
  const folder = temporaryFolder();
  let inventory = '';

  before(async () => {
    network = await startSshServers(['gate', 'app'], { gate: 'app' });
    const { servers, knownHosts } = network;
    const login = (name: keyof typeof servers) =>
      `port: ${servers[name].port}, identity_file: ${servers[name].key}, extra_args: -F /dev/null -o BatchMode=yes -o UserKnownHostsFile=${knownHosts} -o HostKeyAlias=${name}`;
    inventory = writeInventory(
      folder,
      `
hosts:
  - {name: gate, transport: {${login('gate')}, host: 127.0.0.1, user: gate}}
  - {name: app, transport: {${login('app')}, host: ${longPrivateName}, user: ${privateLogin.user}, proxy_jump: {host: gate}}}
`,
    );
    writeFileSync(
      join(folder, 'play.yml'),
      `- {hosts: app, gather_facts: false, tasks: [{raw: 'true'}, {raw: 'echo "on $MACHINE"'}]}\n`,
    );
  });
  after(() => {
    network.stop();
  });

  for (const ansible of versions)
    for (const [reader, settings] of Object.entries(readers))
      it(`is reached from a home folder of 36 characters, with the ${reader} and ${ansible.label}`, async () => {
        const home = join(network.folder, `${reader[0]}${ansible.version}`).padEnd(36, 'h');
        expect(home).to.have.lengthOf(36);
        mkdirSync(home);
        const before = network.servers.app.logins();
        const { code, stdout, stderr } = await ansible.run(
          'ansible-playbook',
          ['-v', '-i', inventory, 'play.yml'],
          {
            cwd: folder,
            env: {
              ...settings,
              HOME: home,
              PATH: [network.clients, toolPath()].join(delimiter),
              ANSIBLE_TIMEOUT: '60',
            },
          },
        );
        expect(code, stdout + stderr).to.equal(0);
        expect(stdout).to.include('"on app"');
        // Both tasks have used one connection, whose socket is in Ansible's default folder.
        expect(network.servers.app.logins() - before).to.equal(1);
        expect(readdirSync(join(home, '.ansible', 'cp'))).to.have.lengthOf(1);
      });
});
