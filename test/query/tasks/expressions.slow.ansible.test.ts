/** Plays the rows of `expression-rows.ts` with real Ansible, all in one run for each core. */
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import { ansibleVersions, isAtLeast, temporaryFolder } from '../../support/ansible.js';
import { useConfirmations } from '../../support/confirmed.js';
import { writeFiles } from '../../support/repository.js';
import {
  conditionRows,
  resultRows,
  silentRows,
  taskOf,
  templates,
  variables,
} from './expression-rows.js';

const versions = await ansibleVersions();

/** Each task, and whether it fails on the core. A value is asserted by a task that must not fail. */
function listCases(isNew: boolean): readonly { readonly task: object; readonly fails: boolean }[] {
  const failures = [
    ...conditionRows.map(([when, ...rest]) => [{ debug: {}, when }, ...rest] as const),
    ...resultRows.map(([code, ...rest]) => [taskOf(code), ...rest] as const),
  ].map(([task, reason, worksBefore]) => ({
    task,
    fails: reason !== null && (isNew || worksBefore === undefined),
  }));
  const values = silentRows.flatMap(([code, current, before]) => [
    { set_fact: { actual: code } },
    { assert: { that: 'actual == expected' }, vars: { expected: isNew ? current : before } },
  ]);
  return [...failures, ...values.map((task) => ({ task, fails: false }))];
}

describe('failing expressions, with real Ansible', () => {
  const confirm = useConfirmations('expressions', [fileURLToPath(import.meta.url)]);
  for (const ansible of versions)
    it(ansible.label, () => {
      const cases = listCases(isAtLeast(ansible, 2, 19));
      return confirm(ansible, [{ cases, variables, templates }], async () => {
        const tasks = cases.map(({ task }) => ({ ...task, ignore_errors: true }));
        const play = { hosts: 'localhost', gather_facts: false, vars: variables, tasks };
        const cwd = temporaryFolder('expressions');
        writeFiles(cwd, { ...templates, 'site.yml': JSON.stringify([play]) });
        const { stdout, stderr } = await ansible.run('ansible-playbook', ['site.yml'], { cwd });
        const logs = stdout.split(/^TASK \[/m).slice(1);
        const played = logs.map((log, index) => ({
          task: cases[index]?.task,
          fails: log.includes('...ignoring'),
        }));
        expect(played, stderr).to.deep.equal(cases);
      });
    });
});
