/**
 * `npm run mutate [-- --mutate src/inventory/resolve/unify.ts]`: mutation testing with Stryker, configured in `test/stryker.json`. Arguments
 * are passed on to `stryker run`. Stryker is installed in `.cache/` on first use, because it is large and no other task needs it.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buildFolder, cacheRoot } from './tools/cache-folder.mjs';

/** The last release that runs on Node.js 20. */
const version = '9.6.1';
const packages = [
  `@stryker-mutator/core@${version}`,
  `@stryker-mutator/mocha-runner@${version}`,
  'mocha@11.7.5',
];
const folder = join(cacheRoot, 'stryker', version);
const stryker = join(folder, 'node_modules', '.bin', 'stryker');

if (!existsSync(stryker)) await buildFolder(folder, install, () => existsSync(stryker));
const { status } = spawnSync(stryker, ['run', 'test/stryker.json', ...process.argv.slice(2)], {
  cwd: dirname(cacheRoot),
  // A fixed seed gives every mutant the same inputs in property tests.
  env: { SEED: '1', ...process.env },
  stdio: 'inherit',
});
process.exitCode = status ?? 1;

function install(staging) {
  const flags = ['--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'];
  execFileSync('npm', ['install', '--prefix', staging, ...flags, ...packages], {
    stdio: 'inherit',
  });
}
