/** A revision fetches each file when it is read, and needs few runs of Git for many files. */
import { expect } from 'chai';
import { join } from 'node:path';
import { openRepository, resolveRevision } from '../../../src/base/git/repository.js';
import { openRevision } from '../../../src/base/git/revision-tree.js';
import { runNow } from '../../../src/base/platform/run-now.js';
import type { System } from '../../../src/base/platform/system.js';
import { testRepository, type Files } from '../../support/repository.js';

async function open(files: Files) {
  const { root, system } = testRepository(files);
  const fetched: string[] = [];
  const base: System = {
    ...system(),
    machine: () => ({
      ...system().machine(),
      runNow(program, args, options) {
        const output = runNow(program, args, options);
        if (args.includes('--batch')) fetched.push(Buffer.from(output.stdout).toString());
        return output;
      },
    }),
  };
  const repository = await openRepository(base, root);
  if (!repository.ok) throw new Error(repository.error.problem);
  const commit = await resolveRevision(repository.value, 'HEAD');
  const tree = commit.ok ? await openRevision(base, repository.value, commit.value) : commit;
  if (!tree.ok) throw new Error(tree.error.problem);
  const read = (path: string): string => {
    const result = tree.value.system.readFile(join(root, path));
    return 'bytes' in result ? Buffer.from(result.bytes).toString() : result.failure;
  };
  return { read, fetched };
}

describe('the files of a revision, with Git,', () => {
  it('are there at the first read, in any order', async () => {
    const names = Array.from({ length: 500 }, (_, index) => `r${(index * 137) % 500}/main.yml`);
    const files = Object.fromEntries([...names, 'notes.txt'].map((name) => [name, name]));
    const { read, fetched } = await open({ ...files, empty: '', link: { linkTo: 'notes.txt' } });
    expect(names.map(read)).to.deep.equal(names);
    expect(fetched).to.have.length.below(7);
    expect(['link', 'empty', 'absent'].map(read)).to.deep.equal(['notes.txt', '', 'missing']);
  });

  it('are fetched in advance only if they are small, and of the same kind', async () => {
    const large = 'large'.repeat(100_000);
    const { read, fetched } = await open({ 'a.yml': 'a', 'b.yml': large, 'c.png': 'picture' });
    expect(read('a.yml')).to.equal('a');
    expect(fetched.join()).to.not.match(/large|picture/);
    expect(read('b.yml')).to.equal(large);
  });
});
