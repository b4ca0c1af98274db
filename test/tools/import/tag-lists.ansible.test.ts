/** An import keeps the order of each group's hosts, also after its tags have moved to a common file. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { findReorderedGroups } from '../../../src/tools/import/host-order.js';
import { temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { importIn, importServers } from '../../support/import.js';

const [server] = await importServers(1);

const source = `[queue]
ash
birch
[cache]
birch
ash
[cache:vars]
size=4
[backend:children]
cache
queue
`;

function project(): string {
  const folder = temporaryFolder('lists');
  writeFileSync(join(folder, 'old.ini'), source);
  return folder;
}

const check = ['--check', '--all-variables', '-i', 'old.ini', '-o', 'inventory.yaml'];
const verified = 'verified: every host and group matches the sources';

describe('the order of imported hosts', function () {
  it('is kept for two groups that disagree, and after a tag has moved to a common file', async () => {
    const folder = project();
    const system = server.systemIn(folder);
    const imported = await importIn(
      system,
      '--all-variables',
      '-i',
      'old.ini',
      '-o',
      'inventory.yaml',
    );
    expect(imported.stdout, imported.stderr).to.include(verified);
    const path = join(folder, 'inventory.yaml');
    const text = readFileSync(path, 'utf8');
    expect(text).to.include('hosts: [ash, birch]').and.include('hosts: [birch, ash]');
    const before = await runCommandLine(system, ['inventory.yaml', '--list']);

    const [definition = ''] = /^ {2}cache:\n(?: {4}.*\n)+/m.exec(text) ?? [];
    const list = '    hosts: [birch, ash]\n';
    expect(definition).to.include(list).and.include('size: 4');
    writeFileSync(join(folder, 'common.yaml'), `tags:\n${definition.replace(list, '')}`);
    writeFileSync(path, `${text.replace(definition, `  cache:\n${list}`)}include: [common.yaml]\n`);
    const after = await runCommandLine(system, ['inventory.yaml', '--list']);
    expect(after).to.deep.equal({ exitCode: 0, stdout: before.stdout, stderr: '' });
    expect((await importIn(system, ...check)).stdout).to.include(verified);
  });

  it('is only a warning in the check of an inventory with tags on its hosts', async () => {
    const folder = project();
    writeFileSync(
      join(folder, 'inventory.yaml'),
      `ansible: {group_variables: true, child_order: written}
tags:
  cache: {order: 20, includes: [backend], vars: {size: 4}}
  queue: {order: 20, includes: [backend]}
  backend: {}
hosts:
  - {name: birch, tags: [queue, cache]}
  - {name: ash, tags: [queue, cache]}
`,
    );
    const { exitCode, stderr } = await importIn(server.systemIn(folder), ...check);
    expect(exitCode, stderr).to.equal(0);
    expect(stderr).to.include(
      'group `queue` changes (to keep it, list them in the `hosts` of the tag)',
    );
  });
});

describe('the comparison of two orders', () => {
  /** In a row, the hosts of one word come in any order. */
  const rows: readonly (readonly [before: string, after: string, differs: boolean])[] = [
    ['a b c', 'a b c', false],
    ['a b c', 'b a c', true],
    ['a bc', 'a c b', false],
    ['a b c', 'a bc', true],
    ['a bc', 'b a c', true],
  ];
  const answer = (order: string): Parameters<typeof findReorderedGroups>[0] => ({
    members: new Map([['web', order.split(' ').map((word) => word.split(''))]]),
  });
  for (const [before, after, differs] of rows)
    it(`finds ${differs ? 'a' : 'no'} change from "${before}" to "${after}"`, () => {
      expect(findReorderedGroups(answer(before), answer(after))).to.deep.equal(
        differs ? ['web'] : [],
      );
    });
});
