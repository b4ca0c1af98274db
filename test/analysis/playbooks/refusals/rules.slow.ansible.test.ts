/** Each rule of the check, and the odd forms that Ansible accepts. Each core must agree with us about each row. */
import { expect } from 'chai';
import { ansibleVersions } from '../../../support/ansible.js';
import { askBoth } from '../../../support/analysis/refusals.js';

const play = (fields: string): string => `- {hosts: all, ${fields}}`;
const task = (fields: string): string => play(`tasks: [{${fields}}]`);
const handler = (fields: string): string => play(`handlers: [{${fields}}]`);
const role = play('roles: [r]');

type Row = string | Readonly<Record<string, string>>;

const refused: readonly Row[] = [
  '- {name: web, tasks: []}',
  '- {hosts: [], tasks: []}',
  '- {hosts: all, tasks: []}\n- web',
  '- {import_playbook: other.yml, hosts: all}',
  ...['user: a, remote_user: b', 'tasks: {ping: }', 'roles: r', 'roles: [{port: 1}]'].map(play),
  ...['tags: ', 'vars: text', 'vars: {my-name: 1}', 'name: [a]', 'module_defaults: a'].map(play),
  ...[
    'name: nothing',
    'ping: , action: ping',
    'command: true',
    `shell: "true # it's"`,
    `ping: 'data="a'`,
    `action: "shell true # it's"`,
    'shell: "echo {{ a }"',
    'shell: "echo {% if a }"',
    'shell: "echo {#list}"',
    'shell: "echo }} {{ a"',
    'ping: , args: [a]',
    'ping: , listen: a',
    'ping: , static: true',
    'ping: , tags: {a: b}',
    'ping: , register: [a]',
    'ping: , with_item: [1]',
    'ping: , with_items: ',
    'ping: , loop: [1], with_items: [1]',
    'ping: , loop_control: {loopvar: a}',
    'ping: , loop_control: ',
    'block: ',
    'block: [{ping: }], rescue: ',
    'block: [null]',
    'block: [{ping: }], loop: [1]',
    'always: [{ping: }]',
    'import_tasks: t.yml, loop: [1]',
    'import_tasks: {file: t.yml, apply: {tags: a}}',
    'import_role: {name: r}, with_items: [1]',
    'include_tasks: t.yml, delegate_to: a',
    'include_tasks: ',
    'include_role: {name: r, task_from: a}',
    'include_role: {tasks_from: a}',
  ].map(task),
  ...['include_role: {name: r}', 'block: [{block: [{ping: }]}]'].map(handler),
  { 'site.yml': role, 'roles/r/meta/main.yml': 'dependancies: []' },
  { 'site.yml': role, 'roles/r/meta/main.yml': 'dependencies: other' },
  { 'site.yml': task('import_tasks: t.yml, when: false'), 't.yml': '- {ping: , listen: a}' },
];

const accepted: readonly Row[] = [
  ...['user: a', 'tasks: , roles: , vars: ', 'tasks: [null]', 'roles: [{name: r, a: 1}]'].map(play),
  '- {ansible.builtin.import_playbook: other.yml, name: a, when: true, become: true}',
  ...[
    'local_action: ping',
    `shell: 'echo "it''s" \\"'`,
    `shell: {cmd: "true # it's"}`,
    'shell: "echo }}{{ {{a}} {# b #}"',
    'shell: {cmd: "echo {{ a }"}',
    'action: {module: ping}',
    'ping: , with_list: [1], loop: [1]',
    'ping: , loop: , with_items: [1]',
    'ping: , register: , tags: "a,b"',
    '<<: {ping: }, async: 1',
    'block: [], always: []',
    'block: [{ping: }], notify: a',
    'include_tasks: , args: {file: t.yml}',
    'include_role: name=r',
    'import_tasks: t.yml, become: true, loop: ',
  ].map(task),
  ...['include_tasks: t.yml, listen: a', 'block: [{ping: , listen: a}]'].map(handler),
  { 'site.yml': handler('import_tasks: t.yml'), 't.yml': '- {ping: , listen: a}' },
  { 'site.yml': task('include_tasks: t.yml'), 't.yml': '- {ping: , becom: true}' },
  { 'site.yml': role, 'roles/r/meta/main.yml': 'dependencies: {}' },
  { 'site.yml': role, 'roles/r/tasks/unused.yml': '- {ping: , becom: true}' },
  {
    'site.yml': play('tasks: [{ping: , listen: a}, {include_tasks: t.yml, become: true}]'),
    'ansible.cfg': '[defaults]\ninvalid_task_attribute_failed = false',
  },
];

const dependingOnVersion: readonly Row[] = [
  ...['vars: [{a: 1}]', 'validate_argspec: false'].map(play),
  ...[
    'ping: , register: my-result',
    'ping: , register: {code: _task.result.rc}',
    'ping: , loop: [1], loop_control: {break_when: [true]}',
  ].map(task),
];

const otherFiles = {
  'inventory.yaml': 'hosts: [{name: web1}]',
  'other.yml': play('tasks: []'),
  't.yml': '- ping:',
  'roles/r/tasks/main.yml': '- ping:',
};

/** For each core, whether it refuses the row. */
async function listVerdicts(row: Row): Promise<readonly boolean[]> {
  const files = { ...otherFiles, ...(typeof row === 'string' ? { 'site.yml': row } : row) };
  const verdicts: boolean[] = [];
  for (const ansible of await ansibleVersions()) {
    const { error, ours, reasons } = await askBoth(ansible, files);
    const message = `${ansible.label}: ${error ?? reasons.join()}`;
    expect(ours !== 'accepted', message).to.equal(error !== undefined);
    verdicts.push(error !== undefined);
  }
  return verdicts;
}

describe('what Ansible refuses to load', () => {
  for (const row of refused)
    it(`includes ${JSON.stringify(row)}`, async () => {
      expect(await listVerdicts(row))
        .to.include(true)
        .and.not.include(false);
    });

  for (const row of accepted)
    it(`does not include ${JSON.stringify(row)}`, async () => {
      expect(await listVerdicts(row))
        .to.include(false)
        .and.not.include(true);
    });

  for (const row of dependingOnVersion)
    it(`depends on its version for ${JSON.stringify(row)}`, async () => {
      expect(await listVerdicts(row)).to.not.be.empty;
    });
});
