/** `doctor` on a real disk, with one situation per row. */
import { chmodSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { temporaryFolder } from '../../support/ansible.js';
import type { CheckResult } from '../../../src/tools/doctor/finding.js';
import { about, bad, findingsIn, fleet, programs } from '../../support/tools/doctor.js';
import { runTool } from '../../support/tool.js';

describe('doctor, checking the inventory file,', () => {
  it('does not find problems in a correct inventory', async () => {
    const findings = await findingsIn(
      fleet('tags: {home: {order: 1, vars: {ntp: 1}}}\nhosts: [{name: gena, tags: [home]}]\n'),
    );
    expect(bad(findings)).to.deep.equal([]);
    expect(about(findings, 'shebang').message).to.equal(
      `the shebang points to \`${join(programs, 'inventory-script')}\``,
    );
    expect(about(findings, 'node').message).to.equal('Node 20.19.0');
  });

  const shebang = '#!/usr/bin/env inventory-script\n';
  const plugin = 'plugin: inventory-script\n';
  const hosts = 'hosts: [{name: gena}]\n';
  const rows: [
    situation: string,
    text: string,
    mode: number,
    name: string,
    findings: readonly string[],
    remedy: RegExp,
  ][] = [
    [
      'a shebang without exec bit',
      shebang + plugin + hosts,
      0o644,
      'inventory.yaml',
      ['error exec-bit'],
      /^chmod \+x inventory\.yaml$/,
    ],
    [
      'a shebang with CRLF line endings',
      (shebang + plugin + hosts).replaceAll('\n', '\r\n'),
      0o755,
      'inventory.yaml',
      ['error inventory', 'error shebang'],
      /^save the file with LF line endings$/,
    ],
    [
      'an exec bit without shebang',
      plugin + hosts,
      0o755,
      'inventory.yaml',
      ['error exec-bit'],
      /first line/,
    ],
    [
      'a shebang without guard',
      shebang + hosts,
      0o755,
      'inventory.yaml',
      ['error inventory', 'error guard'],
      /first key/,
    ],
    ['neither, and no guard', hosts, 0o644, 'inventory.yaml', ['warning guard'], /first key/],
    ['no guard and no extension', hosts, 0o644, 'inventory', ['warning guard'], /first key/],
    ['no guard, and an extension that no plugin accepts', hosts, 0o644, 'fleet.inventory', [], /./],
    [
      'a missing program',
      `#!/usr/bin/env inventory-scrpt\n${plugin}${hosts}`,
      0o755,
      'inventory.yaml',
      ['error shebang'],
      /install it/,
    ],
    [
      'a missing path',
      `#!/opt/none/inventory-script\n${plugin}${hosts}`,
      0o755,
      'inventory.yaml',
      ['error shebang'],
      /path of an existing program/,
    ],
    [
      'words that env does not split',
      `#!/usr/bin/env inventory-script --tag home\n${plugin}${hosts}`,
      0o755,
      'inventory.yaml',
      ['error shebang'],
      /^use `#!\/usr\/bin\/env -S inventory-script --tag home`$/,
    ],
    [
      'words that env splits',
      `#!/usr/bin/env -S inventory-script --tag home\n${plugin}${hosts}`,
      0o755,
      'inventory.yaml',
      [],
      /./,
    ],
    [
      'another program',
      `#!/bin/sh\n${plugin}${hosts}`,
      0o755,
      'inventory.yaml',
      ['warning shebang'],
      /env inventory-script/,
    ],
    [
      'a shebang that names nothing',
      `#!\n${plugin}${hosts}`,
      0o755,
      'inventory.yaml',
      ['error shebang'],
      /env inventory-script/,
    ],
    [
      'nothing but comments',
      '# gone\n\n',
      0o644,
      'inventory.yaml',
      ['error inventory', 'error guard'],
      /restore the file/,
    ],
    [
      'nothing at all',
      '',
      0o644,
      'inventory.yaml',
      ['error inventory', 'error guard'],
      /restore the file/,
    ],
    [
      'an error',
      `${shebang}${plugin}hosts: [{name: gena, tags: [ips]}]\n`,
      0o755,
      'inventory.yaml',
      ['error inventory'],
      /validate/,
    ],
    [
      'a warning',
      `${shebang}${plugin}hosts: [{name: gena, vars: {up: yes}}]\n`,
      0o755,
      'inventory.yaml',
      ['warning inventory'],
      /validate/,
    ],
  ];
  for (const [situation, text, mode, name, expected, remedy] of rows) {
    it(`finds ${situation}`, async () => {
      const folder = temporaryFolder('fleet');
      writeFileSync(join(folder, name), text);
      chmodSync(join(folder, name), mode);
      const findings = await findingsIn(folder, { named: name });
      expect(bad(findings)).to.deep.equal(expected);
      for (const finding of findings)
        if (finding.level === 'error' || finding.level === 'warning')
          expect(finding.remedy, finding.message).to.be.a('string');
      if (expected.length > 0)
        expect(
          findings
            .map((finding) => finding.remedy ?? '')
            .join('\n')
            .split('\n')
            .some((each) => remedy.test(each)),
        ).to.equal(true);
    });
  }

  it('reports that Ansible reads every file of a folder', async () => {
    const folder = fleet();
    writeFileSync(join(folder, 'notes.md'), '');
    expect(about(await findingsIn(folder, { named: '.' }), 'folder').level).to.equal('note');
    mkdirSync(join(folder, 'services'));
    writeFileSync(join(folder, 'package.json'), '{}');
    const findings = about(await findingsIn(folder, { named: '.' }), 'folder');
    expect(findings).to.deep.include({
      level: 'warning',
      remedy: 'pass the file to Ansible: -i inventory.yaml',
    });
    expect(findings.message).to.include('`package.json`, `services`');
  });

  it('reports variables that are not next to a link', async () => {
    const folder = fleet();
    const link = temporaryFolder('link');
    symlinkSync(join(folder, 'inventory.yaml'), join(link, 'inventory.yaml'));
    expect(about(await findingsIn(link), 'symlink').level).to.equal('note');
    mkdirSync(join(folder, 'group_vars'));
    const findings = about(await findingsIn(link), 'symlink');
    expect(findings.level).to.equal('warning');
    expect(findings.message).to.include(`\`${link}\`, next to the link, not in \`${folder}\``);
  });
});

describe("doctor, checking Ansible's settings,", () => {
  const plain = 'hosts: [{name: gena}]\n';
  const withAnsible = { PATH: `${programs}:${temporaryFolder('ansible')}` };

  before(() => {
    // This program only has to exist.
    const path = join(withAnsible.PATH.split(':')[1] ?? '', 'ansible-config');
    writeFileSync(path, '#!/bin/sh\nexit 1\n');
    chmodSync(path, 0o755);
  });

  const rows: [settings: string, findings: readonly string[]][] = [
    ['', ['warning ansible-settings']],
    ['[inventory]\nany_unparsed_is_failed = true\n', []],
    [
      '[inventory]\nany_unparsed_is_failed = false\nunparsed_is_failed = true\n',
      ['warning ansible-settings'],
    ],
    [
      '[inventory]\nany_unparsed_is_failed = true\nenable_plugins = yaml, ini\n',
      ['error enable-plugins'],
    ],
    [
      '[inventory]\nany_unparsed_is_failed = true\nenable_plugins = script\n',
      ['warning enable-plugins'],
    ],
    [
      '[inventory]\nany_unparsed_is_failed = true\nenable_plugins = host_list, script, auto, yaml\n',
      [],
    ],
  ];
  for (const [settings, expected] of rows) {
    it(`checks ${JSON.stringify(settings)}`, async () => {
      const folder = fleet(plain);
      writeFileSync(join(folder, 'ansible.cfg'), settings);
      expect(bad(await findingsIn(folder, { env: withAnsible }))).to.deep.equal(expected);
    });
  }

  it('reports what was not checked if Ansible is missing or cannot read its settings', async () => {
    const folder = fleet(plain);
    expect(about(await findingsIn(folder), 'ansible-settings').level).to.equal('note');
    writeFileSync(join(folder, 'ansible.cfg'), 'forks = 1\n');
    expect(
      about(await findingsIn(folder, { env: withAnsible }), 'ansible-settings').message,
    ).to.match(/ansible\.cfg`: line 1 comes before the first section$/);
  });

  it('reports settings that are ignored in a world-writable folder', async () => {
    const folder = fleet(plain);
    writeFileSync(join(folder, 'ansible.cfg'), '');
    expect(bad(await findingsIn(folder))).to.deep.equal([]);
    chmodSync(folder, 0o777);
    expect(bad(await findingsIn(folder))).to.deep.equal(['error ansible-cfg']);
    expect(
      bad(await findingsIn(folder, { env: { ANSIBLE_CONFIG: './ansible.cfg' } })),
    ).to.deep.equal([]);
  });

  it('reports an unusable cache folder', async () => {
    const folder = fleet(plain);
    const cache = temporaryFolder('cache');
    chmodSync(cache, 0o755);
    const findings = await findingsIn(folder, { env: { INVENTORY_SCRIPT_CACHE_DIR: cache } });
    expect(bad(findings)).to.deep.equal(['warning cache']);
    expect(
      bad(
        await findingsIn(folder, {
          env: { INVENTORY_SCRIPT_CACHE_DIR: cache, INVENTORY_SCRIPT_CACHE: '0' },
        }),
      ),
    ).to.deep.equal([]);
  });
});

describe('the doctor command', () => {
  it('exits with 1 for an error, and with --strict for a warning', async () => {
    const folder = fleet('hosts: [{name: gena, vars: {up: yes}}]\n');
    const lax = await runTool(['doctor'], folder);
    expect(lax.stdout).to.match(
      /^warning {2}`inventory\.yaml` has 1 warning\n {9}→ run `inventory-script -i inventory\.yaml validate`\n/,
    );
    expect(lax.stdout).to.match(/\n\n\d errors?, [1-9] warnings?\n$/);
    expect(lax.stderr).to.equal('');
    expect((await runTool(['doctor', '--strict'], folder)).code).to.equal(1);
    chmodSync(join(folder, 'inventory.yaml'), 0o644);
    expect((await runTool(['./inventory.yaml', 'doctor'], folder)).code).to.equal(1);
  });

  it('names a table in an inventory folder, also beside an INI inventory', async () => {
    const ordinary = temporaryFolder('ordinary');
    writeFileSync(join(ordinary, 'hosts'), 'web1\n');
    for (const folder of [fleet(), ordinary]) {
      writeFileSync(join(folder, 'racks.csv'), 'name,ip\n');
      const { stdout } = await runTool(['doctor', '-i', '.'], folder);
      expect(stdout).to.include('with the inventory folder `.`, Ansible reads `racks.csv` as INI');
    }
  });

  it('prints the same findings as JSON, even without an inventory', async () => {
    const folder = temporaryFolder('none');
    const { code, stdout } = await runTool(['doctor', '--format', 'json'], folder);
    const { findings, errors } = JSON.parse(stdout) as {
      readonly findings: readonly CheckResult[];
      readonly errors: number;
    };
    expect(code).to.equal(1);
    expect(findings[0]).to.deep.include({ subject: 'inventory', level: 'error' });
    expect(findings[0]?.message).to.include('no inventory given');
    expect(errors).to.be.greaterThan(0);
    rmSync(folder, { recursive: true });
  });
});
