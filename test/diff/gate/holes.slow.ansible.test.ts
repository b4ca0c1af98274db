/** Each mistake beside a similar input that works: Ansible fails for the first, and so do the gate and, where it can tell, `lint`. */
import { execFileSync } from 'node:child_process';
import { expect } from 'chai';
import { parseAnsibleYaml } from '../../../src/formats/yaml/read/ansible-yaml.js';
import { runCommandLine } from '../../support/command-line.js';
import { ansibleVersions } from '../../support/ansible.js';
import { importServers } from '../../support/import.js';
import { testRepository } from '../../support/repository.js';

const play = (body: string) => `- hosts: web\n  gather_facts: false\n  ${body}\n`;
const task = (text: string) => play(`tasks:\n    - ${text}`);
const spec = (options: string) => `argument_specs: {main: {options: {${options}}}}\n`;
const options = 'mode: {choices: [fast, safe]}, size: {type: int}';
const specPath = 'plays/roles/app/meta/argument_specs.yml';
const project = {
  'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
  'hosts.ini': '[web]\nweb1 ansible_connection=local\n',
  'files/app.j2': 'a\n',
  'files/more.yml': 'more: 1\n',
  'group_vars/web.yml': 'mode: safe\nsize: 80\nfilter: cat\n',
  'plays/site.yml': play('roles: [app]'),
  'plays/roles/app/tasks/main.yml': '- debug: {msg: "{{ mode }} {{ size }}"}\n',
  [specPath]: spec(options),
};
const template = (src: string) => task(`template: {src: "${src}", dest: "{{ playbook_dir }}/out"}`);

/** The file, its text with the mistake, and a text without it. `lint` sees the mistake unless the row ends in `false`. */
const rows: Record<string, readonly [string, string, string, boolean?]> = {
  'a value outside the choices': [
    'group_vars/web.yml',
    'mode: fats\nsize: 80\n',
    'mode: fast\nsize: 80\n',
  ],
  'text for an int': ['group_vars/web.yml', 'mode: safe\nsize: http\n', 'mode: safe\nsize: "80"\n'],
  'a removed choice': [specPath, spec('mode: {choices: [fast]}'), spec('mode: {choices: [safe]}')],
  'a new required option': [
    specPath,
    spec('zone: {required: true}'),
    spec('size: {required: true}'),
    false,
  ],
  'a line that starts with a pipe': [
    'plays/site.yml',
    task('shell: "echo a\\n| cat"'),
    task('shell: "echo a |\\n cat"'),
  ],
  'an open quote': [
    'plays/site.yml',
    task('shell: {cmd: "echo \'a"}'),
    task('shell: {cmd: "echo \\"\'a\\""}'),
  ],
  'an error in a substitution': [
    'plays/site.yml',
    task('shell: echo $(echo a | | cat)'),
    task('shell: echo $(echo a | cat) chdir=/'),
  ],
  'a case without its end, beside one whose branch is a variable': [
    'plays/site.yml',
    task('{shell: "case a in a) echo a;;", vars: {arm: "a) echo a;;"}}'),
    task('{shell: "case a in {{ arm }} esac", vars: {arm: "a) echo a;;"}}'),
  ],
  'Python in a shell, unless module_defaults choose its program': [
    'plays/site.yml',
    task('{shell: "print((1))"}'),
    task('{shell: "print((1))", module_defaults: {shell: {executable: python3}}}'),
  ],
  'Python in a shell, unless a variable chooses its program': [
    'plays/site.yml',
    task('{shell: "print((1))"}'),
    task('{shell: "print((1))", args: "{{ more }}", vars: {more: {executable: python3}}}'),
  ],
  'a command that a variable breaks': [
    'plays/site.yml',
    task('shell: echo a | {{ filter[3:] }}'),
    task('shell: echo a | {{ filter }}'),
    false,
  ],
  'a path below playbook_dir': [
    'plays/site.yml',
    template('{{ playbook_dir }}/../file/app.j2'),
    template('{{ playbook_dir }}/../files/app.j2'),
    false,
  ],
  'a path above the playbook': [
    'plays/site.yml',
    template('../file/app.j2'),
    template('../files/app.j2'),
    false,
  ],
  'a path of include_vars': [
    'plays/site.yml',
    task('include_vars: "{{ playbook_dir }}/../file/more.yml"'),
    task('include_vars: "{{ playbook_dir }}/../files/more.yml"'),
    false,
  ],
  'a method in place of a key': [
    'plays/site.yml',
    task('{debug: , loop: "{{ a.update }}", vars: {a: {update: [1]}}}'),
    task(`{debug: , loop: "{{ a['update'] }}", vars: {a: {update: [1]}}}`),
    false,
  ],
  'a value in brackets that starts with a colon': [
    'plays/roles/app/defaults/main.yml',
    'a: [::1]\n',
    'a: [fe80::1]\n',
  ],
};

const forms = [
  ...[
    '[a, :b]',
    '{b: ::1}',
    '[fe80::1]',
    '{a:}',
    '[a:, b]',
    '{a: }',
    '{"a":}',
    '{a:[1]}',
    '{a:b}',
    '{: 1}',
    '[b,\tc]',
  ],
  ...['\n-\tb', '\n- \tb', '\n- b:\tc', '\t[b]', 'b\t# c', '&a.b 1', '&a-b_c 1', '"&a.b [:"'],
  ...[
    '|\n  \tb',
    '|\n\n  \tb',
    '|2\n  \tb',
    '|\n  b\n  \tc',
    '|\n  b\n\t\nc: 1',
    '|\n  b\n  \t\n  c',
  ],
  ...[
    '1\n\t\nb: 2',
    '1\n \t\nb: 2',
    '"1"\n \t\nb: 2',
    '\n  c: 1\n  \t\nb: 2',
    '1\n\t# c',
    '[1,\n\t\n 2]',
    '"b\n\t\n c"',
  ],
].map((value) => `a: ${value}\n`);

const loadAll = `import json, sys, yaml
def loads(text):
    try: return yaml.load(text, yaml.CSafeLoader) is not None
    except yaml.YAMLError: return False
print(json.dumps([loads(text) for text in json.load(sys.stdin)]))`;

const [oldest, server = oldest] = await importServers();
const cores = await ansibleVersions();

describe('the gate', () => {
  for (const [title, [path, broken, sound, isLinted = true]] of Object.entries(rows))
    it(`stops ${title}`, async () => {
      const { root, write } = testRepository(project);
      for (const text of [broken, sound]) {
        write({ [path]: text });
        const code = Number(text === broken);
        const gate = await runCommandLine(server.realSystemIn(root), [
          'diff',
          'HEAD',
          '--fail-on',
          'failure',
        ]);
        expect(gate.exitCode, gate.stdout + gate.stderr).to.equal(code);
        const lint = isLinted ? await runCommandLine(server.realSystemIn(root), ['lint']) : gate;
        expect(lint.exitCode, lint.stderr).to.equal(code);
        const runs = await Promise.all(
          cores.map((core) => core.run('ansible-playbook', ['plays/site.yml'], { cwd: root })),
        );
        for (const run of runs)
          expect(Number(run.code !== 0), run.stdout + run.stderr).to.equal(code);
      }
    });

  for (const { label, interpreter, environment } of cores)
    it(`refuses the YAML that the libyaml of ${label} refuses`, () => {
      const output = execFileSync(interpreter, ['-c', loadAll], {
        input: JSON.stringify(forms),
        env: environment,
      });
      const verdicts = JSON.parse(output.toString()) as boolean[];
      expect(
        forms.filter((text) => parseAnsibleYaml({ path: 'a', name: 'a', text }).ok),
      ).to.deep.equal(forms.filter((_, index) => verdicts[index]));
    });

  it('stops the rename of a host that a play still names', async () => {
    const { root, write } = testRepository({
      'hosts.ini': 'box\n',
      'site.yml': '- {hosts: box, tasks: [ping: ]}\n',
    });
    const gate = () =>
      runCommandLine(server.realSystemIn(root), [
        'diff',
        '-i',
        'hosts.ini',
        'HEAD',
        '--fail-on',
        'warning',
      ]);
    write({ 'hosts.ini': 'builder\n' });
    expect((await gate()).stdout).to.include('lint/unmatched-name: box');
    write({ 'site.yml': '- {hosts: builder, tasks: [ping: ]}\n' });
    expect(await gate()).to.include({ exitCode: 0 });
  });
});

const quiet = {
  'site.yml': '- {hosts: web, tasks: [debug: {var: size}]}\n',
  'ansible.cfg': '[defaults]\ninventory = inventory\n',
};
const removed = '- include: more.yml\n';

/** The files, and what `lint` prints for them. */
const findings: Record<string, readonly [Record<string, string>, RegExp]> = {
  'names group_vars in a subfolder of the inventory': [
    { 'inventory/eu/hosts': '[web]\nweb1\n', 'inventory/eu/group_vars/web.yml': 'size: 1\n' },
    /no play loads `inventory\/eu\/group_vars`/,
  ],
  'advises a folder for a file with two dots, and says once how to accept warnings': [
    {
      'inventory/hosts': '[web]\nweb1\n',
      'group_vars/web.yml': 'size: 1\n',
      'group_vars/web.vault.yml': 'a: 1\n',
    },
    /^[^#]*into a folder `group_vars\/web\/`[^#]*\nTo accept a warning[^\n]*\n$/,
  ],
  'takes an absent source that Git ignores for a gap': [
    { '.gitignore': 'inventory\n' },
    /^inventory:1:1: hint: `inventory` does not exist[^\n]*\n$/,
  ],
  'takes no file of a service for an inventory': [
    {
      'inventory/hosts': '[web]\nweb1 size=1\n',
      'environments/blue/services/router.conf': '[DEFAULT]\nmtu = {{ size }}\n',
    },
    /^$/,
  ],
  'prints the equal findings of a role as one': [
    {
      'inventory/hosts': '[web]\nweb1\n',
      'site.yml': '- {hosts: web, roles: [app]}\n',
      'roles/app/tasks/main.yml': removed.repeat(2),
      'roles/app/tasks/more.yml': '- ping:\n',
    },
    /main.yml:1:3: [^\n]*was removed[^\n]*main.yml:2:3: also here/,
  ],
};

describe('lint', () => {
  for (const [title, [files, expected]] of Object.entries(findings))
    it(title, async () => {
      const { root } = testRepository({ ...quiet, ...files });
      expect((await runCommandLine(server.realSystemIn(root), ['lint'])).stderr).to.match(expected);
    });
});
