/** A variable that a template uses as a secret is hidden in all parts of the text and Markdown of `diff`. */
import { expect } from 'chai';
import { diffFolders, diffWorkingTree, type DiffEdit } from '../../support/diff/diff-edits.js';
import type { Files } from '../../support/repository.js';

const [template, tasks] = ['roles/vpn/templates/a.j2', 'roles/vpn/tasks/main.yml'];
const write = '- template: {src: a.j2, dest: /etc/a}\n';
const labelled = 'PrivateKey = {{ link }}\n';

/** Changes `VALUE` in the variables, and returns a function that runs `diff`. */
function prepare(
  vars: string,
  files: Files,
  edit: Files = {},
  diff: DiffEdit = diffFolders,
): (flags: string) => Promise<string> {
  const withValue = (value: string): Files => ({
    'group_vars/all.yml': `${vars.replaceAll('VALUE', value)}\n`,
  });
  const project = {
    'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: web1}]\n',
    'site.yml': '- {hosts: all, roles: [vpn]}\n',
    [tasks]: write,
    [template]: '',
    ...files,
    ...withValue('zebra1'),
  };
  return async (flags) => {
    const { stdout, stderr, exitCode } = await diff(
      project,
      { ...withValue('zebra2'), ...edit },
      flags.match(/\S+/g) ?? [],
    );
    expect(exitCode, stderr).to.equal(1);
    return stdout;
  };
}

describe('a variable that a template writes after the label of a secret', () => {
  const [scalar, list] = ['link: VALUE', 'link: [{id: a, half: VALUE}]'];
  const rows: readonly (readonly [title: string, vars: string, files: Files, edit?: Files])[] = [
    ['a line of INI', scalar, { [template]: labelled }],
    ['a filter', scalar, { [template]: 'token: "{{ (other | default(link)) | trim }}"\n' }],
    ['a URL', scalar, { [template]: 'dsn pg://app:{{ link }}@db/app\n' }],
    [
      'a nested key',
      scalar,
      { [template]: 'password:\n{% if true %}\n  live: {{ link }}\n{% endif %}\n' },
    ],
    ['hostvars', scalar, { [template]: "psk={{ hostvars[groups['all'][0]]['link'] }}\n" }],
    ['a lookup', scalar, { [template]: "psk={{ lookup('vars', 'link') }}\n" }],
    [
      'a map by host',
      'link: {web1: VALUE}',
      { [template]: 'psk={{ link[inventory_hostname] }}\n' },
    ],
    ['set', scalar, { [template]: '{% set k = link | trim %}\npsk={{ k }}\n' }],
    ['for', list, { [template]: '{% for p in link | list %}\npsk={{ p.half }}\n{% endfor %}\n' }],
    [
      'the loop of a task',
      list,
      { [template]: 'psk={{ item.half }}\n', [tasks]: `${write}  loop: "{{ link }}"\n` },
    ],
    [
      'an argument',
      list,
      { [tasks]: '- user: {password: "{{ item.half }}"}\n  loop: "{{ link }}"\n' },
    ],
    [
      'inline content',
      scalar,
      { [tasks]: '- copy: {dest: /a, content: "[a]\\npsk = {{ link }}\\n"}\n' },
    ],
    [
      'a default of a role',
      scalar,
      { [template]: 'psk={{ own }}\n', 'roles/vpn/defaults/main.yml': 'own: "{{ link }}"\n' },
    ],
    ['another variable', `${scalar}\ndb_password: "{{ link }}"`, {}],
    [
      'variables that refer to each other',
      `${scalar}\na: "{{ b.x or b.y or link }}"\nb: "{{ a.x }}"`,
      { [template]: 'psk={{ a }}\n' },
    ],
    ['a hidden template', scalar, { 'roles/vpn/templates/.env.j2': labelled }],
    ['a template that loses the line', scalar, { [template]: labelled }, { [template]: 'a\n' }],
    [
      'a second line without a label',
      scalar,
      { [template]: `${labelled}note {{ link | upper }}\n` },
    ],
    ['a result that reads it', `${scalar}\nnote: "a {{ link | upper }}"`, { [template]: labelled }],
    ['an error that quotes it', `${scalar}\nnote: "{{ {}[link] }}"`, { [template]: labelled }],
    [
      'a template that fails on it',
      scalar,
      { [template]: labelled },
      { [template]: `${labelled}{{ {}[link] }}` },
    ],
    [
      'a destination',
      scalar,
      { [template]: labelled, [tasks]: '- template: {src: a.j2, dest: "/etc/{{ link }}"}\n' },
    ],
  ];
  // Git only supplies the old side and the list of edited files.
  const runs = rows.flatMap((row, index) => [
    { row, way: '', compare: diffFolders },
    ...(index === 0 || row[3] ? [{ row, way: ', with Git', compare: diffWorkingTree }] : []),
  ]);
  for (const {
    row: [title, vars, files, edit],
    way,
    compare,
  } of runs)
    it(`is hidden with ${title}${way}`, async () => {
      const diff = prepare(vars, files, edit, compare);
      for (const flags of ['', '--files', '-r --all-playbooks --markdown']) {
        const text = await diff(flags);
        expect(text, text)
          .to.match(/from link\b|link\S* +different value/)
          .and.not.match(/zebra/i);
      }
      expect(await diff('--json'))
        .to.include('zebra1')
        .and.include('zebra2');
    });

  it('is hidden if only the rendered file has the label', async () => {
    const diff = prepare(`${scalar}\nlabel: password`, {
      [template]: '{{ label }} = {{ link }}\nnote {{ link }}\n',
    });
    expect(await diff('--files'))
      .to.include('link changed (not shown)')
      .and.not.include('zebra');
  });

  for (const [title, vars, text] of [
    ['stands on the next line', scalar, 'psk={{ 1 }}\nname={{ link }}'],
    ['only chooses the secret', scalar, "psk={{ a[link] if link else lookup('env', link) }}"],
    ['is a path', 'link: /etc/VALUE', labelled],
    ['is another key of the map', 'link: {id: VALUE, half: a}', 'psk={{ link.half }}'],
    ['stands in a comment', scalar, '{# psk={{ link }} #}'],
  ] as const)
    it(`is shown if it ${title}`, async () => {
      expect(await prepare(vars, { [template]: text })('')).to.match(/zebra1" → ".*zebra2/);
    });
});
