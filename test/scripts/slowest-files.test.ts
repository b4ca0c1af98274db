/** The list of the slowest files that ends a test run. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { describeSlowest } from '../../scripts/slowest-files.mjs';
import { projectRoot, temporaryFolder } from '../support/ansible.js';

describe('the list of the slowest files', () => {
  it('has 20, and adds up the runs of each', () => {
    const runs = Array.from({ length: 25 }, (_, index) => [index + 1, `${index + 1}.ts`]);
    const log = [...runs, [100, '1.ts']].map(
      ([seconds, name]) => `${seconds}\t${projectRoot}/${name}\n`,
    );
    const [heading, ...rows] = describeSlowest(log.join('')).trimEnd().split('\n');
    expect(heading).to.include('all 25 add up to 425 s');
    expect(rows).to.have.length(20);
    expect(rows.slice(0, 2)).to.deep.equal(['   101 s  1.ts', '    25 s  25.ts']);
  });

  for (const mode of ['--parallel', '--no-parallel'])
    it(`gets one line for each file with ${mode}`, () => {
      const cwd = temporaryFolder('times');
      const files = ['a.cjs', 'b.cjs', 'c.cjs'].map((name) => join(cwd, name));
      for (const file of files) writeFileSync(file, 'it("a", () => {}); it("b", () => {});');
      const log = join(cwd, 'log');
      const mocha = join(projectRoot, 'node_modules/mocha/bin/mocha.js');
      const hooks = `--require=${join(projectRoot, 'test/support/time-files.mjs')}`;
      execFileSync(process.execPath, [mocha, mode, '--jobs=2', hooks, ...files], {
        cwd,
        env: { TEST_TIMES: log },
      });
      expect(readFileSync(log, 'utf8').match(/(?<=^\d+\.\d\t).+/gm)).to.have.members(files);
    });
});
