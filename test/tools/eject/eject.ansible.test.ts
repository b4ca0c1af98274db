/** What `eject` writes, and what it refuses. A real Ansible verifies each result, as it does for users. */
import { expect } from 'chai';
import { chmodSync, cpSync, existsSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { overlay } from '../../../src/base/platform/system.js';
import { ansibleVersions, projectRoot, temporaryFolder, tool } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { ejectIn, projectWith, readTree, seenInPlay } from '../../support/eject.js';
import { importIn, importServers } from '../../support/import.js';
import { testRepository } from '../../support/repository.js';
import { vaultText } from '../../support/vault.js';

const servers = await importServers();
const server = servers.at(-1) ?? servers[0];
const [ansible] = (await ansibleVersions()).slice(-1);
if (ansible === undefined) throw new Error('no Ansible');

type Files = Readonly<Record<string, string>>;

/** The typed inventory is in `fleet`, and the playbooks are above it. */
function fleet(inventory: string, others: Files = {}): Files {
  return { 'fleet/inventory.yaml': inventory, ...others };
}

async function eject(files: Files, ...args: string[]) {
  const cwd = projectWith(files);
  const system = 'ansible.cfg' in files ? server.realSystemIn(cwd) : server.systemIn(cwd);
  const output = await ejectIn(system, 'fleet', ...args);
  const folder = join(cwd, 'plain');
  return { ...output, cwd, written: existsSync(folder) ? readTree(folder) : undefined };
}

async function ejected(files: Files, ...args: string[]): Promise<Files> {
  const { exitCode, stderr, written = {} } = await eject(files, ...args);
  expect(exitCode, stderr).to.equal(0);
  return written;
}

async function refusal(files: Files, ...args: string[]): Promise<string> {
  const { exitCode, stderr, written } = await eject(files, ...args);
  expect({ exitCode, written }, stderr).to.deep.equal({ exitCode: 1, written: undefined });
  return stderr;
}

function copyExample(name: string): string {
  const cwd = temporaryFolder('example');
  cpSync(join(projectRoot, 'examples', name), cwd, { recursive: true });
  return cwd;
}

function hostsIn(text = ''): Record<string, Record<string, unknown> | null> {
  return (parse(text) as { all: { hosts: ReturnType<typeof hostsIn> } }).all.hosts;
}

const password = ['--vault-password-file', 'password'];

describe('eject', function () {
  this.timeout(120_000);

  it('writes each value where it was set, with its comment and notation', async () => {
    const written = await ejected(
      fleet(`# The shop
vars:
  # for the logs
  timezone: 'UTC'
tags:
  # Serves the pages.
  web:
    order: 10
    description: behind the balancer
    includes: [plugin]
    hosts:
      - web2  # the canary
      - web1
    vars:
      mode: 0644   # octal
      url: "http://{{ inventory_hostname }}"
      raw: !unsafe "{{ 6 * 7 }}"
      since: 2024-02-29
  plugin: {}
hosts:
  - {name: "web[1:2]"}
  # Alone.
  - name: db
    transport: {host: 192.0.2.7}
    vars:
      size: 8  # GiB
`),
    );
    expect(written).to.deep.equal({
      'group_vars/all.yml': "# for the logs\ntimezone: 'UTC'\n",
      'group_vars/web.yml': `mode: 0644   # octal
url: "http://{{ inventory_hostname }}"
raw: !unsafe "{{ 6 * 7 }}"
since: "2024-02-29"
`,
      'host_vars/db.yml': 'size: 8  # GiB\n',
      'hosts.yml': `# The shop

all:
  hosts:
    web[1:2]:
    # Alone.
    db: {ansible_host: 192.0.2.7}

  children:
    plugin:
      children:
        # Serves the pages.
        # behind the balancer
        web:
          hosts:
            web2:  # the canary
            web1:
`,
    });
  });

  it('sets a priority only where the alphabet would choose another winner', async () => {
    const written = await ejected(
      fleet(`tags:
  canary: {order: 30, vars: {channel: beta}}
  eu: {order: 10, vars: {zone: eu}}
  web: {order: 20, vars: {channel: stable, zone: web}}
hosts: [{name: a, tags: [canary, eu, web]}, {name: b, tags: [web]}]`),
    );
    expect(written['hosts.yml']?.match(/\w+:\n +vars: .*/g)).to.deep.equal([
      'canary:\n      vars: {ansible_group_priority: 30}',
    ]);
    expect(written['group_vars/web.yml']).to.include(
      '# On some hosts, group_vars/canary.yml wins.\nchannel: stable\n',
    );
  });

  it('moves a value that a member lacks to the others, which share it', async () => {
    const { stdout, written } = await eject(
      fleet(`tags: {web: {vars: {proxy: squid}}}
hosts:
  - {name: "a[1:3]", tags: [web]}
  - {name: direct, tags: [web], vars: {proxy: !unset }}
  - {name: b, tags: [web]}`),
    );
    expect(Object.keys(written ?? {})).to.deep.equal(['hosts.yml']);
    expect(written?.['hosts.yml']).to.include(
      '    a[1:3]: {proxy: &shared_proxy squid}\n    direct:\n    b: {proxy: *shared_proxy}\n',
    );
    expect(stdout).to.include('a new host does not get `web: proxy`');
  });

  it('shares a merged map between the hosts that no group can give it', async () => {
    const written = await ejected(
      fleet(`tags:
  base: {}
  web: {order: 10, includes: [base], vars: {app: {port: 80}}}
  big: {order: 20, vars: {app: {workers: 8}}}
hosts: [{name: a, tags: [web]}, {name: b, tags: [web, big]}, {name: c, tags: [web, big]}]`),
    );
    const app = { port: 80, workers: 8 };
    expect(hostsIn(written['hosts.yml'])).to.deep.equal({ a: null, b: { app }, c: { app } });
    expect(written['hosts.yml']).to.include('c: {app: *shared_app}');
    expect(written['group_vars/web.yml']).to.equal(
      '# On some hosts, hosts.yml wins.\napp: {port: 80}\n',
    );
  });

  it('copies no shared value of examples/environments/production to a host', async () => {
    const cwd = copyExample('environments');
    const { exitCode, stderr } = await ejectIn(server.realSystemIn(cwd), 'production');
    expect(exitCode, stderr).to.equal(0);
    expect(stderr).to.match(
      /`inventory_service_nginx` .* absolute paths .*\[eject\/play-differs\]/,
    );
    const written = readTree(join(cwd, 'plain'));
    const inline = Object.values(hostsIn(written['hosts.yml'])).flatMap((vars) =>
      Object.keys(vars ?? {}),
    );
    // The entries of the hosts have their jumps.
    expect([...new Set(inline)]).to.have.members([
      'ansible_ssh_common_args',
      'ansible_control_path',
    ]);
    expect(Object.keys(written).filter((name) => name.startsWith('host_vars'))).to.deep.equal([
      'host_vars/db.north.example.org.yml',
    ]);
    expect(parse(written['group_vars/web.yml'] ?? '')).to.deep.include({
      nginx: { workers: 8, access_log: true },
    });
    expect(await seenInPlay(ansible, cwd, 'plain/hosts.yml')).to.deep.equal(
      await seenInPlay(ansible, cwd, 'production/inventory.yaml'),
    );
  });

  it('keeps the jumps of examples/fleet on their groups, and spares the bastions', async () => {
    const cwd = copyExample('fleet');
    const { exitCode, stdout, stderr } = await ejectIn(server.realSystemIn(cwd));
    expect(exitCode, stderr).to.equal(0);
    expect(stdout).to.include('the disabled host `web03`').and.include('the hosts of `cmdb`');
    const written = readTree(join(cwd, 'plain'));
    expect(written['group_vars/eu.yml']).to.include(
      'ansible_ssh_common_args: "-J admin@192.0.2.2"',
    );
    const jumps = Object.entries(hostsIn(written['hosts.yml'])).filter(
      ([, vars]) => vars?.ansible_ssh_common_args !== undefined,
    );
    expect(jumps.map(([name, vars]) => [name, vars?.ansible_ssh_common_args])).to.deep.equal([
      ['gate-eu', ''],
      ['gate-us', ''],
    ]);
  });

  it('brings an imported inventory back, with the same values and order in a play', async () => {
    const cwd = projectWith({
      'old/hosts':
        '[store]\nash\nbirch port=1\n[queue]\nbirch\nash\n[data:children]\nqueue\nstore\n',
      'old/group_vars/queue.yml': 'app: {workers: 2}  # measured\n',
      'old/group_vars/data.yml': 'app: {workers: 1, debug: no}\n',
    });
    const system = server.systemIn(cwd);
    expect(await importIn(system, '-i', 'old/hosts', '-o', 'inventory.yaml')).to.include({
      exitCode: 0,
    });
    expect(await ejectIn(system)).to.include({ exitCode: 0 });
    const original = await seenInPlay(ansible, cwd, 'old/hosts');
    expect(original).to.include('group data birch ash');
    expect(await seenInPlay(ansible, cwd, 'plain/hosts.yml')).to.deep.equal(original);
    expect(readTree(join(cwd, 'plain'))['group_vars/queue.yml']).to.equal(
      'app: {workers: 2}  # measured\n',
    );
  });

  it('never lets the text of a source become a template', async () => {
    const written = await ejected(
      fleet(
        `host_sources: {cmdb: {type: csv, file: cmdb.csv, fields: {name: hostname, note: string}}}
hosts: [{each: cmdb, name: "\${cmdb.name}", vars: {note: "\${cmdb.note}"}}]`,
        { 'fleet/cmdb.csv': 'name,note\nweb1,{{ 6 * 7 }}\n' },
      ),
    );
    expect(written['host_vars/web1.yml']).to.equal('note: !unsafe "{{ 6 * 7 }}"\n');
  });

  it('writes our own variables only if something reads them', async () => {
    const inventory = 'tags: {web: {}}\nhosts: [{name: a, tags: [web]}]';
    expect(Object.keys(await ejected(fleet(inventory)))).to.deep.equal(['hosts.yml']);
    const site = { 'site.yml': '[{hosts: all, tasks: [{debug: {var: inventory_tags}}]}]' };
    expect((await ejected(fleet(inventory, site)))['group_vars/web.yml']).to.equal(
      'inventory_tags:\n  - web\n',
    );
  });

  it('says what has no counterpart, also in JSON', async () => {
    const { stdout } = await eject(
      fleet(`variables: {port: port}
vars: {port: 80, certs: "{{ inventory_dir }}/keys"}
ansible: {keyed_groups: [{key: port, prefix: port}]}
hosts: [{name: a}, {name: b, disabled: true}]`),
      '--format=json',
    );
    const result = JSON.parse(stdout) as {
      notes: { kind: string }[];
      diagnostics: { message: string }[];
    };
    expect(result).to.deep.include({
      written: 'plain',
      files: ['group_vars/all.yml', 'hosts.yml'],
    });
    expect(result.notes.map(({ kind }) => kind)).to.deep.equal([
      'types',
      'disabled',
      'expressions',
      'localhost',
    ]);
    expect(result.diagnostics[0]?.message).to.include('`certs` uses `inventory_dir`');
  });

  describe('with variables files beside the typed inventory', () => {
    const inventory =
      'tags: {web: {vars: {port: 8080}}}\nhosts: [{name: a, tags: [web], vars: {size: 1}}]';

    it('copies them without the overridden values, and writes a value once', async () => {
      const written = await ejected(
        fleet(inventory, {
          'fleet/group_vars/web.yml': '# old\nport: 80\n# by number\nvlans: {10: lan}\n',
          'fleet/group_vars/later.json': '{"port": 1}',
          'fleet/host_vars/a.yml': 'size: 2\n',
        }),
      );
      expect({ ...written, 'hosts.yml': '' }).to.deep.equal({
        'group_vars/later.json': '{"port": 1}',
        'group_vars/web/inventory.yml': 'port: 8080\n',
        'group_vars/web/vars.yml': '# by number\nvlans: {10: lan}\n',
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
      expect(stdout).to.include('remove `fleet/group_vars/all.yml`');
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
        expect(refused.stderr).to.match(
          new RegExp(`${message} .*web/vars.yml.*\\[eject/unprotected\\]`),
        );
        expect(existsSync(join(root, 'plain'))).to.equal(false);
        write({ [file]: `${line}\n${line.replace('web.yml', 'plain/group_vars/web/vars.yml')}\n` });
        expect(await ejectIn(server.systemIn(root), 'fleet')).to.include({ exitCode: 0 });
      });
  });

  describe("with the project's settings", () => {
    it('undoes no `!replace` under `hash_behaviour = merge`', async () => {
      const written = await ejected(
        fleet(
          `tags:
  base: {vars: {app: {debug: true}}}
  lean: {order: 10, vars: {app: !replace {workers: 1}}}
hosts: [{name: a, tags: [base, lean]}, {name: b, tags: [base]}]`,
          { 'ansible.cfg': '[defaults]\nhash_behaviour = merge\n' },
        ),
      );
      expect(hostsIn(written['hosts.yml'])).to.deep.equal({
        a: { app: { workers: 1 } },
        b: { app: { debug: true } },
      });
    });

    it('uses the names that `force_valid_group_names` gives, also if only our plugin is enabled', async () => {
      const settings =
        '[defaults]\nforce_valid_group_names = silently\n[inventory]\nenable_plugins = auto\n';
      const { stdout, written } = await eject(
        fleet(
          'ansible: {group_names: verbatim}\ntags: {web-eu: {vars: {a: 1}}}\nhosts: [{name: a, tags: [web-eu]}]',
          { 'ansible.cfg': settings },
        ),
      );
      expect(written).to.include({ 'group_vars/web_eu.yml': 'a: 1\n' });
      expect(stdout).to.include('add `yaml` to `enable_plugins`');
    });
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
        createFile: (path, text, mode) =>
          path === join(cwd, 'plain/hosts.yml')
            ? { failure: 'other', detail: 'the disk is full' }
            : real.createFile(path, text, mode),
      });
      const { exitCode, stderr } = await ejectIn(system, 'fleet');
      expect([exitCode, readdirSync(join(cwd, 'plain'))]).to.deep.equal([1, []]);
      expect(stderr).to.include('the disk is full');
    });

    it('without --output', async () => {
      const system = server.systemIn(projectWith(fleet(inventory)));
      const { exitCode, stderr } = await runCommandLine(system, ['eject', 'fleet'], tool);
      expect(exitCode).to.equal(2);
      expect(stderr).to.include('eject requires --output DIR');
    });
  });
});
