/** `doctor`: execute and read permissions, variable files next to the inventory, and upstreams. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { expect } from 'chai';
import { run } from '../../../scripts/tools/ansible-core.mjs';
import type { Machine } from '../../../src/base/platform/machine.js';
import { nodeSystem, type System } from '../../../src/base/platform/system.js';
import { ansibleVersions, temporaryFolder, tool } from '../../support/ansible.js';
import { about, findingsIn, fleet, programs } from '../../support/tools/doctor.js';
import { writeFiles } from '../../support/repository.js';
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

describe('doctor, checking variable files next to the inventory,', () => {
  it('lists the variables that the inventory overrides, and those that override it', async () => {
    const folder = fleet();
    for (const [path, text] of [
      ['group_vars/all.yml', 'rack: b\nother: 1\n'],
      ['group_vars/home/main.yaml', '---\nother: 1\nntp: {b: 2}\nzone_name: y\n'],
      ['group_vars/attic', 'ntp: 1\n'],
      ['group_vars/ungrouped.yml', '$ANSIBLE_VAULT;1.1;AES256\n31\n'],
      ['host_vars/lanst.yml', 'rack: c\nbay: 1\n'],
      ['host_vars/pe2', 'rack: c\n'],
    ] as const) {
      mkdirSync(join(folder, dirname(path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    const messages = (await findingsIn(folder))
      .filter((each) => each.subject === 'group-vars' || each.subject === 'host-vars')
      .map(({ level, message }) => `${level}: ${message}`);
    expect(messages).to.deep.equal([
      'note: `group_vars/attic` is unused: the group is not in this inventory',
      'warning: `ntp` at group_vars/home/main.yaml:3 is overridden by the inventory for every host of the group',
      'warning: `zone_name` at group_vars/home/main.yaml:4 is overridden by the inventory for every host of the group',
      'note: `group_vars/ungrouped.yml` is encrypted, and may override values of the group `ungrouped`; it was not checked whether the inventory sets its variables too',
      'note: `rack` at host_vars/lanst.yml:1 overrides the inventory for `lanst`',
      'warning: `host_vars/pe2` is unused: the host is not in this inventory',
    ]);
  });

  for (const [use, files, isKept] of [
    ['nothing', {}, false],
    ['the source of an import', { hosts: '[web]\nw1\n' }, false],
    [
      'a play that loads them',
      { 'site.yml': '- {hosts: all, vars_files: [group_vars/web.yml, group_vars/mail.yml]}\n' },
      true,
    ],
    [
      'a task that fills their groups',
      { 'site.yml': '- {hosts: all, tasks: [{add_host: {name: new, groups: [web, mail]}}]}\n' },
      true,
    ],
    ['another inventory', { staging: '[web]\nw2\n[mail]\nw2\n' }, true],
  ] as const)
    it(`${isKept ? 'does not call' : 'calls'} files repeated or unused beside ${use}`, async () => {
      const folder = fleet();
      writeFiles(folder, {
        'inventory.yaml': 'tags: {web: {vars: {port: 1}}}\nhosts: [{name: w1, tags: [web]}]\n',
        'group_vars/web.yml': 'port: 1\n',
        'group_vars/mail.yml': 'port: 2\n',
        ...files,
      });
      const text = JSON.stringify(await findingsIn(folder));
      expect([text.includes('rm group_vars/web.yml'), text.includes('is unused')]).to.deep.equal([
        !isKept,
        !isKept,
      ]);
    });

  describe('with `variables: groups`', () => {
    const carried = `
vars: {ntp: {a: 1}, dns: {a: 1}}
tags: {web: {}}
hosts: [{name: w1, tags: [web]}, {name: w2, tags: [web]}, {name: w3, tags: [web], vars: {ntp: !replace {b: 1}}}]
ansible: {variables: groups}
`;

    it('lists the `group_vars` files that override the inventory, and where they are still overridden', async () => {
      const folder = fleet(carried);
      const plays = join(folder, 'plays');
      for (const [path, text] of [
        ['group_vars/all.yml', 'ntp: {a: 2}\n'],
        ['plays/group_vars/web.yml', 'dns: {a: 2}\n'],
      ] as const) {
        mkdirSync(join(folder, dirname(path)), { recursive: true });
        writeFileSync(join(folder, path), text);
      }
      const findings = await findingsIn(folder, { playbookFolder: plays });
      expect(
        findings.filter((each) => each.subject === 'group-vars').map(({ message }) => message),
      ).to.deep.equal([
        '`ntp` at group_vars/all.yml:1 is overridden by the inventory for `w3`',
        '`ntp` at group_vars/all.yml:1 overrides the inventory for `w1`, `w2`, because the value is stored in a group (`variables: groups`)',
        '`dns` at plays/group_vars/web.yml:1 overrides the inventory for every host of the group, because the value is stored in a group (`variables: groups`)',
      ]);
    });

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

  const inventory =
    'vars: {tz: UTC}\ntags:\n  web: {order: 1, vars: {port: 80, tls: {cert: a, key: b}}}\n  idle: {order: 1, vars: {x: 1}}\nhosts: [{name: w1, tags: [web]}, {name: w2, tags: [web], vars: {port: 81}}]\n';
  const repeats: [
    what: string,
    files: Readonly<Record<string, string>>,
    findings: readonly string[],
    remedy?: string,
  ][] = [
    [
      'one file, whose value a host overrides itself',
      { 'group_vars/web.yml': 'port: 80\n' },
      ['warning: `group_vars/web.yml` repeats values that the inventory already sets'],
    ],
    [
      'files whose values all are in the inventory, some of them overridden by others',
      {
        'group_vars/all.yml': 'tz: UTC\n',
        'group_vars/web/main.yml': 'port: 80\n',
        'group_vars/web/tls.yml': 'tls: {cert: a}\n',
        'group_vars/idle.yml': 'x: 1\n',
        'host_vars/w2': 'port: 81\n',
      },
      [
        'warning: `group_vars/web/main.yml`, `group_vars/web/tls.yml` and `host_vars/w2` repeat values that the inventory already sets',
        'note: `tz` in `group_vars/all.yml` repeats values that the inventory already sets, but the implicit `localhost` gets its values from this file',
      ],
      'remove them, and change the values in `inventory.yaml` from now on: rm group_vars/web/main.yml group_vars/web/tls.yml host_vars/w2',
    ],
    [
      'a file of a host',
      { 'host_vars/w2.yml': 'port: 81\n' },
      ['warning: `host_vars/w2.yml` repeats values that the inventory already sets'],
      'remove it, and change the value in `inventory.yaml` from now on: rm host_vars/w2.yml',
    ],
    [
      'a file with a variable of its own',
      { 'host_vars/w2.yml': 'port: 81\nrack: a\n' },
      ['warning: `port` in `host_vars/w2.yml` repeats values that the inventory already sets'],
      'remove it there, and change the value in `inventory.yaml` from now on',
    ],
    [
      'a file with a value that differs',
      { 'group_vars/all.yml': 'tz: CET\n', 'host_vars/w2.yml': 'port: 8080\ntz: UTC\n' },
      [
        'warning: `tz` at group_vars/all.yml:1 is overridden by the inventory for every host of the group; only the implicit `localhost` still reads it',
        'note: `port` at host_vars/w2.yml:1 overrides the inventory for `w2`',
      ],
    ],
    [
      'a weaker file, but not one that differs and is stronger',
      { 'group_vars/all.yml': 'tz: UTC\n', 'group_vars/web.yml': 'tz: CET\n' },
      [
        'note: `tz` in `group_vars/all.yml` repeats values that the inventory already sets, but the implicit `localhost` gets its values from this file',
        'warning: `tz` at group_vars/web.yml:1 is overridden by the inventory for every host of the group',
      ],
    ],
    [
      'not a default that a stronger file overrides, which is in the inventory',
      { 'group_vars/all.yml': 'port: 1\n', 'group_vars/web.yml': 'port: 80\n' },
      ['warning: `group_vars/web.yml` repeats values that the inventory already sets'],
    ],
    [
      'a file whose value only looks the same',
      { 'host_vars/w2.yml': 'port: "81"\n' },
      ['note: `port` at host_vars/w2.yml:1 overrides the inventory for `w2`'],
    ],
    ['not a map that replaces a larger one', { 'host_vars/w1.yml': 'tls: {cert: a}\n' }, []],
    [
      'a file that hides another one, which must not be deleted',
      { 'host_vars/w2.yml': 'port: 81\n', 'host_vars/w2.json': '{"port": 82}' },
      ['warning: `port` in `host_vars/w2.yml` repeats values that the inventory already sets'],
    ],
    [
      'not a value above an encrypted file',
      {
        'host_vars/w2/a.yml': '$ANSIBLE_VAULT;1.1;AES256\n31\n',
        'host_vars/w2/b.yml': 'port: 81\n',
      },
      [
        'note: `port` at host_vars/w2/b.yml:1 overrides the inventory for `w2`',
        'note: `host_vars/w2/a.yml` is encrypted, and may override values of the host `w2`; it was not checked whether the inventory sets its variables too',
      ],
    ],
    [
      'nothing',
      { 'group_vars/web.yml': 'other: 1\n' },
      ['ok: no variable in `group_vars` is also set in the inventory'],
    ],
  ];
  for (const [title, files, messages, remedy] of repeats) {
    it(`reports variables that only repeat the inventory: ${title}`, async () => {
      const folder = fleet(inventory);
      for (const [path, text] of Object.entries(files)) {
        mkdirSync(join(folder, dirname(path)), { recursive: true });
        writeFileSync(join(folder, path), text);
      }
      const findings = (await findingsIn(folder)).filter(
        (each) => each.subject === 'group-vars' || each.subject === 'host-vars',
      );
      expect(findings.map(({ level, message }) => `${level}: ${message}`)).to.deep.equal(messages);
      if (remedy !== undefined) expect(findings[0]?.remedy).to.equal(remedy);
    });
  }
});

describe('doctor, after an import,', () => {
  it('reports all redundant variable files in one finding', async () => {
    const [ansible] = (await ansibleVersions()).slice(-1);
    if (ansible === undefined) throw new Error('no Ansible');
    const folder = temporaryFolder('imported');
    const sources = {
      hosts: '[web]\nw1\nw2 port=81\n[db]\nd1\n[prod:children]\nweb\ndb\n',
      'group_vars/all.yml': 'tz: UTC\nport: 1\ntoken: !unsafe "{{ x }}"\n',
      'group_vars/web/main.yml': 'port: 80\nlist: [1, 1.5, "x", null]\n',
      'group_vars/prod.yml': 'tz: CET\ntls: {a: 1, b: {c: 2024-01-01}}\n',
      'host_vars/d1.yml': 'port: 5432\ntz: EET\n',
    };
    for (const [path, text] of Object.entries(sources)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    const PATH = [ansible.programs, ansible.environment.PATH ?? ''].join(delimiter);
    const env = { ...ansible.environment, PATH };
    const imported = await run(
      tool,
      ['import', '--all-variables', '-i', 'hosts', '-o', 'inventory.yaml'],
      {
        cwd: folder,
        env,
      },
    );
    expect(imported.code, imported.stderr).to.equal(0);
    const findings = (await findingsIn(folder)).filter(({ subject }) => subject.endsWith('-vars'));
    expect(findings.map(({ level, message }) => `${level} ${message}`)).to.deep.equal([
      'warning `group_vars/all.yml`, `group_vars/prod.yml`, `group_vars/web/main.yml` and 1 more repeat values that the inventory already sets; only the implicit `localhost` still reads those in `group_vars/all.yml`',
    ]);
    expect(findings[0]?.remedy).to.match(/^if `hosts` is no longer in use, remove them/);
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
