/** What `doctor` and `lint` say about a typed inventory beside the variables files and sources of its project. */
import { expect } from 'chai';
import type { CheckResult } from '../../../src/tools/doctor/finding.js';
import { runIn, writeFolder } from '../../support/plugin.js';

type Files = Readonly<Record<string, string>>;

async function examine(files: Files, subjects = /-vars$/): Promise<readonly string[]> {
  const { stdout } = await runIn(writeFolder(files), 'doctor --json');
  const { findings } = JSON.parse(stdout) as { findings: CheckResult[] };
  return findings
    .filter(({ subject }) => subjects.test(subject))
    .map(({ level, message, remedy }) => `${level}: ${message}${remedy ? ` → ${remedy}` : ''}`);
}

async function lint(files: Files, flags = ''): Promise<string> {
  const { stdout, stderr } = await runIn(writeFolder(files), `lint${flags}`);
  return stdout + stderr;
}

describe('beside kept variables files,', () => {
  const kept = {
    'inventory.yaml': `plugin: inventory-script
vars: {zone: north}
tags:
  site: {}
  web: {order: 1, includes: [site], vars: {workers: 8}}
  spare: {}
hosts:
  - {name: w1, tags: [web], transport: {type: ssh, user: admin}, vars: {port: 80}}
  - {name: s1, tags: [site]}
`,
    'group_vars/all.yml': 'ansible_user: root\n',
    'group_vars/site.yml': 'workers: 2\n',
    'group_vars/web.yml': 'port: 80\n',
    'host_vars/s1.yml': 'zone: south\n',
  };

  it('lint advises removing neither a file without a host, nor a tag that has a file', async () => {
    const files = { ...kept, 'host_vars/gone.yml': 'a: 1\n', 'group_vars/spare.yml': 'a: 1\n' };
    const lines = (await lint(files)).split('\n');
    const advice = lines.filter((line) => /gone|spare/.test(line));
    expect(advice).to.have.length(2);
    expect(advice.join()).to.not.include('remove');
  });
});

describe('after a full import,', () => {
  const imported = {
    'inventory.yaml': 'plugin: inventory-script\ninclude: [hosts.yaml, tags.yaml]\n',
    'hosts.yaml': 'hosts: [{name: w1, tags: [web], vars: {rack: 1}}, {name: d1}]\n',
    'tags.yaml': 'tags: {web: {vars: {port: 80}}}\n',
    'group_vars/web.yml': 'port: 80\n',
    'host_vars/w1.yml': 'rack: 1\n',
  };

  it('lint does not take included files for other inventories', async () => {
    const output = await lint({ ...imported, 'group_vars/web.yml': 'port: 81\n' });
    expect(output).to.include('`port` in group_vars of web never takes effect');
  });
});

describe('doctor, for a typed inventory in the folder of its sources,', () => {
  const project = (setting: string, hosts: string, more: Files = {}): Promise<readonly string[]> =>
    examine(
      {
        'ansible.cfg': `[defaults]\ninventory = ${setting}\n`,
        'inv/inventory.yaml': `plugin: inventory-script\nhosts: [${hosts}]\n`,
        'inv/web.ini': '[web]\nw1\n',
        'inv/db.ini': '[db]\nd1\n',
        ...more,
      },
      /^ansible-cfg$/,
    ).then((findings) => findings.filter((finding) => finding.startsWith('warning')));

  it('warns while the setting names the folder, also after a host was added', async () => {
    expect(await project('inv', '{name: w1}, {name: d1}, {name: new}')).to.deep.equal([
      "warning: Ansible reads `inv/inventory.yaml` together with `inv/db.ini` and `inv/web.ini`, which list its hosts too, so a host that you disable or delete comes back → if the inventory was imported from there, name `inv/inventory.yaml` instead of the folder in Ansible's `inventory` setting",
    ]);
  });

  it('names a disabled host that comes back, and keeps the other sources in the setting', async () => {
    const plugin = { 'inv/cloud.aws_ec2.yml': 'plugin: amazon.aws.aws_ec2\n' };
    expect((await project('inv', '{name: w1, disabled: true}, {name: "n[1:5]"}', plugin)).join())
      .to.include('the disabled `w1` comes back')
      .and.include(
        'name `inv/cloud.aws_ec2.yml`, then `inv/db.ini`, then `inv/inventory.yaml` instead',
      );
  });

  const script = '#!/bin/sh\necho {}\n';
  for (const [title, setting, name, advice] of [
    [
      'after a script',
      'inv',
      'inv/cmdb.sh',
      /name `inv.cmdb.sh`, then `inv.inventory.yaml` instead of the folder[^;]*$/,
    ],
    [
      'before a script',
      'inv',
      'inv/zone.sh',
      /name `inv.inventory.yaml`, then `inv.zone.sh` instead of the folder/,
    ],
    [
      'before a script that its name sorts after',
      'inv',
      'inv/extra.sh',
      /name `inv.inventory.yaml`, then `inv.extra.sh` .* sorts on the other side of `inv.extra.sh`; check the values that `inv.extra.sh` sets/,
    ],
    [
      'in a list',
      'inv/db.ini,a.sh,inv/inventory.yaml',
      'a.sh',
      /name `inv.inventory.yaml`, then `a.sh` instead of the present sources/,
    ],
  ] as const)
    it(`gives it the place of the old sources ${title}`, async () => {
      const hosts = '{name: w1}, {name: d1, disabled: true}';
      expect((await project(setting, hosts, { [name]: script })).join()).to.match(advice);
    });

  it('keeps a script in a setting that does not name the inventory yet', async () => {
    const files = {
      'ansible.cfg': '[defaults]\ninventory = a.sh,hosts,z.sh\n',
      'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: w1}]\n',
      hosts: '[web]\nw1\n',
      'a.sh': script,
      'z.sh': script,
    };
    const { stdout } = await runIn(writeFolder(files), 'doctor -i inventory.yaml');
    expect(stdout).to.include('set `inventory = a.sh,inventory.yaml,z.sh`');
  });

  it('is content once the setting names the file', async () => {
    expect(await project('inv/inventory.yaml', '{name: w1}, {name: d1}')).to.deep.equal([]);
  });

  it('accepts sources that only add a few of its hosts to groups', async () => {
    expect(await project('inv', '{name: w1}, {name: "n[1:5]"}')).to.deep.equal([]);
  });
});
