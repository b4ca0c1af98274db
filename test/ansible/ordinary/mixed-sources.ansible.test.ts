/** The commands on a typed inventory that `ansible.cfg` names together with other sources. */
import { chmodSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import type { System } from '../../../src/base/platform/system.js';
import { temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { writeFiles, type Files } from '../../support/repository.js';

const servers = await importServers();

const typed = `#!/usr/bin/env inventory-script
plugin: inventory-script
vars: {base: 1, url: "{{ db }}/{{ groups.web | join(',') }}"}
tags:
  prod: {}
  web: {order: 1, includes: [prod], vars: {db: new}}
hosts:
  - {name: web1, tags: [web]}
  - {name: web2, tags: [web]}
`;
const project = {
  'inventory.yaml': typed,
  'legacy.ini': '[old]\nweb1 db=old\nold1\n[web]\nold2\n[old:vars]\nzone=a\n[prod:vars]\ntier=1\n',
  'group_vars/old.yml': 'zone: b\n',
  'cloud.sh': '#!/bin/sh\ntouch ran\n',
};

function create(sources: string, files: Files = {}, server = servers[0]): System {
  const folder = temporaryFolder('mixed');
  writeFiles(folder, {
    ...project,
    'ansible.cfg': `[defaults]\ninventory = ${sources}\n`,
    ...files,
  });
  chmodSync(join(folder, 'cloud.sh'), 0o755);
  const system = server.systemIn(folder);
  return { ...system, env: { ...system.env, ANSIBLE_CONFIG: undefined } };
}

const run = (system: System, line: string) => runCommandLine(system, line.split(' '));
const both = 'inventory.yaml,legacy.ini';

describe('the priority of a tag beside other sources', () => {
  it('ranks its group_vars against those of their groups', async function () {
    const files = {
      'inventory.yaml': typed.replace('prod: {}', 'prod: {}\n  edge: {priority: 2, hosts: [web1]}'),
      'group_vars/edge.yml': 'zone: c\n',
    };
    for (const server of servers) {
      const { stdout } = await run(create(both, files, server), 'explain web1 zone');
      expect(stdout).to.include('zone = "c"').and.include('(2 > 1, inventory.yaml:6:20)');
    }
  });
});

describe('a typed inventory beside other sources', function () {
  const system = create(both);

  for (const [line, expected] of [
    ['get web1 db', /^old\n$/],
    ['get web2 tier', /^1\n$/],
    ['get old1 zone', /^b\n$/],
    ['get web1 url --evaluate', /^old\/web1,web2,old2\n$/],
    ['hosts', /^web1\nweb2\nold1\nold2\n$/],
    ['hosts prod:!old', /^web2\nold2\n$/],
    ['hosts --tag web', /^web1\nweb2\n$/],
    ["hosts --where 'old'in(group_names)", /^web1\nold1\n$/],
    ['explain web1 db', /wins +"old" +legacy.ini:2:9.*\n.*"new" +inventory.yaml:6:48 +tag web/],
    ['explain old1', /^zone = "b" +group_vars\/old.yml:1:7.*\nno playbook was found .*\n$/],
    ['explain --group prod', /web\[1:2] .* tag prod from tag web\n +old2 +legacy.ini:5:1/],
    ['explain --at inventory.yaml:6:45', /web1 +db +lost +legacy.ini:2:9/],
    ['graph old --vars', /--old1\n.*\{zone = b}\n {2}\|--\{zone = b}\n$/],
    ['report -o - --host old1', /legacy.ini/],
  ] as const)
    it(`merges them for \`${line}\``, async () => {
      const { stdout, stderr, exitCode } = await run(system, line);
      expect(stderr).to.not.match(/warning|error/);
      expect(stdout).to.match(expected);
      expect(exitCode).to.equal(0);
    });

  for (const [index, server] of servers.entries())
    it(`lets the later source win, on core ${index + 1}`, async () => {
      const files = { 'legacy.ini': '[old]\nweb1 db=old\n' };
      const last = create('legacy.ini,inventory.yaml', files, server);
      expect((await run(last, 'get web1 db')).stdout).to.equal('new\n');
      expect((await run(create(both, files, server), 'get web1 db')).stdout).to.equal('old\n');
    });

  for (const line of [
    'get web1 db -i inventory.yaml',
    'show --host web1',
    '--list',
    '--host web1',
    'validate',
  ])
    it(`reads the typed file alone for \`${line}\``, async () => {
      const run = (): never => expect.fail('a program was started');
      const { stdout, exitCode } = await runCommandLine({ ...system, run }, line.split(' '));
      expect(stdout)
        .to.match(/new|2 hosts/)
        .and.not.match(/\bold/);
      expect(exitCode).to.equal(0);
    });

  const inFolder = { 'all/a.yaml': typed, 'all/b': '[old]\nweb1 db=old\n', 'all/c.csv': 'a,b\n' };
  const plugin = { 'own.yml': 'plugin: inventory_script.core.inventory\n' };
  for (const [sources, files, value, warning] of [
    ['inventory.yaml,gone.ini', {}, 'new', /^gone.ini:1:1: warning: .* does not exist/],
    [
      both,
      { 'legacy.ini': '[a:b]\n' },
      'new',
      /warning: .*`legacy.ini` are left out: Ansible cannot/,
    ],
    ['inventory.yaml,b.yaml', { 'b.yaml': typed }, 'new', /warning: .*only one typed inventory/],
    ['own.yml,legacy.ini', plugin, 'old', /^$/],
    ['all', { ...inFolder, 'inventory.yaml': '- hosts: all\n' }, 'old', /^$/],
  ] as const)
    it(`with ${sources}, runs nothing, gives ${value} and warns ${warning}`, async () => {
      const own = create(sources, files);
      const [got, listed] = [await run(own, 'get web1 db'), await run(own, 'hosts')];
      expect(got.stdout).to.equal(`${value}\n`);
      for (const { stderr, exitCode } of [got, listed]) {
        expect(stderr).to.match(warning);
        expect(exitCode).to.equal(0);
      }
      expect(existsSync(join(own.cwd, 'ran'))).to.equal(false);
    });

  for (const sources of [`${both},cloud.sh`, 'inventory.yaml,cloud.sh'])
    it(`with ${sources}, runs nothing, lists the hosts, and refuses a value`, async () => {
      const own = create(sources, {});
      const [got, listed] = [await run(own, 'get web1 db'), await run(own, 'hosts')];
      expect([got.stdout, got.exitCode, listed.exitCode]).to.deep.equal(['', 1, 0]);
      expect(got.stderr).to.include('cloud.sh');
      expect(listed.stderr).to.match(/^cloud.sh:1:1: warning: .* is an inventory script/);
      expect(existsSync(join(own.cwd, 'ran'))).to.equal(false);
    });

  it('refuses only the values that a later typed inventory overrides', async () => {
    const later = 'plugin: inventory-script\nhosts: [{name: web1, vars: {db: later}}]\n';
    const own = create('inventory.yaml,b.yaml', { 'b.yaml': later });
    const { stdout, stderr, exitCode } = await run(own, 'get web1 db');
    expect([stdout, exitCode]).to.deep.equal(['', 1]);
    expect(stderr).to.include('`b.yaml` gives `web1` another value of `db`');
    expect((await run(own, 'get web1 db -i b.yaml')).stdout).to.equal('later\n');
    expect((await run(own, 'get web1 base')).stdout).to.equal('1\n');
    expect((await run(own, 'get web2 db')).stdout).to.equal('new\n');
  });

  const overriding = {
    'b.yaml':
      'plugin: inventory-script\ndefaults: {base: 2}\nhosts: [{name: web1, transport: {port: 2}, vars: {db: later, m: {a: 2}}}]\n',
    'host_vars/web1.yml': 'm: {a: 1}\n',
  };
  for (const [line, overridden] of [
    ['explain web1 db', 'db'],
    ['explain web1', 'db'],
    ['explain db', 'db'],
    ['hosts --columns host,vars.db', 'db'],
    ['hosts --where db=="new"', 'db'],
    ['hosts --format ssh-config', 'ansible_port'],
    ['explain web1 base', undefined],
    ['explain web1 m.a', undefined],
    ['explain web1 tags', undefined],
    ['explain web2', undefined],
    ['get web1 base', undefined],
    ['hosts web2 --columns host,vars.db', undefined],
    ['hosts --columns host,vars.base', undefined],
    ['hosts --where base==1', undefined],
  ] as const)
    it(`${overridden ? 'fails' : 'answers'} \`${line}\` beside a later typed inventory`, async () => {
      const { stderr, exitCode } = await run(create('inventory.yaml,b.yaml', overriding), line);
      expect(/gives `web1` another value of `(\w+)`/.exec(stderr)?.[1], stderr).to.equal(
        overridden,
      );
      expect(exitCode).to.equal(overridden ? 1 : 0);
    });

  it('names a source that was left out if a host is not known', async () => {
    const { stderr, exitCode } = await run(create('inventory.yaml,cloud.sh'), 'get vm1 db');
    expect(stderr).to.include(
      'unknown host `vm1` in `inventory.yaml`, unless it comes from `cloud.sh`',
    );
    expect(exitCode).to.equal(1);
  });

  it('answers from the typed inventory, with a warning, if Ansible is missing', async () => {
    const without = { ...servers[0].realSystemIn(system.cwd), env: { PATH: '' } };
    const { stdout, stderr, exitCode } = await run(without, 'get web1 db');
    expect([stdout, exitCode]).to.deep.equal(['new\n', 0]);
    expect(stderr).to.match(/`legacy.ini` are left out: .* is not on the PATH/);
  });

  it('gives a plugin the typed values with --run-sources', async () => {
    const groups = 'plugin: constructed\ncompose: {copy: db}\ngroups: {fresh: db == "new"}\n';
    const own = create('inventory.yaml,groups.yml', { 'groups.yml': groups });
    const { stdout } = await run(
      own,
      'hosts fresh --run-sources --format csv --columns vars.copy,vars.base',
    );
    expect(stdout).to.match(/\nnew,1\r?\nnew,1\r?\n$/);
  });
});

describe('a typed inventory that -i names with other sources', function () {
  const system = create('gone.ini', {
    'lab/inventory.yaml': typed,
    'lab/secrets.yaml': 'token: hush\n',
    'lab/vagrant_hosts': '[web]\nweb1 db=vagrant\n',
    'alone/inventory.yaml': typed,
    'broken.ini': '[a:b]\n',
  });

  for (const [line, expected] of [
    ['get web1 db -i inventory.yaml -i legacy.ini', /^old\n$/],
    ['get web1 db -i lab/vagrant_hosts -i inventory.yaml', /^new\n$/],
    ['get web1 db -i alone -i legacy.ini', /^old\n$/],
    ['hosts -i inventory.yaml -i extra1,', /^web1\nweb2\nextra1\n$/],
    ['report -o - -i inventory.yaml -i legacy.ini', /old2/],
    ['get web1 db -i alone', /^new\n$/],
  ] as const)
    it(`answers ${line}`, async () => {
      const { stdout, stderr, exitCode } = await run(system, line);
      expect({ stderr, exitCode }).to.deep.equal({ stderr: '', exitCode: 0 });
      expect(stdout).to.match(expected);
    });

  for (const source of ['cloud.sh', 'gone.ini', 'broken.ini'])
    for (const command of ['get web1 db', 'hosts', 'explain web1 db', 'tasks web1'])
      it(`fails ${command} if ${source} is not read`, async () => {
        const { stderr, exitCode } = await run(system, `${command} -i inventory.yaml -i ${source}`);
        expect(stderr).to.include(`${source}:1:1: error:`);
        expect(exitCode).to.equal(1);
        expect(existsSync(join(system.cwd, 'ran'))).to.equal(false);
      });

  it('names what a folder leaves out, with a command that merges it', async () => {
    const { stdout, stderr, exitCode } = await run(system, 'get -i lab web1 db');
    expect([stdout, exitCode]).to.deep.equal(['new\n', 0]);
    expect(stderr).to.match(/^inventory-script: `lab\/vagrant_hosts` is left out/);
    const [, suggested = ''] = /run `inventory-script (.*)`/.exec(stderr) ?? [];
    expect(await run(system, suggested)).to.include({ stdout: 'vagrant\n', stderr: '' });
  });

  for (const line of ['validate lab --strict', 'lint -i lab --strict', 'diff lab alone'])
    it(`names it in ${line}, which still passes`, async () => {
      const { stderr, exitCode } = await run(
        create('lab', {
          'lab/inventory.yaml': 'hosts: [{name: a}]',
          'alone/inventory.yaml': 'hosts: [{name: a}]',
          'lab/more': '[web]\nb\n',
          'group_vars/old.yml': undefined,
        }),
        line,
      );
      expect(stderr).to.match(/`lab\/more` is left out.*set `inventory = lab`/);
      expect(exitCode).to.equal(0);
    });
});
