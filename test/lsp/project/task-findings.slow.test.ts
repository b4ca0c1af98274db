/** The editor shows the findings of `lint` about tasks, and offers the right name as an edit. */
import { expect } from 'chai';
import { useProjectEditors } from '../../support/editor/project-editor.js';
import { base, lines, main, play, site } from '../../lint/task-rows.js';

const project = {
  ...base,
  'roles/app/handlers/main.yml': lines('{name: Reload proxy, ping: {}}'),
  'roles/app/defaults/main.yml': 'app_port: 1\n',
  'roles/app/files/banner.txt': '',
  'roles/proxy/tasks/main.yml': lines('ping:'),
  'roles/app/templates/etc/app.conf': '{{ app_port }}\n',
};

/** The code, a file with the cursor in its mistake, the wrong text and the right one. */
const edits = [
  ['missing-handler', main, '- {ping: {}, notify: "|>reload proxy"}', 'reload', 'Reload'],
  ['never-set', main, '- debug: {msg: "on {{ |>app_prot }}"}', 'app_prot', 'app_port'],
  ['missing-file', main, '- template: src=|>etc/app.cnf dest=/app', 'app.cnf', 'app.conf'],
  ['missing-file', main, '- import_tasks: "|>mian.yml"', 'mian', 'main'],
  ['misspelled-path', main, '- copy: src=|>bannre.txt dest=/app', 'bannre', 'banner'],
  [
    'misspelled-path',
    main,
    `- debug: {msg: "{{ q('file', '|>bannre.txt') }}"}`,
    'bannre',
    'banner',
  ],
  ['misspelled-path', main, '- include_role: {name: |>prxoy}', 'prxoy', 'proxy'],
  [
    'broken-condition',
    main,
    '- {ping: {}, register: made, changed_when: |>made}',
    'made}',
    'made.changed}',
  ],
  ['unknown-module', main, '- |>lineinflie: {path: a}', 'lineinflie', 'lineinfile'],
  ['unknown-argument', main, '- file: path=a |>onwer=b', 'onwer', 'owner'],
  ['unknown-choice', main, '- service: {name: a, state: |>stop}', 'stop', 'stopped'],
  ['unknown-filter', main, '- debug: {msg: "{{ 1 | |>defualt(2) }}"}', 'defualt', 'default'],
  [
    'misspelled-key',
    'group_vars/all.yml',
    'users: [shell: 1, shell: 2, shell: 3, |>shlel: 4]',
    'shlel',
    'shell',
  ],
] as const;

describe('findings about tasks in the editor', () => {
  const start = useProjectEditors();

  for (const [code, file, marked, wrong, right] of edits)
    it(`lint/${code} has an edit for \`${wrong}\`, and goes with it`, async () => {
      const text = marked.replace('|>', '');
      const editor = await start({ ...project, 'group_vars/all.yml': '{}\n' });
      await editor.type(file, text);
      await editor.finding(`${file}:1 lint/${code}`);
      const [fixed] = Object.values(await editor.fixes(file, marked));
      expect(fixed).to.equal(text.replace(wrong, right));
      await editor.type(file, fixed);
      await editor.finding(`${file}:1 lint/${code}`, false);
    });

  for (const [code, file, text] of [
    ['broken-file', main, '- debug: {msg: a'],
    ['duplicate-key', main, '- {ping: {}, when: a, when: b}'],
    ['decimal-mode', main, '- file: {path: a, mode: 644}'],
    ['dotted-name', 'group_vars/all.yml', '{shop: {port: 1}, shop.port: 2}'],
    ['wrong-fact-key', main, '- debug: {msg: "{{ ansible_facts.ansible_lsb }}"}'],
    ['unusable-argument', main, '- command: ls | wc'],
    [
      'misread-result',
      main,
      '- {ping: {}, register: up, failed_when: false, until: up is success}',
    ],
    ['damaged-template', 'roles/app/templates/etc/app.conf', '{ { app_port } }'],
    ['list-as-text', main, '- {ping: {}, loop: "[{% for n in [1] %}{{ n }},{% endfor %}]"}'],
    ['injected-fact', main, '- debug: {msg: "{{ ansible_hostname }}"}'],
    ['deprecated', main, '- debug: {msg: "{{ play_hosts }}"}'],
    ['dead-setting', 'ansible.cfg', '[default]\nforks = 9'],
  ] as const)
    it(`include lint/${code}`, async () => {
      const editor = await start({
        ...project,
        [main]: lines('template: src=etc/app.conf dest=/app'),
        'group_vars/all.yml': '{}\n',
        'ansible.cfg': '',
      });
      await editor.type(file, text);
      await editor.finding(`${file}:1 lint/${code}`);
    });

  it('have their severity, their help and their second place', async () => {
    const editor = await start({
      ...project,
      'group_vars/all.yml': 'batch: 1\nansible_user: admin\n',
      ...site(play('serial: "{{ batch }}"'), play('remote_user: root')),
    });
    await editor.type('site.yml');
    await editor.finding('site.yml:2 lint/lost-keyword');
    const described = editor.findings(({ severity, message, relatedInformation = [] }) =>
      [severity, relatedInformation[0]?.location.uri, JSON.stringify(message)].join(' '),
    );
    expect(described).to.have.length(2);
    expect(described[0]).to.match(
      /^site\.yml:1 2 \S+\/group_vars\/all\.yml "only the .*pass it with/,
    );
    expect(described[1]).to.match(/^site\.yml:2 [34] \S+\/group_vars\/all\.yml "`remote_user`/);
  });

  it('need no inventory, and have fixes only at their place and for the current text', async () => {
    const text = lines('import_tasks: mian.yml', 'ping:');
    const editor = await start({
      'meta/main.yml': 'galaxy_info: {}\n',
      'tasks/main.yml': text,
      'tasks/more.yml': text.replace('mian', 'main'),
    });
    await editor.type('tasks/main.yml');
    await editor.finding('tasks/main.yml:1 lint/missing-file');
    expect(Object.keys(await editor.fixes('tasks/main.yml', 'm|>ian'))).to.have.length(2);
    expect(await editor.fixes('tasks/main.yml', 'i|>mport')).to.deep.equal({});
    expect(await editor.fixes('tasks/main.yml', 'p|>ing')).to.deep.equal({});
    expect(await editor.fixes('tasks/more.yml', 'm|>ain')).to.deep.equal({});
    await editor.type('tasks/main.yml', text.replace('mian', 'more'));
    expect(await editor.fixes('tasks/main.yml', 'm|>ore')).to.deep.equal({});
  });
});

describe('a notification that no play of the editor handles', () => {
  const start = useProjectEditors();

  it('leads to the shared folder of handlers', async () => {
    const editor = await start({
      ...base,
      [main]: lines('{ping: {}, notify: Reload}'),
      'handlers/units.yml': lines('name: Stop', 'name: Reload'),
    });
    expect(await editor.places('definition', main, 'R|>eload')).to.deep.equal([
      'handlers/units.yml:2',
    ]);
  });
});
