/** A search for the inventory that stops at its limit says so. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

const inventory = 'plugin: inventory-script\nhosts: [{name: web1}]\n';
const stopped = 'the search stopped at its limit of 2000 files and folders';

/** Runs a command in a project whose folder `data` has more files than a search for a hint looks at. */
async function run(files: Readonly<Record<string, string>>, ...args: string[]): Promise<string> {
  const data = Array.from({ length: 2001 }, (_, index) => [`/p/data/${index}.txt`, ''] as const);
  const system = memorySystem({ ...Object.fromEntries(data), ...files }, { cwd: '/p' });
  const { exitCode, stderr } = await runCommandLine(system, args, '/bin/inventory-script');
  expect(exitCode, stderr).to.not.equal(0);
  return stderr;
}

describe('a search that stops at its limit', () => {
  const deep = { '/p/sites/eu/production/inventory.yaml': inventory };

  it('does not advise creating an inventory', async () => {
    for (const args of [['validate'], ['validate', '.']])
      expect(await run(deep, ...args))
        .to.include(`${stopped} (\`--verbose\` looks further), so specify the inventory`)
        .and.not.include('init');
  });

  it('finds the inventory with --verbose', async () => {
    expect(await run(deep, 'validate', '--verbose'))
      .to.include('-i sites/eu/production')
      .and.not.include('its limit');
  });

  it('says that there may be other inventories than those that it has found', async () => {
    expect(await run({ ...deep, '/p/a/inventory.yaml': inventory }, 'validate'))
      .to.include('-i a')
      .and.include(`there may be others, since ${stopped}`);
  });

  it('says so if `import` has no source', async () => {
    expect(await run({}, 'import')).to.include(stopped);
  });
});
