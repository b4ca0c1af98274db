/** Completion: what is offered. */
import { expect } from 'chai';
import { complete } from '../../src/cli/completion/complete.js';
import { usages } from '../../src/cli/usage.js';
import { memorySystem } from '../support/memory-system.js';
import { testRepository } from '../support/repository.js';

const inventory = `#!/usr/bin/env inventory-script
---
include: [more/tags.yaml, 'more/hosts/*.yaml']
tags:
  # not a tag:
  home: {order: 1}
  "net": {order: 2, includes: [home]}
hosts:
  - name: gena      # the first
    tags: [home]
  - {name: "lanst", tags: [net]}
  - tags: [home]
    vars: {name: no}
    name: 'pe2'
  - name: web[01:03].example.org
services:
  vmango: {order: 20, file: vmango.yaml}
exports:
  vpc_id: {type: string}
  dns: {value: [192.0.2.53]}
vars:
  hosts:
    - name: no
`;
const files = {
  '/fleet/inventory.yaml': inventory,
  '/fleet/more/tags.yaml': 'tags:\n  office: {}\n',
  '/fleet/more/hosts/a.yaml': 'hosts:\n- name: fe80::1\n- name: db1\n',
};
const system = memorySystem(files, { cwd: '/fleet' });
const hosts = [
  'gena',
  'lanst',
  'pe2',
  'web01.example.org',
  'web02.example.org',
  'web03.example.org',
  'fe80::1',
  'db1',
];

function offered(line: string): { readonly otherwise: string; readonly words: readonly string[] } {
  const words = line.split(' ');
  const [otherwise = '', ...lines] = complete(system, words, '/usr/bin/inventory-script')
    .trimEnd()
    .split('\n');
  return { otherwise, words: lines.map((line) => line.split('\t')[0] ?? '') };
}

const commandWords = usages.map((usage) => usage.name).filter((each) => each !== '');

describe('complete', () => {
  const rows: [line: string, otherwise: string, words: readonly string[]][] = [
    ['inventory-script ', 'files', commandWords],
    ['inventory-script va', 'files', ['validate']],
    ['inventory-script inventory.yaml ', 'nothing', commandWords],
    ['inventory-script show --host ', 'nothing', hosts],
    ['inventory-script show --host l', 'nothing', ['lanst']],
    ['inventory-script show --host=l', 'nothing', ['--host=lanst']],
    ['inventory-script show --host gena,p', 'nothing', ['gena,pe2']],
    ['inventory-script --host g', 'nothing', ['gena']],
    ['inventory-script --list --tag ', 'nothing', ['home', 'net', 'office']],
    ['inventory-script show --tag=home,', 'nothing', ['--tag=home,net', '--tag=home,office']],
    ['inventory-script validate --service v', 'nothing', ['vmango']],
    ['./inventory.yaml show --host ge', 'nothing', ['gena']],
    ['inventory-script -i nowhere.yaml show --host ', 'nothing', []],
    ['inventory-script nowhere.yaml show --host ', 'nothing', []],
    ['inventory-script explain ', 'nothing', hosts],
    ['inventory-script explain gena --against ', 'nothing', hosts],
    ['inventory-script explain gena ', 'nothing', []],
    ['inventory-script explain check/unknown-t', 'nothing', ['check/unknown-tag']],
    ['inventory-script hosts h', 'nothing', ['home']],
    ['inventory-script hosts home,!l', 'nothing', ['home,!lanst']],
    ['inventory-script hosts --limit home:&s', 'nothing', ['home:&service_vmango']],
    ['inventory-script hosts --limit=g', 'nothing', ['--limit=gena']],
    ['inventory-script hosts --columns host,u', 'nothing', ['host,user']],
    ['inventory-script graph --focus v', 'nothing', ['vmango']],
    ['inventory-script graph --format s', 'nothing', ['svg']],
    [
      'inventory-script graph ',
      'nothing',
      ['all', 'ungrouped', 'home', 'net', 'office', 'service_vmango'],
    ],
    ['inventory-script cache ', 'nothing', ['show', 'clear']],
    ['inventory-script completion z', 'nothing', ['zsh']],
    ['inventory-script show --format y', 'nothing', ['yaml']],
    ['inventory-script validate --format=s', 'nothing', ['--format=sarif']],
    ['inventory-script show --fo', 'nothing', ['--format']],
    ['inventory-script init --format ', 'nothing', []],
    ['inventory-script show --strict --st', 'nothing', []],
    ['inventory-script validate --strict --st', 'nothing', []],
    ['inventory-script show --tag home --ta', 'nothing', ['--tag']],
    ['inventory-script validate ', 'files', []],
    ['inventory-script -i ', 'files', []],
    ['inventory-script init ', 'folders', []],
    ['inventory-script exports ', 'nothing', ['vpc_id', 'dns']],
    ['inventory-script exports vp', 'nothing', ['vpc_id']],
    ['inventory-script exports vpc_id --ra', 'nothing', ['--raw']],
    [
      'inventory-script state ',
      'nothing',
      ['show', 'history', 'rollback', 'pull', 'push', 'purge', 'unlock'],
    ],
    ['inventory-script apply --set-file ', 'files', []],
    ['inventory-script diff ', 'files', []],
    ['inventory-script diff --consumers ', 'folders', []],
  ];
  for (const [line, otherwise, words] of rows) {
    it(`offers for “${line}” ${words.length === 0 ? otherwise : words.slice(0, 3).join(' ')}`, () => {
      expect(offered(line)).to.deep.equal({ otherwise, words });
    });
  }

  it('offers branches and tags of the repository, also in a linked worktree', () => {
    const repository = testRepository({ 'fleet/inventory.yaml': 'hosts: []\n' });
    for (const name of ['heads/fix/ntp', 'remotes/origin/main', 'tags/v1', 'notes/commits'])
      repository.git('update-ref', `refs/${name}`, 'HEAD');
    repository.git('worktree', 'add', '--detach', 'two');
    const revisions = ['HEAD', 'fix/ntp', 'main', 'origin/main', 'v1'];
    for (const cwd of ['.', 'two/fleet']) {
      const answer = (...words: string[]): string[] =>
        complete(repository.system(cwd), ['inventory-script', 'diff', ...words], '/x')
          .trimEnd()
          .split('\n');
      expect(answer('')).to.deep.equal(['files', ...revisions]);
      expect(answer('main', 'f')).to.deep.equal(['files', 'fix/ntp']);
      expect(answer('--git', 'x')).to.deep.equal(['files']);
    }
  });

  it('describes commands and flags', () => {
    expect(complete(system, ['inventory-script', 'validate', '--str'], '/x')).to.equal(
      'nothing\n--strict\ttreat warnings as errors\n',
    );
  });

  it('offers and prints nothing if the inventory cannot be read', () => {
    for (const text of [
      'hosts: [\n',
      '- a\n',
      '\x00',
      '',
      'hosts:\n  - {name: [}\n',
      '$ANSIBLE_VAULT;1.1;AES256\n31\n',
    ]) {
      const broken = memorySystem({ '/inventory.yaml': text });
      expect(complete(broken, ['inventory-script', 'show', '--host', ''], '/x'), text).to.equal(
        'nothing\n',
      );
    }
    expect(
      complete(
        memorySystem({ '/inventory.yaml': { failure: 'forbidden' } }),
        ['inventory-script', 'show', '--host', ''],
        '/x',
      ),
    ).to.equal('nothing\n');
  });
});

describe('completion in an inventory with host sources', () => {
  const withSource = memorySystem(
    {
      '/w/inventory.yaml':
        'host_sources: {racks: {type: csv, file: a.csv, fields: {name: hostname}}}\nhosts: [{each: racks, name: "${racks.name}"}]\n',
      '/w/a.csv': 'name\nweb1\n',
    },
    { cwd: '/w' },
  );
  for (const [command, word] of [
    ['refresh', 'racks'],
    ['explain', 'web1'],
  ] as const)
    it(`offers ${word} to ${command}`, () => {
      const words = ['inventory-script', command, ''];
      expect(complete(withSource, words, '/usr/bin/inventory-script')).to.equal(
        `nothing\n${word}\n`,
      );
    });
});
