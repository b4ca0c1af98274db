/** The gate stops each slip in an argument, a condition or a template, once, and with its own cause. */
import { expect } from 'chai';
import { importServers } from '../../support/import.js';
import type { Files } from '../../support/repository.js';
import { reviewWith, setting } from '../../support/diff/review-project.js';
import { tasks } from '../task-rows.js';

const [oldest] = await importServers();
const { project } = reviewWith(oldest);

const probe = (more: string, condition: string): Files =>
  tasks(`{command: a, register: probe, ${more}}`, `{command: b, when: ${condition}}`);
const template = (text: string): Files => ({
  ...tasks('template: {src: app.j2, dest: /etc/app}'),
  'roles/app/templates/app.j2': text,
});

/** The start of the only warning, the new files, and the old ones. */
const rows: readonly (readonly [warning: string, edit: Files, old?: Files])[] = [
  [
    'lint/unusable-argument: `validate` lacks `%s`',
    tasks('copy: {content: a, dest: /a, validate: check Tr0ub4dor}'),
  ],
  [
    'lint/unusable-argument: `command` runs no shell, so the program gets `|`',
    tasks('command: a | b', 'command: echo Tr0ub4dor | c'),
    tasks('command: a | b'),
  ],
  ['lint/unusable-argument: `path` is null', tasks('file: {path: ~, state: directory}')],
  [
    'lint/misread-result: probe: A condition asks whether a task has failed',
    probe('failed_when: false', 'probe is failed'),
    probe('ignore_errors: true', 'probe is failed'),
  ],
  [
    'lint/misread-result: probe: A condition asks whether a task has changed',
    probe('changed_when: false', 'probe is changed'),
  ],
  ['lint/misread-result: probe: An operand of `or`', probe('', 'not (probe or probe.rc > 0)')],
  ['lint/broken-condition: A condition gives the whole result', probe('', 'probe or probe.rc > 0')],
  ['lint/broken-condition: A condition gives', probe('', 'probe or probe.stdout')],
  [
    'lint/damaged-template: The braces of a tag are split',
    template('{ { inventory_hostname } }\n'),
    template('{{ inventory_hostname }}\n'),
  ],
  [
    'lint/damaged-template: A template has a conflict marker',
    template('<<<<<<< main\na\n=======\nb\n>>>>>>> topic\n'),
    template('a\n'),
  ],
];

describe('slips at the gate', () => {
  for (const [warning, edit, old] of rows)
    it(warning, async () => {
      const { diff } = project({ ...setting('hosts'), hosts: '[web]\nweb1\n', ...old }, edit);
      const { exitCode, stdout } = await diff('--fail-on warning --json');
      expect(exitCode, stdout).to.equal(1);
      const { warnings } = JSON.parse(stdout) as {
        warnings: readonly { code: string; subject?: string | null; description: string }[];
      };
      const described = warnings.map(({ code, subject, description }) =>
        [code, subject, description].filter(Boolean).join(': '),
      );
      expect(described.map((line) => line.slice(0, warning.length))).to.deep.equal([warning]);
      expect(JSON.stringify(warnings)).not.to.match(/Tr0ub4dor|web1/);
    });
});
