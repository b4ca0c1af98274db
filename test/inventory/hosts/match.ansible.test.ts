/**
 * The law of `match`: a tag gets the hosts that Ansible selects with the same pattern. Ansible reads a generated
 * inventory and evaluates each pattern on its groups. No wildcard fits a group, since only Ansible would match that.
 * `MATCH_CASES` is the number of inventories, each with thirty patterns.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ansibleVersions, projectRoot, temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { systemIn } from '../../support/golden.js';

const versions = await ansibleVersions();
const seed = Number(process.env.SEED ?? 1);
const numRuns = Number(process.env.MATCH_CASES ?? 2);

const hosts = [
  'db1',
  'db2',
  'db10',
  'mq1',
  'mq2.example.org',
  'dba.example.org',
  'Db3',
  '192.0.2.7',
];
const plainTags = ['site-a', 'site_b', 'web', 'eu', 'canary'];
const globs = ['*', 'db*', 'db?', '*.example.org', 'db[12a]*', 'db[!1]*', '192.*', 'x*'];
const regexes = ['~db', '~db\\d$', '~(db|mq)[0-9]+', '~.*\\.org', '~b1', '~mq1|db2'];
const patternTags = Array.from({ length: 30 }, (_, index) => `tag${index}`);

/** A pattern names only earlier tags, so that there is no cycle. */
function patternFor(index: number): fc.Arbitrary<string | string[]> {
  const name = fc.oneof(
    ...[plainTags, ['all', ...patternTags.slice(0, index)], hosts, globs, regexes].map((names) =>
      fc.constantFrom(...names),
    ),
  );
  const term = fc.tuple(fc.constantFrom('', '', '&', '!'), name).map((parts) => parts.join(''));
  return fc
    .tuple(fc.array(term, { minLength: 1, maxLength: 4 }), fc.constantFrom(':', ',', ', ', 'list'))
    .map(([terms, separator]) => (separator === 'list' ? terms : terms.join(separator)));
}

const plainTagAt = (index: number) =>
  fc.record({
    order: fc.constant(index),
    hosts: fc.subarray(hosts, { maxLength: 3 }),
    includes: fc.subarray(plainTags.slice(0, index), { maxLength: Math.min(index, 1) }),
  });

const hostNamed = (name: string) =>
  fc.record({
    name: fc.constant(name),
    tags: fc.subarray(plainTags, { maxLength: 2 }),
    disabled: fc.nat(7).map((number) => number === 7),
  });

const inventories = fc.record({
  plain: fc.tuple(...plainTags.map((_, index) => plainTagAt(index))),
  patterns: fc.tuple(...patternTags.map((_, index) => patternFor(index))),
  entries: fc.tuple(...hosts.map(hostNamed)),
});

describe(`the \`match\` of a tag (seed ${seed})`, () => {
  const script = readFileSync(join(projectRoot, 'test', 'support', 'host-patterns.py'), 'utf8');

  for (const ansible of versions)
    for (const [index, sample] of fc.sample(inventories, { seed, numRuns }).entries())
      it(`selects what ${ansible.label} selects, in inventory ${index}`, async () => {
        const { plain, patterns, entries } = sample;
        const tags = Object.fromEntries<unknown>([
          ...patternTags
            .map((name, position) => [name, { match: patterns[position] }] as const)
            .reverse(),
          ...plainTags.map((name, position) => [name, plain[position]] as const),
        ]);
        const cwd = temporaryFolder('match');
        const inventory = join(cwd, 'inventory.yaml');
        const text = JSON.stringify({ plugin: 'inventory-script', tags, hosts: entries });
        writeFileSync(inventory, `#!/usr/bin/env inventory-script\n${text}\n`, { mode: 0o755 });
        const listed = await runCommandLine(systemIn(cwd), [inventory, '--list']);
        expect(listed.exitCode, listed.stderr).to.equal(0);
        const groups = JSON.parse(listed.stdout) as Record<string, { hosts: string[] }>;
        const input = JSON.stringify({
          inventory,
          cases: patterns.map((pattern) => ({ pattern })),
        });
        const { code, stdout, stderr } = await ansible.run('python', ['-c', script], {
          cwd,
          input: input.replaceAll('site-a', 'site_a'),
        });
        expect(code, stderr).to.equal(0);
        const answers = JSON.parse(stdout) as { hosts: string[] }[];
        const describeTag = (members: readonly string[] | undefined, position: number): string =>
          `${JSON.stringify(patterns[position])} → ${members?.join()}`;
        expect(patternTags.map((name) => groups[name]?.hosts).map(describeTag), text).to.deep.equal(
          answers
            .map((answer) => hosts.filter((host) => answer.hosts.includes(host)))
            .map(describeTag),
        );
        expect(answers.filter((answer) => answer.hosts.length > 0)).to.have.length.above(5);
      });
});
