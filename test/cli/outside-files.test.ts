/** Commands that edit an inventory leave files outside its repository unchanged. */
import { expect } from 'chai';
import { runCommandLine } from '../support/command-line.js';
import { memorySystem, type MemoryEntry } from '../support/memory-system.js';

const commands = [
  ['format', 'vars:   {a: 1}\n', 'is outside the repository'],
  ['validate --fix', 'vras: {a: 1}\n', 'is outside the repository'],
  ['lint --fix', 'vars: {a: 1}\ntags: {}\n', 'lint/empty'],
] as const;
const git = { '/repo/.git': { folder: true } } as const;
const link = { '/repo/web/link.yaml': { linkTo: '/other/a.yaml' } };

for (const [command, text, notice] of commands)
  describe(`${command} with an included file`, () => {
    async function run(included: string, cwd: string, entries: Record<string, MemoryEntry>) {
      const inventory = `include: [${included}]\nhosts: [{name: a}]\n`;
      const system = memorySystem(
        {
          ...entries,
          '/repo/web/inventory.yaml': inventory,
          '/repo/a.yaml': text,
          '/other/a.yaml': text,
        },
        { cwd },
      );
      const { stdout, stderr } = await runCommandLine(system, [...command.split(' '), '/repo/web']);
      const changed = ['/repo/a.yaml', '/other/a.yaml'].filter(
        (path) => system.files.get(path) !== text,
      );
      return { changed, output: stdout + stderr };
    }

    for (const included of ['../../other/a.yaml', '/other/a.yaml', 'link.yaml'])
      it(`does not edit ${included}, which is outside the repository`, async () => {
        const { changed, output } = await run(included, '/', { ...git, ...link });
        expect(changed).to.deep.equal([]);
        expect(output).to.include(notice);
      });

    it('edits a file elsewhere in the repository', async () => {
      expect((await run('../a.yaml', '/repo/web', git)).changed).to.deep.equal(['/repo/a.yaml']);
    });

    it('stays in the working directory if there is no repository', async () => {
      expect((await run('../a.yaml', '/repo/web', {})).changed).to.deep.equal([]);
      expect((await run('../a.yaml', '/repo', {})).changed).to.deep.equal(['/repo/a.yaml']);
    });
  });
