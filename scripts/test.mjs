/**
 * `node scripts/test.mjs [--quick | --all | --release] [OPTION…]`: runs test files in parallel, and
 * passes other options on to mocha. The suffix of a file says what it needs:
 *
 *   NAME.test.ts           nothing, not even a fresh `dist/`           --quick
 *   NAME.program.test.ts   the built program                           default
 *   NAME.ansible.test.ts   the oldest and the newest ansible-core      default
 *   NAME.system.test.ts    other tools, or much time                   --all
 *   NAME.release.test.ts   a host, a large server or an artefact       --release
 *
 * Each mode includes those above it. On other versions of Node.js, `--all` repeats the tests of
 * start-up and of the golden files, and `--release` the first two kinds.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findAnsibles } from './tools/ansible-core.mjs';
import { findOtherNodes } from './tools/other-nodes.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));

const options = process.argv.slice(2);
const modes = ['--quick', '--all', '--release'];
const slowTiers = ['release', 'system', 'ansible', 'program'];
const testFiles = [
  'test',
  ...readdirSync(join(root, 'packages')).map((name) => `packages/${name}/test`),
]
  .filter((folder) => existsSync(join(root, folder)))
  .flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true }).map((name) => `${folder}/${name}`),
  )
  .filter((path) => path.endsWith('.test.ts'))
  .sort();

// Slow files start first, so that none of them runs alone at the end.
if (options.includes('--quick')) {
  runMocha(process.execPath, listFiles('quick'));
} else if (options.includes('--all') || options.includes('--release')) {
  await import('./tools/test-tools.mjs');
  runMocha(process.execPath, listFiles('system', 'ansible', 'program', 'quick'));
  const repeated = options.includes('--release')
    ? listFiles('program', 'quick')
    : ['test/tools/cache/process.program.test.ts', 'test/golden.test.ts'];
  for (const { version, path } of await findOtherNodes()) {
    console.log(`Node.js ${version}: repeating tests that need no other tools`);
    runMocha(path, ['--reporter=dot', ...repeated]);
  }
  if (options.includes('--release'))
    runMocha(process.execPath, ['--no-parallel', ...listFiles('release')]);
} else {
  await findAnsibles();
  runMocha(process.execPath, listFiles('ansible', 'program', 'quick'));
  console.log('`npm test -- --all` also runs the slow system tests.');
}

/** The files of these tiers, in this order. Mocha would run a file once for each glob that matches it. */
function listFiles(...tiers) {
  const findTier = (path) => slowTiers.find((tier) => path.endsWith(`.${tier}.test.ts`)) ?? 'quick';
  return tiers.flatMap((tier) => testFiles.filter((path) => findTier(path) === tier));
}

function runMocha(node, args) {
  const { status } = spawnSync(
    node,
    [
      fileURLToPath(import.meta.resolve('mocha/bin/mocha.js')),
      '--parallel',
      // One job more than there are cores, because many tests wait for timers or other programs.
      `--jobs=${Math.min(availableParallelism() + 1, 8)}`,
      ...options.filter((option) => !modes.includes(option)),
      ...args,
    ],
    {
      cwd: root,
      stdio: 'inherit',
      env: {
        ...process.env,
        PATH: [dirname(node), process.env.PATH].join(delimiter),
        // Extra certificates triple the start-up time of Node.js. Tests that download restore them.
        NODE_EXTRA_CA_CERTS: undefined,
        DOWNLOAD_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS,
      },
    },
  );
  if (status !== 0) process.exitCode = 1;
}
