/** Which inventory a command uses if none is named, and what it says about that. */
import { expect } from 'chai';
import { describeEnvironment } from '../../../src/ansible/environments/environment.js';
import { findEnvironments } from '../../../src/ansible/environments/find-environments.js';
import { openFiles } from '../../../src/ansible/files/files.js';
import { findEnvironment } from '../../../src/ansible/environments/find-environment.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

type Project = Record<string, string>;

const ini = '[web]\nweb1\n';
const typed = 'plugin: inventory-script\nhosts: [{name: typed1}]\n';
const racks = 'hosts:\n  - rack_a:\n      web1: {address: 192.0.2.10}\n';
const playbook = '- hosts: web\n  tasks: []\n';
const native = 'all:\n  hosts:\n    web1:\n';
const naming = (sources: string): Project => ({
  'ansible.cfg': `[defaults]\ninventory = ${sources}\n`,
});
const ordinary = { ...naming('hosts.ini'), 'hosts.ini': ini };

function open(project: Project) {
  const entries = Object.entries(project).map(([name, text]) => [`/p/${name}`, text] as const);
  return memorySystem(Object.fromEntries(entries), { cwd: '/p' });
}

function choose(project: Project): string {
  const located = findEnvironment(open(project), {
    files: [],
    scriptPath: '/bin/inventory-script',
  });
  if (!located.ok) return located.error.cause;
  const { origin, typed: own } = located.value;
  return `${origin}${own.length > 0 ? ' typed' : ''} ${describeEnvironment({ cwd: '/p' }, located.value)}`;
}

function search(project: Project): readonly string[] {
  const files = openFiles(open(project));
  return findEnvironments(files, '/p', files.walk(['/p']).files).flatMap((each) => each.typed);
}

const run = (project: Project, ...args: string[]) =>
  runCommandLine(open(project), args, '/bin/inventory-script');

describe('an `inventory.yml` beside a setting that names another inventory', () => {
  for (const [title, text] of Object.entries({
    'a list': '- web1\n- web2\n',
    'a playbook': playbook,
    'a list of maps of maps': racks,
    'lists of maps at several levels':
      'hosts:\n- infra:\n  - azure:\n      a1: {name: a}\n- lab:\n',
    'a map of maps': 'hosts:\n  web1: {ip: 192.0.2.10}\n',
    'the same in JSON': '{"hosts": {"web1": {"ip": "192.0.2.10"}}}\n',
  }))
    it(`yields if it is ${title}`, () => {
      expect(choose({ ...ordinary, 'inventory.yml': text })).to.equal('configured hosts.ini');
      expect(search({ ...ordinary, 'inventory.yml': text })).to.deep.equal([]);
      expect(search({ ...ordinary, 'data/inventory.yml': text })).to.deep.equal([]);
    });

  for (const [title, text] of Object.entries({
    'our shebang': `#!/usr/bin/env inventory-script\n${racks}`,
    'our plugin line': `plugin: inventory-script\n${racks}`,
    'a misspelt plugin line': `plugin: inventory-scirpt\n${racks}`,
    'a misspelt field': 'hosts:\n  - nmae: web1\n',
    'a misspelt section': 'hsots:\n  - name: web1\n',
    'names as keys above our fields': 'hosts:\n  web1: {tags: [web]}\n',
    'names as keys in a list': 'hosts:\n  - web1:\n      vars: {port: 80}\n',
    'one host of ours': `${racks}  - name: web2\n`,
    'plain names': 'hosts: [web1, web2]\n',
    'our tags': `${racks}tags:\n  web: {order: 1}\n`,
    'a syntax error': 'hosts:\n  - name: [web1\n',
  }))
    it(`is ours, and fails, with ${title}`, async () => {
      const project = { ...ordinary, 'inventory.yml': text };
      expect(choose(project)).to.equal('found typed inventory.yml');
      expect(search(project)).to.deep.equal(['/p/inventory.yml']);
      expect((await run(project, 'validate')).exitCode).to.equal(1);
    });
});

describe('the environment of a command', () => {
  const rows: readonly (readonly [string, Project, string])[] = [
    ['other data without a setting', { 'inventory.yml': racks }, 'found typed inventory.yml'],
    [
      'other data that the setting names',
      { ...naming('inventory.yml'), 'inventory.yml': racks },
      'configured typed inventory.yml',
    ],
    [
      'other data that the configured script reads',
      {
        ...naming('gen.py'),
        'gen.py': '#!/bin/python\nopen("inventory.yml")',
        'inventory.yml': racks,
      },
      'configured gen.py',
    ],
    [
      'other data beside our inventory',
      { ...naming('inventory.yaml'), 'inventory.yaml': typed, 'inventory.yml': racks },
      'configured typed inventory.yaml',
    ],
    [
      'other data and a missing source',
      { ...naming('x'), 'inventory.yml': racks },
      'nothing-named',
    ],
    ['a playbook without a setting', { 'inventory.yml': playbook }, 'nothing-named'],
    ["Ansible's YAML without a setting", { 'inventory.yml': native }, 'found inventory.yml'],
    [
      "Ansible's YAML beside a configured inventory of ours",
      { ...naming('a.yaml'), 'a.yaml': typed, 'inventory.yml': native },
      'configured typed a.yaml',
    ],
    [
      'our inventory among other sources',
      { ...ordinary, ...naming('hosts.ini,inventory.yaml'), 'inventory.yaml': typed },
      'configured typed hosts.ini, inventory.yaml',
    ],
  ];
  for (const [title, project, expected] of rows)
    it(`with ${title} is: ${expected}`, () => {
      expect(choose(project)).to.equal(expected);
    });
});

describe('if Ansible would use another inventory,', () => {
  const both = { ...ordinary, 'inventory.yaml': typed };
  const notice =
    'inventory-script: using `inventory.yaml`, but Ansible uses `hosts.ini` (from `ansible.cfg`); choose one with -i, or change the setting\n';

  for (const command of ['hosts', 'validate', 'show', 'explain typed1', 'format --check'])
    it(`\`${command}\` says so once, and passes`, async () => {
      const { exitCode, stderr } = await run(both, ...command.split(' '));
      expect([exitCode, stderr]).to.deep.equal([0, notice]);
    });

  for (const command of [
    '--list',
    '--host typed1',
    'hosts -i inventory.yaml',
    'validate -r',
    'lint',
  ])
    it(`\`${command}\` does not mention it`, async () => {
      const { exitCode, stderr } = await run(both, ...command.split(' '));
      expect(exitCode, stderr).to.equal(0);
      expect(stderr).to.not.contain('Ansible uses');
    });

  it('`init` warns', async () => {
    expect((await run(ordinary, 'init')).stderr).to.contain(
      'commands without -i now use `inventory.yaml`, but Ansible still uses `hosts.ini`',
    );
  });

  for (const [title, project] of Object.entries({
    'the file': naming('./inventory.yaml'),
    'its folder': naming('.'),
    'a script that runs it': { ...naming('inv'), inv: '#!/bin/sh\nexec ./inventory.yaml "$@"\n' },
  }))
    it(`nothing is said if the setting names ${title}`, async () => {
      const { stdout, stderr } = await run({ ...project, 'inventory.yaml': typed }, 'validate');
      expect(stdout).to.contain(': valid');
      expect(stderr).to.not.contain('Ansible uses');
    });

  it('`--list` prints the configured inventory instead of other data', async () => {
    const project = { ...naming('a.yaml'), 'a.yaml': typed, 'inventory.yml': racks };
    const { stdout, stderr } = await run(project, '--list');
    expect([stdout.includes('typed1'), stderr]).to.deep.equal([true, '']);
  });
});

describe('without an inventory, the message', () => {
  const project = {
    'inventories/prod/hosts': ini,
    'inventories/lab/hosts.ini': ini,
    'site/group_vars/all.yml': 'a: 1\n',
    'site/web': ini,
    'site/db': '[db]\ndb1\n',
    'other/ansible.cfg': '[defaults]\ninventory = hosts\n',
    'other/hosts': ini,
  };
  const choices =
    'the one of `other/ansible.cfg` (after `cd other`), `-i site`, `-i inventories/lab/hosts.ini`, `-i inventories/prod/hosts`';

  it('names the environments of the project', async () => {
    const { exitCode, stderr } = await run(project, 'hosts');
    expect(exitCode).to.equal(1);
    expect(stderr).to.contain(
      'no inventory given (run `cd other && inventory-script hosts`, or `inventory-script -i site hosts`, or with `-i inventories/lab/hosts.ini`, or with `-i inventories/prod/hosts`; or use `--recursive` for all of them)',
    );
  });

  it('puts scripts last, and leaves the rest to --verbose', async () => {
    const more = { ...project, 'inventory/a.py': '#!/usr/bin/env python\n# --list --host\n' };
    expect((await run(more, 'hosts')).stderr).to.contain(
      'prod/hosts`; --verbose lists 1 more; or use `--recursive` for all of them)',
    );
    expect((await run(more, 'hosts', '-v')).stderr).to.contain(
      'or with `-i inventory/a.py`; or use',
    );
  });

  it('offers --recursive only where it works', async () => {
    expect((await run(project, 'validate')).stderr).to.contain('`--recursive`');
    expect((await run(project, 'report', '-o', 'a.html')).stderr).to.not.contain('--recursive');
  });

  it('does not take a playbook called inventory.yml for one', async () => {
    const more = { ...project, 'inventory.yml': '- {hosts: all, tasks: []}\n' };
    expect((await run(more, 'hosts')).stderr).to.contain('no inventory given (run ');
  });

  it('offers the one that exists if the named one is missing', async () => {
    const other = { ...naming('gone'), 'hosts.ini': ini };
    expect((await run(other, 'hosts')).stderr).to.contain(
      'setting, or run `inventory-script -i hosts.ini hosts`)',
    );
    expect((await run({ 'hosts.ini': ini }, 'hosts', '-i', 'nope')).stderr).to.contain(
      '(specify `-i hosts.ini`)',
    );
  });

  it('advises an import if the command needs our format', async () => {
    expect((await run(project, 'show')).stderr).to.contain(
      `convert one of these with \`inventory-script import\`: ${choices})`,
    );
    expect((await run(ordinary, 'show')).stderr).to.contain(
      'cannot read an ordinary inventory, as in `hosts.ini` (from `ansible.cfg`)',
    );
  });
});

describe('a typed inventory in an inner folder of a configured source', () => {
  const project = { ...naming('inv'), 'inv/inventory.yaml': typed, 'inv/eu/inventory.yaml': typed };

  it('belongs to the environment, but does not compete for the default', () => {
    const located = findEnvironment(open(project), {
      files: [],
      scriptPath: '/bin/inventory-script',
    });
    expect(located.ok && located.value.typed).to.deep.equal([
      '/p/inv/inventory.yaml',
      '/p/inv/eu/inventory.yaml',
    ]);
  });
});

describe('with one inventory below the working directory,', () => {
  const project = { 'site/prod/inventory.yaml': typed };

  it('a command that only reads uses it, and says so', async () => {
    expect(await run(project, 'hosts', '--format', 'names')).to.deep.equal({
      exitCode: 0,
      stdout: 'typed1\n',
      stderr: 'inventory-script: using `site/prod/inventory.yaml`, the only inventory here\n',
    });
  });

  for (const words of [
    '--list',
    '--host typed1',
    'lint --fix',
    'hosts --run-sources',
    'report -o -',
    'hosts -o a',
  ])
    it(`${words} does not guess`, async () => {
      const { exitCode, stderr } = await run(project, ...words.split(' '));
      expect(exitCode).to.equal(1);
      expect(stderr).to.contain('no inventory given');
    });

  it('a setting that names a missing one stops the search', async () => {
    const { exitCode, stderr } = await run({ ...project, ...naming('generated') }, 'hosts');
    expect(exitCode).to.equal(1);
    expect(stderr).to.contain('`generated` (from `ansible.cfg`) does not exist');
  });

  it('a suggested command does not repeat the values of -e', async () => {
    const two = { ...project, 'site/lab/inventory.yaml': typed };
    const { stderr } = await run(two, 'hosts', '-e', 'a=hunter2');
    expect(stderr).to.contain('`inventory-script -i site/lab hosts …`').and.not.contain('hunter2');
  });
});
