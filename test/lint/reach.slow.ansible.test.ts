/** The rules of `lint` on which machine a play reaches, and with which login. Each row lists the findings of one code. */
import { expect } from 'chai';
import { runCommandLine } from '../support/command-line.js';
import { importServers } from '../support/import.js';
import { createProject, expectFindings, listFindings } from '../support/lint-findings.js';
import * as rows from './reach-rows.js';

const [oldest] = await importServers(1);

const rowsByCode = {
  'lint/misspelled-setting': rows.misspelledSettings,
  'lint/impossible-address': rows.impossibleAddresses,
  'lint/alias-wins': rows.winningAliases,
  'lint/merged-group': rows.mergedGroups,
  'lint/range-in-pattern': rows.patternRanges,
};

for (const [code, table] of Object.entries(rowsByCode))
  describe(code, () => {
    for (const [title, files, expected] of table)
      it(`${expected.length === 0 ? 'is silent' : 'is reported'} for ${title}`, async () => {
        const [inventory = ''] = Object.keys(files);
        const system = oldest.systemIn(createProject(files));
        const findings = await listFindings(system, ['-i', inventory]);
        expect(findings.filter(({ severity }) => severity === 'error')).to.deep.equal([]);
        expectFindings(
          findings.filter((finding) => finding.code === code),
          expected,
        );
      });
  });

describe('a misspelled setting', () => {
  it('is still reported if its level is `hint`', async () => {
    const system = oldest.systemIn(
      createProject({
        'inventory.yaml':
          'ansible: {lint: {lint/misspelled-setting: hint}}\nhosts: [{name: a, vars: {ansible_hots: b}}]\n',
      }),
    );
    expectFindings(await listFindings(system, []), [
      'inventory.yaml:2 hint lint/misspelled-setting: `ansible_hots`',
    ]);
  });
});

describe('the findings about passwords', () => {
  const files = {
    hosts:
      'a ansible_usre=b ansible_pasword=first-secret\nb ansible_password=second-secret\n[all:vars]\nansible_ssh_pass=third-secret\n',
  };

  for (const format of ['text', 'json', 'sarif'])
    it(`show none of them as ${format}`, async () => {
      const system = oldest.systemIn(createProject(files));
      const { stdout, stderr } = await runCommandLine(system, [
        'lint',
        '--format',
        format,
        'hosts',
      ]);
      expect(stdout + stderr)
        .to.include('lint/misspelled-setting')
        .and.to.include('lint/alias-wins')
        .and.not.to.match(/(?:first|second|third)-secret/);
    });
});
