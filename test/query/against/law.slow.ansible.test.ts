/**
 * `explain --against` lists a path exactly if `ansible-inventory` gives the two hosts different values there.
 * The inventories are random, and all their pairs of hosts are compared. `ORDINARY_PROJECTS` sets their number.
 */
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'chai';
import fc from 'fast-check';
import { temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { listValues, ordinaryProject } from '../../support/ordinary.js';
import { writeFiles } from '../../support/repository.js';

const count = Number(process.env.ORDINARY_PROJECTS ?? 5);
const [server] = await importServers(1);
const sources = ['-i', 'one/hosts', '-i', 'two/hosts', '-i', 'templates.yml'];

/** `ansible-inventory` evaluates no template, so these only copy a variable. */
const templates = `all:
  hosts: {h1: , h2: , h3: }
  vars: {copy_p: "{{ p | default(0) }}", copy_m: "{{ m | default({}) }}"}
`;

const pairs = [
  ['h1', 'h2'],
  ['h3', 'h1'],
  ['h2', 'h3'],
] as const;

type Values = Readonly<Record<string, unknown>>;
type Row = readonly [path: string, first: unknown, second: unknown];

interface Listed {
  readonly path: string;
  readonly status: string;
  readonly sides: readonly { value?: unknown; evaluation?: { value?: unknown } }[];
}

/** The generator makes all values different. Here, two lines should often agree. */
function withFewValues(files: Readonly<Record<string, string>>): Record<string, string> {
  const shrink = (text: string): string =>
    text.replaceAll(/\b[1-9]\d\d\b/g, (number) => String(1 + (Number(number) % 2)));
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [path, shrink(text)]));
}

function isMap(value: unknown): value is Values {
  return typeof value === 'object' && value !== null;
}

function listDifferences(first: Values, second: Values, prefix = ''): readonly Row[] {
  return Object.keys({ ...first, ...second }).flatMap((key): readonly Row[] => {
    const [left, right] = [first[key], second[key]];
    if (isMap(left) && isMap(right)) return listDifferences(left, right, `${prefix}${key}.`);
    return isDeepStrictEqual(left, right) ? [] : [[prefix + key, left, right]];
  });
}

function copiesOf({ p = 0, m = {} }: Values): Values {
  return { copy_p: p, copy_m: m };
}

describe('explain --against', function () {
  it('lists exactly the values that differ in Ansible, and shows them', async () => {
    const tally = { different: 0, derived: 0, equal: 0 };
    for (const files of fc.sample(ordinaryProject.map(withFewValues), count)) {
      const folder = temporaryFolder('against');
      writeFiles(folder, { ...files, 'templates.yml': templates });
      const system = server.systemIn(folder);
      const values = await listValues(system, sources);
      expect(values, JSON.stringify(files, null, 1)).to.not.equal(undefined);
      for (const [host, other] of pairs) {
        const args = [...sources, 'explain', host, '--against', other, '--json'];
        const { exitCode, stdout, stderr } = await runCommandLine(system, args);
        expect(exitCode, stderr).to.equal(0);
        const { variables } = JSON.parse(stdout) as { variables: readonly Listed[] };
        const rowsOf = (status: string): readonly unknown[] =>
          variables
            .filter((listed) => listed.status === status)
            .map(({ path, sides }) => [path, ...sides.map((one) => (one.evaluation ?? one).value)]);
        const [first = {}, second = {}] = [values?.[host], values?.[other]];
        const different = listDifferences(first, second);
        const derived = listDifferences(copiesOf(first), copiesOf(second));
        const title = `${host} against ${other} in ${JSON.stringify(files, null, 1)}`;
        expect(rowsOf('different'), title).to.have.deep.members(different);
        expect(rowsOf('derived'), title).to.have.deep.members(derived);
        expect(rowsOf('unknown'), title).to.deep.equal([]);
        tally.different += different.length;
        tally.derived += derived.length;
        tally.equal += ['p', 'q', 'r'].filter((name) => (first[name] ?? 0) === second[name]).length;
      }
    }
    for (const [kind, number] of Object.entries(tally)) expect(number, kind).to.be.above(0);
  });
});
