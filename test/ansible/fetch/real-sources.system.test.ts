/** Host sources with real programs: `aws_ec2` against moto, OpenTofu, and plays on every supported core. */
import { execFileSync } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { expect } from 'chai';
import { findTofu, startEc2, type Ec2 } from '../../../scripts/tools/source-tools.mjs';
import {
  ansibleVersions,
  moreAnsibleVersions,
  projectRoot,
  temporaryFolder,
  tool,
  toolPath,
} from '../../support/ansible.js';
import { fixtureFolder } from '../../support/golden.js';
import { testedBlock } from '../../support/pages/tested-blocks.js';
import { sourceProject } from '../../support/sources.js';

describe('aws_ec2 against moto', function () {
  let ec2: Ec2;
  before(async () => {
    ec2 = await startEc2();
  });
  after(() => ec2.stop());

  it('reports machines that share a name, and suggests an inventory that keeps them apart', async () => {
    const ids = await ec2.launchInstances([
      [1, { Name: 'app', Role: 'web', Env: 'dev' }],
      [1, { Name: 'app', Role: 'web', Env: 'prod' }],
      [1, { Name: 'db1', Role: 'db', Env: 'prod' }],
      [1, { Role: 'web', Env: 'prod' }],
    ]);
    const project = sourceProject(
      {
        'prod.aws_ec2.yml': testedBlock(import.meta.url, "docs/guides/cloud.md: The plugin's file"),
        'inventory.yaml': `host_sources:
  ec2: {type: ansible, inventory: prod.aws_ec2.yml, where: "'Name' in ec2_tags", fields: {name: {type: hostname, from: ec2_tags.Name}}}
hosts: [{each: ec2, name: "\${ec2.name}"}]
`,
        'draft.yaml': 'host_sources: {ec2: {type: ansible, inventory: prod.aws_ec2.yml}}\n',
      },
      { ...ec2.env, HOME: temporaryFolder('home') },
    );
    const { exitCode, stderr } = await project.run('refresh');
    expect(exitCode).to.equal(1);
    expect(stderr).to.include('is named `app`').and.include(ids[0]).and.include(ids[1]);

    project.write(
      'inventory.yaml',
      (await project.run('-i', 'draft.yaml', 'refresh', '--suggest')).stdout,
    );
    expect(await project.run('refresh')).to.include({ exitCode: 0, stderr: '' });
    expect(await project.hosts()).to.have.members(ids);
    expect((await project.run('hosts', 'dev')).stdout).to.equal(`${ids[0]}\n`);

    project.write(
      'prod.aws_ec2.yml',
      project.read('prod.aws_ec2.yml').replace('us-east-1', 'us-east-2'),
    );
    expect((await project.run('--list')).stderr).to.include("the plugin's file has changed");
  });
});

describe('OpenTofu', function () {
  it('gives one host for each instance, through `state pull`', async () => {
    const tofu = await findTofu().catch((error: unknown) => {
      console.log(`      OpenTofu is not available, so a saved state is used: ${String(error)}`);
      return undefined;
    });
    const env = { PATH: process.env.PATH, CHECKPOINT_DISABLE: '1', HOME: temporaryFolder('home') };
    const command = tofu === undefined ? ['cat', 'saved.json'] : [tofu, 'state', 'pull'];
    const project = sourceProject(
      {
        'main.tf':
          'resource "terraform_data" "web" {\n  count = 11\n  input = { name = "web${count.index + 1}" }\n}\n',
        'inventory.yaml': `host_sources:
  tf: {type: terraform, command: ${JSON.stringify(command)}, resource: terraform_data, where: "resource.name == 'web'", fields: {name: {type: hostname, from: input.name}}}
hosts: [{each: tf, name: "\${tf.name}"}]
`,
        'saved.json': '',
      },
      env,
    );
    expect((await project.run('refresh')).stderr).to.include('there is no state');
    if (tofu === undefined)
      copyFileSync(
        fixtureFolder('sources', 'state-tofu-1.11.5.json'),
        join(project.cwd, 'saved.json'),
      );
    else
      for (const args of [['init'], ['apply', '-auto-approve']])
        execFileSync(tofu, args, { cwd: project.cwd, env });
    await project.run('refresh');
    const length = tofu === undefined ? 2 : 11;
    expect(await project.hosts()).to.deep.equal(
      Array.from({ length }, (_, index) => `web${index + 1}`),
    );
  });

  async function applied(source: string) {
    const tofu = await findTofu();
    const env = { PATH: process.env.PATH, CHECKPOINT_DISABLE: '1', HOME: temporaryFolder('home') };
    const project = sourceProject(
      {
        'infra/main.tf': `variable "ip" {}
resource "terraform_data" "team" { input = sensitive("shopfloor") }
resource "terraform_data" "web" { input = { name = "shopfloor-web1", ip = var.ip } }
`,
        'inventory.yaml': `host_sources:
  tf: {type: terraform, ${source.replace('TOFU', tofu)}, resource: terraform_data, where: "resource.name == 'web'",
    not_secret: [terraform_data.team], fields: {name: {type: hostname, from: input.name}, ip: {type: ip, from: input.ip}}}
hosts: [{each: tf, name: "\${tf.name}", transport: {host: "\${tf.ip}"}}]
`,
      },
      { ...env, INVENTORY_SCRIPT_CACHE: '1' },
    );
    const terraform = (...args: string[]) =>
      execFileSync(tofu, ['-chdir=infra', ...args], { cwd: project.cwd, env });
    const apply = (ip: string) => terraform('apply', '-auto-approve', `-var=ip=${ip}`);
    apply('192.0.2.1');
    return { ...project, terraform, apply };
  }

  it('stops plays after an apply until `refresh`, and names the origin of a sensitive word', async () => {
    const { run, apply, read, write } = await applied('file: infra/terraform.tfstate');
    await run('refresh');
    expect((await run('--list')).stdout).to.include('192.0.2.1');
    apply('192.0.2.2');
    expect(await run('--list')).to.include({ exitCode: 1, stdout: '' });
    await run('refresh');
    expect((await run('--list')).stdout).to.include('192.0.2.2');
    write(
      'inventory.yaml',
      read('inventory.yaml').replace('not_secret: [terraform_data.team],', ''),
    );
    expect((await run('refresh')).stderr)
      .to.include('not_secret: ["terraform_data.team"]')
      .and.not.include('shopfloor');
  });

  it('fetches a live source again after an apply', async () => {
    const { run, apply } = await applied('file: infra/terraform.tfstate, max_age: 1h');
    expect((await run('--list')).stdout).to.include('192.0.2.1');
    apply('192.0.2.2');
    expect((await run('--list')).stdout).to.include('192.0.2.2');
  });

  it('never serves the hosts of the previous workspace', async () => {
    const { run, apply, terraform } = await applied(
      'command: [TOFU, -chdir=infra, state, pull], max_age: 1h',
    );
    expect((await run('--list')).stdout).to.include('192.0.2.1');
    terraform('workspace', 'new', 'staging');
    apply('192.0.2.2');
    expect((await run('--list')).stdout).to.include('192.0.2.2');
    terraform('workspace', 'select', 'default');
    expect((await run('--list')).stdout).to.include('192.0.2.1');
  });
});

/** Ends early, as the environment says. Its `note` is not marked as unsafe. */
const probe = `import os
from ansible.errors import AnsibleError
from ansible.plugins.inventory import BaseInventoryPlugin

class InventoryModule(BaseInventoryPlugin):
    NAME = 'probe'

    def parse(self, inventory, loader, path, cache=True):
        inventory.add_host('web1')
        inventory.set_variable('web1', 'note', '{{ 6 * 7 }}')
        inventory.set_variable('web1', 'cached', cache)
        mode = open('mode').read()
        if mode == 'fail':
            raise AnsibleError('page 2 failed')
        if mode == 'warn':
            return self.display.warning('page 2 failed')
        if mode == 'print':
            return print('page 2 failed')
        inventory.add_host('bare')
`;

function probeProject(env: Readonly<Record<string, string | undefined>>, options = '') {
  return sourceProject(
    {
      mode: '',
      'ansible.cfg': '[defaults]\ninventory_plugins = plugins\n',
      'plugins/probe.py': probe,
      'cloud/probe.yml': 'plugin: probe\n',
      'cloud/host_vars/web1.yml': 'note: from a file\n',
      'inventory.yaml': `#!${tool}
plugin: inventory-script
host_sources:
  cloud: {type: ansible, inventory: cloud/probe.yml, fields: {inventory_hostname: hostname, note: string | null, cached: {enum: [false, null]}}${options}}
hosts: [{each: cloud, name: "\${cloud.inventory_hostname}", vars: {note: "\${cloud.note}", both: "\${cloud.note}!", list: ["\${cloud.note}"]}}]
`,
    },
    env,
  );
}

describe('any plugin', function () {
  it('gives all its hosts, and their text stays text in a play, on every core', async () => {
    for (const ansible of [
      ...(await ansibleVersions()),
      ...(await moreAnsibleVersions(['2.16', '2.18'])),
    ]) {
      const PATH = [ansible.programs, toolPath()].join(delimiter);
      const project = probeProject({ ...ansible.environment, PATH, ANSIBLE_CONFIG: undefined });
      expect(await project.run('refresh'), ansible.label).to.include({ exitCode: 0, stderr: '' });
      expect(await project.hosts()).to.deep.equal(['bare', 'web1']);
      const args = [
        'web1',
        '-i',
        'inventory.yaml',
        '-m',
        'debug',
        '-a',
        'msg="{{ note }} {{ both }} {{ list[0] }}"',
      ];
      const { stdout } = await ansible.run('ansible', args, { cwd: project.cwd });
      expect(stdout, ansible.label).to.include('{{ 6 * 7 }} {{ 6 * 7 }}! {{ 6 * 7 }}');
    }
  });

  it('fails if it stops early, unless its warning is allowed', async () => {
    for (const ansible of await ansibleVersions()) {
      const env = {
        ...ansible.environment,
        PATH: [ansible.programs, toolPath()].join(delimiter),
        ANSIBLE_CONFIG: undefined,
      };
      const project = probeProject(env);
      for (const mode of ['fail', 'warn', 'print']) {
        project.write('mode', mode);
        const { exitCode, stderr } = await project.run('refresh');
        expect(exitCode, `${mode}, ${ansible.label}`).to.equal(1);
        expect(stderr).to.include('page 2 failed');
      }
      const tolerant = probeProject(env, ', allow_warnings: [page 2]');
      tolerant.write('mode', 'warn');
      const { exitCode, stderr } = await tolerant.run('refresh');
      expect(exitCode).to.equal(0);
      expect(stderr).to.include('[source/plugin-warning]');
      expect((await probeProject(env, ', timeout: 50ms').run('refresh')).stderr).to.include(
        'within its timeout',
      );
    }
  });
});

describe('examples/spreadsheet', function () {
  it('runs its play on the hosts of the table', async () => {
    const ansible = (await ansibleVersions()).at(-1);
    const cwd = join(projectRoot, 'examples/spreadsheet');
    const result = await ansible?.run('ansible-playbook', ['summary.yml'], { cwd });
    expect(result?.stdout).to.include('web2 at 192.0.2.12 in rack a4 runs 8 workers');
  });
});
