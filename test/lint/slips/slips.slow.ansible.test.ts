/** Real Ansible fails in each row that `lint` reports, and in none of the look-alikes. */
import { expect } from 'chai';
import { ansibleVersions } from '../../support/ansible.js';
import { createProject } from '../../support/lint-findings.js';
import { lines } from '../task-rows.js';
import { describeRow, rowsByCode, slipFiles } from './rows.js';

const rows = Object.values(rowsByCode).flat();

const files = {
  ...slipFiles,
  'site.yml': lines(
    '{hosts: all, gather_facts: false, roles: [app], vars: {ansible_python_interpreter: "{{ ansible_playbook_python }}", ansible_pipelining: true}}',
  ),
  'roles/app/tasks/main.yml': lines(
    ...rows.map(
      (_row, index) =>
        `{block: [include_tasks: row${index}.yml, debug: {msg: "row ${index} works"}], rescue: [debug: {msg: "row ${index} fails"}]}`,
    ),
  ),
  ...Object.fromEntries(
    rows.flatMap(([tasks, , template = ''], index) => [
      [`roles/app/tasks/row${index}.yml`, lines(...tasks).replace('app.j2', `row${index}.j2`)],
      [`roles/app/templates/row${index}.j2`, template],
    ]),
  ),
};

for (const ansible of await ansibleVersions())
  describe(`slips in tasks and templates on ${ansible.label}`, () => {
    let output = '';

    before(async () => {
      const args = ['-i', 'web1,', '-c', 'local', 'site.yml'];
      const cwd = createProject(files);
      const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd });
      expect(code, stdout + stderr).to.equal(0);
      output = stdout;
    });

    for (const [index, row] of rows.entries())
      it(describeRow(row), () => {
        const [, log = '', outcome] =
          new RegExp(`row${index}\\.yml([^]*?)"row ${index} (\\w+)"`).exec(output) ?? [];
        expect(outcome, log).to.equal(row[1] ? 'fails' : 'works');
      });
  });
