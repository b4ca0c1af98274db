/** After an edit of variables or templates, `diff --files` skips tasks. It must still find all that a full comparison does. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository } from '../../support/repository.js';

const write = 'template: {src: a.j2, dest: /etc/a}';
const play = (...tasks: string[]) =>
  `- hosts: all\n  tasks:\n${tasks.map((task) => `    - {${task}}\n`).join('')}`;

const project = {
  'inventory.yaml': 'hosts: [{name: web1}, {name: web2}]\n',
  'group_vars/all.yml': 'size: 1\n',
  'site.yml': play(write),
  'templates/a.j2': '{{ other }}\n',
};

const other = (text: string) => ({ 'host_vars/web1.yml': `other: "${text}"\n` });
const constant = { 'templates/a.j2': 'text\n' };
const choices = { 'vars/1.yml': 'other: 5\n', 'vars/2.yml': 'other: 6\n' };

/** In each, `size` goes from 1 to 2, unless the row has an edit of its own. */
const rows: readonly (readonly [string, object, string, Record<string, string>?])[] = [
  ['a variable that names it', other('{{ size }}'), 'changed'],
  ['a computed name', other("{{ lookup('vars', 'si' ~ 'ze') }}"), 'changed'],
  ['`vars`', other("{{ vars['si' ~ 'ze'] }}"), 'changed'],
  ['another host', other("{{ hostvars['web2'].size }}"), 'changed'],
  ['`extract`', other("{{ groups.all | map('extract', hostvars, 'size') | sum }}"), 'changed'],
  [
    'a template of another host',
    { ...other("{{ hostvars['web2'].twice }}"), 'host_vars/web2.yml': 'twice: "{{ size * 2 }}"\n' },
    'changed',
  ],
  ['a fact', { 'site.yml': play('set_fact: {other: "{{ size }}"}', write) }, 'changed'],
  [
    'the condition of a fact',
    { ...other('0'), 'site.yml': play('set_fact: {other: 7}, when: size == 2', write) },
    'changed',
  ],
  [
    'a result',
    { 'site.yml': play('command: "count {{ size }}", register: other', write) },
    'may_change',
  ],
  [
    'the name of `include_vars`',
    { ...choices, 'site.yml': play('include_vars: "{{ size }}.yml"', write) },
    'changed',
  ],
  [
    'the name in `vars_files`',
    { ...choices, 'site.yml': `${play(write)}  vars_files: ["vars/{{ size }}.yml"]\n` },
    'changed',
  ],
  [
    'a group that the host joins',
    {
      'group_vars/size1.yml': 'other: 5\n',
      'group_vars/size2.yml': 'other: 6\n',
      'site.yml': play('group_by: {key: "size{{ size }}"}', write),
    },
    'changed',
  ],
  [
    'the condition of a block',
    { ...constant, 'site.yml': play(`block: [{${write}}], when: size == 2`) },
    'added',
  ],
  [
    'the condition of an include',
    {
      ...constant,
      'site.yml': play('include_tasks: write.yml, when: size == 1'),
      'write.yml': `- ${write}\n`,
    },
    'no_longer_written',
  ],
  [
    'the end of the play',
    { ...constant, 'site.yml': play('meta: end_host, when: size == 2', write) },
    'no_longer_written',
  ],
  [
    'an included template',
    { 'templates/a.j2': "{% include 'b.j2' %}\n", 'templates/b.j2': 'one\n' },
    'changed',
    { 'templates/b.j2': 'two\n' },
  ],
  [
    'a file that is looked up',
    { ...other("{{ lookup('file', 'key') }}"), 'files/key': 'one\n' },
    'changed',
    { 'files/key': 'two\n' },
  ],
  [
    'an earlier writer that it does not reach',
    {
      ...constant,
      'site.yml': play('copy: {content: first, dest: /etc/a}', `${write}, when: size == 2`),
    },
    'changed',
  ],
  [
    'a later writer that it does not reach',
    { ...other('{{ size }}'), 'site.yml': play(write, 'copy: {content: last, dest: /etc/a}') },
    '',
  ],
];

describe('diff --files follows an edit through', () => {
  for (const [title, files, status, edit = { 'group_vars/all.yml': 'size: 2\n' }] of rows)
    it(title, async () => {
      const repository = testRepository({ ...project, ...files });
      const compare = async (changes: Record<string, string>) => {
        repository.write(changes);
        const { stdout } = await runCommandLine(repository.system(), ['diff', '--files', '--json']);
        const { host_files: listed, host_sets: sets } = JSON.parse(stdout) as {
          host_files: { status: string; host_set: number }[];
          host_sets: string[][];
        };
        return listed
          .filter((file) => sets[file.host_set]?.includes('web1'))
          .map((file) => ({ ...file, host_set: undefined }));
      };
      const quick = await compare(edit);
      expect(quick.map((file) => file.status).join()).to.equal(status);
      // A new file may be found in place of another, so everything is rendered.
      expect(await compare({ 'templates/new.j2': '' })).to.deep.equal(quick);
    });
});
