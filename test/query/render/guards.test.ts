/** Templates are untrusted: what they may read, and how much work they may cause. */
import { join } from 'node:path';
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';
import { testRepository, writeFiles } from '../../support/repository.js';
import { temporaryFolder } from '../../support/temporary-folder.js';

const inventory = 'hosts: [{name: web1}]\n';

function playbookOf(tasks: readonly object[]): string {
  return JSON.stringify([{ hosts: 'all', tasks }]);
}

describe('what a template may read, with Git', () => {
  /** Each gives the arguments of a task, and the text of its template. */
  const readers: Record<string, (path: string) => readonly [object, string?]> = {
    template: (src) => [{ src }],
    'lookup of a file': (path) => [{}, `{{ lookup('file', '${path}') }}`],
    'lookup of a template': (path) => [{}, `{{ lookup('template', '${path}') }}`],
    'lookup in a variable': (path) => [{}, `{{ lookup('vars', 'read') }}{# ${path} #}`],
    include: (path) => [{}, `{% include '${path}' %}`],
    extends: (path) => [{}, `{% extends '${path}' %}`],
    fileglob: (path) => [
      {},
      `{% for one in q('fileglob', '${path}*') %}{{ lookup('file', one) }}{% endfor %}`,
    ],
  };

  /** Everything that the commands print about tasks which read the path, when they are added and after an edit. */
  async function readAll(locate: (outside: string) => string): Promise<string> {
    const outside = temporaryFolder('outside');
    const { write, commit, system } = testRepository({
      'inventory.yaml': inventory,
      '.gitignore': 'ignored*\n',
      'ignored.txt': 'hush',
      'ignored-folder/note': 'hush',
      '.git/note': 'hush',
      'tracked.txt': 'hush',
      'to-outside': { linkTo: join(outside, 'note') },
      'to-folder': { linkTo: outside },
      'to-git': { linkTo: '.git/note' },
      'to-ignored': { linkTo: 'ignored.txt' },
    });
    writeFiles(outside, { note: 'hush' });
    const path = locate(outside);
    const all = Object.values(readers).map((read) => read(path));
    const vars = { read: `{{ lookup('file', '${path}') }}` };
    const tasks = all.map(([args], index) => ({
      template: { src: `${index}.j2`, dest: `/etc/${index}`, ...args },
      vars,
    }));
    const writeTemplates = (textOf: (text: string) => string) =>
      Object.fromEntries(
        all.map(([, text = ''], index) => [`templates/${index}.j2`, textOf(text)]),
      );
    commit({
      'site.yml': playbookOf([
        { set_fact: { kept: vars.read } },
        ...tasks,
        { copy: { src: path, dest: '/etc/copy' } },
      ]),
      ...writeTemplates(() => 'old'),
    });
    write(writeTemplates(String));
    const outputs = [];
    for (const args of [
      ['render', 'web1', '--reveal', '--json'],
      ['diff', '--files'],
      ['get', 'web1', 'kept', '--playbook', 'site.yml'],
      ['explain', 'web1', 'read'],
    ])
      outputs.push(await runCommandLine(system(), args));
    expect(outputs[0]?.stdout).to.include('"/etc/copy"');
    return JSON.stringify(outputs);
  }

  it('a file of the project, in each way', async () => {
    const output = await readAll(() => 'tracked.txt');
    expect(output.match(/\\"text\\": \\"hush\\",/g)).to.have.length(
      Object.keys(readers).length + 1,
    );
  });

  const forbidden: Record<string, (outside: string) => string> = {
    'outside the project': (outside) => join(outside, 'note'),
    'above the project': (outside) => `../../../../../../../../..${outside}/note`,
    'of Git': () => '.git/note',
    'that Git ignores': () => 'ignored.txt',
    'in a folder that Git ignores': () => 'ignored-folder/note',
    'behind a link out of the project': () => 'to-outside',
    'behind a link to a folder outside': () => 'to-folder/note',
    'behind a link into .git': () => 'to-git',
    'behind a link to an ignored file': () => 'to-ignored',
  };
  for (const [title, locate] of Object.entries(forbidden))
    it(`no file ${title}`, async () => {
      expect(await readAll(locate)).to.not.include('hush');
    });
});

describe('the limits of a template', () => {
  const templates = {
    'includes itself': "{% include 'a.j2' %}",
    'imports itself': "{% import 'a.j2' as own %}",
    'extends itself': "{% extends 'a.j2' %}",
    'looks itself up': "{{ lookup('template', 'a.j2') }}",
    'has a macro that calls itself': '{% macro m() %}{{ m() }}{% endmacro %}{{ m() }}',
    'has a macro that calls itself in an unknown branch':
      '{% macro m() %}{% if ansible_fqdn %}{{ m() }}{% else %}{{ m() }}{% endif %}{% endmacro %}{{ m() }}',
    'has huge loops':
      '{% for a in range(9999) %}{% for b in range(9999) %}{{ "x" * 9999 }}{% endfor %}{% endfor %}',
    'doubles a text':
      "{% set own = namespace(text='x') %}{% for a in range(64) %}{% set own.text = own.text ~ own.text %}{% endfor %}",
    'doubles a list':
      '{% set all = [1] %}{% for a in range(64) %}{{ all.extend(all) }}{% endfor %}',
    'prints a list that contains itself': '{% set all = [] %}{{ all.append(all) }}{{ all }}',
  };
  for (const [title, text] of Object.entries(templates))
    it(`one that ${title} fails, and the next file is rendered`, async () => {
      const tasks = [
        { template: { src: 'a.j2', dest: '/etc/a' } },
        { copy: { content: '{{ 1 + 1 }}', dest: '/etc/b' } },
      ];
      const files = {
        '/fleet/inventory.yaml': inventory,
        '/fleet/site.yml': playbookOf(tasks),
        '/fleet/templates/a.j2': text,
      };
      const { exitCode, stdout, stderr } = await runCommandLine(
        memorySystem(files, { cwd: '/fleet' }),
        ['render', 'web1'],
      );
      expect(stderr).to.match(
        /^error: \/etc\/a fails: \S+ it exceeds the limits on the work and size of templates\n$/,
      );
      expect(stdout).to.match(/^\/etc\/b +site.yml:\d+:\d+$/m);
      expect(exitCode).to.equal(1);
    });
});
