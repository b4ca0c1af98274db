/**
 * The groups of `variables: groups` do not change which hosts a pattern selects, unless it matches
 * their prefix; and `hosts` selects what Ansible selects, even then.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { join } from 'node:path';
import { carrierPrefix } from '../../../src/ansible/output/carriers.js';
import { ansibleVersions, projectRoot } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

const name = fc
  .tuple(
    fc.constantFrom('db', 'web', 'cache', 'face', 'dc', 'ad', 'EU', 'QA', 'be', 'val'),
    fc.constantFrom('', '_a', '_fe', '_'),
    fc.integer({ min: 0, max: 99 }).map((number) => String(number).padStart(2, '0')),
  )
  .map((parts) => parts.join(''));

const fleet = fc.uniqueArray(name, { minLength: 10, maxLength: 16 }).chain((names) => {
  const tags = names.slice(0, 4);
  const piece = fc
    .tuple(fc.constantFrom(...names), fc.nat(4), fc.integer({ min: 2, max: 4 }))
    .map(([whole, start, length]) => ({
      whole,
      part: whole.slice(Math.min(start, whole.length - 2)).slice(0, length),
    }));
  return fc.record({
    tags: fc.constant(tags),
    hosts: fc.tuple(
      ...names
        .slice(4)
        .map((host) =>
          fc.record({ name: fc.constant(host), tags: fc.subarray(tags, { maxLength: 2 }) }),
        ),
    ),
    port: fc.nat(),
    pieces: fc.array(piece, { minLength: 3, maxLength: 3 }),
  });
});

async function print(text: string, args: readonly string[]): Promise<string> {
  const system = memorySystem({ '/fleet/inventory.yaml': text }, { cwd: '/fleet' });
  return (await runCommandLine(system, args)).stdout;
}

const versions = await ansibleVersions();

describe('host patterns with `variables: groups`', () => {
  const cases = fc.sample(fleet, 200).map(({ tags, hosts, port, pieces }) => {
    const definitions = tags.map((tag, order) => [tag, { order, vars: { [`v${order}`]: [port] } }]);
    const text = (variables: string): string =>
      JSON.stringify({
        ansible: { variables },
        tags: Object.fromEntries(definitions) as object,
        hosts,
      });
    const patterns = pieces.flatMap(({ whole, part }) =>
      [`*${part}*`, `!*${part}*`, `${part}*`, `*${part}`, `~.*${part}`, `${whole}:&*${part}*`].map(
        (pattern) => ({
          pattern,
          fitsPrefix: carrierPrefix.includes(part) || /^_[JQXZ]+$/.test(part),
        }),
      ),
    );
    return { plain: text('hosts'), grouped: text('groups'), patterns };
  });
  const requests: { list: string; patterns: string[] }[] = [];
  const previews: string[][][] = [];
  const previewed = ['*val*', 'inv*:!*0*'];

  before(async () => {
    for (const { plain, grouped, patterns } of cases) {
      const texts = [...previewed, ...patterns.map(({ pattern }) => pattern)];
      for (const text of [plain, grouped])
        requests.push({ list: await print(text, ['--list']), patterns: texts });
      const preview = async (pattern: string) =>
        (await print(grouped, ['hosts', pattern])).split('\n').slice(0, -1);
      previews.push(await Promise.all(texts.slice(0, previewed.length + 1).map(preview)));
    }
    expect(requests.filter(({ list }) => list.includes(carrierPrefix))).to.have.length.above(150);
  });

  for (const ansible of versions)
    it(`select the same hosts as without it, in ${ansible.label}`, async () => {
      const { code, stdout, stderr } = await ansible.run(
        'python',
        [join(projectRoot, 'test', 'support', 'select-hosts.py')],
        {
          input: JSON.stringify(requests),
          env: {
            ANSIBLE_INVENTORY_ENABLED: 'script',
            ANSIBLE_INVENTORY_UNPARSED_FAILED: 'true',
            ANSIBLE_HOST_PATTERN_MISMATCH: 'ignore',
          },
        },
      );
      expect(code, stderr).to.equal(0);
      const answers = JSON.parse(stdout) as string[][][];
      for (const [index, { grouped, patterns }] of cases.entries()) {
        const [without = [], withGroups = []] = answers.slice(2 * index, 2 * index + 2);
        expect(previews[index], grouped).to.deep.equal(withGroups.slice(0, previewed.length + 1));
        for (const [position, { pattern, fitsPrefix }] of patterns.entries()) {
          const at = position + previewed.length;
          if (!fitsPrefix)
            expect(withGroups[at], `${pattern} in ${grouped}`).to.deep.equal(without[at]);
        }
      }
    });
});
