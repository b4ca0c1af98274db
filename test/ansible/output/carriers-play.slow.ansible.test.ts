/**
 * Real Ansible sees the same host variables with `variables: groups` as with `variables: hosts`, in
 * lists and in plays.
 */
import { expect } from 'chai';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { carrierPrefix } from '../../../src/ansible/output/carriers.js';
import {
  exampleVersions,
  moreAnsibleVersions,
  projectRoot,
  quietly,
  temporaryFolder,
  type Ansible,
} from '../../support/ansible.js';
import { parseInventory } from '../../support/inventory-json.js';
import { listOf, writeInventory } from '../../support/tool.js';

const versions = [...(await exampleVersions()), ...(await moreAnsibleVersions(['2.18']))];
const fixtures = join(projectRoot, 'test', 'fixtures');
const body = readFileSync(join(fixtures, 'carriers', 'play', 'body.yaml'), 'utf8');
const play = join(fixtures, 'carriers', 'play', 'play.yml');
const password = ['--vault-password-file', join(fixtures, 'ansible', 'secrets', 'password.txt')];
const modes = ['hosts', 'groups'] as const;

/** Another source with groups of the same names, other values, and hosts of its own. */
const second = `
tags: {web: {vars: {colour: second, deep: {one: second}}}, east: {vars: {zone: {name: other}}}}
hosts: [{name: second1, tags: [web, east], transport: {type: local}}, {name: second2, tags: [web, east], transport: {type: local}}]
`;
const constructed = `
plugin: constructed
strict: false
compose: {made: deep.one.x | default(0)}
groups: {with_zone: zone is defined}
keyed_groups: [{prefix: t, key: inventory_tags}, {prefix: c, key: colour}]
`;

const folder = temporaryFolder('carriers');
writeFileSync(join(folder, 'made.constructed.yml'), constructed);
const sourcesOf = (mode: (typeof modes)[number]): readonly string[] =>
  [body, second].map((text, index) =>
    writeInventory(folder, `${text}ansible: {variables: ${mode}}\n`, `${mode}${index}.yaml`),
  );
const sources = { hosts: sourcesOf('hosts'), groups: sourcesOf('groups') };

/** Returns the output of a program in each mode. */
async function runInBothModes(
  ansible: Ansible,
  program: string,
  args: (mode: (typeof modes)[number]) => readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<readonly string[]> {
  const outputs: string[] = [];
  for (const mode of modes) outputs.push(await quietly(ansible, program, args(mode), { env }));
  return outputs;
}

it('the inventory has carrier groups, and far fewer values on hosts', async () => {
  const [hosts, groups] = await Promise.all(modes.map((mode) => listOf(sources[mode][0] ?? '')));
  expect(hosts).to.not.include(carrierPrefix);
  expect(Object.keys(parseInventory(groups ?? '').groups).join()).to.include(carrierPrefix);
  expect(parseInventory(groups ?? '').hostvars.web1).to.have.keys('colour');
});

/** Returns the output of each task for each host, sorted because hosts respond in any order. */
function inOrder(output = ''): readonly string[] {
  return output
    .split(/^(?=\w+: \[|[A-Z]+ )/m)
    .map((part) => part.trim())
    .sort();
}

for (const ansible of versions) {
  describe(`${ansible.label} sees the same values on hosts and on carrier groups`, function () {
    it('in its list, even when combined with a second source and a constructed one', async () => {
      const [hosts = '', groups = ''] = await runInBothModes(
        ansible,
        'ansible-inventory',
        (mode) => [
          ...sources[mode].flatMap((source) => ['-i', source]),
          '-i',
          join(folder, 'made.constructed.yml'),
          '--list',
        ],
      );
      const [expected, actual] = [hosts, groups].map(parseInventory);
      expect(actual?.hostvars).to.deep.equal(expected?.hostvars);
      const ordinaryGroups = Object.entries(actual?.groups ?? {}).filter(
        ([name]) => !name.startsWith(carrierPrefix) && name !== 'all',
      );
      expect(Object.fromEntries(ordinaryGroups)).to.deep.equal(
        Object.fromEntries(
          Object.entries(expected?.groups ?? {}).filter(([name]) => name !== 'all'),
        ),
      );
    });

    const runs: readonly (readonly [
      string,
      readonly string[],
      Readonly<Record<string, string>>,
    ])[] = [
      ['', [], {}],
      [
        ' with --limit and hash_behaviour=merge',
        ['--limit', 'web*:db1:old1:localhost'],
        { ANSIBLE_HASH_BEHAVIOUR: 'merge' },
      ],
    ];
    for (const [title, extraArgs, env] of runs) {
      it(`in a play${title}`, async () => {
        const [hosts, groups] = await runInBothModes(
          ansible,
          'ansible-playbook',
          (mode) => [
            ...sources[mode].flatMap((source) => ['-i', source]),
            play,
            ...password,
            ...extraArgs,
          ],
          env,
        );
        expect(hosts).to.include('grey web1 2');
        expect(inOrder(groups)).to.deep.equal(inOrder(hosts));
      });
    }
  });
}
