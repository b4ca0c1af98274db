/** Plain `import`, `-r` and `--switch`: the name of the result, the edit of the settings, and what Ansible reads afterwards. */
import { expect } from 'chai';
import { overlay } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../../support/command-line.js';
import { importIn, importServers } from '../../support/import.js';
import { testRepository, writeFiles } from '../../support/repository.js';
import { readTree } from '../../support/tools/eject.js';

const hosts = '[web]\nw1\n[web:vars]\nport=80\n';
const constructed = 'plugin: constructed\ngroups: {big: true}\n';
const stops = '\n[inventory]\nany_unparsed_is_failed = true\n';
const naming = (sources: string) => `[defaults]\ninventory = ${sources}\n`;
const twoEnvironments = {
  'inventories/live/hosts': hosts,
  'inventories/live/group_vars/all.yml': 'zone: a\n',
  'inventories/trial/hosts': hosts.replace('w1', 't1'),
  'inventories/trial/group_vars/all.yml': 'zone: a\n',
};

interface Row {
  readonly files: Record<string, string>;
  readonly line?: string;
  /** Written after the commit. */
  readonly edited?: Record<string, string>;
  /** `true` stands for a new inventory, and `null` for a removed file. */
  readonly changes?: Record<string, string | true | null>;
  readonly says?: readonly string[];
  readonly code?: number;
}

const rows: Record<string, Row> = {
  'writes beside the only source, and lists the files that name it': {
    files: {
      hosts,
      'ansible.cfg': naming('hosts'),
      'site.yml': '- hosts: all\n',
      Makefile: 'run:\n\tansible -i hosts\n',
    },
    changes: { 'inventory.yaml': true },
    says: ['old source:\n  Makefile\n\nNext:\n  inventory-script import --switch\n'],
  },
  'replaces an empty file': {
    files: { 'hosts.ini': hosts, 'inventory.yaml': '' },
    line: '-i hosts.ini',
    changes: { 'inventory.yaml': true },
  },
  'takes the stem if the name is taken': {
    files: { 'inventory.yml': 'web: {hosts: {w1: }}\n' },
    line: '-i inventory.yml',
    changes: { 'inventory.typed.yaml': true },
  },
  'names -r in a project with several environments': {
    files: twoEnvironments,
    says: ['inventory-script import -r'],
    code: 2,
  },
  'creates the settings': {
    files: { 'hosts.ini': hosts },
    line: '--switch -i hosts.ini',
    changes: { 'inventory.yaml': true, 'ansible.cfg': naming('inventory.yaml') + stops },
    says: ['needs `inventory-script`', 'to undo it, delete `ansible.cfg`; delete `inventory.yaml`'],
  },
  'keeps the position among other sources, and enables scripts': {
    files: {
      'hosts.ini': hosts,
      'groups.yml': constructed,
      'ansible.cfg': `${naming('./hosts.ini,groups.yml ; both')}[inventory]\nenable_plugins = auto, ini\n`,
    },
    line: '--switch',
    changes: {
      'hosts.typed.yaml': true,
      'ansible.cfg': `${naming('hosts.typed.yaml, groups.yml ; both')}[inventory]\nenable_plugins = script, auto, ini\n`,
    },
  },
  'removes the list from a folder, and leaves its plugin behind the result': {
    files: {
      'lists/1-hosts': hosts,
      'lists/2-groups.yml': constructed,
      'ansible.cfg': naming('lists'),
    },
    line: '--switch',
    changes: { 'lists/1-hosts': null, 'lists/1-hosts.typed.yaml': true },
    says: ['git checkout HEAD -- lists/1-hosts'],
  },
  'refuses to remove a list that Git does not have as it is': {
    files: { 'lists/hosts': hosts, 'ansible.cfg': naming('lists') },
    edited: { 'lists/hosts': `${hosts}tls=1\n` },
    line: '--switch',
    says: ['nothing was changed', 'move it out of that folder'],
    code: 1,
  },
  'refuses an earlier result that differs': {
    files: {
      'hosts.ini': hosts,
      'ansible.cfg': naming('hosts.ini'),
      'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: w2}]\n',
    },
    line: '--switch',
    says: ['between inventory.yaml and the sources'],
    code: 1,
  },
  'switches each environment, and makes none the default': {
    files: twoEnvironments,
    line: '-r --switch',
    changes: {
      'ansible.cfg': stops.trimStart(),
      'inventories/live/hosts': null,
      'inventories/live/inventory.yaml': true,
      'inventories/trial/hosts': null,
      'inventories/trial/inventory.yaml': true,
    },
    says: ['repeat 2 definitions', 'import --shared'],
  },
  'converts the other environments if one cannot be': {
    files: { ...twoEnvironments, 'inventories/trial/hosts': '[web]\nroot@t1\n' },
    line: '-r',
    changes: { 'inventories/live/inventory.yaml': true },
    says: ['inventories/trial/hosts cannot be converted'],
    code: 1,
  },
  'switches no environment if one cannot be converted': {
    files: { ...twoEnvironments, 'inventories/trial/hosts': '[web]\nroot@t1\n' },
    line: '-r --switch',
    code: 1,
  },
  'is not misled by the fact that Ansible adds to every host': {
    files: {
      'hosts.ini': hosts,
      'ansible.cfg': `${naming('hosts.ini')}inject_facts_as_vars = false\n`,
    },
    changes: { 'inventory.yaml': true },
  },
};

const [oldest, server = oldest] = await importServers();
const listFiles = (root: string) =>
  Object.fromEntries(Object.entries(readTree(root)).filter(([name]) => !name.startsWith('.git/')));

describe('import without -o', function () {
  for (const [
    title,
    { files, line, edited = {}, changes = {}, says = [], code = 0 },
  ] of Object.entries(rows))
    it(title, async () => {
      const { root } = testRepository(files);
      writeFiles(root, edited);
      const { exitCode, stdout, stderr } = await importIn(
        server.realSystemIn(root),
        ...(line?.split(' ') ?? []),
      );
      expect(exitCode, stderr).to.equal(code);
      for (const text of says) expect(stdout + stderr, stdout + stderr).to.include(text);
      const actual = Object.entries(listFiles(root)).map(([name, text]) => [
        name,
        changes[name] === true ? text.startsWith('#!') : text,
      ]);
      const expected = Object.entries({ ...files, ...edited, ...changes }).filter(
        ([, text]) => text !== null,
      );
      expect(Object.fromEntries(actual)).to.deep.equal(Object.fromEntries(expected));
    });

  it('switches to the result of an earlier import, and puts all back if the last step fails', async () => {
    const { root } = testRepository({ 'lists/hosts': hosts, 'ansible.cfg': naming('lists') });
    const system = server.realSystemIn(root);
    await importIn(system);
    const before = listFiles(root);
    const machine = system.machine();
    const remove: typeof machine.remove = (path) =>
      path.endsWith('/hosts')
        ? { failure: 'forbidden', detail: 'permission denied' }
        : machine.remove(path);
    const failing = overlay(system, { machine: () => ({ ...machine, remove }) });
    expect((await importIn(failing, '--switch')).stderr).to.include('permission denied');
    expect(listFiles(root)).to.deep.equal(before);
    expect(await importIn(system, '--switch')).to.include({ exitCode: 0 });
    expect(listFiles(root)).to.have.keys('ansible.cfg', 'lists/inventory.yaml');
    for (const flags of [['--switch'], ['--switch', '-r']])
      expect((await importIn(system, ...flags)).stdout).to.include('typed already');
  });

  it('passes the gate with the mistakes that the old list had', async () => {
    const { root, commit } = testRepository({
      'hosts.ini': `${hosts}[bench]\nbench use_tls=false\n`,
      'ansible.cfg': naming('hosts.ini'),
      'site.yml':
        '- {hosts: all, tasks: [copy: {dest: /a, content: "{{ port if use_tls else 1 }}"}]}\n',
    });
    const system = server.realSystemIn(root);
    await importIn(system, '--switch');
    commit({ 'hosts.ini': undefined });
    const gate = await runCommandLine(system, ['diff', 'HEAD~1', '--fail-on', 'warning']);
    expect(gate.exitCode, gate.stdout).to.equal(0);
    expect((await runCommandLine(system, ['lint'])).stderr)
      .to.include('check/group-like-host')
      .and.include('lint/false-as-string');
  });

  it('finds another winner among many hosts, of which it compares only some', async () => {
    const many = '[a]\nw[1:600]\n[b]\nw[599:700]\n';
    const { root } = testRepository({
      'hosts.ini': many,
      'group_vars/a.yml': 'x: 1\n',
      'group_vars/b.yml': 'x: 1\n',
    });
    const system = server.realSystemIn(root);
    expect(await importIn(system, '-i', 'hosts.ini')).to.include({ exitCode: 0 });
    writeFiles(root, { 'hosts.ini': `${many}[a:vars]\nansible_group_priority=5\n` });
    expect((await importIn(system, '-i', 'hosts.ini', '--check')).stderr).to.include(
      '`x` would win on `w599`',
    );
  });
});
