/** The rules of `lint` for mistakes in tasks. Each row lists the findings of one code. */
import { expect } from 'chai';
import { expectFindings, listFindings, systemWith } from '../support/lint-findings.js';
import { runCommandLine } from '../support/command-line.js';
import { missingFiles } from './file-rows.js';
import { missingGroups } from './group-rows.js';
import * as ofHosts from './host-rows.js';
import { brokenJinja, literalJinja } from './jinja-rows.js';
import * as ofNames from './name-rows.js';
import { numericVersions } from './path-rows.js';
import * as ofTasks from './task-rows.js';

const { base, play, site } = ofTasks;

const rowsByCode = {
  'lint/broken-jinja': brokenJinja,
  'lint/literal-jinja': literalJinja,
  'lint/missing-handler': ofTasks.missingHandlers,
  'lint/overwritten-result': ofTasks.overwrittenResults,
  'lint/missing-file': missingFiles,
  'lint/version-as-number': numericVersions,
  'lint/missing-group': missingGroups,
  'lint/never-set': ofNames.neverSet,
  'lint/misspelled-key': ofNames.misspelledKeys,
  'lint/read-without-host': ofHosts.hostlessReads,
  'lint/unlisted-host': ofHosts.unlistedHosts,
  'lint/lost-keyword': ofHosts.lostKeywords,
  'lint/misdirected-task': ofHosts.misdirectedTasks,
  'lint/self-reference': ofNames.selfReferences,
  'lint/undefined-variable': ofNames.undefinedVariables,
  'lint/broken-condition': ofNames.wholeResults,
};

for (const [code, rows] of Object.entries(rowsByCode))
  describe(code, () => {
    for (const [title, files, expected, args] of rows)
      it(`${expected.length === 0 ? 'is silent' : 'is reported'} for ${title}`, async () => {
        const findings = await listFindings(
          systemWith({ ...base, ...files }),
          args?.split(' ') ?? [],
        );
        // Such an error would keep the rules from running.
        const errors = findings.filter(({ severity }) => severity === 'error');
        expect(errors.filter((error) => !error.code.startsWith('lint/'))).to.deep.equal([]);
        expectFindings(
          findings.filter((finding) => finding.code === code),
          expected,
        );
      });
  });

describe('explain, about a keyword that loses to the variable', () => {
  for (const [user, isShown] of [
    ['postgres', true],
    ['admin', false],
  ] as const)
    it(`${isShown ? 'names' : 'leaves out'} \`become_user: ${user}\``, async () => {
      const system = systemWith({
        ...base,
        'host_vars/db1.yml': 'ansible_become_user: admin\n',
        ...site(play(`tasks: [{ping: {}, become_user: ${user}}]`)),
      });
      const { stdout } = await runCommandLine(system, ['explain', 'db1', 'ansible_become_user']);
      expect(stdout).to.include('"admin"');
      expect(/beats +the keyword become_user at site\.yml:1/.test(stdout)).to.equal(isShown);
    });
});

describe('the place of lint/missing-file', () => {
  for (const [task, columns] of [
    ['template: src=motd.j2 dest=/a', [17, 24]],
    [String.raw`import_tasks: "\x61.yml"`, [17, 27]],
  ] as const)
    it(`is the name in \`${task}\``, async () => {
      const [finding] = await listFindings(systemWith({ ...base, ...ofTasks.tasks(task) }), []);
      expect(finding).to.include({
        code: 'lint/missing-file',
        column: columns[0],
        endColumn: columns[1],
      });
    });
});
