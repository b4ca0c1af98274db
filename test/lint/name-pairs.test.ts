/** A name that nothing reads and the similar name that is read give one finding, at the rarer of them. */
import { expect } from 'chai';
import { runCommandLine } from '../support/command-line.js';
import {
  expectFindings,
  listFindings,
  systemWith,
  type LintRow,
} from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';

const hosts = ['web1', 'web2', 'web3'];
const main = 'roles/app/tasks/main.yml';

function project(
  setters: number,
  reads: readonly string[],
  roles = 'app, acme.certs',
  name = 'tls_domains',
): Files {
  return {
    'inventory.yaml': `hosts: [${hosts.map((host) => `{name: ${host}}`).join()}]\n`,
    'site.yml': `- {hosts: all, roles: [${roles}]}\n`,
    [main]: reads.map((read) => `- debug: {msg: "{{ ${read} }}"}\n`).join(''),
    ...Object.fromEntries(
      hosts.slice(0, setters).map((host) => [`host_vars/${host}.yml`, `${name}: of-${host}\n`]),
    ),
  };
}

const read = 'tls_domain';
const atRead = `${main}:1 warning lint/never-set: did you mean \`tls_domains\`?`;
const atSetter = 'host_vars/web1.yml:1 warning lint/unread-variable: did you mean `tls_domain`?';

const rows: readonly LintRow[] = [
  ['three set and one reads', project(3, [read]), [atRead]],
  ['the same without a missing role', project(3, [read], 'app'), [atRead]],
  ['one sets and three read', project(1, [read, read, read]), [atSetter]],
  ['two set and three read', project(2, [read, read, read]), [atSetter]],
  [
    'the read has a default',
    project(3, [`${read} | default(1)`], 'app'),
    [`${main}:1 warning lint/unread-variable: 3 places set \`tls_domains\``],
  ],
  [
    'the read has a default, and a role is missing',
    project(3, [`${read} | default(1)`]),
    [`${main}:1 hint lint/never-set: did you mean \`tls_domains\`?`],
  ],
  [
    'the names have the prefix of the role',
    { ...project(3, [read]), 'roles/app/defaults/main.yml': 'tls_a: 1\ntls_b: 1\ntls_c: 1\n' },
    [atRead],
  ],
];

describe('a pair of similar names', () => {
  for (const [title, files, expected] of rows)
    it(title, async () => {
      const findings = await listFindings(systemWith(files), []);
      expectFindings(
        findings.filter(({ code }) => /never-set|unread-variable/.test(code)),
        expected,
      );
    });

  it('points at each place without showing a password', async () => {
    const reads = Array.from({ length: 3 }, () => 'db_password');
    const { stderr } = await runCommandLine(systemWith(project(2, reads, 'app', 'db_pasword')), [
      'lint',
    ]);
    expect(stderr).to.contain('host_vars/web2.yml').and.not.contain('of-web');
  });
});
