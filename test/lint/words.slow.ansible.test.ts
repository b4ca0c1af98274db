/** Real Ansible confirms each word that `lint` reports and each look-alike, and its own examples get no warning. */
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem } from '../../src/base/platform/system.js';
import { ansibleVersions, isAtLeast, projectRoot, type Ansible } from '../support/ansible.js';
import { describeMachine } from '../support/file-law/machine.js';
import { createProject, listFindings, type ReportedFinding } from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';
import {
  argumentRows,
  choiceRows,
  filterRows,
  firstLine,
  moduleRows,
  wordFiles,
  writePlaybook,
  type WordRow,
} from './word-rows.js';

// The oldest core has an empty message if `map` or `selectattr` names what it lacks.
const refusal =
  /Unsupported parameters|must be one of|Invalid options|not a valid option|invalid meta|no (?:filter|test) named|Could not load|resolve module|to an action or module|was not found in configured module paths|error was: +line 0/i;

async function lint(ansible: Ansible, files: Files): Promise<readonly ReportedFinding[]> {
  const cwd = createProject(files);
  const env = describeMachine(ansible);
  return await listFindings({ ...nodeSystem, cwd, env }, ['-i', 'inventory.yaml']);
}

async function play(ansible: Ansible, rows: readonly WordRow[]): Promise<string> {
  const cwd = createProject({ ...wordFiles, 'site.yml': writePlaybook(rows) });
  const args = ['-i', 'web1,', '-c', 'local', '--check', 'site.yml'];
  const { stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd });
  return stdout + stderr;
}

/** Plays the rows in one run, and returns the output of each. */
async function playAll(ansible: Ansible, rows: readonly WordRow[]): Promise<readonly string[]> {
  const [output = ''] = (await play(ansible, rows)).split('PLAY RECAP');
  const outputs = output.split(/^TASK \[row \d+\]/m).slice(1);
  expect(outputs, output).to.have.length(rows.length);
  return outputs;
}

for (const ansible of await ansibleVersions()) {
  const age = isAtLeast(ansible, 2, 19) ? 'newest' : 'oldest';
  const findingOf = ([, finding, only = age]: WordRow): string | undefined =>
    only === age ? finding : undefined;
  const all = [...argumentRows, ...choiceRows, ...filterRows, ...moduleRows];
  const refusing = moduleRows.filter(findingOf);
  const running = all.filter((row) => !refusing.includes(row));

  describe(`the words of ${ansible.label}`, () => {
    let findings: readonly ReportedFinding[] = [];
    const outputs = new Map<WordRow, string | undefined>();

    before(async () => {
      findings = await lint(ansible, { ...wordFiles, 'site.yml': writePlaybook(all) });
      for (const [index, output] of (await playAll(ansible, running)).entries())
        outputs.set(running[index] ?? [''], output);
      for (const row of refusing) outputs.set(row, await play(ansible, [row]));
    });

    for (const [index, row] of all.entries()) {
      const [task] = row;
      const expected = findingOf(row);
      it(`${expected ? 'refuses' : 'accepts'} ${task}`, () => {
        const lines = findings
          .filter(({ code }) => code.startsWith('lint/unknown-'))
          .filter(({ file, line }) =>
            file === 'site.yml' ? line === firstLine + index : task.includes(file ?? ''),
          )
          .map(({ severity, code, message, help }) => `${severity} ${code}: ${message} (${help})`);
        expect(refusal.test(outputs.get(row) ?? ''), outputs.get(row)).to.equal(Boolean(expected));
        expect(lines).to.have.length(expected ? 1 : 0);
        if (expected === undefined) return;
        const [, kind, text = ''] = /^(\w+): (.*)/.exec(expected) ?? [];
        // The play ignores errors, which does not help if no version can load it.
        const severity = kind === 'module' && row[2] === undefined ? 'error' : 'warning';
        expect(lines[0]).to.include(`${severity} lint/unknown-${kind}:`).and.include(text);
      });
    }

    it('has no valid example in its documentation that gets a warning on words or values', async () => {
      const script = join(projectRoot, 'test/support/list-examples.py');
      const { code, stdout, stderr } = await ansible.run('python', [script]);
      expect(code, stderr).to.equal(0);
      const examples = Object.entries(JSON.parse(stdout) as Record<string, string>);
      expect(examples).to.have.length.greaterThan(60);
      const roles = [...examples, ['slip', '- file: {path: a, onwer: b}\n'] as const];
      const reported = await lint(ansible, {
        'inventory.yaml': 'hosts: [{name: web1}]\n',
        'site.yml': `- {hosts: all, roles: [${roles.map(([name]) => name).join()}]}\n`,
        ...Object.fromEntries(roles.map(([name, text]) => [`roles/${name}/tasks/main.yml`, text])),
      });
      const ofWords =
        /^lint\/(?:unknown-|broken-file|decimal-mode|dotted-name|list-as-text|wrong-fact-key|duplicate-key)/;
      expect(
        reported
          .filter((finding) => ofWords.test(finding.code))
          .map(({ file, message }) => `${file}: ${message}`),
      ).to.deep.equal([
        'roles/slip/tasks/main.yml: `file` has no argument `onwer`, so the task fails',
      ]);
    });
  });
}
