/** The recipe for a new command in `CONTRIBUTING.md` gives a command that works. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import type { Command } from '../src/cli/arguments/define-command.js';
import { projectRoot, temporaryFolder } from './support/ansible.js';
import { memorySystem } from './support/memory-system.js';

it('the command of the recipe lists the tags', async () => {
  const page = readFileSync(join(projectRoot, 'CONTRIBUTING.md'), 'utf8');
  const [, recipe = ''] = /```ts\n(.*?)```/s.exec(page) ?? [];
  const path = join(temporaryFolder('recipe'), 'tags.ts');
  const folder = join(projectRoot, 'src/cli/commands');
  writeFileSync(path, recipe.replaceAll("from '.", `from '${folder}/.`));
  const { tagsCommand } = (await import(path)) as { tagsCommand: Command };
  const files = { '/p/inventory.yaml': 'tags: {web: {}, db: {}}\nhosts: []\n' };
  const context = {
    system: memorySystem(files, { cwd: '/p' }),
    file: undefined,
    files: [],
    scriptPath: '/p/inventory-script',
    colour: false,
    commandNames: [],
    canRecurse: false,
    helpFor: () => undefined,
  };
  expect(await tagsCommand.run(context, {})).to.include({ exitCode: 0, stdout: 'web\ndb\n' });
});
