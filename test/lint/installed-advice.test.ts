/** What `lint` advises for a finding in an installed role or collection. */
import { expect } from 'chai';
import {
  expectFindings,
  listFindings,
  systemWith,
  type LintRow,
} from '../support/lint-findings.js';
import { base, installed, lines, main, play, site, tasks } from './task-rows.js';

const slip = tasks('{ping: {}, wehn: true}');
const collection = 'collections/ansible_collections/acme/web';
const inCollection = {
  [`${collection}/roles/app/tasks/main.yml`]: slip[main],
  ...site(play('roles: [acme.web.app]')),
};
const refused = (text: string, path = main): string => `${path}:1 error lint/refused-file: ${text}`;
const readsPort = tasks('debug: {msg: "{{ port }}"}');
const oldCondition = lines('{ping: {}, when: "\'a\'"}');

const rows: readonly LintRow[] = [
  [
    'names the role and its version',
    { ...slip, 'roles/app/meta/.galaxy_install_info': '{install_date: today, version: 1.10}\n' },
    [
      refused(
        '(this is in the installed role `app`, version 1.10: upgrade or replace the role, or report it to its authors; to accept all findings of this kind, set `lint/refused-file = hint` below `[inventory_script_lint]` in ansible.cfg)',
      ),
    ],
  ],
  [
    'says if the version is missing',
    { ...slip, 'roles/app/meta/.galaxy_install_info': "version: ''\n" },
    [refused('`app`, whose version is not recorded')],
  ],
  [
    'names a collection',
    {
      ...inCollection,
      [`${collection}/MANIFEST.json`]: '{"collection_info": {"version": "2.0.1"}}',
    },
    [refused('collection `acme.web`, version 2.0.1', `${collection}/roles/app/tasks/main.yml`)],
  ],
  [
    'advises an edit in a collection that was not installed',
    inCollection,
    [refused('did you mean `when`?', `${collection}/roles/app/tasks/main.yml`)],
  ],
  [
    'names the parameter that beats the role’s `vars`',
    {
      ...installed,
      ...readsPort,
      'roles/app/vars/main.yml': 'port: 1\n',
      'host_vars/web1.yml': 'port: 2\n',
    },
    [
      'host_vars/web1.yml:1 warning lint/overridden-by-play: the installed role `app`, version 1: pass yours as a parameter',
    ],
  ],
  [
    'names the default to override',
    { ...installed, ...readsPort, 'roles/app/defaults/main.yml': 'a: 1\nport: "{{ port }}"\n' },
    [
      'roles/app/defaults/main.yml:2 warning lint/self-reference: override `port` in your inventory',
    ],
  ],
  [
    'still advises to install a missing dependency',
    { ...installed, 'roles/app/meta/main.yml': 'dependencies: [acme.base]\n' },
    ['roles/app/meta/main.yml:1 hint lint/not-checked: install the roles'],
  ],
  [
    'folds no findings of two roles into one',
    {
      ...installed,
      [main]: oldCondition,
      'roles/db/tasks/main.yml': oldCondition,
      'roles/db/meta/.galaxy_install_info': 'version: 2\n',
      ...site(play('roles: [app, db]')),
    },
    [
      `${main}:1 hint lint/installed-condition: \`app\`, version 1`,
      'roles/db/tasks/main.yml:1 hint lint/installed-condition: `db`, version 2',
    ],
  ],
  [
    'obeys a comment that is there',
    {
      ...installed,
      [main]: `# inventory-script: ignore lint/refused-file\n${lines('{ping: {}, wehn: true}')}`,
    },
    [],
  ],
];

describe('a finding in an installed role', () => {
  for (const [title, files, expected] of rows)
    it(title, async () => {
      expectFindings(await listFindings(systemWith({ ...base, ...files }), []), expected);
    });

  it('offers no edit, unlike one in the project’s own role', async () => {
    const [own] = await listFindings(systemWith({ ...base, ...slip }), []);
    const [other] = await listFindings(systemWith({ ...base, ...slip, ...installed }), []);
    expect(own?.suggestions).to.have.length(1);
    expect(other?.suggestions ?? []).to.deep.equal([]);
  });
});
