/** The script that compares commands, on a project in all notations, and with commands that are made to fail. */
import { expect } from 'chai';
import { compareCommands, type RunCommand } from '../../scripts/compare/compare-commands.js';
import { nodeSystem, overlay } from '../../src/base/platform/system.js';
import { temporaryFolder } from '../support/ansible.js';
import { runCommandLine } from '../support/command-line.js';
import { writeFiles } from '../support/repository.js';

const folder = temporaryFolder('compare');
writeFiles(folder, {
  'inventory.yaml': `hosts:
  - {name: web1, tags: [web]}
  - {name: db1, vars: {address: 192.0.2.9}}
tags:
  web:
    vars:
      packages: [nginx, curl]
      ports: &ports
        - 80
      limits: {cpu: "{{ ports | length }}"}
      paths:
        home: /srv
      peer: '{{ hostvars.db1.address }}'
      banner: |
        {{ ansible_facts.distribution }}
`,
  'site.yml': '- hosts: web1\n  tasks:\n    - debug: {msg: hello}\n',
});
const system = overlay(nodeSystem, { cwd: folder });
const run: RunCommand = (args) => runCommandLine(system, args);

async function compare(runner: RunCommand): Promise<{ kinds: string[]; faults: string[] }> {
  const [kinds, faults]: [string[], string[]] = [[], []];
  const refusal = await compareCommands(runner, ['-i', 'inventory.yaml'], ({ name, kind }, own) => {
    kinds.push(kind);
    faults.push(...own.map((fault) => `${name}: ${fault}`));
  });
  expect(refusal).to.equal(undefined);
  return { kinds, faults };
}

describe('the comparison of commands', () => {
  it('finds no fault in any notation', async () => {
    const { kinds, faults } = await compare(run);
    expect(faults).to.deep.equal([]);
    expect([...new Set(kinds)]).to.have.members([
      'single quotes, hostvars',
      'flow list',
      'anchor or alias',
      'flow map, template',
      'block map',
      'block text, template',
      'plain',
      'probe',
    ]);
  });

  for (const [command, name, answer, fault] of [
    [
      'explain',
      'packages',
      { exitCode: 70, stderr: 'internal error' },
      'explain exits with 70: internal error',
    ],
    ['get', 'peer', { stdout: '"db1"' }, 'get has another value'],
    ['get', 'banner', { exitCode: 0, stderr: '' }, 'get, where hosts has no value, exits with 0: '],
    [
      'explain',
      'limits',
      { stdout: '{"leaves": [{"path": "limits.cpu", "evaluations": [{"value": 2}]}]}' },
      'explain has another value for limits.cpu',
    ],
  ] as const)
    it(`reports "${fault}"`, async () => {
      const { faults } = await compare(async (args) => ({
        ...(await run(args)),
        ...(args[0] === command && args[2] === name && answer),
      }));
      expect(faults).to.deep.equal([`${name}: ${fault}`]);
    });

  it('does not pass a project that it cannot read', async () => {
    const refusal = await compareCommands(run, ['-i', 'missing.yaml'], () => expect.fail());
    expect(refusal).to.match(/^hosts exits with 1: .*missing\.yaml/);
  });
});
