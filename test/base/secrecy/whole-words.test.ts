/** No output masks a part of a word, since the rest would give the secret away. */
import { expect } from 'chai';
import { forExcerpts } from '../../../src/base/diagnostics/conceal.js';
import { diagnostic } from '../../../src/base/diagnostics/diagnostic.js';
import { createCopyHiders } from '../../../src/diff/publish/replaced-text.js';
import { diffFolders } from '../../support/diff/diff-edits.js';

describe('a copy of a secret inside a longer word', () => {
  const rows = [
    ['postgres', 'restart postgresql-15 now', 'restart # now'],
    ['postgres', 'mypostgres, postgres_exporter.', '#, #.'],
    ['postgres', '/etc/postgresql/15/postgresql.conf', '/etc/#/15/#'],
    ['postgres', 'db://app:postgres@db --user=postgres', 'db://app:#@db --user=#'],
    ['postgres', String.raw`"a\npostgresql\nb"`, String.raw`"a\n#\nb"`],
    ['grün', 'die Begrünung', 'die #'],
    ['open sesame', 'reopen sesames here', '# here'],
    ['!bang', 'big!bang theory', '# theory'],
    ['db', 'db-main dbus db', '# dbus #'],
  ] as const;
  for (const [secret, text, expected] of rows)
    it(`${secret} in ${text}`, () => {
      const hide = createCopyHiders([{ text: secret, side: 'old' }]).new;
      expect(hide(text)).to.equal(expected.replaceAll('#', '<redacted>'));
    });

  it('is hidden whole in a message about the line of a password', () => {
    const source = { path: '/a.yml', name: 'a.yml', text: '{unit: x, password: postgres}\n' };
    const span = { source, start: 1, end: 5 };
    const [shown] = forExcerpts([diagnostic('check/unknown-tag', span, 'no `postgres-15`')]);
    expect(shown?.message).to.equal('no `<redacted>`');
  });

  const side = (password: string, task: string): Record<string, string> => ({
    'inventory.yaml': 'hosts: [{name: web1}]\n',
    'group_vars/all.yml': `db_password: "${password}"\nword: postgres\n`,
    'site.yml': `- {hosts: all, tasks: [${task}]}\n`,
  });
  const places = {
    'a command': ['{{ vault_db }}', 'command: restart postgresql-15', 'restart <redacted>'],
    'a condition': [
      '{{ vault_db }}',
      `{ping: {}, when: "'postgresql-15' in ansible_facts.packages"}`,
      "'<redacted>' in",
    ],
    'a destination that is written out': [
      '{{ vault_db }}',
      'copy: {content: a, dest: /etc/postgresql-15/a}',
      '/etc/<redacted>/a',
    ],
    'a destination that also has the secret': [
      'postgres',
      'copy: {content: "password = {{ word }}", dest: "/etc/postgresql-15/{{ word }}"}',
      '/etc/⟦word⟧/⟦word⟧',
    ],
    'a destination that has nothing but the secret': [
      'postgres',
      'copy: {content: "password = {{ word }}", dest: "/etc/app-{{ word }}.conf"}',
      '/etc/app-⟦word⟧.conf',
    ],
  } as const;
  for (const [title, [password, task, expected]] of Object.entries(places))
    it(`leaves no rest in ${title}`, async () => {
      const [old, current] = [side('postgres', ''), side(password, task)];
      // JSON has unencrypted passwords.
      for (const format of ['text', 'markdown', ...(password === 'postgres' ? [] : ['json'])]) {
        const { stdout } = await diffFolders(old, current, ['--tasks', '--format', format]);
        expect(stdout).to.include(expected).and.not.include('ql-15');
      }
    });
});
