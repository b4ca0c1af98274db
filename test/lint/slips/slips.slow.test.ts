/** `lint` gives one warning for each slip in an argument, a condition or a template, and none for its look-alikes. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { listFindings, systemWith } from '../../support/lint-findings.js';
import type { Files } from '../../support/repository.js';
import { base, installed, lines, play, site, tasks } from '../task-rows.js';
import { defaults, describeRow, rowsByCode, slipFiles } from './rows.js';

async function listWarnings(files: Files): Promise<readonly string[]> {
  const system = systemWith({ ...base, ...defaults, ...files });
  const findings = await listFindings(system, ['-i', 'inventory.yaml']);
  return findings
    .filter(({ severity }) => severity !== 'hint')
    .map(({ code, message, help }) => `${code}: ${message} (${help})`);
}

for (const [code, rows] of Object.entries(rowsByCode))
  describe(code, () => {
    for (const row of rows)
      it(describeRow(row), async () => {
        const [written, finding, template] = row;
        const warnings = await listWarnings({
          ...slipFiles,
          ...tasks(...written),
          'roles/app/templates/app.j2': template,
        });
        expect(warnings, warnings.join('\n')).to.have.length(finding ? 1 : 0);
        if (finding) expect(warnings[0]).to.include(`${code}: `).and.include(finding);
      });
  });

const forgiven = '{command: ls, register: probe, failed_when: false}';
const ignored = '{command: ls, register: probe, ignore_errors: true}';
const reader = '{ping: {}, when: probe is failed}';
const inHandler = { 'roles/app/handlers/main.yml': lines(reader) };
const damaged = { 'roles/app/templates/app.j2': '{ { app_port } }\n' };

/** A project that is not run, and the codes of its warnings. */
const projects: readonly (readonly [title: string, files: Files, ...codes: string[]])[] = [
  ['a remote shell', tasks('command: sshpass -e /usr/bin/ssh db1 ls | wc')],
  ['a remote shell in a variable', tasks('command: "{{ ssh_command }} ls | wc"')],
  ['the syntax of nft', tasks('command: nft add chain t c { type filter hook input priority 0; }')],
  ['a redirection after nft', tasks('command: nft list ruleset > a'), 'unusable-argument'],
  ['a password of Redis', tasks('command: redis-cli acl setuser a on >word')],
  ['a module of the project', { ...tasks('command: ls | wc'), 'library/command.py': '' }],
  ['`validate` of another module', tasks('community.general.xml: {path: a, validate: b}')],
  ['an alias', tasks('&list {command: ls | wc}', '*list'), 'unusable-argument'],
  [
    'an installed role that no play uses',
    { ...installed, ...tasks('command: ls | wc', forgiven, reader), ...site(play('tasks: []')) },
  ],
  ['a reader in a handler', { ...tasks(forgiven), ...inHandler }, 'misread-result'],
  ['a handler after two tasks', { ...tasks(ignored, forgiven), ...inHandler }],
  [
    'the same name in another role',
    { ...tasks(forgiven), ...inHandler, 'roles/db/tasks/main.yml': lines(ignored) },
    'misread-result',
  ],
  [
    'a result that is the value of the condition',
    tasks(ignored, '{ping: {}, when: probe or probe.changed}'),
    'broken-condition',
  ],
  ['a file that is copied', { ...damaged, ...tasks('copy: {src: ../templates/app.j2, dest: a}') }],
  [
    'a template that two tasks render',
    { ...damaged, ...tasks('template: src=app.j2 dest=a', 'template: src=app.j2 dest=b') },
    'damaged-template',
  ],
  [
    'a template of a lookup',
    { ...damaged, ...tasks(`debug: {msg: "{{ lookup('template', 'app.j2') }}"}`) },
    'damaged-template',
  ],
];

describe('slips in whole projects', () => {
  for (const [title, files, ...codes] of projects)
    it(`${codes.length > 0 ? 'reports' : 'spares'} ${title}`, async () => {
      const warnings = await listWarnings(files);
      expect(warnings.map((line) => /^lint\/([\w-]+)/.exec(line)?.[1])).to.deep.equal(codes);
    });

  it('shows no secret', async () => {
    const system = systemWith({
      ...base,
      ...defaults,
      ...tasks(
        'command: mysql -u root -pTr0ub4dor < dump.sql',
        'copy: {content: a, dest: a, validate: "check --password Tr0ub4dor"}',
        forgiven,
        `{ping: {}, when: probe is failed and db_password == 'Tr0ub4dor'}`,
        'template: {src: app.j2, dest: a}',
      ),
      'roles/app/templates/app.j2': 'url = mysql://app:Tr0ub4dor@db1:{ { app_port } }\n',
    });
    for (const format of ['text', 'json', 'sarif']) {
      const args = ['lint', '-i', 'inventory.yaml', '--format', format];
      const { stdout, stderr } = await runCommandLine(system, args);
      for (const code of Object.keys(rowsByCode)) expect(stdout + stderr).to.include(code);
      expect(stdout + stderr).not.to.include('Tr0ub4dor');
    }
  });
});
