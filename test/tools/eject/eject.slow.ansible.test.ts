/** Where `eject` puts each value. A real Ansible verifies each result, as it does for users. */
import { expect } from 'chai';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { ansibleVersions, projectRoot, temporaryFolder } from '../../support/ansible.js';
import {
  ejectIn,
  fleet,
  openEject,
  projectWith,
  readTree,
  seenInPlay,
} from '../../support/tools/eject.js';
import { importIn } from '../../support/import.js';

const { server, eject, ejected } = await openEject();
const [ansible] = (await ansibleVersions()).slice(-1);
if (ansible === undefined) throw new Error('no Ansible');

function copyExample(name: string): string {
  const cwd = temporaryFolder('example');
  cpSync(join(projectRoot, 'examples', name), cwd, { recursive: true });
  return cwd;
}

function hostsIn(text = ''): Record<string, Record<string, unknown> | null> {
  return (parse(text) as { all: { hosts: ReturnType<typeof hostsIn> } }).all.hosts;
}

describe('eject', function () {
  it('gives the group of an amended tag its merged values', async () => {
    const written = await ejected(
      fleet(
        `include: [tags.yaml]
tags:
  # More workers here.
  web: {amends: true, hosts: [web1], transport: {user: null}, vars: {nginx: {workers: 8}}}
hosts: [{name: web1}]
`,
        {
          'fleet/tags.yaml':
            'tags:\n  web: {transport: {user: ann, port: 2222}, vars: {nginx: {workers: 4, port: 80}}}\n',
        },
      ),
    );
    expect(parse(written['group_vars/web.yml'] ?? '')).to.deep.equal({
      ansible_port: 2222,
      nginx: { workers: 8, port: 80 },
    });
    expect(written['hosts.yml']).to.match(/# More workers here\.\n +web:/);
  });

  for (const [carries, files] of [
    [false, ['group_vars/a_b.yml', 'group_vars/z.yml']],
    [true, ['group_vars/a-b.yml', 'group_vars/a_b.yml', 'group_vars/z.yml']],
  ] as const)
    it(`writes both names of a tag, with one priority and group_variables: ${carries}`, async () => {
      const written = await ejected(
        fleet(`ansible: {group_variables: ${carries}}
tags: {a-b: {order: 5, vars: {x: 1}}, z: {order: 1, vars: {x: 2}}}
hosts: [{name: h, tags: [a-b, z]}]
`),
      );
      const group = { vars: { ansible_group_priority: 5 }, hosts: { h: null } };
      expect(parse(written['hosts.yml'] ?? ''))
        .to.have.nested.property('all.children')
        .that.deep.includes({ a_b: group, 'a-b': group });
      expect(written).to.have.all.keys('hosts.yml', ...files);
    });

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
    expect(stdout).to.include('`web: proxy` cannot stay on the group');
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
      'ansible_control_path_dir',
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

  for (const name of ['stack', 'apply', 'spreadsheet'])
    it(`writes examples/${name}`, async () => {
      const { exitCode, stdout, stderr } = await ejectIn(server.systemIn(copyExample(name)));
      expect(exitCode, stderr).to.equal(0);
      expect(stdout).to.include('verified');
    });

  it('brings an imported inventory back, with the same values and order in a play', async () => {
    const cwd = projectWith({
      'old/hosts':
        '[store]\nash\nbirch port=1\n[queue]\nbirch\nash\n[data:children]\nqueue\nstore\n',
      'old/group_vars/queue.yml': 'app: {workers: 2}  # measured\n',
      'old/group_vars/data.yml': 'app: {workers: 1, debug: no}\n',
    });
    const system = server.systemIn(cwd);
    expect(
      await importIn(system, '--all-variables', '-i', 'old/hosts', '-o', 'inventory.yaml'),
    ).to.include({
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
ansible: {keyed_groups: [{key: inventory_hostname, prefix: name}]}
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

    it('gives a bastion the `ssh_common_args` that it has today', async () => {
      const { stdout, written } = await eject(
        fleet(
          'host_defaults:\n  # All through the gate.\n  transport: {proxy_jump: {host: gate}}\nhosts: [{name: gate}, {name: a}]',
          {
            'ansible.cfg': '[ssh_connection]\nssh_common_args = -o ServerAliveInterval=7\n',
          },
        ),
      );
      expect(hostsIn(written?.['hosts.yml']).gate).to.deep.equal({
        ansible_ssh_common_args: '-o ServerAliveInterval=7',
      });
      expect(written?.['group_vars/all.yml']).to.match(
        /^# All through the gate.\n[^]*: "-J gate"\n$/,
      );
      expect(stdout).to.include('`gate` must not take the jump');
    });

    it('names the other sources in the folder of the `inventory` setting', async () => {
      const { stdout } = await eject(
        fleet('hosts: [{name: a}]', {
          'fleet/extra': 'b\n',
          'ansible.cfg': '[defaults]\ninventory = fleet\n',
        }),
      );
      expect(stdout).to.include('not compared: the hosts and values of `fleet/extra`');
      expect(stdout).to.include('inventory = plain/hosts.yml,fleet/extra');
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
      expect(stdout).not.to.include('from `enable_plugins`');
    });

    it('advises removing our plugin from the settings that `init` writes', async () => {
      const settings =
        '[inventory]\nenable_plugins = inventory_script.core.inventory, script, yaml\n';
      const { stdout } = await eject(fleet('hosts: [{name: a}]', { 'ansible.cfg': settings }));
      expect(stdout).to.include('remove `inventory_script.core.inventory` from `enable_plugins`');
    });
  });
});
