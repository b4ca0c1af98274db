/**
 * `node scripts/test.mjs [--quick | --all | --release] [OPTION…]`: runs test files in parallel, and
 * passes other options on to mocha. The suffix of a file says what it needs:
 *
 *   NAME.test.ts           nothing, not even a fresh `dist/`           --quick
 *   NAME.program.test.ts   the built program                           default
 *   NAME.ansible.test.ts   the oldest and the newest ansible-core      default
 *   NAME.system.test.ts    other tools                                 --all
 *   NAME.host.test.ts      root, for a throw-away host                 --all
 *   NAME.release.test.ts   a large server or an artefact               --release
 *
 * Each mode includes those above it. A file with `.slow` before its suffix waits for `--all`. On other versions of
 * Node.js, `--all` repeats the tests of start-up and of the golden files, and `--release` the first two kinds.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findAnsibles } from './tools/ansible-core.mjs';
import { findHostObstacle } from './tools/host-support.mjs';
import { findOtherNodes } from './tools/other-nodes.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));

const options = process.argv.slice(2);
const modes = ['--quick', '--all', '--release'];
const tiers = ['release', 'host', 'system', 'slow', 'ansible', 'program'];
/** How many random cases the laws try against real Ansible. Run alone, a file tries fewer. */
const lawCases = {
  all: { ORDINARY_PROJECTS: 30, PLUGIN_CASES: 60, IMPORT_RUNS: 6, LAW_PROJECTS: 8 },
  release: {
    ORDINARY_PROJECTS: 200,
    PLUGIN_CASES: 300,
    IMPORT_RUNS: 30,
    PLAY_PROJECTS: 120,
    LAW_PROJECTS: 60,
    SERVICE_PROJECTS: 8,
    DOCTOR_PROJECTS: 60,
    EDITOR_PROJECTS: 30,
  },
};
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
  for (const [name, count] of Object.entries(
    lawCases[options.includes('--release') ? 'release' : 'all'],
  ))
    process.env[name] ??= String(count);
  if (options.includes('--release')) process.env.SEED ??= String(deriveReleaseSeed());
  if (process.env.SEED !== undefined) console.log(`SEED=${process.env.SEED}`);
  await import('./tools/test-tools.mjs');
  runMocha(process.execPath, listFiles('system', 'slow', 'ansible', 'program', 'quick'));
  await runHostTests();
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
  console.log('`npm test -- --all` also runs slow tests, and those that need other tools.');
}

/** Each version tries new cases, and the workflow on its tag repeats those that passed before it was tagged. */
function deriveReleaseSeed() {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  return createHash('sha256').update(version).digest().readUInt32BE() >>> 1;
}

/** The files of these tiers, in this order. Mocha would run a file once for each glob that matches it. */
function listFiles(...wanted) {
  const findTier = (path) =>
    tiers.find((tier) => path.split('.').slice(1).includes(tier)) ?? 'quick';
  return wanted.flatMap((tier) => testFiles.filter((path) => findTier(path) === tier));
}

/** One file at a time, because these tests wait for real units. */
async function runHostTests() {
  const obstacle = await findHostObstacle();
  const args = ['--no-parallel', ...listFiles('host')];
  if (obstacle === undefined || options.includes('--release')) {
    runMocha(process.execPath, args);
    return;
  }
  console.log(`Skipping the tests on a throw-away host, which needs ${obstacle}`);
  runMocha(
    process.execPath,
    ['--require=./test/support/skip-all.mjs', ...args],
    ['--forbid-pending'],
  );
}

function runMocha(node, args, omitted = []) {
  const { status } = spawnSync(
    node,
    [
      fileURLToPath(import.meta.resolve('mocha/bin/mocha.js')),
      '--parallel',
      // One job more than there are cores, because many tests wait for timers or other programs.
      `--jobs=${Math.min(availableParallelism() + 1, 8)}`,
      ...options.filter((option) => ![...modes, ...omitted].includes(option)),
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
