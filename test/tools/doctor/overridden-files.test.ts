/** What `doctor` and `lint` say about variables files that a typed inventory overrides. */
import { expect } from 'chai';
import type { CheckResult } from '../../../src/tools/doctor/finding.js';
import { runIn, writeFolder } from '../../support/plugin.js';
import { vaultText } from '../../support/vault.js';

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

async function examine(files: Files, flags = ' --vault-id key'): Promise<readonly string[]> {
  const { findings } = JSON.parse(await run(`doctor --json${flags}`, files)) as {
    findings: CheckResult[];
  };
  return findings
    .filter(({ subject }) => subject.endsWith('-vars'))
    .map(({ level, message, remedy = '' }) => `${level}: ${message} → ${remedy}`);
}

describe('doctor, checking an encrypted file,', () => {
  it('lists a copied one among those to remove', async () => {
    expect(await examine({ [vault]: seal('token: zqv-old\n') })).to.deep.equal([
      `warning: \`${vault}\` repeats values that the inventory already sets; only the implicit \`localhost\` still reads it → remove it, and change the value in \`inventory.yaml\` from now on: rm ${vault}`,
    ]);
  });

  it('says where to change a secret that was edited in vain', async () => {
    const files = {
      [vault]: seal('token: zqv-new\n'),
      'ansible.cfg': '[defaults]\nvault_password_file = key\n',
    };
    expect((await examine(files, '')).join()).to.include(
      `warning: \`token\` at ${vault}:1 is overridden by the inventory for every host of the group; only the implicit \`localhost\` still reads it → change the value in \`inventory.yaml\``,
    );
  });

  for (const [title, flags] of [
    ['no', ''],
    ['a wrong', ' --vault-id key'],
  ] as const)
    it(`gives only a note with ${title} password`, async () => {
      const findings = await examine({ [vault]: seal('token: a\n'), key: 'wrong' }, flags);
      expect(findings).to.have.length(1);
      expect(findings[0]).to.include(`note: \`${vault}\``).and.include('not checked');
    });

  for (const [path, text] of [
    ['group_vars/web.yml', 'motto: zqv-typed\n'],
    ['host_vars/w1.yml', 'pin: zqv-typed\n'],
    ['host_vars/gone.yml', 'token: zqv-old\n'],
  ] as const)
    it(`does not advise removing \`${path}\`, which no import has copied`, async () => {
      expect((await examine({ [path]: seal(text) })).join())
        .to.include(path.replace('.yml', ''))
        .and.not.include('remove');
    });
});

describe('lint, for a value that the inventory overrides on every host,', () => {
  const ofWeb = { 'inventory.yaml': inventory.replace('web: {}', 'web: {vars: {motto: zqv-tag}}'), 'group_vars/web.yml': 'motto: zqv-file\n' };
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
