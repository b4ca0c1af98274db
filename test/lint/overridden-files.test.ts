/** What `lint` says about variables files that a typed inventory overrides. */
import { expect } from 'chai';
import { runIn, writeFolder } from '../support/plugin.js';
import { vaultText } from '../support/vault.js';

type Files = Readonly<Record<string, string>>;

const seal = (text: string): string => vaultText(text, 'password');
const vault = 'group_vars/all/vault.yml';
const inventory = `plugin: inventory-script
ansible: {group_variables: true}
vars:
  token: !vault ${JSON.stringify(seal('zqv-old'))}
  motto: zqv-typed
tags: {web: {}}
hosts: [{name: w1, tags: [web], vars: {pin: zqv-typed}}]
`;

async function run(line: string, files: Files): Promise<string> {
  const cwd = writeFolder({ 'inventory.yaml': inventory, key: 'password', ...files });
  const { stdout, stderr } = await runIn(cwd, `${line} -i inventory.yaml`);
  expect(stdout + stderr, stdout + stderr).to.not.include('zqv');
  return stdout + stderr;
}

describe('lint, for a value that the inventory overrides on every host,', () => {
  const ofWeb = {
    'inventory.yaml': inventory.replace('web: {}', 'web: {vars: {motto: zqv-tag}}'),
    'group_vars/web.yml': 'motto: zqv-file\n',
  };
  const ofAll = { 'group_vars/all.yml': 'motto: zqv-file\n' };
  const lint = async (files: Files): Promise<readonly string[]> =>
    (await run('lint --vault-id key', files))
      .split('\n')
      .filter((line) => line.endsWith('[import/unused-value]'));

  for (const [files, advice] of [
    [ofWeb, 'remove it'],
    [{ ...ofAll, 'inventory.yaml': inventory.replace('w1', 'localhost') }, 'remove it, or move it'],
    [ofAll, 'the implicit `localhost` may still use'],
    [{ [vault]: seal('token: zqv-new\n') }, 'change it in `inventory.yaml`'],
    [
      { ...ofWeb, 'site.yml': '- {hosts: all, vars_files: [group_vars/web.yml]}\n' },
      'a play or a link',
    ],
    [
      { ...ofWeb, 'site.yml': '- {hosts: all, tasks: [{add_host: {name: n, groups: web}}]}\n' },
      'a host that a play adds',
    ],
    [{ ...ofWeb, staging: '[web]\nw2\n' }, 'another inventory'],
  ] as const)
    it(`warns, and says "${advice}"`, async () => {
      const [finding = '', ...others] = await lint(files);
      expect(finding).to.include(':1:1: warning:').and.include(advice);
      expect(finding.includes('remove')).to.equal(advice.includes('remove'));
      expect(others).to.be.empty;
    });

  it('does not take the copy of a secret for another value', async () => {
    const findings = await lint({ [vault]: seal('token: zqv-old\nmotto: zqv-file\n') });
    expect(findings.join()).to.include('`motto`').and.not.include('`token`');
  });
});
