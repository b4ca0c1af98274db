/** With `variables: groups`, a selection leaves each value where it is in the whole inventory. */
import { expect } from 'chai';
import { carrierPrefix } from '../../../src/ansible/output/carriers.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

interface Listed {
  readonly hosts?: readonly string[];
  readonly vars?: Readonly<Record<string, unknown>>;
  readonly hostvars?: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
}

const inventory = (more: string): string => `ansible: {variables: groups}
services:
  a: {order: 1, configs: {main: {path: /a, template: {inline: a}}}}
  b: {order: 2, configs: {main: {path: /b, template: {inline: b}}}}
tags:
  web: {vars: {ntp: web, backup: web}, services: {a: {}, b: {}}}
  eu: {vars: {zone: eu}}
  us: {vars: {zone: us}}
hosts:
  - {name: web1, tags: [web, eu]}
  - {name: web2, tags: [web, us]}
${more}`;

const run = (text: string, line: string) =>
  runCommandLine(
    memorySystem({ '/p/inventory.yaml': text, '/p/group_vars/all.yml': 'ntp: all\nzone: all\n' }),
    `${line} -i /p/inventory.yaml`.split(' '),
  );

/** The variables of `web1` that are on carrier groups, and those on the host. */
async function split(
  text: string,
  selection: string,
): Promise<readonly [Record<string, unknown>, unknown]> {
  const { stdout, stderr } = await run(text, `--list${selection}`);
  expect(stderr).to.equal('');
  const groups = JSON.parse(stdout) as Record<string, Listed>;
  const carriers = Object.entries(groups).filter(
    ([name, { hosts }]) => name.startsWith(carrierPrefix) && hosts?.includes('web1'),
  );
  return [
    Object.fromEntries(carriers.flatMap(([, { vars = {} }]) => Object.entries(vars))),
    groups._meta?.hostvars?.web1,
  ];
}

describe('a selection with carrier groups', () => {
  it('keeps a value on its group, even for a single host', async () => {
    const whole = await split(inventory(''), '');
    expect(whole[0]).to.include({ ntp: 'web' });
    expect(await split(inventory(''), ' --tag eu')).to.deep.equal(whole);
  });

  it('keeps a value on its hosts, even if they could share it', async () => {
    const text = inventory('  - {name: web3, tags: [web, eu]}\n');
    expect(await split(text, ' --tag eu')).to.deep.equal(await split(text, ''));
  });

  it('has the selected services', async () => {
    const [carried] = await split(inventory(''), ' --tag eu --service b');
    expect(carried).to.include({ ntp: 'web' });
    expect(carried.inventory_services).to.have.length(1).and.have.nested.property('0.name', 'b');
  });

  it('ignores the errors of other hosts', async () => {
    const text = inventory('  - {name: web3, tags: [us, clash]}\n').replace(
      'tags:\n',
      'tags:\n  clash: {vars: {zone: x}}\n',
    );
    expect((await run(text, '--list')).exitCode).to.equal(1);
    expect((await split(text, ' --tag eu'))[0]).to.include({ ntp: 'web' });
    expect((await run(text, 'get web1 ntp')).stdout).to.equal('all\n');
  });
});
