/**
 * `node scripts/test.mjs [--quick | --all | --release [PART…] | --records] [OPTION…]`: runs test files in parallel, and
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
 * `--release --list` prints the parts of a release, and `--release PART…` runs only those.
 * `--records` only runs the files that keep what Ansible has answered, and renews their records.
 * Otherwise, except with `--quick`, the linter runs beside the tests, and so do the tests on the throw-away host.
 * A run prints a dot for each test, then mocha's summary, which `.ci/run` reads. `--reporter spec` prints every title.
 */
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  findPart,
  findTier,
  mentions,
  needsNoTools,
  releaseParts,
  root,
  testFiles,
} from './test-files.mjs';
import { findAnsibles } from './tools/ansible-core.mjs';
import { findHostObstacle } from './tools/host-support.mjs';
import { findOtherNodes } from './tools/other-nodes.mjs';

const { options, parts } = readArguments(process.argv.slice(2));
const modes = ['--quick', '--all', '--release', '--records'];
/** How many random cases the laws try against real Ansible. Run alone, a file tries fewer. */
const lawCases = {
  all: {
    ORDINARY_PROJECTS: 30,
    PLUGIN_CASES: 60,
    IMPORT_RUNS: 6,
    EJECT_RUNS: 10,
    LAW_PROJECTS: 8,
    SLIP_CASES: 20,
  },
  release: {
    ORDINARY_PROJECTS: 200,
    PLUGIN_CASES: 300,
    IMPORT_RUNS: 30,
    EJECT_RUNS: 80,
    PLAY_PROJECTS: 120,
    LAW_PROJECTS: 60,
    FILE_PROJECTS: 100,
    TASK_PROJECTS: 100,
    DIFF_PROJECTS: 200,
    SYSTEM_PROJECTS: 45,
    SLIP_CASES: 200,
    MATCH_CASES: 30,
    SERVICE_PROJECTS: 8,
    DOCTOR_PROJECTS: 60,
    EDITOR_PROJECTS: 30,
    CACHE_RUNS: 20,
  },
};
const orderedFiles = putFirst(testFiles, usesGit);

// Slow files start first, so that none of them runs alone at the end.
if (options.includes('--quick')) {
  await runMocha(process.execPath, listFiles('quick'));
} else if (options.includes('--release') && options.includes('--list')) {
  listParts();
} else if (options.includes('--records')) {
  await renewRecords();
} else if (options.includes('--all') || options.includes('--release')) {
  await runAll(options.includes('--release'));
} else {
  const lint = runLinter();
  await shareAnsibles();
  await runMocha(process.execPath, listFiles('ansible', 'program', 'quick'));
  console.log('`npm test -- --all` also runs slow tests, and those that need other tools.');
  process.stdout.write(await lint);
}

/** The words between `--release` and the next option name parts. Without any, all parts run. */
function readArguments(words) {
  const names = releaseParts.map(({ name }) => name);
  const start = words.indexOf('--release') + 1;
  const end =
    start === 0
      ? 0
      : [...words, '-'].findIndex((word, index) => index >= start && word.startsWith('-'));
  const named = words.slice(start, end);
  const unknown = named.find((name) => !names.includes(name));
  if (unknown !== undefined) {
    console.error(`There is no part \`${unknown}\`. The parts are: ${names.join(', ')}`);
    process.exit(2);
  }
  return { options: words.toSpliced(start, named.length), parts: named.length > 0 ? named : names };
}

function listParts() {
  for (const { name, files, summary } of releaseParts) {
    const { length } = files
      ? testFiles.filter((path) => findPart(path) === name)
      : testFiles.filter(needsNoTools);
    console.log(
      `${name.padEnd(13)}${String(length).padStart(4)} ${length === 1 ? 'file ' : 'files'}  ${summary}`,
    );
  }
}

async function runAll(isRelease) {
  for (const [name, count] of Object.entries(lawCases[isRelease ? 'release' : 'all']))
    process.env[name] ??= String(count);
  if (isRelease) {
    process.env.SEED ??= String(deriveReleaseSeed());
    process.env.ALL_RECORDS = '1';
  }
  if (process.env.SEED !== undefined) console.log(`SEED=${process.env.SEED}`);
  const lint = parts.includes('basic') ? runLinter() : '';
  await import('./tools/test-tools.mjs');
  await shareAnsibles();
  const onHost = parts.includes('host') ? runHostTests() : '';
  const files = listFiles('system', 'slow', 'ansible', 'program', 'quick').filter(isInParts);
  // In a release, a law can take a third of the whole time.
  const startsEarly = (path) => isRelease && path.includes('/law.');
  if (files.length > 0) await runMocha(process.execPath, putFirst(files, startsEarly));
  process.stdout.write(await onHost);
  if (parts.includes('other-nodes')) await runOnOtherNodes(isRelease);
  if (isRelease) await runReleaseTests();
  process.stdout.write(await lint);
}

function isInParts(path) {
  return parts.includes(findPart(path));
}

async function runOnOtherNodes(isRelease) {
  const repeated = isRelease
    ? listFiles('slow', 'program', 'quick').filter(needsNoTools)
    : ['test/ansible/cache/process.program.test.ts', 'test/golden.test.ts'];
  for (const { version, path } of await findOtherNodes()) {
    console.log(`Node.js ${version}: repeating tests that need no other tools`);
    await runMocha(path, repeated);
  }
}

/** With as many random cases as `--all` tries. */
async function renewRecords() {
  Object.assign(process.env, lawCases.all, { UPDATE_GOLDEN: '1' });
  const keepsRecords = (path) =>
    mentions(path, /support\/(?:recorded|confirmed[\w-]*)\.js|testReviewLaw/);
  await shareAnsibles();
  await runMocha(process.execPath, listFiles('slow').filter(keepsRecords));
}

/** Finding a core starts it once, to see that it runs. The test processes need not repeat that. */
async function shareAnsibles() {
  process.env.FOUND_ANSIBLES = JSON.stringify(await findAnsibles());
}

/** Returns what the linter has printed, if it has failed. */
async function runLinter() {
  const { hasPassed, output } = await run('npm', ['run', 'lint', '--silent'], { isQuiet: true });
  if (hasPassed) return '';
  console.error('The linter has failed. Its messages follow the tests.');
  return `\n\`npm run lint\` has failed:\n${output}`;
}

/** Each version tries new cases, and the workflow on its tag repeats those that passed before it was tagged. */
function deriveReleaseSeed() {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  return createHash('sha256').update(version).digest().readUInt32BE() >>> 1;
}

/** The files of these tiers, in this order. Mocha would run a file once for each glob that matches it. */
function listFiles(...wanted) {
  return wanted.flatMap((tier) => orderedFiles.filter((path) => findTier(path) === tier));
}

/** A test process grows with each file, and the larger it is, the longer it takes to start another program. */
function usesGit(path) {
  return mentions(path, /testRepository|testReviewLaw|reviewWith|support\/diff-edits\.js/);
}

function putFirst(files, isFirst) {
  return [...new Set([...files.filter(isFirst), ...files])];
}

/** One file at a time, because these tests wait for real units. Returns their output. */
async function runHostTests() {
  const obstacle = await findHostObstacle();
  const args = ['--no-parallel', ...listFiles('host')];
  if (obstacle === undefined || options.includes('--release'))
    return await runMocha(process.execPath, args, { isQuiet: true });
  const skipped = await runMocha(
    process.execPath,
    ['--require=./test/support/skip-all.mjs', ...args],
    { isQuiet: true, omitted: ['--forbid-pending'] },
  );
  return `Skipping the tests on a throw-away host, which needs ${obstacle}\n${skipped}`;
}

/** Each of these files keeps about one core busy, so those of services run beside the others. */
async function runReleaseTests() {
  const byPart = ['artefacts', 'deployments']
    .filter((part) => parts.includes(part))
    .map((part) => listFiles('release').filter((path) => findPart(path) === part));
  const outputs = await Promise.all(
    byPart.map((files, index) =>
      runMocha(process.execPath, ['--no-parallel', ...files], { isQuiet: index > 0 }),
    ),
  );
  process.stdout.write(outputs.join(''));
}

async function runMocha(node, args, { isQuiet = false, omitted = [] } = {}) {
  const words = [
    fileURLToPath(import.meta.resolve('mocha/bin/mocha.js')),
    '--parallel',
    // Tests make many short-lived objects, which a larger young generation collects less often.
    '--node-option=max-semi-space-size=64',
    // One job more than there are cores, because many tests wait for timers or other programs.
    `--jobs=${Math.min(availableParallelism() + 1, 8)}`,
    '--reporter=dot',
    ...(options.includes('--release') ? ['--timeout=0'] : []),
    ...options.filter((option) => ![...modes, ...omitted].includes(option)),
    ...args,
  ];
  const env = {
    ...process.env,
    PATH: [dirname(node), process.env.PATH].join(delimiter),
    // Extra certificates triple the start-up time of Node.js. Tests that download restore them.
    NODE_EXTRA_CA_CERTS: undefined,
    DOWNLOAD_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS,
  };
  return (await run(node, words, { isQuiet, env })).output;
}

/** A failure sets the exit code. With `isQuiet`, the output is returned and not printed. */
function run(program, args, { isQuiet, env }) {
  const stdio = isQuiet ? ['ignore', 'pipe', 'pipe'] : 'inherit';
  const child = spawn(program, args, { cwd: root, env, stdio });
  const chunks = [];
  for (const stream of [child.stdout, child.stderr])
    stream?.on('data', (chunk) => chunks.push(chunk));
  child.on('error', (error) => chunks.push(Buffer.from(`${error.message}\n`)));
  return new Promise((resolve) => {
    child.on('close', (code) => {
      if (code !== 0) process.exitCode = 1;
      resolve({ hasPassed: code === 0, output: Buffer.concat(chunks).toString() });
    });
  });
}
