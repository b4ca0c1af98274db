/** Each task and file names the changed variables and files that it reads, and these do not repeat it. */
import { expect } from 'chai';
import { composePage } from '../../../src/diff/output/compose-page.js';
import { renderText } from '../../../src/diff/output/render-text.js';
import { reviewEdit } from '../../support/diff/review-data.js';

async function reviewPlay(tasks: string, files: Readonly<Record<string, string>>): Promise<string> {
  const review = await reviewEdit({
    'inventory.yaml': 'hosts: [{name: web1}, {name: db1}]',
    'site.yml': `- {hosts: web1, roles: [app], tasks: [${tasks}]}`,
    'roles/app/tasks/main.yml': '- ping:',
    ...files,
  });
  return renderText(composePage(review), { paint: (_style, text) => text });
}

const port = { 'group_vars/all.yml': 'port: «80→81»\nurl: "x:{{ port }}"' };
const cause = 'from port 80 → 81, group_vars/all.yml:1';

describe('an effect names its cause', () => {
  const rows: readonly (readonly [string, string, Record<string, string>, string])[] = [
    ['in a task', 'command: "a {{ port }}"', port, cause],
    ['in a file', 'copy: {content: "{{ port }}", dest: /a}', port, cause],
    ['through another variable', 'command: "a {{ url }}"', port, cause],
    ['through a condition', '{command: a, when: port > 80}', port, cause],
    [
      'beside a part that only a run knows',
      'command: "a {{ port + ansible_uptime_seconds }}"',
      port,
      `may change  ${cause}`,
    ],
    [
      'of another host',
      'command: "a {{ hostvars.db1.port }}"',
      { 'host_vars/db1.yml': 'port: «80→81»' },
      'from port 80 → 81, host_vars/db1.yml:1',
    ],
    [
      'that is the default of a role',
      'command: "a {{ size }}"',
      { 'roles/app/defaults/main.yml': 'size: «1→2»' },
      'from size  site.yml:1',
    ],
    [
      'that is a template',
      'template: {src: a.j2, dest: /a}',
      { 'templates/a.j2': '«1→2»' },
      '~ /a  from templates/a.j2\n',
    ],
    ['that is a script', 'script: a.sh', { 'files/a.sh': '«1→2»' }, '~ script  from files/a.sh'],
    [
      'without the values of a password',
      'command: "a {{ db_password }}"',
      { 'group_vars/all.yml': 'db_password: «Zq7old→Zq7new»' },
      'from db_password, group_vars/all.yml:1',
    ],
  ];
  for (const [title, tasks, files, expected] of rows)
    it(title, async () => {
      expect(await reviewPlay(tasks, files))
        .to.include(expected)
        .and.not.match(/variable |Zq7/);
    });

  it('but no variable that it only mentions', async () => {
    const text = await reviewPlay('command: "a {{ port if true else size }}"', {
      'group_vars/all.yml': 'port: «80→81»\nsize: «1→2»',
    });
    expect(text).to.include(`${cause}  site.yml:1`).and.include('~ variable size  1 → 2');
  });

  it('and each item of a loop only its own template', async () => {
    const text = await reviewPlay(
      '{template: {src: "{{ item }}.j2", dest: "/{{ item }}"}, loop: [a, b]}',
      { 'templates/a.j2': '«1→2»', 'templates/b.j2': '«3→4»' },
    );
    expect(text)
      .to.include('~ /a  from templates/a.j2\n')
      .and.include('~ /b  from templates/b.j2\n');
  });
});
