/** `doctor`: execute and read permissions, variable files next to the inventory, and upstreams. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'chai';

import type { Machine } from '../../../src/base/platform/machine.js';
import { nodeSystem, type System } from '../../../src/base/platform/system.js';
import { temporaryFolder } from '../../support/ansible.js';
import { about, findingsIn, fleet, programs } from '../../support/tools/doctor.js';
import { runTool, writeInventory } from '../../support/tool.js';

describe('doctor, checking permissions,', () => {
  /** Overrides for `machine`. */
  function altered(changes: Partial<Machine>): Partial<System> {
    const machine = { ...nodeSystem.machine(), ...changes };
    return { machine: () => machine };
  }

  it('reports the mount that prevents the file from running', async () => {
    const folder = fleet();
    const mounts = [
      '22 1 8:1 / / rw,relatime - ext4 /dev/sda1 rw',
      `23 22 0:40 / ${dirname(folder)} rw - tmpfs none rw`,
      `24 23 0:41 / ${folder} rw,nosuid,noexec,relatime - tmpfs none rw`,
      `25 22 0:42 / ${folder}-other rw - tmpfs none rw`,
    ].join('\n');
    const findings = await findingsIn(folder, {
      overrides: altered({
        mayExecute: (path) => !path.startsWith(`${folder}/`),
        mounts: () => mounts,
      }),
    });
    expect(about(findings, 'exec-bit')).to.deep.equal({
      subject: 'exec-bit',
      level: 'error',
      message: `\`inventory.yaml\` has a shebang but is not executable: the executable bit is set, but \`${folder}\` is mounted \`noexec\`, so Ansible does not run it`,
      remedy: `mount \`${folder}\` without \`noexec\`, or pass the program to Ansible: -i "$(command -v inventory-script)"`,
    });
    expect(about(findings, 'shebang').level).to.equal('ok');
  });

  it('reports missing permissions if no mount is the reason', async () => {
    const findings = await findingsIn(fleet(), {
      overrides: altered({ mayExecute: (path) => !path.endsWith('.yaml'), user: 'anna' }),
    });
    const { message, remedy } = about(findings, 'exec-bit');
    expect(message).to.include('user `anna` does not have permission');
    expect(remedy).to.equal('chmod a+rx inventory.yaml');
  });

  it('reports why the program in the shebang cannot be run', async () => {
    const folder = fleet();
    const path = join(temporaryFolder('blocked'), 'inventory-script');
    writeFileSync(path, '#!/bin/sh\n');
    const env = { PATH: dirname(path) };
    const plain = about(await findingsIn(folder, { env }), 'shebang');
    expect(plain.message).to.equal(
      `the shebang points to \`${path}\`, which cannot be run: the executable bit is not set`,
    );
    expect(plain.remedy).to.equal(`chmod +x ${path}`);
    // The search continues in the next folder of the PATH, as it does in the operating system.
    const findings = await findingsIn(folder, { env: { PATH: `${dirname(path)}:${programs}` } });
    expect(about(findings, 'shebang').level).to.equal('ok');
  });

  it('reports unreadable variable files', async () => {
    const folder = fleet();
    mkdirSync(join(folder, 'group_vars'));
    mkdirSync(join(folder, 'host_vars'));
    writeFileSync(join(folder, 'group_vars/home.yml'), 'x: 1\n');
    const denied = { failure: 'forbidden', detail: 'permission denied' } as const;
    const findings = await findingsIn(folder, {
      overrides: {
        readFile: (path) => (path.endsWith('home.yml') ? denied : nodeSystem.readFile(path)),
        listFolder: (path) =>
          path.endsWith('host_vars') ? undefined : nodeSystem.listFolder(path),
      },
    });
    expect(
      findings
        .filter((each) => each.level === 'error')
        .map(({ subject, message }) => `${subject}: ${message}`),
    ).to.deep.equal([
      'group-vars: cannot read `group_vars/home.yml`: permission denied',
      'host-vars: `host_vars` cannot be listed: permission denied',
    ]);
  });
});

describe('doctor, checking other inventories,', () => {
  describe('with `variables: groups`', () => {
    const carried = `
vars: {ntp: {a: 1}, dns: {a: 1}}
tags: {web: {}}
hosts: [{name: w1, tags: [web]}, {name: w2, tags: [web]}, {name: w3, tags: [web], vars: {ntp: !replace {b: 1}}}]
ansible: {variables: groups}
`;

    it('lists hosts that are also defined in another inventory', async () => {
      const folder = fleet(carried);
      writeInventory(folder, 'hosts: [{name: w2}, {name: other}]\n', 'other.yaml');
      const findings = await findingsIn(folder, { otherInventories: ['other.yaml'] });
      expect(
        findings
          .filter((each) => each.subject === 'inventory' && each.level === 'warning')
          .map(({ message }) => message),
      ).to.deep.equal([
        '`w2` is also in `other.yaml`; with `variables: groups` the order of the inventories does not determine which values win',
      ]);
      const apart = await findingsIn(fleet(), { otherInventories: [join(folder, 'other.yaml')] });
      expect(apart.map(({ message }) => message).join()).to.not.include('is also in');
    });
  });
});

describe('doctor, checking upstreams,', () => {
  it('reports which have been applied, which have not, and which states are unreadable', async () => {
    const folder = temporaryFolder('upstreams');
    const exporting = 'exports: {id: {type: string}}\nhosts: []\n';
    for (const name of ['network', 'core', 'edge']) {
      mkdirSync(join(folder, name));
      writeInventory(join(folder, name), exporting);
    }
    expect(
      (await runTool(['apply', join(folder, 'network'), '--set', 'id=vpc-1'], folder)).code,
    ).to.equal(0);
    writeFileSync(join(folder, 'edge/.inventory.state.json'), '{');
    writeInventory(
      folder,
      'upstreams: {network: {source: network}, core: {source: core}, edge: {source: edge}}\nhosts: [{name: gena, vars: {a: "${network.id}", b: "${core.id}", c: "${edge.id}"}}]\n',
    );
    const findings = (await findingsIn(folder)).filter((each) => each.subject === 'upstreams');
    expect(
      findings.map(({ level, message }) => `${level} ${/`(\w+)`/.exec(message)?.[1] ?? ''}`).sort(),
    ).to.deep.equal(['error edge', 'ok network', 'warning core']);
    expect(findings.find((each) => each.level === 'warning')?.remedy).to.equal(
      'run `inventory-script -i core/inventory.yaml apply`',
    );
  });
});
