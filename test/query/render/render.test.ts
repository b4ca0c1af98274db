/** What the transcripts of `render` and `diff --files` cannot show: passwords, bytes, and the examples. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem } from '../../../src/base/platform/system.js';
import { projectRoot, temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { describeBothWays, diffWorkingTree } from '../../support/diff/diff-edits.js';
import { memorySystem } from '../../support/memory-system.js';
import { vaultText } from '../../support/vault.js';

const project = {
  'inventory.yaml': 'hosts: [{name: web1}]\n',
  'site.yml': '- {hosts: all, tasks: [template: {src: a.j2, dest: /etc/a}]}\n',
};

function render(files: Record<string, string>, ...flags: readonly string[]) {
  const entries = Object.entries({ ...project, ...files }).map(
    ([path, text]) => [`/fleet/${path}`, text] as const,
  );
  const system = memorySystem(Object.fromEntries(entries), { cwd: '/fleet' });
  return runCommandLine(system, ['render', 'web1', '/etc/a', ...flags]);
}

/** Each text is that of ansible-core 2.22, apart from its holes. */
const templates: readonly (readonly [title: string, template: string, text: string])[] = [
  ['a byte-order mark stays', '\ufeffport {{ port }}\n', '\ufeffport 80\n'],
  ['a block takes its line end, even a lone CR', '{% if port %}\ra\r{% endif %}\rb\n', 'a\nb\n'],
  ['the lines of a template end with LF', 'a\r\n{{ port }}\r\nb\r\n', 'a\n80\nb\n'],
  [
    'an imported file sees no variables',
    "{% set a = 5 %}{% import 'm.j2' as m %}{{ m.f() }}\n",
    '- -\n',
  ],
  [
    'unless it gets the context',
    "{% set a = 5 %}{% from 'm.j2' import f with context %}{{ f() }}\n",
    '5 80\n',
  ],
  [
    'a copy changes alone',
    '{% set a = {} %}{% set b = a.copy() %}{% set _ = b.update(k=3) %}{{ a }}{{ b }}\n',
    "{}{'k': 3}\n",
  ],
  [
    'so does that of a list',
    '{% set a = [] %}{% set b = a.copy() %}{% set _ = a.append(3) %}{{ a }}{{ b }}\n',
    '[3][]\n',
  ],
  ['a sorted list is a hole', '{% set a = [3, 1] %}{% set _ = a.sort() %}{{ a }}.\n', '⟦a⟧.\n'],
  [
    'so is a dict after setdefault',
    "{% set a = {} %}{% set _ = a.setdefault('k', []).append(1) %}{{ a }}.\n",
    '⟦a⟧.\n',
  ],
  [
    'and a block that is used again',
    '{% block a %}x{% endblock %}{{ self.a() }}\n',
    'x⟦self.a()⟧\n',
  ],
  [
    'the key of an item is no secret',
    "{% for key in {'soft': 1} %}{{ key }}{% endfor %}\n",
    'soft\n',
  ],
];

describe('the text of a template', () => {
  const files = {
    'group_vars/all.yml': 'port: 80\n',
    'templates/m.j2':
      "{% macro f() %}{{ a | default('-') }} {{ port | default('-') }}{% endmacro %}",
  };
  for (const [title, template, stdout] of templates)
    it(title, async () => {
      expect(await render({ ...files, 'templates/a.j2': template })).to.include({
        exitCode: 0,
        stdout,
      });
    });
});

describe('encrypted values in files', () => {
  const seal = (text: string): string => vaultText(text, 'sesame');
  const files = {
    password: 'sesame',
    'group_vars/all/main.yml': `inline: !vault |\n  ${seal('hush1').replaceAll('\n', '\n  ')}`,
    'group_vars/all/vault.yml': seal('filed: hush2\n'),
    'files/key': seal('hush3'),
    'templates/a.j2': "{{ inline }} {{ filed }} {{ lookup('file', 'key') }}\n",
  };
  const password = ['--vault-password-file', 'password'];
  const hidden = "⟦inline⟧ ⟦filed⟧ ⟦lookup('file', 'key')⟧\n";
  for (const [flags, text] of [
    [[], hidden],
    [password, hidden],
    [['--reveal'], hidden],
    [['--reveal', ...password], 'hush1 hush2 hush3\n'],
  ] as const)
    it(`${['render', ...flags].join(' ')} gives ${text.trim()}`, async () => {
      expect(await render(files, ...flags)).to.include({ exitCode: 0, stdout: text });
    });

  describeBothWays('diff --files', (diff) => {
    it('decrypts nothing for files, even with a password', async () => {
      const edit = {
        'group_vars/all/vault.yml': seal('filed: hush4\n'),
        'files/key': seal('hush5'),
      };
      const { stdout, stderr } = await diff({ ...project, ...files }, edit, [
        '--files',
        ...password,
      ]);
      expect(stdout).to.include('\n? /etc/a  from filed');
      expect(stdout + stderr).to.not.include('hush');
    });
  });
});

describe('the files of services', () => {
  it('examples/stack renders whole', async () => {
    // In place, the playbooks among the fixtures of this repository would count too.
    const cwd = temporaryFolder('stack');
    cpSync(join(projectRoot, 'examples/stack'), cwd, { recursive: true });
    const system = { ...nodeSystem, cwd };
    const all = await runCommandLine(system, ['render', 'web1', '--strict']);
    expect(all).to.include({ exitCode: 0, stderr: '' });
    expect(all.stdout).to.match(/^\/opt\/app\/app.py +services\/files\/app.py$/m);
    const one = await runCommandLine(system, ['render', 'web1', 'app.conf.j2']);
    expect(one.stdout).to.include('127.0.0.1:8000');
  });

  it('diff --files shows the changed lines of a config, with Git', async () => {
    const files = {
      'inventory.yaml': `tags: {web: {services: {app: {}}}}
hosts: [{name: web1, tags: [web]}]
services: {app: {order: 1, configs: {main: {path: /etc/app.conf, template: {file: app.conf.j2}}}}}
`,
      'app.conf.j2': 'port 80\n',
    };
    const { stdout } = await diffWorkingTree(files, { 'app.conf.j2': 'port 81\n' }, ['--files']);
    expect(stdout).to.include(
      '\n~ /etc/app.conf  from app.conf.j2\n    - port 80\n    + port 81\n',
    );
  });
});
