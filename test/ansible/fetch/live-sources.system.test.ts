/** Live sources inside a real Ansible. No task connects to a host. */
import { readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { expect } from 'chai';
import { run } from '../../../scripts/tools/ansible-core.mjs';
import { startEc2 } from '../../../scripts/tools/source-tools.mjs';
import {
  ansibleVersions,
  projectRoot,
  temporaryFolder,
  tool,
  toolPath,
} from '../../support/ansible.js';
import { writeInventory } from '../../support/tool.js';

const versions = await ansibleVersions();

/** A project that enables no other plugin than ours. `env` isolates it from the user. */
async function createProject(inventory: string, files: Readonly<Record<string, string>> = {}) {
  const cwd = temporaryFolder('live');
  const home = temporaryFolder('home');
  writeInventory(cwd, inventory);
  const config = `[defaults]
inventory = inventory.yaml
collections_path = ${home}
[inventory]
enable_plugins = inventory_script.core.inventory
any_unparsed_is_failed = true
`;
  for (const [name, text] of Object.entries({ ...files, 'ansible.cfg': config }))
    writeFileSync(join(cwd, name), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
  const env = {
    HOME: home,
    ANSIBLE_CONFIG: join(cwd, 'ansible.cfg'),
    ANSIBLE_COLLECTIONS_PATH: home,
    INVENTORY_SCRIPT_CACHE_DIR: join(home, 'cache'),
  };
  const installed = await run(tool, ['collection', 'install', home], {
    cwd: projectRoot,
    env: { ...env, PATH: toolPath() },
  });
  expect(installed.code, installed.stderr).to.equal(0);
  return { cwd, env };
}

function declare(source: string): string {
  return `host_sources:
  pool: {${source}, max_age: 1h, fields: {name: {type: hostname, from: inventory_hostname}}}
hosts:
  - {each: pool, name: "\${pool.name}"}
`;
}

describe('a live source', function () {
  it('is fetched once by twenty processes', async () => {
    const { cwd, env } = await createProject(declare('type: json, command: [./list]'), {
      list: `#!/bin/sh\necho fetch >>log; sleep 1; echo '[{"inventory_hostname": "a"}]'\n`,
    });
    const list = () => run(tool, [cwd, '--list'], { env: { ...env, PATH: toolPath() } });
    for (const result of await Promise.all(Array.from({ length: 20 }, list)))
      expect(result).to.include({ code: 0, stderr: '' });
    expect(readFileSync(join(cwd, 'log'), 'utf8')).to.equal('fetch\n');
  });

  for (const ansible of versions) {
    const PATH = [ansible.programs, toolPath()].join(delimiter);

    it(`sees only its own inventory, and is fetched by --flush-cache, in ${ansible.label}`, async () => {
      const { cwd, env } = await createProject(declare('type: ansible, inventory: pool.ini'), {
        'pool.ini': 'first\n',
        'other.yaml': 'plugin: inventory-script\nhosts: [{name: outer}]\n',
        'play.yaml': '- hosts: all\n',
      });
      const list = async (...flags: string[]): Promise<string[]> => {
        const { stdout, stderr, code } = await ansible.run(
          'ansible-playbook',
          ['play.yaml', '--list-hosts', '-i', 'inventory.yaml', ...flags],
          { cwd, env: { ...env, PATH, ANSIBLE_INVENTORY: join(cwd, 'other.yaml') } },
        );
        expect(code, stderr).to.equal(0);
        return stdout.split('):').at(-1)?.trim().split(/\s+/) ?? [];
      };
      expect(await list()).to.deep.equal(['first']);
      writeFileSync(join(cwd, 'pool.ini'), 'second\n');
      expect(await list()).to.deep.equal(['first']);
      expect(await list('--flush-cache')).to.deep.equal(['second']);
    });

    it(`cannot lead back to its inventory, in ${ansible.label}`, async () => {
      for (const inventory of ['inventory.yaml', 'detour']) {
        const { cwd, env } = await createProject(
          declare(`type: ansible, inventory: ${inventory}`),
          {
            detour: '#!/bin/sh\nexec inventory-script inventory.yaml "$@"\n',
          },
        );
        const { code, stderr } = await run(tool, [cwd, '--list'], {
          env: { ...ansible.environment, ...env, PATH },
        });
        expect(code).to.equal(1);
        expect(stderr).to.include('leads back to');
      }
    });
  }

  it('reaches the hosts of the account that the environment selects, or fails', async () => {
    const { cwd, env } = await createProject(fleet, {
      'fleet.aws_ec2.yml': ec2Plugin,
      'play.yaml': reachAll,
    });
    const ec2 = await startEc2();
    const PATH = [ec2.env.PATH?.split(delimiter)[0], toolPath()].join(delimiter);
    const play = async (route: string, profile: string, ...flags: string[]): Promise<string> => {
      const { code, stdout, stderr } = await run('ansible-playbook', ['play.yaml', ...flags], {
        cwd,
        env: {
          ...env,
          ...ec2.env,
          PATH,
          AWS_ACCESS_KEY_ID: undefined,
          AWS_SECRET_ACCESS_KEY: undefined,
          AWS_SHARED_CREDENTIALS_FILE: join(cwd, 'credentials'),
          AWS_MAX_ATTEMPTS: '1',
          AWS_PROFILE: profile,
          ANSIBLE_INVENTORY_ENABLED: route,
          INVENTORY_SCRIPT_CACHE: '1',
        },
      });
      return code === 0 ? (stdout.match(/(?<=reached )[\w-]+/g) ?? []).join() : stderr;
    };
    const [script, plugin] = ['script,auto', 'inventory_script.core.inventory,script,auto'];
    try {
      const [prod, staging] = await ec2.createAccounts(join(cwd, 'credentials'), [
        'prod',
        'staging',
      ]);
      expect(prod).to.match(/^i-/).and.not.equal(staging);
      for (const route of [script, plugin]) {
        expect(await play(route, 'prod')).to.equal(prod);
        expect(await play(route, 'staging')).to.equal(staging);
      }
      await ec2.stop();
      expect(await play(plugin, 'staging'), 'from the snapshot').to.equal(staging);
      expect(await play(plugin, 'staging', '--flush-cache')).to.match(/fetch-failed/);
      expect(await play(script, 'prod')).to.include('fetch-failed');
    } finally {
      await ec2.stop();
    }
  });

  it('shows a play the instance that it has started in EC2', async () => {
    const { cwd, env } = await createProject(fleet, {
      'fleet.aws_ec2.yml': ec2Plugin,
      'play.yaml': play,
    });
    const ec2 = await startEc2();
    try {
      await ec2.launchInstances([[1, { Role: 'web' }]]);
      const PATH = [ec2.env.PATH?.split(delimiter)[0], toolPath()].join(delimiter);
      const { code, stdout, stderr } = await run('ansible-playbook', ['play.yaml'], {
        cwd,
        env: { ...env, ...ec2.env, PATH },
      });
      expect(code, stdout + stderr).to.equal(0);
      expect(stdout).to.match(/^i-\w+ +: ok=1 /m);
    } finally {
      await ec2.stop();
    }
  });
});

const ec2Plugin = 'plugin: amazon.aws.aws_ec2\nregions: [us-east-1]\nhostnames: [instance-id]\n';

const reachAll = `- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.debug: {msg: "reached {{ inventory_hostname }}"}
`;

const fleet = `host_sources:
  ec2:
    type: ansible
    inventory: fleet.aws_ec2.yml
    max_age: 1h
    fields:
      id: {type: hostname, from: instance_id}
      role: {type: {enum: [web, db]}, from: "(ec2_tags | default(tags)).Role"}
tags:
  web: {order: 10, vars: {service_port: 443}}
  db: {order: 10, vars: {service_port: 5432}}
hosts:
  - {each: ec2, name: "\${ec2.id}", tags: ["\${ec2.role}"], transport: {type: local}}
`;

const play = `- hosts: localhost
  gather_facts: false
  tasks:
    - ansible.builtin.assert: {that: "groups.db | default([]) == [] and groups.web | length == 1"}
    - ansible.builtin.command:
        argv:
          - python
          - -c
          - >-
            import boto3; print(boto3.client('ec2').run_instances(ImageId='ami-12c6146b', MinCount=1, MaxCount=1,
            TagSpecifications=[dict(ResourceType='instance', Tags=[dict(Key='Role', Value='db')])])['Instances'][0]['InstanceId'])
      register: started
    - ansible.builtin.meta: refresh_inventory
    - ansible.builtin.assert: {that: "groups.db == [started.stdout]"}
- hosts: db
  gather_facts: false
  tasks:
    - ansible.builtin.assert: {that: service_port == 5432}
`;
