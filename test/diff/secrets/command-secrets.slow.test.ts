/** `diff` shows no part of a password in a command, whatever quotes and spaces it has, and shows an edit beside it. */
import { expect } from 'chai';
import fc from 'fast-check';
import { redactRanges } from '../../../src/base/secrecy/redact-text.js';
import { findWrittenSecrets } from '../../../src/base/secrecy/written-secrets.js';
import { diffFolders } from '../../support/diff/diff-edits.js';

type Quoting = (text: string) => string;

const single: Quoting = (text) => `'${text.replaceAll("'", String.raw`'\''`)}'`;
const double: Quoting = (text) => `"${text.replaceAll(/["$\\`]/g, String.raw`\$&`)}"`;
const escaped: Quoting = (text) => text.replaceAll(/[^\w:=-]/g, String.raw`\$&`);

/** Each gives a command that has the password, and after it the word `EDIT`. */
const forms: Record<string, (password: string, quote: Quoting) => string> = {
  'an assignment': (word, quote) => `API_TOKEN=${quote(word)} deploy EDIT`,
  'a later assignment': (word, quote) => `cd /srv && A=1 PGPASSWORD=${quote(word)} psql -c 'EDIT'`,
  'an export': (word, quote) => `export DB_PASSWORD=${quote(word)}; deploy EDIT`,
  'a flag with a sign': (word, quote) => `mysql --password=${quote(word)} EDIT`,
  'a flag with a space': (word, quote) => `agent --token ${quote(word)} EDIT`,
  'a short flag': (word, quote) => `mysql -u root -p${quote(word)} EDIT`,
  'a variable of a container': (word, quote) =>
    `docker run -e ${quote(`DB_PASSWORD=${word}`)} EDIT`,
  'a header': (word) => `curl -H ${single(`X-Api-Key: ${word}`)} -X EDIT`,
  'a header in double quotes': (word) =>
    `curl -H ${double(`Authorization: Bearer ${word}`)} -X EDIT`,
  'a login': (word, quote) => `curl -u ${quote(`bob:${word}`)} -X EDIT`,
  echo: (word, quote) => `echo ${quote(`password=${word}`)} > /etc/EDIT`,
  printf: (word, quote) => `printf 'password=%s' ${quote(word)} | tee /etc/EDIT`,
  'a here-document': (word) => `cat > /etc/a <<'EOF'\nuser=app password=${word}\nEOF\ndeploy EDIT`,
  'the query of a URL': (word) =>
    `curl "https://hub/a?token=${encodeURIComponent(word).replaceAll("'", '%27')}&mode=EDIT"`,
  'a fallback': (word, quote) => `PGPASSWORD=${quote(`\${WORD:-${word}}`)} psql -c 'EDIT'`,
  chpasswd: (word, quote) => `echo ${quote(`bob:${word}`)} | chpasswd && deploy EDIT`,
  mysqladmin: (word, quote) => `mysqladmin -u root password ${quote(word)} && deploy EDIT`,
};

const joints = [
  ' ',
  '"',
  "'",
  ' "',
  "' ",
  ', ',
  '; ',
  ' | ',
  ' > ',
  ' -',
  ' #',
  '\\',
  '=',
  '&',
  ')',
];
const passwords = fc
  .array(fc.constantFrom(...joints), { maxLength: 3 })
  .map((chosen) => ['', ...chosen].map((joint) => `${joint}hush`).join(''));
const quotings = fc.constantFrom(single, double, escaped);

describe('a password in a command', () => {
  for (const [title, write] of Object.entries(forms))
    it(`is all that is hidden in ${title}`, () => {
      fc.assert(
        fc.property(passwords, quotings, (password, quote) => {
          const command = write(password, quote);
          expect(redactRanges(command, findWrittenSecrets(command, true)), command)
            .to.include('EDIT')
            .and.not.include('hush');
        }),
        { numRuns: 300 },
      );
    });

  it('is in no review of a task or a script, whether it is written there or in a variable', async () => {
    const commands = fc.constantFrom(...Object.values(forms));
    await fc.assert(
      fc.asyncProperty(
        commands,
        passwords,
        quotings,
        fc.boolean(),
        async (write, password, quote, isRead) => {
          const command = isRead ? write('{{ motto }}', single) : write(password, quote);
          const project = (edit: string) => ({
            'inventory.yaml': 'hosts: [{name: web1}]',
            'group_vars/all.yml': JSON.stringify({ motto: password }),
            'templates/a.j2': `#!/bin/sh\n${command.replace('EDIT', edit)}\n`,
            'site.yml': JSON.stringify([
              {
                hosts: 'all',
                tasks: [
                  { shell: { cmd: command.replace('EDIT', edit) } },
                  { template: { src: 'a.j2', dest: '/bin/a' } },
                ],
              },
            ]),
          });
          for (const flags of ['--tasks', '--tasks --markdown', '--tasks --json', '--files']) {
            const { stdout, stderr } = await diffFolders(
              project('keep'),
              project('drop'),
              flags.split(' '),
            );
            expect(stdout + stderr, command)
              .to.include('drop')
              .and.not.include('hush');
          }
        },
      ),
      { numRuns: Number(process.env.SECRET_RUNS ?? 12) },
    );
  });

  it('is found after text that starts many commands and ends none', () => {
    const starts = [
      '-H "token: a" ',
      'echo token={{ a }} ',
      'token=$A ',
      '$(',
      "'a' ",
      'cat <<A\n',
      'echo a:|',
    ];
    for (const start of starts) {
      const text = `${start.repeat(20_000)}\nchpasswd\nPASSWORD=hush`;
      expect(redactRanges(text, findWrittenSecrets(text, true))).not.to.include('hush');
    }
  });
});
