/**
 * Classifies every keyword of Ansible: an edit of it is an entry of `diff --tasks`, or it is named here with a reason.
 * A keyword that a new core adds to `core-keywords.ts` fails this test until it has a row.
 */
import { expect } from 'chai';
import { keywordsOf } from '../../../src/analysis/playbooks/keywords.js';
import { diffFolders } from '../../support/diff/diff-edits.js';

const play = (fields: string): string => `- {hosts: all, tasks: [{command: go}], ${fields}}`;
const tasks = (fields: string): string => `- {hosts: all, tasks: [{${fields}}]}`;
const task = (fields: string): string => tasks(`command: go, ${fields}`);
const loop = (fields: string): string =>
  tasks(`command: "go {{ a | default(5) }}", loop: [1], loop_control: {${fields}}`);
const role = (fields: string): string =>
  `- {hosts: all, tasks: [{include_role: {name: r, ${fields}}}, {command: "{{ v | default(0) }}"}]}`;

function rowsOf(keys: string, write: (key: string) => string): Record<string, string> {
  return Object.fromEntries(keys.split(/\s+/).map((key) => [key, write(key)]));
}

/** For each keyword, a playbook with an edit `«old→new»`. */
const compared: Readonly<Record<string, string>> = {
  ...rowsOf(
    `any_errors_fatal become check_mode delegate_facts diff ignore_errors ignore_unreachable no_log run_once
    changed_when failed_when until when`,
    (key) => task(`${key}: «false→true»`),
  ),
  ...rowsOf(
    'become_exe become_flags become_method become_user connection debugger delegate_to remote_user notify',
    (key) => task(`${key}: «a→b»`),
  ),
  ...rowsOf('async delay poll port retries throttle timeout', (key) => task(`${key}: «1→2»`)),
  ...rowsOf('args environment', (key) => task(`${key}: {chdir: «a→b»}`)),
  ...rowsOf('action local_action', (key) => tasks(`${key}: command «a→b»`)),
  ...rowsOf('force_handlers gather_facts validate_argspec', (key) => play(`${key}: «false→true»`)),
  ...rowsOf('fact_path gather_subset order strategy', (key) => play(`${key}: «a→b»`)),
  ...rowsOf('gather_timeout max_fail_percentage serial', (key) => play(`${key}: «1→2»`)),
  ...rowsOf('pre_tasks tasks post_tasks', (key) => `- {hosts: all, ${key}: [{command: «a→b»}]}`),
  ...rowsOf('rescue always', (key) => tasks(`block: [{ping: }], ${key}: [{command: «a→b»}]`)),
  ...rowsOf('loop_var index_var', (key) => loop(`${key}: «a→b»`)),
  ...rowsOf('pause break_when', (key) => loop(`${key}: «1→2»`)),
  ...rowsOf('tasks_from vars_from defaults_from', (key) => role(`${key}: «main→other»`)),
  ...rowsOf('file _raw_params', (key) => tasks(`include_tasks: {${key}: «a→b».yml}`)),
  block: tasks('block: [{command: «a→b»}]'),
  loop_control: loop('«→pause: 1»'),
  hosts: '- {hosts: «all→none», tasks: [{command: go}]}',
  import_playbook: '- {import_playbook: «one→two».play}',
  roles: play('roles: [«→r»]'),
  role: play('roles: [{role: «r→empty»}]'),
  handlers: '- {hosts: all, tasks: [{ping: , notify: h}], handlers: [{name: h, command: «a→b»}]}',
  listen: '- {hosts: all, tasks: [{ping: , notify: a}], handlers: [{ping: , listen: «a→b»}]}',
  loop: tasks('command: "{{ item }}", loop: [«a→b»]'),
  module_defaults: task('module_defaults: {command: {chdir: «a→b»}}'),
  register: '- {hosts: all, tasks: [{ping: , register: «a→b»}, {command: "{{ a }}"}]}',
  tags: task('tags: «a→never»'),
  vars: tasks('command: "{{ v }}", vars: {v: «a→b»}'),
  vars_files:
    '- {hosts: all, vars_files: [roles/r/vars/«main→other».yml], tasks: [{command: "{{ w }}"}]}',
  vars_prompt: '- {hosts: all, vars_prompt: [{name: «v→w»}], tasks: [{command: "{{ v }}"}]}',
  extended: tasks(
    'command: "{{ ansible_loop }}", loop: [1], loop_control: {extended: «false→true»}',
  ),
  apply: role('apply: {become: «false→true»}'),
  public: role('public: «false→true»'),
  handlers_from: role('handlers_from: «main→other»'),
  rolespec_validate: role('rolespec_validate: «false→true»'),
};

/** The same with an edit of `meta/main.yml`. */
const comparedInMetadata = {
  allow_duplicates: 'allow_duplicates: «false→true»',
  dependencies: 'dependencies: [«→other»]',
  argument_specs: 'argument_specs: {main: {options: {v: {type: «int→str»}}}}',
};

/** The comparison does not follow these, so the ledger withholds the all-clear. */
const leftToLedger: Readonly<Record<string, string>> = {
  collections: task('collections: [«a.a→b.b»]'),
  user: play('user: «a→b»'),
  async_val: task('async_val: «1→2»'),
  loop_with: task('loop: [1], loop_with: «items→list»'),
  extended_allitems: loop('extended: true, extended_allitems: «false→true»'),
  rescuable: role('rescuable: «false→true»'),
};

const withoutEffect = {
  name: 'it labels a task or play; the name of a handler counts through `notify`',
  label: 'it only changes what Ansible prints',
  galaxy_info: 'only Galaxy reads it',
  vars_val: 'the oldest core accepts it on an import, and never reads it',
};

const roleFiles = {
  'inventory.yaml': 'hosts: [{name: web1}]',
  'a.yml': '- command: a',
  'b.yml': '- command: b',
  'one.play': tasks('command: one'),
  'two.play': tasks('command: two'),
  'roles/empty/tasks/main.yml': '[]',
  'roles/other/tasks/main.yml': '- command: other',
  'roles/r/meta/main.yml': 'argument_specs: {main: {options: {}}}',
  'roles/r/tasks/main.yml': '- {command: "{{ v }} {{ w }}", notify: h}',
  'roles/r/tasks/other.yml': '- command: other',
  'roles/r/handlers/main.yml': '- {name: h, command: main}',
  'roles/r/handlers/other.yml': '- {name: h, command: other}',
  'roles/r/defaults/main.yml': 'v: 1',
  'roles/r/defaults/other.yml': 'v: 2',
  'roles/r/vars/main.yml': 'w: 1',
  'roles/r/vars/other.yml': 'w: 2',
};

interface Review {
  readonly tasks: readonly { readonly module: string }[];
  readonly unexplained: readonly unknown[];
}

async function review(path: string, text: string): Promise<Review> {
  const side = (group: string): string => text.replaceAll(/«(.*?)→(.*?)»/g, group);
  const files = { ...roleFiles, 'site.yml': play('roles: [r, r]'), [path]: side('$1') };
  const { stdout } = await diffFolders(files, { [path]: side('$2') }, ['--tasks', '--json']);
  const result = JSON.parse(stdout) as Review;
  expect(result.tasks.map(({ module }) => module)).to.not.include('playbook');
  return result;
}

describe('the keywords of Ansible', () => {
  it('are each classified once', () => {
    const classes = [compared, comparedInMetadata, leftToLedger, withoutEffect];
    const all = new Set(Object.values(keywordsOf).flatMap((keys) => [...keys]));
    expect(classes.flatMap((rows) => Object.keys(rows)).sort()).to.deep.equal([...all].sort());
  });

  for (const [key, text] of Object.entries(compared))
    it(`include \`${key}\`, which is compared`, async () => {
      expect((await review('site.yml', text)).tasks).to.not.be.empty;
    });

  for (const [key, text] of Object.entries(comparedInMetadata))
    it(`include \`${key}\`, which is compared`, async () => {
      expect((await review('roles/r/meta/main.yml', text)).tasks).to.not.be.empty;
    });

  for (const [key, text] of Object.entries(leftToLedger))
    it(`include \`${key}\`, whose edit is never an all-clear`, async () => {
      const { tasks: entries, unexplained } = await review('site.yml', text);
      expect([...entries, ...unexplained]).to.not.be.empty;
    });
});
