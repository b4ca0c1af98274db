/** Where `lint` looks for words that ansible-core lacks, and how the installed version decides. `words.slow.ansible.test.ts` has the words. */
import { expect } from 'chai';
import { temporaryFolder } from '../support/ansible.js';
import {
  expectFindings,
  listFindings,
  systemWith,
  type LintRow,
  type ReportedFinding,
} from '../support/lint-findings.js';
import { writeFiles, type Files } from '../support/repository.js';
import { base, installed, lines, main, play, site, tasks } from './task-rows.js';

/** `version` is that of the ansible-core which the command finds. */
async function lint(files: Files, version?: string): Promise<readonly ReportedFinding[]> {
  const packages = temporaryFolder('version');
  if (version) writeFiles(packages, { 'ansible/release.py': `__version__ = '${version}'\n` });
  const findings = await listFindings(
    systemWith({ ...base, ...files }, { PYTHONPATH: packages }),
    [],
  );
  return findings.filter(({ code }) => code.startsWith('lint/unknown-'));
}

const slip = 'file: {path: a, onwer: b}';
const inMain = (kind: string, text: string, severity = 'warning'): string =>
  `${main}:1 ${severity} lint/unknown-${kind}: ${text}`;
const unused = site(play('tasks: []'));
const searching = (fields: string): string => play(`collections: [acme.tools], ${fields}`);

const places: readonly LintRow[] = [
  ['a role that no play uses', { ...tasks(slip), ...unused }, [inMain('argument', '`onwer`')]],
  [
    'the Jinja of such a role',
    { ...tasks('{ping: {}, when: a | changed}'), ...unused },
    [inMain('filter', '`is changed`')],
  ],
  [
    'a handler, and a task in `rescue`',
    {
      ...tasks('{block: [ping: {}], rescue: [service: {name: a, state: stop}]}'),
      'roles/app/handlers/main.yml': lines('service: name=a state=restart'),
    },
    [
      'roles/app/handlers/main.yml:1 warning lint/unknown-choice: `restarted`',
      inMain('choice', '`stopped`'),
    ],
  ],
  [
    'a variable',
    { 'roles/app/defaults/main.yml': 'port: "{{ base | defualt(80) }}"\n' },
    ['roles/app/defaults/main.yml:1 warning lint/unknown-filter: `default`'],
  ],
  [
    'a template with a header, which two plays render',
    {
      ...tasks('template: {src: a.j2, dest: /a}'),
      ...site(play('roles: [app]'), play('roles: [app]', 'web1')),
      'roles/app/templates/a.j2': '#jinja2:trim_blocks: False\n\n{{ a | lwoer }}\n',
    },
    ['roles/app/templates/a.j2:3 error lint/unknown-filter: `lower`'],
  ],
  [
    'arguments that two tasks share',
    tasks('file: &a {path: a, onwer: b}', 'file: *a'),
    [inMain('argument', '`onwer`', 'error')],
  ],
  [
    'an installed role that a play uses',
    { ...tasks(slip), ...installed },
    [inMain('argument', '`onwer`', 'error')],
  ],
  ['an installed role that no play uses', { ...tasks(slip), ...installed, ...unused }, []],
  ['data that looks like tasks', { 'data/steps.yml': lines(`{${slip}, become: true}`) }, []],
  ['a task with two modules, which another rule reports', tasks(`{${slip}, mode: 1}`), []],
  ['a choice that is null', tasks('file: {path: a, state: null}'), []],
  [
    'an encrypted choice',
    tasks('file: {path: a, state: !vault "$ANSIBLE_VAULT;1.1;AES256\\n00"}'),
    [],
  ],
  [
    'a collection that is not installed, which may have any module',
    {
      ...tasks(
        'fire: {}',
        'user: {username: a}',
        'user: {nmae: a}',
        'command: date warn=no',
        'template: {src: a, notify: b}',
      ),
      ...site(searching('roles: [app]')),
    },
    [
      `${main}:3 error lint/unknown-argument: \`name\``,
      `${main}:5 error lint/unknown-argument: \`notify\``,
      `${main}:4 warning lint/unknown-argument: \`warn\``,
    ],
  ],
  [
    'such a collection in the metadata of the role',
    { ...tasks('fire: {}'), 'roles/app/meta/main.yml': 'collections: [acme.tools]\n' },
    [],
  ],
  [
    'such a collection in another play',
    site(searching('tasks: [fire: {}]'), play('tasks: [fire: {}]')),
    ['site.yml:2 error lint/unknown-module: `file`'],
  ],
  [
    'a module of the project, which does not replace the full name',
    { ...tasks(slip, `ansible.builtin.${slip}`), 'roles/app/library/file.py': '' },
    [`${main}:2 error lint/unknown-argument: \`onwer\``],
  ],
];

describe('lint about the words of ansible-core', () => {
  for (const [title, files, expected] of places)
    it(title, async () => {
      expectFindings(await lint(files), expected);
    });

  const words = {
    removed: 'stat: {path: a, get_md5: false}',
    later: 'command: {cmd: a, expand_argument_vars: false}',
    longRemoved: 'command: {cmd: a, warn: false}',
    near: slip,
    far: 'file: {path: a, colour: b}',
    farModule: 'ansible.builtin.whatever: {}',
  };
  const versions: readonly (readonly [string | undefined, readonly (keyof typeof words)[]])[] = [
    [undefined, ['longRemoved', 'near', 'far', 'farModule']],
    ['2.13.1', ['near']],
    ['2.14.18', ['later', 'longRemoved', 'near', 'far', 'farModule']],
    ['2.18.6', ['longRemoved', 'near', 'far', 'farModule']],
    ['2.22.1', ['removed', 'longRemoved', 'near', 'far', 'farModule']],
    ['2.99.0', ['removed', 'longRemoved', 'near']],
  ];
  for (const [version, expected] of versions)
    it(`reports ${expected.join(', ')} with ${version ?? 'no Ansible'}`, async () => {
      const findings = await lint(tasks(...Object.values(words)), version);
      expect(findings.map(({ line = 0 }) => Object.keys(words)[line - 1])).to.have.members([
        ...expected,
      ]);
    });

  it('offers edits that correct each way to write a word', async () => {
    const written = [
      'lineinflie: {path: a}',
      'action: ansible.builtin.comand date',
      'file: {path: a, onwer: b, state: dirctory}',
      'file: path=a onwer=b state=dirctory',
      'debug: {msg: "{{ a | defualt(1) | map(\'uper\') }}"}',
    ];
    const text = lines(...written).split('\n');
    const edits = (await lint(tasks(...written))).flatMap(({ suggestions = [] }) => suggestions);
    for (const { line, column, endColumn, replacement } of edits.toSorted(
      (a, b) => b.column - a.column,
    )) {
      const old = text[line - 1] ?? '';
      text[line - 1] = old.slice(0, column - 1) + replacement + old.slice(endColumn - 1);
    }
    expect(text.join('\n')).to.equal(
      lines(
        'lineinfile: {path: a}',
        'action: ansible.builtin.command date',
        'file: {path: a, owner: b, state: directory}',
        'file: path=a owner=b state=directory',
        'debug: {msg: "{{ a | default(1) | map(\'upper\') }}"}',
      ),
    );
  });
});
