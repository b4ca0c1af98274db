/** The facts that only text and Markdown show: new conditions, the settings of roles, skipped edits, and causes. */
import { expect } from 'chai';
import type { ChangeLine } from '../../src/diff/model/change-line.js';
import { findUncertainty } from '../../src/diff/model/task-changes.js';
import { diffFolders } from '../support/diff-edits.js';
import { reviewEdit } from '../support/review-data.js';
import { vaultText } from '../support/vault.js';

const vault = `!vault ${JSON.stringify(vaultText('Zq7planted', 'password'))}`;
const project = {
  'inventory.yaml': 'hosts: [{name: web1}, {name: web2}]',
  'group_vars/all.yml': `stage: prod\nlocked: ${vault}`,
  'roles/logs/tasks/main.yml':
    '- command: rotate\n- copy: {content: "{{ size }}", dest: /etc/size}',
  'roles/logs/defaults/main.yml': 'size: 4G',
};

/** No review may have the planted secret anywhere. */
async function reviewPlay(body: string, files = {}): ReturnType<typeof reviewEdit> {
  const review = await reviewEdit({ ...project, 'site.yml': `- {hosts: all, ${body}}`, ...files });
  expect(JSON.stringify(review)).not.to.include('Zq7planted');
  return review;
}

function textsOf(lines: readonly ChangeLine[] | undefined): readonly string[] | undefined {
  return lines?.map(({ sign, text }) => (sign + text).trim());
}

describe('a review has the new condition', () => {
  for (const [title, tasks, expected] of [
    ['of a new task', '«→{command: a, when: stage == "prod"}»', ['stage == "prod"']],
    ['of a new block', '«→{block: [command: a], when: stage == "prod"}»', ['stage == "prod"']],
    ['of a changed task', '{command: «a→b, when: stage == "prod"»}', ['stage == "prod"']],
    [
      'of a new file',
      '«→{copy: {content: a, dest: /a}, when: stage == "prod"}»',
      ['stage == "prod"'],
    ],
    ['but not an old one', '{block: [command: a«→, command: b»], when: stage == "prod"}', []],
    [
      'without its secret',
      '«→{command: a, when: db_password != "Zq7planted"}»',
      ['db_password != <redacted>'],
    ],
  ] as const)
    it(title, async () => {
      const review = await reviewPlay(`tasks: [${tasks}]`);
      expect([...review.tasks, ...review.files].map(({ newGuards }) => newGuards)).to.deep.equal([
        expected,
      ]);
    });

  it('in full, also if it is decided and replaces an open one', async () => {
    const condition = `stage != "${'long '.repeat(50)}"`;
    const { tasks } = await reviewPlay(
      `tasks: [{command: a, when: «ansible_fqdn == "a"→${condition}»}]`,
    );
    expect(textsOf(tasks[0]?.lines)).to.deep.equal([`when  ansible_fqdn == "a" → ${condition}`]);
  });
});

describe('the tasks and files of an added role have its settings', () => {
  for (const [title, body, expected] of [
    ['from parameters', 'roles: [«→{role: logs, size: 750M}»]', ['+size  750M']],
    ['from vars', 'roles: [«→{role: logs, vars: {size: 750M}}»]', ['+size  750M']],
    [
      'from an include',
      'tasks: [«→{include_role: {name: logs}, vars: {size: 750M}}»]',
      ['+size  750M'],
    ],
    [
      'from an import',
      'tasks: [«→{import_role: {name: logs}, vars: {size: 750M}}»]',
      ['+size  750M'],
    ],
    [
      'from its play, for one of the hosts',
      'vars: {«→id: "{{ inventory_hostname }}"»}, roles: [«→logs»]',
      ['changed variables of its play:', '+  id  web1', '(on one host; others get other values)'],
    ],
    [
      'from its play',
      'vars: {kept: a«→, size: 750M»}, roles: [«→logs»]',
      ['changed variables of its play:', '+  size  750M'],
    ],
  ] as const)
    it(title, async () => {
      const { tasks, files } = await reviewPlay(body);
      const actual = [...tasks, ...files].map(({ settings: [first] = [] }) => [
        first?.kind === 'role' && first.role,
        textsOf(first?.lines),
      ]);
      expect(actual).to.deep.equal([
        ['logs', expected],
        ['logs', expected],
      ]);
    });

  for (const [title, task] of [
    ['a task with no_log reads', '{command: "a {{ word }}", no_log: true}'],
    ['a task uses as a password', 'user: {name: a, password: "{{ word }}"}'],
    ['a file of secrets gets', 'copy: {content: "{{ word }}", dest: /etc/ssl/private/a.key}'],
  ] as const)
    it(`without one that ${title}`, async () => {
      for (const body of [
        'roles: [«→{role: logs, word: Zq7planted}»]',
        'roles: [«→{role: logs, word: "Zq7planted{{ stage }}"}»]',
        'vars: {«→word: Zq7planted»}, roles: [«→logs»]',
      ]) {
        const { tasks, files } = await reviewPlay(body, {
          'roles/logs/tasks/main.yml': `- ${task}`,
        });
        expect(textsOf([...tasks, ...files][0]?.settings?.[0]?.lines)?.at(-1)).to.match(
          /^word .*not shown/,
        );
      }
    });

  it('without a password, an encrypted value, or any value under no_log', async () => {
    for (const setting of [
      'db_password: Zq7planted',
      `word: ${vault}`,
      'word: Zq7planted, no_log: true',
    ]) {
      const { tasks } = await reviewPlay(`roles: [«→{role: logs, ${setting}}»]`);
      expect(textsOf(tasks[0]?.settings[0]?.lines)?.join()).to.include('not shown');
    }
  });

  it('without one that the change does not touch', async () => {
    const { tasks } = await reviewPlay(
      'roles: [{role: logs, word: Zq7planted, when: «false→true»}]',
    );
    expect(tasks[0]).to.deep.include({ status: 'added', settings: [] });
  });

  it('which do not split the entries of JSON', async () => {
    const plays =
      '- {hosts: web1, roles: [{role: logs, a: 1}]}\n- {hosts: web2, roles: [{role: logs, a: 2}]}';
    const old = { ...project, 'site.yml': '- hosts: web1\n- hosts: web2' };
    const { stdout } = await diffFolders(old, { 'site.yml': plays }, ['--tasks', '--json']);
    expect(JSON.parse(stdout)).to.have.nested.property('tasks[0].host_count', 2);
  });
});

describe('a task that every host skips has its edit', () => {
  for (const [title, task, expected] of [
    ['of an argument', 'file: {path: /a, mode: «0644→0600»}', ['mode  0644 → 0600']],
    ['as it is written', 'command: "«a→b» {{ stage }}"', ['cmd  a {{ stage }} → b {{ stage }}']],
    ['of a keyword', 'command: a«→, become: true»', ['+become  true']],
    ['beside a new name', 'name: «A→B», command: «a→b»', ['cmd  a → b']],
    ['of a loop', 'command: "a {{ item }}", loop: [x«→, z»]', ['+loop  z']],
    ['without a password', 'user: {password: «a→Zq7planted»}', ['password  changed (not shown)']],
    [
      'without values under no_log',
      'command: «a→Zq7planted», no_log: true',
      ['cmd  changed (not shown)'],
    ],
    [
      'without the content of a key',
      'copy: {dest: /etc/ssl/private/a.key, content: «a→Zq7planted»}',
      ['content  changed (not shown)'],
    ],
    [
      'without items that are passwords',
      'user: {password: "{{ item }}"}, loop: [«a→Zq7planted»]',
      ['loop  changed (not shown)'],
    ],
    [
      'without items after a label',
      'command: "a --password {{ item }}", loop: [«a→Zq7planted»]',
      ['loop  changed (not shown)'],
    ],
    [
      'without text that is now encrypted',
      `debug: {msg: «Zq7planted→${vault}»}`,
      ['msg  changed (not shown)'],
    ],
    [
      'without text that a secret replaces',
      'command: "a «Zq7planted→{{ locked }}»"',
      ['cmd  <redacted> → a {{ locked }}'],
    ],
  ] as const)
    it(title, async () => {
      const { taskNotices } = await reviewPlay(`tasks: [{${task}, when: stage == "test"}]`);
      expect(taskNotices.flatMap(({ edit }) => textsOf(edit))).to.deep.equal(expected);
    });

  it('without text that a name from an unread vault replaces', async () => {
    const { taskNotices } = await reviewPlay(
      'tasks: [{command: "a «Zq7planted→{{ word }}»", when: false}]',
      {
        'group_vars/all.yml': vaultText('word: Zq7planted', 'password'),
      },
    );
    expect(textsOf(taskNotices[0]?.edit)).to.deep.equal(['cmd  <redacted> → a {{ word }}']);
  });

  it('also if an unread vault may make it run', async () => {
    const { tasks } = await reviewPlay(
      'tasks: [{set_fact: {port: «1→2»}, when: extra is defined}]',
      {
        'group_vars/all.yml': vaultText('extra: 1', 'password'),
        'other.yml': '- {hosts: all, vars: {extra: 1}}',
      },
    );
    expect(
      tasks.flatMap((task) => textsOf(findUncertainty(task, 'edited')?.edit) ?? []),
    ).to.deep.equal(['port  1 → 2']);
  });
});

describe('a task that may change names', () => {
  for (const [title, body, expected] of [
    [
      'its edited loop',
      'tasks: [{command: "a {{ item }}", loop: "{{ range(«2001→2002») | list }}"}]',
      'its loop',
    ],
    ['a changed input', 'vars: {a: «1→2»}, tasks: [command: "a {{ ansible_fqdn ~ a }}"]', 'a'],
    [
      'a changed template',
      'vars: {a: "{{ ansible_fqdn | «upper→lower» }}"}, tasks: [command: "a {{ a | trim }}"]',
      'a',
    ],
  ] as const)
    it(title, async () => {
      const { tasks } = await reviewPlay(body);
      expect(tasks.map((task) => findUncertainty(task, 'changed inputs')?.names)).to.deep.equal([
        [expected],
      ]);
    });
});
