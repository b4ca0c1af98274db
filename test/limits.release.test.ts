/** With a heap of 2 GB, the commands handle the fixed limits that take long to reach. `fixed-limits.release.test.ts` has the others. */
import { rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { lines, runWithHeap, type Files } from './support/inventory/large-inventories.js';
import { writeFiles } from './support/repository.js';
import { temporaryFolder } from './support/temporary-folder.js';

const exporting = 'hosts: []\nexports: {text: {type: string}}\n';

/** Each alias repeats a mebibyte. */
const aliases = (count: number): Files => ({
  'inventory.yaml': `vars:\n  a: &a ${'a'.repeat(2 ** 20)}\n  x:\n${lines(count, () => '    - *a')}hosts: [{name: h}]\n`,
});

const range = (count: number): Files => ({
  'inventory.yaml': `hosts: [{name: "h[1:${count}]"}]\n`,
});

describe('with a heap of 2048 MiB, the commands', function () {
  let folder: string;

  beforeEach(() => {
    folder = temporaryFolder();
  });

  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  function expectAnswers(...commands: readonly string[]): void {
    for (const command of commands) {
      const { status, output } = runWithHeap(2048, folder, command, { stdoutMode: 'ignore' });
      expect(status, `${command}: ${output.slice(0, 500)}`).to.equal(0);
    }
  }

  for (const [name, write, limit, refusal] of [
    ['hosts in one range', range, 1_000_000, 'more than 1000000 hosts'],
    ['mebibytes that aliases repeat', aliases, 256, 'more than 268435456 characters'],
  ] as const)
    it(`handle ${limit} ${name}, and no more`, () => {
      writeFiles(folder, write(limit));
      expectAnswers('--list', 'validate');
      writeFiles(folder, write(limit + 1));
      expect(runWithHeap(2048, folder, '--list').output).to.include(refusal);
    });

  it('handle a file of values and a state of almost 128 MiB', () => {
    const values = JSON.stringify({ text: 'a'.repeat(2 ** 27 - 2000) });
    writeFiles(folder, { 'inventory.yaml': exporting, 'values.json': values });
    expectAnswers('apply --set-file values.json', 'exports', 'state show');
    expect(statSync(join(folder, '.inventory.state.json')).size).to.be.above(values.length);
  });
});
