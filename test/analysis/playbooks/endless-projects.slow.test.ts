/** Projects that are too deep or too large to follow to their end. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

const inventory = 'hosts: [{name: web1, vars: {port: 1}}, {name: web2}, {name: db1}]\n';

describe('explain ends quickly with a clear message', () => {
  const repeat = (count: number, file: (index: number) => readonly [string, string]) =>
    Object.fromEntries(Array.from({ length: count }, (_, index) => file(index)));
  const play = (rest: string) => ({ '/site.yml': `- {hosts: all, ${rest}}\n` });
  const cases: readonly (readonly [string, Record<string, string>, string])[] = [
    [
      'a long chain of task files',
      {
        ...play('tasks: [{import_tasks: t0.yml}]'),
        ...repeat(500, (index) => [
          `/t${index}.yml`,
          `- import_tasks: t${index + 1}.yml\n`.repeat(2),
        ]),
      },
      'task files are nested too deeply',
    ],
    [
      'a long chain of dependencies',
      {
        ...play('roles: [r0]'),
        ...repeat(500, (index) => [
          `/roles/r${index}/meta/main.yml`,
          `dependencies: [r${index + 1}, r${index + 1}]\n`,
        ]),
      },
      'roles are nested too deeply',
    ],
    [
      'a long chain of imported roles, beside a role that calls another',
      {
        ...play('roles: [caller, r0]'),
        '/roles/caller/tasks/main.yml': '- include_role: {name: called}\n',
        '/roles/called/tasks/main.yml': '- debug: {var: port}\n',
        ...repeat(6000, (index) => [
          `/roles/r${index}/tasks/main.yml`,
          `- import_role: {name: r${index + 1}}\n`,
        ]),
      },
      'roles are nested too deeply',
    ],
    [
      'roles that all include each other',
      {
        ...play('roles: [r0, absent]'),
        ...repeat(12, (index) => [
          `/roles/r${index}/tasks/main.yml`,
          Array.from({ length: 12 }, (_, other) => `- include_role: {name: r${other}}\n`).join(''),
        ]),
      },
      'the role `absent` is not installed',
    ],
    [
      'imports that double with each level',
      repeat(30, (index) => [
        `/p${index}.yml`,
        index === 29
          ? '- hosts: all\n'
          : `- {import_playbook: p${index + 1}.yml, vars: {a: 1}}\n`.repeat(2),
      ]),
      'too many imports',
    ],
    [
      'a huge file',
      { ...play('vars_files: [big.yml]'), '/big.yml': `port: 2\n${'# padding\n'.repeat(500_000)}` },
      '`big.yml` is larger than 4 MiB',
    ],
  ];
  for (const [title, files, message] of cases)
    it(`on ${title}`, async () => {
      const system = memorySystem({ '/inventory.yaml': inventory, ...files });
      const { exitCode, stdout } = await runCommandLine(system, ['explain', 'web1', 'port', '-v']);
      expect(stdout).to.include('port = 1').and.include(message);
      expect(exitCode).to.equal(0);
    });
});
