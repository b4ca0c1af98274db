/** What `eject` does with variables files and secrets, and when it writes nothing. */
import { expect } from 'chai';
import { chmodSync, existsSync, mkdirSync, readdirSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { overlay } from '../../../src/base/platform/system.js';
import { ansibleVersions, tool } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import {
  ejectIn,
  fleet,
  openEject,
  projectWith,
  readTree,
  seenInPlay,
} from '../../support/tools/eject.js';
import { testRepository } from '../../support/repository.js';
import { encrypted, sopsFile } from '../../support/sops.js';
import { vaultText } from '../../support/vault.js';

const { server, eject, ejected, refusal } = await openEject();
const [ansible] = (await ansibleVersions()).slice(-1);
if (ansible === undefined) throw new Error('no Ansible');

const password = ['--vault-password-file', 'password'];

describe('eject', function () {
  describe('with variables files beside the typed inventory', () => {
    const inventory =
      'tags: {web: {vars: {port: 8080}}}\nhosts: [{name: a, tags: [web], vars: {size: 1}}]';

    it('copies them without the overridden values, and writes a value once', async () => {
      const written = await ejected(
        fleet(inventory, {
          'fleet/group_vars/web.yml':
            '# head\nzone: eu\n# old\nport: 80\n# by number\nvlans: {10: lan}\n',
          'fleet/group_vars/later.json': '{"port": 1}',
          'fleet/host_vars/a.yml': 'size: 2\n',
        }),
      );
      expect({ ...written, 'hosts.yml': '' }).to.deep.equal({
        'group_vars/later.json': '{"port": 1}',
        'group_vars/web/inventory.yml': 'port: 8080\n',
        'group_vars/web/vars.yml': '# head\nzone: eu\n# by number\nvlans: {10: lan}\n',
        'host_vars/a.yml': 'size: 2\n',
        'hosts.yml': '',
      });
      expect(written['hosts.yml']).not.to.include('size');
    });

    const vault = vaultText('port: 80\ntoken: tiger-lily\n', 'secret');
    const withVault = fleet(inventory, { 'fleet/group_vars/web.yml': vault, password: 'secret' });

    it('copies an encrypted one whole, and still overrides it', async () => {
      const written = await ejected(withVault, ...password);
      expect(written).to.include({
        'group_vars/web/vault.yml': vault,
        'group_vars/web/zz-inventory.yml': 'port: 8080\n',
      });
      expect(JSON.stringify(written)).not.to.include('tiger-lily');
    });

    for (const original of ['a/vault.yml', 'a.yml'])
      it(`writes the vars of a host beside its encrypted host_vars/${original}`, async () => {
        const files = { [`fleet/host_vars/${original}`]: vault, password: 'secret' };
        const written = await ejected(fleet(inventory, files), ...password);
        expect(written).to.include({
          'host_vars/a/vault.yml': vault,
          'host_vars/a/vars.yml': 'size: 1\n',
        });
        expect(written['hosts.yml']).not.to.include('size');
      });

    it('writes the vars of a host beside its plain file', async () => {
      const written = await ejected(fleet(inventory, { 'fleet/host_vars/a.yml': 'rack: 4\n' }));
      expect(written).to.include({
        'host_vars/a/vars.yml': 'rack: 4\n',
        'host_vars/a/inventory.yml': 'size: 1\n',
      });
    });

    const ofSops = sopsFile({ port: encrypted('int'), token: encrypted('str') });

    for (const [original, copy] of [
      ['web/keys.sops.yml', 'web/keys.sops.yml'],
      ['web.json', 'web/vault.json'],
    ] as const)
      it(`copies ${original} of SOPS whole, and still overrides it`, async () => {
        const written = await ejected(
          fleet(inventory, { [`fleet/group_vars/${original}`]: ofSops }),
        );
        expect(written).to.include({ [`group_vars/${copy}`]: ofSops });
        expect(Object.values(written)).to.include('port: 8080\n');
      });

    it('overrides a file of the plugin of SOPS on the host, and keeps its name', async () => {
      const { written, stdout, stderr } = await eject(
        fleet(inventory, {
          'ansible.cfg': '[defaults]\nvars_plugins_enabled = host_group_vars,community.sops.sops\n',
          'fleet/group_vars/web.sops.yml': ofSops,
        }),
      );
      expect(written, stderr).to.include({ 'group_vars/web.sops.yml': ofSops });
      expect(written?.['hosts.yml']).to.include('a: {port: 8080}');
      expect(stdout).to.include('because `fleet/group_vars/web.sops.yml` would win');
    });

    it('keeps a declared priority, and derives none that would rank the copies anew', async () => {
      const tags = 'tags: {db: {priority: 5, vars: {port: 1}}, app: {order: 20, vars: {port: 2}}}';
      const written = await ejected(
        fleet(`${tags}\nhosts: [{name: a, tags: [app, db]}, {name: b, tags: [db]}]`, {
          'fleet/group_vars/app.yml': 'user: app\n',
          'fleet/group_vars/db.yml': 'user: db\n',
        }),
      );
      expect(written['hosts.yml']?.match(/ansible_group_priority: \d+/g)).to.deep.equal([
        'ansible_group_priority: 5',
      ]);
    });

    it('needs the password of an encrypted one', async () => {
      expect(await refusal(withVault)).to.match(
        /web\.yml.* is encrypted, but there is no vault password/,
      );
    });

    it('gives each file the permissions of its source', async () => {
      const cwd = projectWith(withVault);
      chmodSync(join(cwd, 'fleet/inventory.yaml'), 0o600);
      chmodSync(join(cwd, 'fleet/group_vars'), 0o700);
      expect(await ejectIn(server.systemIn(cwd), 'fleet', ...password)).to.include({ exitCode: 0 });
      for (const name of Object.keys(readTree(join(cwd, 'plain'))))
        expect(statSync(join(cwd, 'plain', name)).mode & 0o077, name).to.equal(0);
    });

    it('says to remove the originals if the playbooks are beside them', async () => {
      const files = fleet(inventory, { 'fleet/group_vars/all.yml': 'zone: eu\n' });
      const { stdout, written } = await eject(files, '--playbook-dir', 'fleet');
      expect(written).to.include({ 'group_vars/all.yml': 'zone: eu\n' });
      expect(stdout).to.include('remove all variables files in `fleet/group_vars`');
    });

    it('lets the file win in a group that only a play fills', async () => {
      const written = await ejected(
        fleet('tags: {later: {vars: {port: 1}}}\nhosts: [{name: a}]', {
          'fleet/group_vars/later.yml': 'port: 2\n',
        }),
      );
      expect(written).to.have.keys('hosts.yml', 'group_vars/later.yml');
      expect(written).to.include({ 'group_vars/later.yml': 'port: 2\n' });
    });

    it('lets them win where `variables: groups` did', async () => {
      const written = await ejected(
        fleet(
          'ansible: {variables: groups}\ntags: {web: {vars: {port: 8080}}}\nhosts: [{name: "a[1:2]", tags: [web]}]',
          { 'fleet/group_vars/web.yml': 'port: 80\n' },
        ),
      );
      expect(written['group_vars/web.yml']).to.equal('port: 80\n');
    });

    for (const [file, line, message] of [
      ['.gitignore', 'web.yml', 'Git ignores'],
      ['.gitattributes', 'web.yml filter=git-crypt', 'git-crypt protects'],
    ] as const)
      it(`keeps the protection of ${file}`, async () => {
        const { root, write } = testRepository();
        write(fleet(inventory, { 'fleet/group_vars/web.yml': 'token: hush\n', [file]: line }));
        const refused = await ejectIn(server.systemIn(root), 'fleet');
        expect(refused.stderr)
          .to.include(message)
          .and.match(/web\/vars.yml.*\[eject\/unprotected\]/);
        expect(existsSync(join(root, 'plain'))).to.equal(false);
        write({ [file]: `${line}\n${line.replace('web.yml', 'plain/group_vars/web/vars.yml')}\n` });
        expect(await ejectIn(server.systemIn(root), 'fleet')).to.include({ exitCode: 0 });
      });
  });

  it('protects each file that has text of an ignored host source', async () => {
    const { root, write } = testRepository();
    write(
      fleet(
        `host_sources: {cmdb: {type: csv, file: cmdb.csv, fields: {name: hostname, address: ip, door: string}}}
tags: {inner: {transport: {proxy_jump: {host: gate}}}}
hosts:
  - {each: cmdb, name: "\${cmdb.name}", transport: {host: "\${cmdb.address}"}, vars: {door: "\${cmdb.door}"}}
  - {name: a, tags: [inner]}`,
        {
          'fleet/cmdb.csv': 'name,address,door\ngate,192.0.2.1,hush\n',
          '.gitignore': '*.csv\nhosts.yml\n',
        },
      ),
    );
    expect((await ejectIn(server.systemIn(root), 'fleet')).stderr).to.include(
      'would commit its text in `plain/group_vars/inner.yml` and `plain/host_vars/gate.yml`',
    );
  });

  it('writes the present members of a tag with a pattern, and says so', async () => {
    const cwd = projectWith(
      fleet(`tags: {stable: {match: "web*:!web2", hosts: [db1], vars: {ttl: 60}}}
hosts: [{name: "web[1:3]"}, {name: db1}]`),
    );
    const { stdout, stderr } = await ejectIn(server.systemIn(cwd), 'fleet');
    expect(stdout.replace(/\s+/g, ' '), stderr).to.include(
      'the members of `stable` are written as they are now, and no longer follow `match`',
    );
    expect(readTree(join(cwd, 'plain'))['hosts.yml']).to.match(
      /stable:\s+hosts:\s+db1:\s+web1:\s+web3:\s*$/,
    );
  });

  describe('with an upstream', () => {
    const files = fleet(
      `upstreams: {core: {source: ../core}}
tags: {web: {vars: {url: "db://app:\${core.token}@db", vpc: "\${core.vpc}"}}}
hosts: [{name: a, tags: [web]}, {name: b, tags: [web], vars: {url: none}}]`,
      {
        'core/inventory.yaml':
          'exports: {vpc: {type: string}, token: {type: string, sensitive: true}}\nhosts: []',
        password: 'secret',
      },
    );

    it('writes nothing while a value is not known', async () => {
      expect(await refusal(files)).to.match(/`core.vpc` is not known yet.*run `apply`/);
    });

    it('writes its present values, and leaves its secrets encrypted', async () => {
      const cwd = projectWith(files);
      const system = server.systemIn(cwd);
      const apply = [
        '-i',
        'core',
        'apply',
        '--set',
        'vpc={{ x }}',
        '--set',
        'token=tiger-lily',
        ...password,
      ];
      expect(await runCommandLine(system, apply)).to.include({ exitCode: 0 });
      const { stdout, stderr } = await ejectIn(system, 'fleet');
      expect(stdout, stderr).to.include('the values of `core` are written as they are now');
      const text = readTree(join(cwd, 'plain'))['group_vars/web.yml'];
      expect(text)
        .to.include('vpc: !unsafe "{{ x }}"')
        .and.include('inventory_secret_core_token: !vault');
      expect(await seenInPlay(ansible, cwd, 'plain/hosts.yml', { args: password })).to.include(
        'host a url "db://app:tiger-lily@db"',
      );
    });
  });

  describe('writes nothing', () => {
    const inventory = 'vars: {token: new}\nhosts: [{name: a}]';

    it('if a file beside the playbooks would now win, and shows no value', async () => {
      const files = {
        'group_vars/all.yml': vaultText('token: tiger-lily\n', 'secret'),
        password: 'secret',
      };
      const message = await refusal(fleet(inventory, files), ...password);
      expect(message).to.match(
        /`token` would change on host `a`, because `group_vars\/all.yml`.*\[eject\/mismatch\]/,
      );
      expect(message).not.to.include('tiger-lily');
    });

    it('if a file beside the playbooks of another folder would now win', async () => {
      const files = {
        'plays/site.yml': '[{hosts: all, tasks: []}]',
        'plays/group_vars/all.yml': 'token: old\n',
      };
      expect(await refusal(fleet(inventory, files))).to.include(
        'because `plays/group_vars/all.yml`',
      );
    });

    it('through a link without a target, which stays', async () => {
      const cwd = projectWith(fleet(inventory));
      symlinkSync('later', join(cwd, 'plain'));
      expect((await ejectIn(server.systemIn(cwd), 'fleet')).stderr).to.include(
        '`plain` is not a folder',
      );
      expect(readdirSync(cwd)).to.have.members(['fleet', 'plain']);
    });

    it('if the inventory has an error', async () => {
      expect(await refusal(fleet('hosts: [{name: a, tags: [wbe]}]'))).to.include(
        'unknown tag `wbe`',
      );
    });

    it('if Ansible cannot read a variables file', async () => {
      const files = fleet(inventory, { 'fleet/group_vars/all.yml': 'a: [1\n' });
      expect(await refusal(files)).to.include('fleet/group_vars/all.yml:');
    });

    it('into a folder that has files, or over a file', async () => {
      for (const name of ['plain/notes.txt', 'plain']) {
        const cwd = projectWith(fleet(inventory, { [name]: 'mine' }));
        const before = readTree(cwd);
        const { stderr } = await ejectIn(server.systemIn(cwd), 'fleet');
        expect(stderr).to.match(/`plain` cannot be written.*\[eject\/not-written\]/);
        expect(readTree(cwd)).to.deep.equal(before);
      }
    });

    it('if the last file cannot be written', async () => {
      const cwd = projectWith(fleet(inventory));
      mkdirSync(join(cwd, 'plain'));
      const real = server.systemIn(cwd);
      const system = overlay(real, {
        machine: () => ({
          ...real.machine(),
          addName: (from, to) =>
            to === join(cwd, 'plain/hosts.yml')
              ? { failure: 'io-error', detail: 'the disk is full' }
              : real.machine().addName(from, to),
        }),
      });
      const { exitCode, stderr } = await ejectIn(system, 'fleet');
      expect([exitCode, readdirSync(join(cwd, 'plain'))]).to.deep.equal([1, []]);
      expect(stderr).to.include('the disk is full');
    });

    it('without --output', async () => {
      const system = server.systemIn(projectWith(fleet(inventory)));
      const { exitCode, stderr } = await runCommandLine(system, ['eject', 'fleet'], tool);
      expect(exitCode).to.equal(2);
      expect(stderr).to.include('eject requires --output FILE');
    });
  });
});
