/** The role below `services_root`. A table is one play, in which each row is a service on a host of its own. */
import { expect } from 'chai';
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { exampleVersions, projectRoot, toolPath, type Ansible } from '../../support/ansible.js';
import {
  edit,
  installCollection,
  listSteps,
  write,
  writeProject,
} from '../../support/services/services.js';

const secret = (args: string): string => `{{ lookup('inventory_script.core.secret', ${args}) }}`;
const inline = (text: string, fields = {}) => ({ template: { inline: text }, ...fields });
const hidden = (text: string) => inline(text, { sensitive: true });

const contents: readonly (readonly [title: string, config: object, content: string])[] = [
  ['an empty template', inline(''), ''],
  ['a number with its newline', inline('{{ size }}\n'), '80\n'],
  ['JSON as it is written', inline('{"a": {{ size }}, "b": true}'), '{"a": 80, "b": true}'],
  ['a file with an include', { template: { file: 'outer.j2' } }, '# Ansible managed\né 80\n'],
  ['a secret that looks like a template', hidden(secret("'braces'")), 's3cret {{ 1 + 1 }}'],
  ['a secret that looks like a number', hidden(`${secret("'pin'")}\n`), '0123\n'],
  ['a secret of an encrypted file', hidden(secret("'key', source='vault'")), 's3cret-file'],
  ['an encrypted value', hidden(secret("'value'")), 's3cret-value'],
  ['an include from beside the declaring file', inline("{% include 'inner.j2' %}"), 'é 80'],
  ['a lookup from above the template', { template: { file: 'templates/a.j2' } }, 'open-sesame'],
  ['no temporary path', inline('{{ template_path }} {{ template_fullpath }}'), 'inline inline'],
  ['a copy as it is', { copy: { file: 'binary' } }, '\0\r\n{{ size }}'],
  ['a secret with a mode', inline(secret("'value'"), { mode: '0644' }), 's3cret-value'],
  ['the text of an upstream literally', inline('a ${other.text}'), 'a {{ 6 * 7 }}'],
];

const faults: readonly (readonly [title: string, config: object, message: RegExp])[] = [
  ['an undefined variable', hidden('{{ missing }}'), /'missing' is undefined/],
  ['a syntax error', inline('{% if %}'), /Expected an expression/],
  ['a missing template', { template: { file: 'none.j2' } }, /none.j2 does not exist/],
  ['a binary template', { template: { file: 'binary' } }, /is binary; write `copy`/],
  ['a missing file to copy', { copy: { file: 'none' } }, /none: No such file/],
  ['a secret without a mode', inline(secret("'value'")), /set its `mode`, or add `sensitive/],
  ['an encrypted file to copy without a mode', { copy: { file: 'vault.yaml' } }, /from a secret/],
  ['a missing key', hidden(secret("'none'")), /secret `none` .*there is no such key/],
  ['an undeclared source', inline(secret("'a', source='none'")), /no secret source `none`/],
  ['a missing source', hidden(secret("'a', source='lost'")), /lost.yaml: No such file/],
  ['a damaged source', inline(secret("'a', source='bad'")), /invalid YAML in line 2/],
  [
    'an error that quotes a secret',
    hidden(`{{ {}[${secret("'value'").slice(2, -2)}] }}`),
    /hidden/,
  ],
  [
    'an error that quotes a secret in an ordinary file',
    inline(`{{ {}[${secret("'value'").slice(2, -2)}] }}`),
    /hidden, because it could quote a secret/,
  ],
  ['a value that is not known yet', inline('${other.later}'), /`other.later` is not known/],
  ['a fallback for such a value', inline('{{ later | default(1) }}'), /apply: other.later/],
  ['a mode that is not known yet', inline('', { mode: '${other.mode}' }), /mode: `other.mode`/],
  ['a variable in a path', inline('', { path: '/$HOME' }), /would expand the variable/],
  ['a folder in place of the file', inline('', { path: '/folder' }), /\/folder is a folder/],
];

/** An inventory in which the host `hN` has the services `first` and `sN`. */
function writeInventory(configs: readonly object[]): string {
  const byRow = (prefix: string, make: (index: number) => object) =>
    Object.fromEntries(configs.map((_, index) => [`${prefix}${index}`, make(index)]));
  const file = (path: string) => ({ type: 'yaml', file: path });
  const inventory = {
    plugin: 'inventory-script',
    upstreams: { other: { source: 'other' } },
    vars: { size: 80, later: '${other.later}' },
    tags: byRow('t', (index) => ({ services: { [`s${index}`]: {}, first: {} } })),
    services: {
      first: { order: -1, configs: { main: inline('', { path: '/first' }) } },
      ...byRow('s', (order) => ({ order, configs: { main: { path: '/a/b', ...configs[order] } } })),
    },
    secret_sources: Object.fromEntries(
      ['default', 'vault', 'bad', 'lost'].map((name) => [name, file(`${name}.yaml`)]),
    ),
    hosts: configs.map((_, index) => ({ name: `h${index}`, tags: [`t${index}`] })),
  };
  return `#!/usr/bin/env inventory-script\n${JSON.stringify(inventory)}`;
}

const fixture = (name: string): string =>
  readFileSync(join(projectRoot, 'test/fixtures/services', name), 'utf8');

const files = {
  'outer.j2': "# {{ ansible_managed }}\n{% include 'inner.j2' %}\n",
  'inner.j2': 'é {{ size }}\n',
  'templates/a.j2': "{{ lookup('file', 'password') }}",
  binary: '\0\r\n{{ size }}',
  'default.yaml': fixture('secrets.yaml'),
  'vault.yaml': fixture('encrypted.yaml'),
  'bad.yaml': 'a: s3cret\nb: s3cret: c\n',
  password: 'open-sesame\n',
  'other/inventory.yaml':
    'exports: {text: {value: "{{ 6 * 7 }}"}, later: {type: string}, mode: {type: mode}}\n',
};

async function deploy(ansible: Ansible, cwd: string, ...args: string[]) {
  const { code, stdout, stderr } = await ansible.run(
    'ansible-playbook',
    [
      ...['-i', 'inventory.yaml', 'inventory_script.core.deploy', '-c', 'local'],
      ...['-e', `services_root=${cwd}/{{inventory_hostname}}`, ...args],
    ],
    {
      cwd,
      env: {
        ANSIBLE_COLLECTIONS_PATH: installCollection(),
        ANSIBLE_GATHERING: 'explicit',
        PATH: [join(cwd, 'bin'), toolPath()].join(delimiter),
        UNITS: cwd,
      },
    },
  );
  return { code, stdout, output: stdout + stderr };
}

const units = `#!/usr/bin/env inventory-script
plugin: inventory-script
tags:
  early: {services: {early: {}}}
  app: {services: {app: {}}}
services:
  early: {order: 1, configs: {main: {path: /early, template: {inline: ""}}}}
  app:
    order: 2
    configs: {main: {path: /app, template: {inline: one}}}
    processes: {app: {type: systemd, unit: app.service, timeout: 1m, restart_on: [config.main]}}
hosts:
  - {name: a, tags: [app]}
  - {name: b, tags: [app, early]}
`;

const preview = `#!/usr/bin/env inventory-script
plugin: inventory-script
tags: {app: {services: {app: {}}}}
services:
  app:
    order: 1
    pre_tasks: none.yml
    roles: [none]
    configs:
      one: {path: /one, template: {inline: "{{ value }}"}, mode: "0640", validate: false %s}
      two: {path: /two, template: {inline: "{{ value | upper }}"}, mode: "0640", validate: "false"}
      three: {path: /three, copy: {file: vault.yaml}, mode: "0640"}
      old: {path: /old, state: absent}
    processes: {app: {type: systemd, unit: app.service, shared: true, reload_on: [config.old]}}
hosts: [{name: a, tags: [app]}]
`;

/** A definition from a later release. */
const future = JSON.stringify({
  inventory_services: [{ name: 'app', order: 1, state: 'present', definition: 'later' }],
  later: { binaries: {}, configs: { main: { path: '/a', backup: true } }, processes: {} },
});

for (const ansible of await exampleVersions()) {
  describe(`the role services with ${ansible.label}`, function () {
    describe('writes', () => {
      const rows = [...contents, ...faults];
      const cwd = writeProject(writeInventory(rows.map(([, config]) => config)), files);
      let result: Awaited<ReturnType<typeof deploy>>;

      before(async () => {
        mkdirSync(join(cwd, `h${rows.length - 1}`, 'folder'), { recursive: true });
        result = await deploy(ansible, cwd, '--vault-password-file=password', '--diff', '-vvv');
      });

      for (const [index, [title, config, content]] of contents.entries())
        it(title, () => {
          const path = join(cwd, `h${index}/a/b`);
          expect(readFileSync(path, 'utf8')).to.equal(content);
          expect((statSync(path).mode & 0o777) === 0o600).to.equal('sensitive' in config);
        });

      for (const [row, [title, , message]] of faults.entries())
        it(`nothing on a host with ${title}`, () => {
          const index = contents.length + row;
          const line = new RegExp(`"msg": "s${index}, configs?.main.*`).exec(result.stdout)?.[0];
          expect(line).to.match(message);
          expect(existsSync(join(cwd, `h${index}/first`))).to.equal(false);
        });

      it('a diff of ordinary files, no secret, and the exit code 2', () => {
        expect(result.output).to.include('+é 80').and.to.not.include('s3cret');
        expect(result.code).to.equal(2);
      });

      it('a warning for a secret that everybody can read', () => {
        expect(
          result.output.replace(/\s+/g, ' ').match(/may hold a secret, and every user/g),
        ).to.have.length(1);
      });
    });

    it('hides vault values, names links, and says what it skips below the root', async () => {
      const cwd = writeProject(preview, {
        ...files,
        'group_vars/all.yml': fixture('secrets.yaml').replace(/^(?!value| ).*\n/gm, ''),
      });
      mkdirSync(join(cwd, 'a'));
      for (const name of ['one', 'old']) symlinkSync('elsewhere', join(cwd, 'a', name));
      const result = await deploy(ansible, cwd, '--vault-password-file=password', '--diff');
      expect(listSteps(result).map((step) => step.replace(cwd, ''))).to.deep.equal([
        'skipped: pre_tasks /none.yml (below services_root)',
        'skipped: role none (below services_root)',
        'skipped: validate with `false %s` (below services_root)',
        'write /a/one (mode 0640, content not shown, replaces a link to elsewhere)',
        'write /a/three (mode 0640, content not shown)',
        'write /a/two (mode 0640, content not shown)',
        'remove /a/old (a link to elsewhere)',
        'skipped: validate with `false` (below services_root)',
        'skipped: unit app.service (units are not managed)',
        'app.service: reload, because config.old changed',
      ]);
      expect(readFileSync(join(cwd, 'a/three'), 'utf8')).to.include('s3cret-file');
      expect(result.output).to.not.match(/s3cret/i);
    });

    it('keeps a mask in place of a unit file', async () => {
      const cwd = writeProject(units.replace('timeout: 1m', 'unit_file: {template: {inline: ""}}'));
      mkdirSync(join(cwd, 'a/etc/systemd/system'), { recursive: true });
      symlinkSync('/dev/null', join(cwd, 'a/etc/systemd/system/app.service'));
      const { code, output } = await deploy(ansible, cwd, '-l', 'a');
      expect(output).to.include('app.service is masked; run `systemctl unmask app.service`');
      expect([code, existsSync(join(cwd, 'a/app'))]).to.deep.equal([2, false]);
    });

    it('fails if a unit is inactive after its start', async () => {
      const cwd = writeProject(units);
      write(join(cwd, 'bin/systemctl'), '#!/bin/sh\necho LoadState=loaded\n', 0o755);
      write(join(cwd, 'bin/journalctl'), '#!/bin/sh\necho last words\n', 0o755);
      const { code, output } = await deploy(
        ansible,
        cwd,
        '-l',
        'a',
        '-e',
        'services_service_manager=systemd',
      );
      expect(output).to.match(/app.service is inactive after its start.*last words/);
      expect(code).to.equal(2);
    });

    it('keeps the order on hosts with different services', async () => {
      const cwd = writeProject(units);
      const steps = listSteps(await deploy(ansible, cwd, '--check'));
      expect(steps.filter((step) => step.includes(`${cwd}/b/`))).to.deep.equal([
        `write ${cwd}/b/early`,
        `write ${cwd}/b/app`,
      ]);
      expect(existsSync(join(cwd, 'b'))).to.equal(false);
    });

    it('restarts the selected service in the run after a failed restart', async () => {
      const cwd = writeProject(units, { 'app.service.active': '', broken: '' });
      const systemctl = join(projectRoot, 'test/fixtures/apply/systemctl');
      const script = `#!/bin/sh\ntest $1 = restart -a -e $UNITS/broken && exit 1\nexec '${systemctl}' "$@"\n`;
      write(join(cwd, 'bin/systemctl'), script, 0o755);
      const args = ['-l', 'b', '-e', 'services_service_manager=systemd services_only=app'];
      expect((await deploy(ansible, cwd, ...args)).code).to.equal(2);
      rmSync(join(cwd, 'broken'));
      expect(listSteps(await deploy(ansible, cwd, ...args))).to.deep.equal([
        'app.service: restart, because config.main changed',
      ]);
      expect(existsSync(join(cwd, 'b/var/lib/inventory-script/pending/app.service'))).to.be.false;
      expect(existsSync(join(cwd, 'b/early'))).to.be.false;
    });

    for (const [title, args, change, message] of [
      ['an unknown service', ['-e', 'services_only=ap'], '', 'services that no host has: ap'],
      ['an empty selection', ['-e', 'services_only='], '', '`services_only` has an empty name'],
      ['an empty root', ['--check', '-e', 'services_root='], '', 'must be an absolute path'],
      ['a field that it does not know', ['-e', future], '', 'does not know `configs.main.backup`'],
      [
        'a size of batches that Ansible cannot read',
        ['-e', 'services_serial=half'],
        '',
        'must be a number',
      ],
      ['a size of batches in host_vars', ['-l', 'a'], '', '`services_serial` has no effect'],
      ['an invalid inventory', [], 'hots: []', 'has no hosts, or could not be read'],
      ['missing definitions', [], 'ansible: {service_groups: false}', 'remove `service_groups'],
    ] as const)
      it(`fails for ${title}`, async () => {
        const serial = title.includes('host_vars') ? 'services_serial: 1' : '';
        const cwd = writeProject(units, { 'host_vars/a.yml': serial });
        edit(join(cwd, 'inventory.yaml'), '\ntags:', `\n${change}\ntags:`);
        const { code, output } = await deploy(ansible, cwd, ...args);
        expect(output).to.include(message);
        if (change === 'hots: []') expect(output).to.include('`hots`');
        expect(code).to.not.equal(0);
      });
  });
}
