/** An expression gives the same in a variable, `set_fact`, `when`, a loop and a template. A real play is the judge. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect } from 'chai';
import { nodeSystem } from '../../../src/base/platform/system.js';
import { ansibleVersions, exampleVersions, temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { useProjectEditors } from '../../support/editor/project-editor.js';
import { writeFiles } from '../../support/repository.js';

const expressions = [
  'hostvars[groups.db[0]].address',
  'hostvars.db1.stage',
  'hostvars.db1.of_play',
  "groups.db | map('extract', hostvars, 'address') | join",

  'ansible_play_name',
  'ansible_play_hosts | join',
  'ansible_facts.os_family ~ ansible_system',
  "['b'] | union(['a']) | sort | join",
  "lookup('file', 'word')",
  "lookup('template', 'greeting')",
  "lookup('inventory_hostnames', 'all:!web1')",
  "lookup('sequence', 'start=1 end=2 format=n%d')",
  "query('together', ['a'], ['b']) | flatten | join",
  "{'a': 'b'} | to_nice_yaml | replace(': ', '-') | trim",
  'mixed.name',
];
const ways = ['variable', 'fact', 'condition', 'item'];
const byIndex = (way: string) =>
  Object.fromEntries(expressions.map((code, index) => [`${way}${index}`, `{{ ${code} }}`]));
const write = (src: string, options = {}) => ({
  template: { src, dest: `{{ playbook_dir }}/out/${src}`, ...options },
});
const loop = (name: string, keys: object) => ({
  copy: {
    content: 'item {{ item }} {{ ansible_loop.revindex }}',
    dest: `{{ playbook_dir }}/out/${name}{{ ansible_loop.index }}`,
  },
  loop_control: { extended: true },
  ...keys,
});

const versions = await ansibleVersions();
/** `render` gives all values at once. Asking for each of them again takes much longer. */
const versionsAskedByName = await exampleVersions();

const files = {
  'inventory.yaml': 'tags: {db: {}}\nhosts: [{name: web1}, {name: db1, tags: [db]}]',

  'host_vars/db1.yml': '{address: db.example.org, stage: listed, of_play: listed}',
  'out/.keep': '',
  'files/word': 'hello\n',
  'templates/greeting': 'to-{{ inventory_hostname }}',
  'templates/table': expressions
    .map((code, index) =>
      [code, ...ways.map((way) => `${way}${index}`)].map((one) => `{{ ${one} }}`).join(' '),
    )
    .join('\n'),
  'templates/options':
    '#jinja2: lstrip_blocks: True\n  {% filter upper | trim %} [[ template_path ]] {{ a }}{% endfilter %}\n{% include "inner" %}\n',
  'templates/inner':
    '#jinja2: trim_blocks: True\n{% if true %}\n[[ leaked | default("private") ]]{% endif %}',
  'roles/outer/tasks/main.yml': '- include_role: {name: inner}',
  'roles/inner/tasks/main.yml': JSON.stringify([write('roles')]),
  'roles/inner/templates/roles':
    '{{ ansible_host }}: {{ ansible_role_name }} in {{ ansible_parent_role_names | join }}\n',
  'site.yml': JSON.stringify([
    { hosts: 'db', gather_facts: false, tasks: [{ set_fact: { stage: 'set' } }] },
    {
      name: 'Web',
      hosts: 'web1',
      gather_facts: false,
      vars: { of_play: 'play', ...byIndex('variable') },
      roles: [{ role: 'outer', vars: { leaked: 'exposed' } }],
      tasks: [
        { set_fact: { mixed: { name: 'plain', other: '{{ ansible_forks }}' } } },
        { set_fact: byIndex('fact') },
        ...expressions.flatMap((code, index) => [
          { set_fact: { [`condition${index}`]: 'holds' }, when: `(${code}) == variable${index}` },
          { set_fact: { [`item${index}`]: '{{ item }}' }, loop: `{{ [${code}] }}` },
        ]),
        write('table'),
        write('options', {
          variable_start_string: '[[',
          variable_end_string: ']]',
          trim_blocks: false,
        }),
        loop('sequence', { with_sequence: 'start=2 end=6 stride=3 format=n%02d' }),
        loop('file', { with_file: 'word' }),
      ],
    },
  ]),
};

describe('an expression', () => {
  const start = useProjectEditors();
  for (const ansible of versions)
    it(`${versionsAskedByName.includes(ansible) ? 'get, explain, the hover and render give' : 'render gives'} what a play of ${ansible.label} writes`, async function () {
      const cwd = temporaryFolder('one-meaning');
      writeFiles(cwd, files);
      const facts =
        '{"ansible_system": "Linux", "ansible_facts": {"os_family": "Debian"}, "ansible_python_interpreter": "{{ ansible_playbook_python }}"}';
      const real = temporaryFolder('one-meaning');
      writeFiles(real, { hosts: 'web1\n[db]\ndb1\n' });
      const play = await ansible.run(
        'ansible-playbook',
        ['-i', `${real}/hosts`, '-c', 'local', '-e', facts, 'site.yml'],
        { cwd },
      );
      expect(play.code, play.stdout + play.stderr).to.equal(0);
      const system = { ...nodeSystem, cwd, env: { HOME: cwd, PATH: dirname(ansible.interpreter) } };
      // Each fact is given in the spelling that the expression does not use.
      const flags = [
        '--playbook',
        'site.yml',
        '-e',
        '{ansible_os_family: Debian, ansible_facts: {system: Linux}}',
      ];
      const ask = async (...args: string[]) =>
        (await runCommandLine(system, [...args, ...flags])).stdout;
      const written = (name: string) => readFileSync(`${cwd}/out/${name}`, 'utf8');
      const names = readdirSync(`${cwd}/out`).filter((name) => name !== '.keep');
      expect(names).to.have.length(6);
      for (const name of names)
        expect(await ask('render', 'web1', `${cwd}/out/${name}`), name).to.equal(written(name));
      if (!versionsAskedByName.includes(ansible)) return;
      const editor = await start(
        { system, write: () => undefined },
        { extraVars: flags.slice(-1) },
      );
      for (const [index, line] of written('table').split('\n').entries())
        for (const [column, way] of ways.entries()) {
          const [name, value, title] = [
            `${way}${index}`,
            line.split(' ')[column + 1],
            `${way}: ${expressions[index]}`,
          ];
          expect((await ask('get', 'web1', name, '--evaluate')).trim(), title).to.equal(value);
          expect(await ask('explain', 'web1', name), title)
            .to.include(`"${value}"`)
            .and.not.match(/may be|not known/);
          expect(await editor.hover('templates/table', `{{ |>${name} }}`), title).to.include(
            `\`"${value}"\` on 1 host`,
          );
        }
    });
});
