/** The law of `import --variable`: `ansible-inventory` prints the same values afterwards, and only `vars` set the moved variables. */
import { expect } from 'chai';
import fc from 'fast-check';
import { exampleVersions, toolPath } from '../../support/ansible.js';
import { readTree } from '../../support/tools/eject.js';
import { useImport } from '../../support/import.js';
import { writeFolder } from '../../support/plugin.js';
import { propertyRuns } from '../../support/property-runs.js';
import { head } from './variable-rows.js';

const tagNames = ['base', 'db', 'web-eu', 'zone'];
const hostNames = ['h1', 'h2', 'h3', 'solo'];
const paths = [
  'group_vars/all/a.yml',
  'group_vars/all/b.yml',
  ...[...tagNames, 'web_eu'].map((tag) => `group_vars/${tag}.yml`),
  ...hostNames.map((host) => `host_vars/${host}.yml`),
];

const flowValue = fc.constantFrom(
  '1',
  '"two"',
  'null',
  '[a, b]',
  '{}',
  '{k: 1}',
  '{l: {m: 1}, k: 2}',
  '{l: {n: 2}}',
);
const blockValue = fc.oneof(
  flowValue,
  fc.constantFrom(
    '|\n  one\n\n  two',
    '\n- a # item\n- b',
    '\n  # Inside.\n  k: 3',
    '!unsafe "{{ a }}"',
  ),
);
const entries = (value: fc.Arbitrary<string>): fc.Arbitrary<readonly string[]> =>
  fc
    .uniqueArray(fc.tuple(fc.constantFrom('x', 'y', 'other'), value), { selector: ([key]) => key })
    .map((pairs) => pairs.map(([key, text]) => `${key}: ${text}`));
const some = <T>(item: fc.Arbitrary<T>, { length }: readonly unknown[]): fc.Arbitrary<T[]> =>
  fc.array(item, { minLength: length, maxLength: length });

const tag = fc.record({
  hosts: fc.subarray(hostNames),
  priority: fc.integer({ min: 1, max: 2 }),
  includesBase: fc.boolean(),
  defaults: entries(flowValue),
  isFlow: fc.boolean(),
});

const projects = fc
  .record({
    tags: some(tag, tagNames),
    defaults: entries(flowValue),
    files: some(fc.option(entries(blockValue), { freq: 2 }), paths),
  })
  .map(({ tags, defaults, files }): Record<string, string> => {
    const written = tags.map((one, index) => {
      const fields = [
        `hosts: [${one.hosts.join(', ')}]`,
        `priority: ${one.priority}`,
        ...(one.includesBase && index > 0 ? ['includes: [base]'] : []),
        `defaults: {${one.defaults.join(', ')}}`,
      ];
      const body = one.isFlow ? ` {${fields.join(', ')}}` : `\n    ${fields.join('\n    ')}`;
      return `  ${tagNames[index] ?? ''}:${body}\n`;
    });
    const hosts = 'hosts:\n  - name: h[1:3]\n  - {name: solo}\n';
    const texts = paths.flatMap((path, index) => {
      const lines = files[index];
      return lines ? [[path, lines.map((line) => `${line}\n`).join('')] as const] : [];
    });
    return {
      ...Object.fromEntries(texts),
      'host_vars/solo.yml': 'x: 0\ny: {k: 0}\n',
      'inventory.yaml*': `${head}defaults: {${defaults.join(', ')}}\ntags:\n${written.join('')}${hosts}`,
    };
  });

for (const ansible of await exampleVersions())
  describe(`the law of import --variable with ${ansible.label}`, function () {
    const run = useImport(ansible);

    async function listValues(cwd: string): Promise<unknown> {
      const args = ['-i', 'inventory.yaml', '--list'];
      const { code, stdout, stderr } = await ansible.run('ansible-inventory', args, {
        cwd,
        env: { PATH: toolPath() },
      });
      expect(code, stderr).to.equal(0);
      const { _meta: meta } = JSON.parse(stdout, (key, value: unknown) =>
        key === 'inventory_tags' ? undefined : value,
      ) as { _meta: { hostvars: object } };
      expect(meta.hostvars).to.have.all.keys(hostNames);
      return meta.hostvars;
    }

    it('keeps the values of every host', async () => {
      const law = fc.asyncProperty(projects, async (files) => {
        const cwd = writeFolder(files);
        const tree = readTree(cwd);
        const before = await listValues(cwd);
        const { exitCode, stderr } = await run(cwd, '--variable x --variable y');
        if (stderr.includes('must have the lower `order`')) {
          expect(readTree(cwd)).to.deep.equal(tree);
          fc.pre(false);
        }
        expect(exitCode, stderr).to.equal(0);
        expect(await listValues(cwd)).to.deep.equal(before);
        const { 'inventory.yaml': inventory, ...others } = readTree(cwd);
        expect(Object.values(others).join('')).not.to.match(/^[xy]:/m);
        expect(inventory).not.to.match(/defaults: \{.*\b[xy]:/);
      });
      await fc.assert(law, propertyRuns(10));
    });
  });
