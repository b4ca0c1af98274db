/**
 * `examples/apply` really applies services, in a local folder, with a real Ansible. One host
 * manages its units through a fake systemctl. Packages are skipped.
 */
import { expect } from 'chai';
import {
  cpSync,
  existsSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { delimiter, join } from 'node:path';
import {
  exampleVersions,
  projectRoot,
  quietly,
  temporaryFolder,
  toolPath,
} from '../support/ansible.js';
import { edit, write } from '../support/services/services.js';

/** A secret from the example's encrypted file. */
const token = 'not-to-be-seen-7f3a';

for (const ansible of await exampleVersions()) {
  describe(`examples/apply with ${ansible.label}`, function () {
    const folder = join(temporaryFolder('apply'), 'apply');
    const target = temporaryFolder('target');
    const units = temporaryFolder('units');
    const hostPath = (host: string, path: string): string => join(target, host, path);
    const read = (host: string, path: string): string => readFileSync(hostPath(host, path), 'utf8');
    const calls = (): string[] => {
      const text = existsSync(join(units, 'calls'))
        ? readFileSync(join(units, 'calls'), 'utf8')
        : '';
      rmSync(join(units, 'calls'), { force: true });
      return text.split('\n').slice(0, -1);
    };
    const apply = async (...extraArgs: string[]): Promise<string> => {
      const args = [
        '-i',
        'inventory.yaml',
        'site.yml',
        '-e',
        `apply_prefix=${target}/{{ inventory_hostname }}`,
        ...extraArgs,
      ];
      const env = {
        PATH: [units, toolPath()].join(delimiter),
        UNITS: units,
      };
      return await quietly(ansible, 'ansible-playbook', args, { cwd: folder, env });
    };
    let first = '';

    before(async () => {
      cpSync(join(projectRoot, 'examples', 'apply'), folder, { recursive: true });
      symlinkSync(
        join(projectRoot, 'test', 'fixtures', 'apply', 'systemctl'),
        join(units, 'systemctl'),
      );
      write(join(folder, 'host_vars', 'lanst.yml'), 'apply_service_manager: systemd\n');
      edit(join(folder, 'inventory.yaml'), '{legacy-proxy: {state: absent}}', '{legacy-proxy: {}}');
      first = await apply('--diff', '-v');
    });

    it('writes configs from files and from inline text, each with the values of its host', () => {
      expect(read('gena', 'etc/vmango/vmango.conf'))
        .to.include('# gena\nlisten = "127.0.0.1:8080"\n')
        .and.to.include('name = "Home"');
      expect(read('lanst', 'etc/vmango/vmango.conf'))
        .to.include('# lanst\n')
        .and.to.include('name = "Net"');
      expect(read('gena', 'etc/vmango/banner.txt')).to.equal('Welcome to Home.\n');
      expect(read('lanst', 'etc/legacy-proxy.conf')).to.equal('upstream 127.0.0.1:8080\n');
      expect(read('gena', 'etc/yum.repos.d/vmango.repo')).to.match(/^\[vmango\]\n/);
    });

    it('writes units and their overrides where systemd looks', () => {
      expect(read('gena', 'etc/systemd/system/vmango-web.service')).to.include(
        'Description=Vmango (Home)\n',
      );
      expect(read('gena', 'etc/systemd/system/vmango-web.service.d/10-limits.conf')).to.equal(
        '[Service]\nLimitNOFILE=65536\n',
      );
    });

    it('gives files their declared mode', () => {
      const mode = (path: string): string =>
        (statSync(hostPath('gena', path)).mode & 0o7777).toString(8);
      expect(
        ['vmango.conf', 'token', 'banner.txt'].map((name) => mode(`etc/vmango/${name}`)),
      ).to.deep.equal(['640', '600', '644']);
    });

    it('does not print sensitive content', () => {
      expect(read('gena', 'etc/vmango/token')).to.equal(`${token}\n`);
      expect(first).to.include('+listen = "127.0.0.1:8080"');
      expect(first).to.not.include(token).and.to.not.include('vmango_token }}');
    });

    it('reports what it skips and why', () => {
      expect(first).to.include(
        'skipped: rpm package vmango-0:0.14.1-1.el9.x86_64 (packages are not managed)',
      );
      expect(first).to.include('skipped: deb package vmango=0.14.1-1 (');
      expect(first).to.include('skipped: unit vmango-web.service (units are not managed)');
    });

    it('brings units up in the order of `after`', () => {
      expect(calls()).to.deep.equal([
        'daemon-reload',
        'enable vmango-agent.service',
        'start vmango-agent.service',
        'enable vmango-web.service',
        'start vmango-web.service',
        'daemon-reload',
        'start legacy-proxy.service',
      ]);
    });

    it('changes nothing when it runs again', async () => {
      const again = await apply('--diff', '--limit', 'lanst');
      expect([...again.matchAll(/changed=(\d+)/g)].map((match) => match[1])).to.deep.equal(['0']);
      expect(again).to.not.include('+++');
      expect(calls()).to.deep.equal([]);
    });

    it('restarts and reloads only what changed, and removes absent services', async () => {
      edit(
        join(folder, 'inventory.yaml'),
        'tags: [home, hypervisor]\n',
        'tags: [home, hypervisor]\n    vars: {vmango: {listen: "127.0.0.1:9090"}}\n',
      );
      edit(join(folder, 'services', 'vmango.yaml'), 'Welcome to', 'Hello from');
      edit(join(folder, 'inventory.yaml'), '{legacy-proxy: {}}', '{legacy-proxy: {state: absent}}');
      const secrets = join(folder, 'secrets', 'default.yaml');
      write(secrets, `vmango_token: ${token}-new\n`);
      await ansible.run('ansible-vault', ['encrypt', secrets], { cwd: folder });
      expect(readFileSync(secrets, 'utf8')).to.match(/^\$ANSIBLE_VAULT;/);
      const changed = await apply();
      expect(changed).to.not.include(token);
      expect(read('gena', 'etc/vmango/token')).to.equal(`${token}-new\n`);
      const reasons = [...changed.matchAll(/"msg": "(\S+: re\w+, because .*)"/g)]
        .map((match) => match[1] ?? '')
        .sort();
      expect(reasons).to.deep.equal([
        'vmango-agent.service: restart, because config.token changed',
        'vmango-agent.service: restart, because config.token changed',
        'vmango-web.service: reload, because config.banner changed',
        'vmango-web.service: restart, because config.main changed',
      ]);
      expect(read('gena', 'etc/vmango/vmango.conf')).to.include('listen = "127.0.0.1:9090"');
      expect(calls()).to.deep.equal([
        'restart vmango-agent.service',
        'reload vmango-web.service',
        'stop legacy-proxy.service',
        'daemon-reload',
      ]);
      expect(readdirSync(hostPath('lanst', 'etc')).sort()).to.deep.equal([
        'systemd',
        'vmango',
        'yum.repos.d',
      ]);
      expect(readdirSync(hostPath('lanst', 'etc/systemd/system')).sort()).to.deep.equal([
        'vmango-web.service',
        'vmango-web.service.d',
      ]);
    });

    it('restarts units that cannot reload', async () => {
      writeFileSync(join(units, 'vmango-web.service.cannot-reload'), '');
      edit(join(folder, 'services', 'vmango.yaml'), 'Hello from', 'Greetings from');
      const changed = await apply('--limit', 'lanst');
      expect(changed).to.include('vmango-web.service: restart, because config.banner changed');
      expect(calls()).to.deep.equal(['restart vmango-web.service']);
    });
  });
}
