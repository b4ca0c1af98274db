/** A part of a task that only Ansible can evaluate is blamed for the changes that it can read, and for no others. */
import { expect } from 'chai';
import { diffFolders } from '../../support/diff/diff-edits.js';

const vars = { port_live: 80, port_alias: '{{ base }}', base: 1, other: 1, my_port_x: 1 };

function inventory(changed: Readonly<Record<string, number>>): string {
  return JSON.stringify({ hosts: [{ name: 'web1', vars: { ...vars, ...changed } }] });
}

function listSuspects(stdout: string): readonly string[] {
  expect(stdout).to.include('Compared');
  return /may read (`.*`)/.exec(stdout)?.[1]?.replaceAll('`', '').split(', ') ?? [];
}

describe('a task that picks variables by name', () => {
  const search = "q('vars', *q('varnames', '^port_')) | flatten";
  /** The code, the changed variables, and those that it may read. */
  const rows: readonly (readonly [string, readonly string[], readonly string[]])[] = [
    [search, ['other', 'my_port_x'], []],
    [search, ['other', 'port_live'], ['port_live']],
    [search, ['port_new'], ['port_new']],
    [search, ['base'], ['base']],
    ["q('varnames', 'port_')", ['my_port_x'], ['my_port_x']],
    ["q('varnames', '^port_|^oth')", ['other'], ['other']],
    ["q('varnames', ansible_hostname)", ['other'], ['other']],
    ["lookup('vars', 'port_' ~ ansible_hostname)", ['other', 'port_live'], ['port_live']],
    ["lookup('vars', ansible_hostname)", ['other'], ['other']],
    ["vars['port_' ~ ansible_hostname]", ['other', 'port_live'], ['port_live']],
    ['vars[ansible_hostname]', ['other'], ['other']],
    ["lookup('community.general.merge_variables', '^port_')", ['other'], []],
    [`(${search}) ~ lookup('acme.web.ports')`, ['other'], ['other']],
  ];
  for (const [code, changed, expected] of rows)
    it(`${code}, if ${changed.join(' and ')} change`, async () => {
      const tasks = [{ set_fact: { picked: `{{ ${code} }}` } }, { command: 'echo {{ picked }}' }];
      const { stdout } = await diffFolders(
        { 'inventory.yaml': inventory({}), 'site.yml': JSON.stringify([{ hosts: 'all', tasks }]) },
        { 'inventory.yaml': inventory(Object.fromEntries(changed.map((name) => [name, 2]))) },
        ['--tasks'],
      );
      expect(listSuspects(stdout), stdout).to.deep.equal(expected);
    });
});

describe('an unedited task in an edited file of tasks', () => {
  const rows: readonly (readonly [string, string, readonly string[]])[] = [
    ['include_tasks', "lookup('pipe', 'date')", []],
    ['import_tasks', "lookup('pipe', 'date')", []],
    ['include_tasks', "lookup('pipe', 'cat tasks/keys.yml')", ['tasks/keys.yml']],
    ['include_tasks', "lookup('pipe', script)", ['tasks/keys.yml']],
  ];
  for (const [include, code, expected] of rows)
    it(`${code} below ${include}`, async () => {
      const keys = (result: string): string =>
        `- {command: id, register: ${result}}\n- command: "echo {{ ${code} }}"\n`;
      const script = code.includes('script') ? 'cat tasks/keys.yml' : '';
      const { stdout, exitCode } = await diffFolders(
        {
          'inventory.yaml': JSON.stringify({ hosts: [{ name: 'web1', vars: { script } }] }),
          'site.yml': `- {hosts: all, tasks: [${include}: tasks/keys.yml]}`,
          'tasks/keys.yml': keys('user'),
        },
        { 'tasks/keys.yml': keys('common_user') },
        ['--tasks'],
      );
      expect(listSuspects(stdout), stdout).to.deep.equal(expected);
      expect(exitCode === 0, stdout).to.equal(expected.length === 0);
    });
});

describe('a task beside an edited file of variables', () => {
  const rows: readonly (readonly [string, readonly string[]])[] = [
    ["lookup('fileglob', '/opt/keys/*')", []],
    ["lookup('acme.web.ports')", ['port']],
    ["lookup('pipe', 'cat vars/app.yml')", ['vars/app.yml']],
  ];
  for (const [code, expected] of rows)
    it(code, async () => {
      const tasks = [{ command: `echo {{ ${code} }}` }];
      const { stdout } = await diffFolders(
        {
          'inventory.yaml': inventory({}),
          'site.yml': JSON.stringify([{ hosts: 'all', vars_files: ['vars/app.yml'], tasks }]),
          'vars/app.yml': 'port: 80',
        },
        { 'vars/app.yml': 'port: 81' },
        ['--tasks'],
      );
      expect(listSuspects(stdout), stdout).to.deep.equal(expected);
    });
});

describe('a condition with a template', () => {
  const isSpared = /but no task or file changes/;
  const rows: readonly (readonly [string, RegExp])[] = [
    ["'f' in '{{ result.stdout }}'", isSpared],
    [`not 'extension "{{ base }}" already exists' in '{{ result.stderr }}'`, isSpared],
    [`not 'make: Nothing ' in """{{ result["stdout"] }}"""`, isSpared],
    ["'{{ other }}' in '{{ result.stdout }}'", /may change {2}from other/],
    ["'done' in {{ result.stdout }} ~ '.'", /may read `other`/],
  ];
  for (const [condition, expected] of rows)
    it(condition, async () => {
      const tasks = [{ command: 'make', register: 'result', changed_when: condition }];
      const { stdout } = await diffFolders(
        { 'inventory.yaml': inventory({}), 'site.yml': JSON.stringify([{ hosts: 'all', tasks }]) },
        { 'inventory.yaml': inventory({ other: 2 }) },
        ['--tasks'],
      );
      expect(stdout).to.match(expected);
    });
});
