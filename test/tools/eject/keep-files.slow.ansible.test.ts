/** `eject --keep-files` writes one inventory file, beside variables files that stay as they are. */
import { expect } from 'chai';
import { existsSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { overlay, type System } from '../../../src/base/platform/system.js';
import { ansibleVersions, tool } from '../../support/ansible.js';
import { runCommandLine, type CommandOutput } from '../../support/command-line.js';
import {
  fleet,
  openEject,
  projectWith,
  readTree,
  seenInPlay,
  shebang,
} from '../../support/tools/eject.js';
import { testRepository } from '../../support/repository.js';
import { vaultText } from '../../support/vault.js';

type Files = Readonly<Record<string, string>>;

const { server } = await openEject();
const cores = await ansibleVersions();

function ejectTo(system: System, output: string, ...args: string[]): Promise<CommandOutput> {
  return runCommandLine(system, ['eject', 'fleet', '--keep-files', '-o', output, ...args], tool);
}

async function run(files: Files, output: string, args: readonly string[]) {
  const cwd = projectWith(files);
  const system = 'ansible.cfg' in files ? server.realSystemIn(cwd) : server.systemIn(cwd);
  return { ...(await ejectTo(system, output, ...args)), cwd, tree: readTree(cwd) };
}

/** Expects that `fleet/hosts.yml` is the only change. */
async function ejected(files: Files, ...args: string[]) {
  const result = await run(files, 'fleet/hosts.yml', args);
  const { 'fleet/hosts.yml': text = '', ...others } = result.tree;
  expect(result.exitCode, result.stderr).to.equal(0);
  expect(others).to.deep.equal(files);
  return { ...result, text };
}

/** Expects that nothing changes, and returns the messages. */
async function refusal(files: Files, output: string, ...args: string[]): Promise<string> {
  const { exitCode, stderr, tree } = await run(files, output, args);
  expect({ exitCode, tree }, stderr).to.deep.equal({ exitCode: 1, tree: files });
  return stderr;
}

const twoHosts = 'hosts: [{name: a, tags: [web]}, {name: b, tags: [web, eu]}]';
const webPort = `${shebang}tags: {web: {vars: {port: 8080}}, eu: {}}\n${twoHosts}`;
const pinnedOnB = '    a:\n    b: {port: 8080}\n';

describe('eject --keep-files', function () {
  it('writes the values of tags inline, with their comments and declared priorities', async () => {
    const inventory = `vars: {zone: eu}
tags:
  web:
    priority: 5
    vars:
      # Behind the proxy.
      port: 8080
  eu: {priority: 3}
hosts: [{name: a, tags: [web], vars: {size: 1}}, {name: b, tags: [web, eu]}]`;
    const { text, stdout } = await ejected(
      fleet(inventory, { 'fleet/group_vars/web.yml': 'since: 2024-02-29\nvlans: {10: lan}\n' }),
    );
    expect(text).to.equal(`all:
  vars:
    zone: eu

  hosts:
    a: {size: 1}
    b:

  children:
    eu:
      vars: {ansible_group_priority: 3}
      hosts:
        b:
    web:
      vars:
        ansible_group_priority: 5
        # Behind the proxy.
        port: 8080
      hosts:
        a:
        b:
`);
    expect(stdout)
      .to.include('wrote fleet/hosts.yml: 2 hosts, 2 groups; verified')
      .and.match(/set `inventory = .*fleet\/hosts.yml` in ansible.cfg/)
      .and.not.include('remove all');
  });

  for (const ansible of cores)
    it(`derives no priority from \`order\`, so the same files win in a play (${ansible.label})`, async () => {
      const tags = 'tags: {web: {vars: {port: 1}}, eu: {order: 10, vars: {port: 2}}}';
      const { cwd, text } = await ejected(
        fleet(`${shebang}${tags}\nhosts: [{name: a, tags: [web]}, {name: b, tags: [web, eu]}]`, {
          'fleet/group_vars/web.yml': 'user: www\n',
          'fleet/group_vars/eu.yml': 'user: europe\n',
        }),
      );
      expect(text).to.include('b: {port: 2}').and.not.include('ansible_group_priority');
      const seen = await seenInPlay(ansible, cwd, 'fleet/hosts.yml');
      expect(seen).to.include.members(['host b port 2', 'host b user "www"']);
      expect(seen).to.deep.equal(await seenInPlay(ansible, cwd, 'fleet/inventory.yaml'));
    });

  const play = '[{hosts: all, tasks: []}]';
  for (const [place, rival, others] of [
    ['beside the inventory', 'fleet/group_vars/eu.yml', {}],
    ['beside the playbooks', 'group_vars/eu/main.yml', {}],
    [
      'beside the playbooks of another folder',
      'plays/group_vars/eu.yml',
      { 'plays/site.yml': play },
    ],
  ] as const)
    it(`repeats a value beside the host if a file ${place} would win`, async () => {
      const { text, stdout } = await ejected(fleet(webPort, { ...others, [rival]: 'port: 80\n' }));
      expect(text)
        .to.include(pinnedOnB)
        .and.match(/vars:\n +# On some hosts.*\n +port: 8080/);
      expect(stdout).to.include(
        `\`port\` also stands beside the names of hosts, because \`${rival}\``,
      );
    });

  it('repeats a value beside the hosts if `group_by` can reach a file that sets it', async () => {
    const { text } = await ejected(
      fleet(webPort, {
        'site.yml': '[{hosts: all, tasks: [{group_by: {key: "os_{{ ansible_os_family }}"}}]}]',
        'fleet/group_vars/os_Debian.yml': 'port: 80\n',
      }),
    );
    expect(text).to.include('a: {port: &shared_port 8080}').and.include('b: {port: *shared_port}');
  });

  it('omits no value that `host_vars` override, and none of a group without hosts', async () => {
    const { text } = await ejected(
      fleet('tags: {later: {vars: {port: 1}}}\nhosts: [{name: a, vars: {size: 1}}]', {
        'fleet/group_vars/later.yml': 'port: 2\n',
        'fleet/host_vars/a.yml': 'size: 2\n',
      }),
    );
    expect(text).to.include('port: 1').and.include('a: {size: 1}');
  });

  it('lets a file win where `variables: groups` did', async () => {
    const files = fleet(`ansible: {variables: groups}\n${webPort.replace(shebang, '')}`, {
      'fleet/group_vars/web.yml': 'port: 80\n',
    });
    expect((await ejected(files)).text)
      .to.include('    a:\n    b:\n')
      .and.include('port: 8080');
  });

  it('lets a file win on a host that has the name of its group, as it did', async () => {
    const inventory = `ansible: {group_names: verbatim}
tags: {db: {vars: {port: 5432}}}
hosts: [{name: db, tags: [db]}]`;
    const { text } = await ejected(fleet(inventory, { 'fleet/group_vars/all.yml': 'port: 80\n' }));
    expect(text.match(/port: 5432/g)).to.have.length(1);
  });

  it('does not turn the variable `ansible_group_priority` into a priority', async () => {
    const tags = 'tags: {web: {}, eu: {vars: {ansible_group_priority: 9}}}';
    const { text } = await ejected(
      fleet(`${tags}\n${twoHosts}`, {
        'fleet/group_vars/web.yml': 'user: www\n',
        'fleet/group_vars/eu.yml': 'user: europe\n',
      }),
    );
    expect(text).to.include('b: {ansible_group_priority: 9}').and.not.include('vars:');
  });

  it('keeps the definitions of several services apart', async () => {
    const services = 'services: {one: {order: 1, roles: [nginx]}, two: {order: 2, roles: [git]}}';
    const inventory = `${services}\ntags: {web: {services: {one: {}, two: {}}}, eu: {}}\n${twoHosts}`;
    expect((await ejected(fleet(inventory))).text)
      .to.include('nginx')
      .and.include('git');
  });

  it('warns of `inventory_file`, but not of `inventory_dir`, which stays', async () => {
    const vars = 'vars: {certs: "{{ inventory_dir }}/certs", self: "{{ inventory_file }}"}';
    const { stderr } = await ejected(fleet(`${vars}\nhosts: [{name: a}]`));
    expect(stderr).to.include('`self` uses `inventory_file`').and.not.include('`certs`');
  });

  describe('with an encrypted file', () => {
    const vault = vaultText('port: 80\ntoken: tiger-lily\n', 'secret');

    it('needs no password if its hosts get no value from a group', async () => {
      const inventory = `tags: {web: {}, eu: {vars: {zone: eu}}}
hosts: [{name: a, tags: [web], vars: {port: 1}}, {name: b, tags: [eu]}]`;
      const { stdout } = await ejected(
        fleet(inventory, { 'fleet/group_vars/web.yml': vault, 'fleet/host_vars/b.yml': vault }),
      );
      expect(stdout).to.match(
        /not compared.*`fleet\/group_vars\/web.yml` and `fleet\/host_vars\/b.yml`/,
      );
    });

    it('needs none for a file of `all` beside the playbooks, even if the settings name a missing one', async () => {
      const { stdout } = await ejected(
        fleet('hosts: [{name: a, vars: {port: 1}}]', {
          'ansible.cfg': '[defaults]\nvault_password_file = missing\n',
          'group_vars/all/vault.yml': vault,
        }),
      );
      expect(stdout).to.match(/not compared.*`group_vars\/all\/vault.yml`/);
    });

    const files = fleet(webPort, {
      'fleet/group_vars/eu.yml': vault,
      right: 'secret',
      wrong: 'guess',
    });

    it('needs the right password if it might override a value', async () => {
      for (const args of [[], ['--vault-password-file=wrong']])
        expect(await refusal(files, 'fleet/hosts.yml', ...args)).to.match(
          /`fleet\/group_vars\/eu.yml` cannot be decrypted, and might override `port`.*--vault-password-file/s,
        );
    });

    it('overrides it as before, and shows nothing of it', async () => {
      const { text, stdout, stderr } = await ejected(files, '--vault-password-file=right');
      expect(text).to.include(pinnedOnB);
      expect(text + stdout + stderr).not.to.match(/tiger-lily|token|not compared/);
    });
  });

  describe('if the `inventory` setting names a folder', () => {
    it('says that Ansible reads both inventories until the typed one is gone', async () => {
      const { stdout } = await ejected(
        fleet(webPort, { 'ansible.cfg': '[defaults]\ninventory = fleet\n' }),
      );
      expect(stdout)
        .to.match(
          /remove fleet\/inventory.yaml before the next play.*folder fleet, so it reads both/,
        )
        .and.not.include('set `inventory');
    });

    it('takes the variables files of a folder further up into account', async () => {
      const cwd = projectWith({
        'ansible.cfg': '[defaults]\ninventory = all\n',
        'all/fleet/inventory.yaml': webPort,
        'all/group_vars/eu.yml': 'port: 80\n',
      });
      const args = ['eject', 'all/fleet', '-o', 'all/fleet/hosts.yml'];
      const { stderr } = await runCommandLine(server.realSystemIn(cwd), args, tool);
      expect(readTree(cwd)['all/fleet/hosts.yml'], stderr).to.include(pinnedOnB);
    });
  });

  it('writes to another folder if no variables are beside either inventory', async () => {
    const files = fleet(webPort, { 'group_vars/eu.yml': 'port: 80\n' });
    const { tree, stderr } = await run(files, 'new/hosts', []);
    expect(tree['new/hosts'], stderr).to.include(pinnedOnB);
  });

  describe('writes nothing', () => {
    const files = fleet(webPort, {
      'fleet/group_vars/eu.yml': 'zone: eu\n',
      'fleet/old.yml': 'mine',
    });

    for (const [output, message] of [
      ['hosts.yml', /no longer load `fleet\/group_vars`.*write it to `fleet\/hosts.yml`/s],
      ['fleet/old.yml', /it exists already.*such as `fleet\/hosts.yml`/s],
      ['fleet/inventory.yaml', /it exists already/],
      ['fleet', /writes one file, and no folder/],
      ['fleet/new/', /writes one file, and no folder/],
      ['fleet/old.yml/hosts.yml', /`fleet\/old.yml` is not a folder/],
      ['fleet/hosts.ini', /the result is YAML, but the name ends in `.ini`/],
      ['fleet/group_vars/hosts.yml', /Ansible would read it as variables/],
    ] as const)
      it(`to ${output}`, async () => {
        expect(await refusal(files, output)).to.match(message);
      });

    it('through a link without a target', async () => {
      const cwd = projectWith(files);
      symlinkSync('later.yml', join(cwd, 'fleet/hosts.yml'));
      const { stderr } = await ejectTo(server.systemIn(cwd), 'fleet/hosts.yml');
      expect(stderr).to.include('it exists already');
      expect(existsSync(join(cwd, 'fleet/later.yml'))).to.equal(false);
    });

    it('if Ansible cannot read a variables file', async () => {
      const broken = { ...files, 'fleet/group_vars/all.yml': 'a: [1\n' };
      expect(await refusal(broken, 'fleet/hosts.yml')).to.include('fleet/group_vars/all.yml:');
    });

    it('that Git would commit, if it ignores the typed inventory', async () => {
      const { root, write } = testRepository();
      write({ ...files, '.gitignore': 'inventory.yaml\n' });
      const { stderr } = await ejectTo(server.systemIn(root), 'fleet/hosts.yml');
      expect(stderr).to.include('would commit its text in `fleet/hosts.yml`');
      expect(existsSync(join(root, 'fleet/hosts.yml'))).to.equal(false);
    });

    it('and removes no variables file if the disk is full', async () => {
      const cwd = projectWith(files);
      const real = server.systemIn(cwd);
      const system = overlay(real, {
        machine: () => ({
          ...real.machine(),
          addName: (from, to) =>
            to === join(cwd, 'fleet/hosts.yml')
              ? { failure: 'io-error', detail: 'the disk is full' }
              : real.machine().addName(from, to),
        }),
      });
      expect((await ejectTo(system, 'fleet/hosts.yml')).stderr).to.include('the disk is full');
      expect(readTree(cwd)).to.deep.equal(files);
    });

    it('without --output', async () => {
      const system = server.systemIn(projectWith(files));
      const { exitCode, stderr } = await runCommandLine(system, ['eject', '--keep-files'], tool);
      expect(exitCode).to.equal(2);
      expect(stderr).to.include('requires --output FILE');
    });
  });
});
