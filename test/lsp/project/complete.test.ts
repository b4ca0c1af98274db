import { expect } from 'chai';
import { useProjectEditors } from '../../support/editor/project-editor.js';
import { shop, tasks, template } from './shop.js';

const inRole = {
  has: ['http_port', 'workers', 'tls', 'motd', 'inventory_hostname'],
  lacks: ['pool', 'backup_hour', 'unused_flag'],
};
const inDbPlay = { has: ['pool', 'own'], lacks: ['http_port', 'tls'] };
const keys = { has: ['enabled', 'port'], lacks: ['http_port'] };
const groups = { has: ['web', 'db', 'all'], lacks: ['http_port'] };
const twoPlays = '- hosts: web\n  roles: [nginx]\n- hosts: db\n  vars: {own: 1}\n  tasks:\n';

const rows = [
  ['variables in a template', template, 'a {{ |> }}', inRole],
  ['variables in a template that is not closed', template, '{% if ht|>', inRole],
  [
    'the names that a template binds',
    template,
    '{% for peer in groups.web %}{{ |> }}',
    { has: ['peer'], lacks: [] },
  ],
  ['variables in a task', tasks, '- debug: {msg: "{{ |> }}"}\n', inRole],
  ['variables in a string that is not closed', tasks, '- debug:\n    msg: "{{ |>\n', inRole],
  ['variables in a template without quotes', tasks, '- debug:\n    msg: {{ |> }}\n', inRole],
  [
    'variables in a block of text',
    tasks,
    '- debug:\n    msg: |\n      {{ 1 +\n         |> }}\n',
    inRole,
  ],
  ['variables in `when`', tasks, '- debug:\n  when: |>\n', inRole],
  ['variables in a list of conditions', tasks, '- debug:\n  when:\n    - true and w|>\n', inRole],
  [
    'a registered result',
    tasks,
    '- command: a\n  register: outcome\n- debug:\n  when: |>\n',
    { has: ['outcome'], lacks: [] },
  ],
  [
    'the variables of the play at the cursor',
    'site.yml',
    `${twoPlays}    - debug: {msg: "{{ |> }}"}\n`,
    inDbPlay,
  ],
  [
    'the variables of a play whose last line is not valid',
    'site.yml',
    `${twoPlays}    - debug:\n        msg: "{{ |>\n`,
    inDbPlay,
  ],
  ['keys after a dot', template, '{{ tls.|> }}', keys],
  ['keys in brackets', template, "{{ tls['|>'] }}", keys],
  ['keys in `when`', tasks, '- debug:\n  when: tls.|>\n', keys],
  ['groups in `hosts`', 'site.yml', '- hosts: |>\n', groups],
  ['groups in a pattern', 'site.yml', '- name: A\n  hosts: web:!d|>\n', groups],
  ['groups in a list', 'site.yml', '- hosts:\n    - web\n    - |>\n', groups],
  ['groups in Jinja', template, "{{ groups['|>'] }}", groups],
  ['groups before `in group_names`', tasks, `- debug:\n  when: "'|>' in group_names"\n`, groups],
  [
    'the variables of roles in `group_vars`',
    'group_vars/web.yml',
    'http_port: 1\n|>\n',
    { has: ['workers', 'backup_hour'], lacks: ['tls'] },
  ],
] as const;

const silent = [
  ['in the text of a template', template, 'listen |>'],
  ['after an operand', template, '{{ http_port |> }}'],
  ['for a filter', template, '{{ http_port | |> }}'],
  ['for a module', tasks, '- name: A\n  |>\n'],
  ['for a keyword of a play', 'site.yml', '- hosts: web\n  |>\n'],
  ['for a plain value', tasks, '- debug:\n    msg: h|>\n'],
  ['in a comment', tasks, '# when: |>\n'],
  ['for a key below a variable', 'group_vars/web.yml', 'tls:\n  |>\n'],
] as const;

describe('completion in a project', () => {
  const start = useProjectEditors();

  for (const [title, file, text, { has, lacks }] of rows)
    it(`offers ${title}`, async () => {
      const labels = (await (await start(shop)).complete(file, text)).map(({ label }) => label);
      expect(labels).to.include.members([...has]);
      expect(labels.filter((label) => (lacks as readonly string[]).includes(label))).to.deep.equal(
        [],
      );
    });

  for (const [title, file, text] of silent)
    it(`offers nothing ${title}`, async () => {
      expect(await (await start(shop)).complete(file, text)).to.deep.equal([]);
    });

  it('puts the roles of a group first, leaves out what the file has, and adds the colon', async () => {
    const items = await (await start(shop)).complete('group_vars/web.yml', 'http_port: 1\nwo|>\n');
    expect(items.map(({ label }) => label)).to.deep.equal([
      'url',
      'workers',
      'backup_hour',
      'unused_flag',
    ]);
    expect(items[1]).to.deep.include({
      detail: 'default of the role nginx',
      textEdit: {
        newText: 'workers: ',
        range: { start: { line: 1, character: 0 }, end: { line: 1, character: 2 } },
      },
    });
  });
});
