/** `diff --tasks --fail-on failure`. `gate.slow.ansible.test.ts` confirms the rows with real Ansible. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { diffFolders, diffWorkingTree } from '../../support/diff/diff-edits.js';
import { testRepository } from '../../support/repository.js';
import { filesOf } from './gate-projects.js';
import { fileRows } from './gate-file-rows.js';
import { loadingRows } from './gate-loading-rows.js';
import { nameRows } from './gate-name-rows.js';

interface Gated {
  readonly equal: boolean;
  readonly gate?: string;
  readonly failures: readonly { variable?: string; was_at?: string; loss?: string }[];
  readonly tasks: readonly { status: string; lines: string[] }[];
  readonly host_files: readonly { status: string }[];
  readonly inventories: readonly { status: string; diff: Gated }[];
}

const flags = ['--tasks', '--fail-on', 'failure'];
const parse = ({ stdout }: { stdout: string }): Gated => JSON.parse(stdout) as Gated;

describe('diff --fail-on failure, with Git', () => {
  for (const row of [...nameRows, ...fileRows, ...loadingRows])
    it(`${row.gate} for ${row.title}`, async () => {
      const old = filesOf(row, 'old');
      const { commit, git, system } = testRepository(old);
      commit({
        ...Object.fromEntries(Object.keys(old).map((path) => [path, undefined])),
        ...filesOf(row, 'new'),
      });
      git('clean', '-dfq');
      const run = await runCommandLine(system(), ['diff', 'HEAD~1', 'HEAD', ...flags, '--json']);
      const { gate, equal, failures, tasks, host_files: files } = parse(run);
      expect([gate, run.exitCode, equal]).to.deep.equal([
        row.gate,
        row.gate === 'fails' ? 1 : 0,
        row.title === 'broken YAML that Ansible does not parse',
      ]);
      expect(failures.length > 0).to.equal(row.gate === 'fails');
      if (row.missing === undefined) return;
      expect([...tasks, ...files].map(({ status }) => status)).to.include('fails');
      for (const { variable, was_at: wasAt, loss } of failures)
        expect([variable, wasAt, loss]).to.deep.equal([
          'depot',
          row.missing.wasAt,
          row.missing.loss,
        ]);
    });

  const inventory = (vars: string): string =>
    `plugin: inventory-script\nhosts: [{name: web1, vars: {${vars}}}]\n`;
  const site = '- {hosts: all, tasks: [{command: "join {{ depot }}"}]}\n';
  const project = {
    'site.yml': site,
    'prod/inventory.yaml': inventory('depot: a'),
    'stage/inventory.yaml': inventory('depot: a'),
  };
  const harmless = { 'prod/inventory.yaml': inventory('depot: b') };
  const breaking = { ...harmless, 'stage/inventory.yaml': inventory('') };

  for (const [vars, gate] of [
    ['', 'passes'],
    ['depot: a', 'fails'],
  ] as const)
    it(`${gate} for a new host without a name that the others ${vars ? 'have' : 'lack too'}`, async () => {
      const run = await diffWorkingTree(
        { 'site.yml': site, 'inventory.yaml': inventory(vars) },
        { 'inventory.yaml': inventory(vars).replace(']', ', {name: web2}]') },
        [...flags, '--json'],
      );
      expect(parse(run).gate).to.equal(gate);
    });

  it('fails if one of several inventories does', async () => {
    const { gate, inventories } = parse(
      await diffWorkingTree(project, breaking, ['-r', ...flags, '--json']),
    );
    expect(gate).to.equal('fails');
    expect(inventories.map(({ status, diff }) => `${status} ${diff.gate}`)).to.deep.equal([
      'changed passes',
      'changed fails',
    ]);
  });

  for (const more of ['-r', '-r --markdown', '-r --json', '-i stage/inventory.yaml'])
    it(`has its exit codes with ${more}`, async () => {
      const exitCodes: number[] = [];
      for (const vars of ['depot: b', '', '['])
        exitCodes.push(
          (
            await diffWorkingTree(project, { 'stage/inventory.yaml': inventory(vars) }, [
              ...flags,
              ...more.split(' '),
            ])
          ).exitCode,
        );
      expect(exitCodes).to.deep.equal([0, 1, 2]);
    });

  it('does not say that it passes if an inventory has errors', async () => {
    const edit = { 'stage/inventory.yaml': inventory('[') };
    expect(parse(await diffWorkingTree(project, edit, ['-r', ...flags, '--json'])).gate).to.equal(
      'unknown',
    );
  });

  it('adds no field without the flag', async () => {
    const { stdout, exitCode } = await diffWorkingTree(project, breaking, [
      '-r',
      '--tasks',
      '--json',
    ]);
    expect(exitCode).to.equal(1);
    expect(stdout).not.to.match(/"gate"|"failures"/);
  });

  it('needs no --tasks', async () => {
    const plain = await diffFolders(project, harmless, flags.slice(1));
    expect(plain.stdout).to.include('The gate passes');
    expect(plain).to.deep.equal(await diffFolders(project, harmless, flags));
  });

  it('does not redact a value that is not defined', async () => {
    const files = {
      'inventory.yaml': inventory(''),
      'group_vars/all.yml':
        'depot: !vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  3031\napi_password: hunter2hunter2\n',
      'site.yml': '- {hosts: all, tasks: [{command: "join {{ depot }} {{ api_password }}"}]}\n',
    };
    const run = await diffFolders(files, { 'group_vars/all.yml': '{}\n' }, [...flags, '--json']);
    expect(parse(run).tasks[0]?.lines.join())
      .to.include('join ⟦depot⟧ ⟦api_password⟧')
      .and.not.match(/redacted|hunter2/);
  });

  it('does not print a missing name that is computed from a secret', async () => {
    const files = {
      'inventory.yaml': inventory('api_password: hunter2hunter2'),
      'site.yml': site.replace('depot', '1'),
    };
    const edit = { 'site.yml': site.replace('depot', "lookup('vars', api_password)") };
    const run = await diffFolders(files, edit, [...flags, '--json']);
    expect(parse(run).gate).to.equal('fails');
    expect(run.stdout).not.to.include('hunter2');
  });
});
