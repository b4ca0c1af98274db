/**
 * How real Ansible plays see upstream values before and after they are applied. See "Values that
 * are not known yet" in `docs/ansible.md`.
 */
import { expect } from 'chai';
import { chmodSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  exampleVersions,
  temporaryFolder,
  type Ansible,
  type RunResult,
} from '../../support/ansible.js';
import { runTool, writeInventory } from '../../support/tool.js';

const network = `
hosts: []
exports:
  vpc_id: {type: string}
  address: {type: string}
  text: {type: string}
  pipe: {value: "{{ lookup('pipe', 'touch RAN') }}"}
`;
const web = `
upstreams: {network: {source: ../network}}
hosts:
  - {name: gena, tags: [web], transport: {type: local}}
  - {name: lanst, tags: [web], transport: {type: ssh, host: "\${network.address}"}}
  - {name: mira, transport: {type: plugin, connection: "\${network.address}"}}
tags:
  web:
    vars:
      vpc_id: "\${network.vpc_id}"
      vpc: {id: "\${network.vpc_id}", other: 1, deep: {list: ["\${network.vpc_id}", 2], b: 3}}
      urls: ["http://\${network.address}/", b]
      pipe: "\${network.pipe}"
      texts: [x, "\${network.pipe}"]
      url: "a-\${network.pipe}"
      text: "\${network.text}"
`;

const versions = await exampleVersions();

for (const ansible of versions) {
  describe(`${ansible.label} with upstream values`, () => {
    it('never connects to another host if the address or connection of a host is unknown', async () => {
      const scenario = createScenario();
      for (const host of ['lanst', 'mira']) {
        const { stdout, code } = await play(ansible, scenario, [{ raw: 'true' }], host);
        expect(code).to.equal(2);
        expect(stdout)
          .to.include('known after upstream apply: network.address')
          .and.to.include('unreachable=0')
          .and.to.include('failed=1');
      }
      expect(existsSync(scenario.sshLog)).to.equal(false);
    });

    it('runs no template of an upstream, declared or applied', async () => {
      const scenario = createScenario();
      const applied = await runTool([
        '-i',
        scenario.network,
        'apply',
        '--set',
        `text={{ lookup('pipe', 'touch ${scenario.ran}') }}`,
      ]);
      expect(applied.code, applied.stderr).to.equal(0);
      const { stdout, code } = await play(ansible, scenario, [
        { debug: { msg: '{{ pipe }} {{ texts }} {{ url }} {{ text }}' } },
        {
          assert: {
            that: [
              "'lookup' in pipe",
              "'lookup' in texts[1]",
              "'lookup' in url",
              "'lookup' in text",
            ],
          },
        },
      ]);
      expect(code, stdout).to.equal(0);
      expect(existsSync(scenario.ran)).to.equal(false);
    });

    it('receives every value after the upstream was applied', async () => {
      const scenario = createScenario();
      const applied = await runTool([
        '-i',
        scenario.network,
        'apply',
        '--set',
        'vpc_id=vpc-1',
        '--set',
        'address=192.0.2.1',
        '--set',
        'text=t',
      ]);
      expect(applied.code, applied.stderr).to.equal(0);
      const { stdout, code } = await play(ansible, scenario, [
        {
          assert: {
            that: [
              "vpc_id == 'vpc-1'",
              "vpc.id == 'vpc-1'",
              "vpc.deep.list == ['vpc-1', 2]",
              "urls == ['http://192.0.2.1/', 'b']",
              "hostvars['lanst'].ansible_host == '192.0.2.1'",
              'inventory_unknown is not defined',
            ],
          },
        },
      ]);
      expect(code, stdout).to.equal(0);
    });

    it('receives nothing if the inventory requires all values to be known', async () => {
      const scenario = createScenario('ansible: {unknown: error}\n');
      const { stderr, code } = await ansible.run(
        'ansible-inventory',
        ['-i', scenario.web, '--list'],
        {
          env: { ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED: 'true' },
        },
      );
      expect(code).to.not.equal(0);
      expect(stderr.replace(/\s+/g, ' ')).to.include('`network.vpc_id` is not known yet');
    });
  });
}

it('there are versions of ansible-core to test with', () => {
  expect(versions.length).to.be.greaterThan(0);
});

interface Scenario {
  readonly folder: string;
  readonly network: string;
  readonly web: string;
  /** The log of the fake ssh. */
  readonly sshLog: string;
  /** The file that a template from the upstream would create if it ran. */
  readonly ran: string;
}

function createScenario(extraYaml = ''): Scenario {
  const folder = temporaryFolder('upstreams');
  const ran = join(folder, 'ran');
  for (const name of ['network', 'web']) mkdirSync(join(folder, name));
  const scenario = {
    folder,
    network: writeInventory(join(folder, 'network'), network.replace('RAN', ran)),
    web: writeInventory(join(folder, 'web'), web + extraYaml),
    sshLog: join(folder, 'ssh.log'),
    ran,
  };
  writeFileSync(join(folder, 'ssh'), `#!/bin/sh\necho "$@" >> ${scenario.sshLog}\nexit 255\n`);
  chmodSync(join(folder, 'ssh'), 0o755);
  return scenario;
}

/** Runs tasks on a host. */
async function play(
  ansible: Ansible,
  { folder, web: inventory }: Scenario,
  tasks: readonly object[],
  hosts = 'gena',
): Promise<{ readonly code: RunResult['code']; readonly stdout: string }> {
  const playbook = join(folder, 'play.json');
  writeFileSync(playbook, JSON.stringify([{ hosts, gather_facts: false, tasks }]));
  const { code, stdout, stderr } = await ansible.run(
    'ansible-playbook',
    ['-i', inventory, playbook],
    { env: { ANSIBLE_SSH_EXECUTABLE: join(folder, 'ssh') } },
  );
  // Ansible also succeeds if the inventory gives no host.
  expect(stdout, stderr).to.match(new RegExp(`^${hosts} +: ok=`, 'm'));
  return { code, stdout: stdout + stderr };
}
