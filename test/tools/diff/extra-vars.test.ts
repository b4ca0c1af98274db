/** `diff` reads an `@FILE` of `-e` from each side. */
import { expect } from 'chai';
import { nodeSystem } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository, type Files } from '../../support/repository.js';

const project = {
  '.gitignore': 'ignored.yml\n',
  'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: web1, vars: {port: 1}}]\n',
  'site.yml': '- {hosts: all, tasks: [debug: {var: port}]}\n',
  'changed.yml': 'port: 2\n',
};

describe('diff with -e', () => {
  const rows: readonly (readonly [title: string, Files, flags: string, expected: string])[] = [
    ['compares a changed file', { 'changed.yml': 'port: 3\n' }, '-e @changed.yml', '~ port  2 → 3'],
    [
      'does so for plays',
      { 'changed.yml': 'port: 3\n' },
      '-e @changed.yml --all-playbooks',
      '~ port  2 → 3',
    ],
    ['does so with -r', { 'changed.yml': 'port: 3\n' }, '-e @changed.yml -r', '~ port  2 → 3'],
    ['compares an added file', { 'added.yml': 'port: 3\n' }, '-e @added.yml', '~ port  1 → 3'],
    [
      'takes an ignored file for both sides',
      { 'ignored.yml': 'port: 3\n' },
      '-e @ignored.yml',
      'no differences',
    ],
  ];
  for (const [title, edit, flags, expected] of rows)
    it(title, async () => {
      const repository = testRepository(project);
      repository.write(edit);
      const system = { ...nodeSystem, cwd: repository.root };
      const { stdout, stderr } = await runCommandLine(system, ['diff', ...flags.split(' ')]);
      expect(stdout, stderr).to.include(expected).and.not.include('ot compared');
    });
});
