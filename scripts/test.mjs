/**
 * `node scripts/test.mjs [--quick | --all] [OPTION…]`: runs test files in parallel, and passes other
 * options on to mocha.
 *
 *   --quick   only the files that start no program; they need no tools and no fresh `dist/`
 *   default   everything except `systemTests`
 *   --all     everything; then the files that need no tools again, on the oldest and newest Node.js
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findAnsibles } from './tools/ansible-core.mjs';
import { findOtherNodes } from './tools/other-nodes.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));

/** Files and folders that are slow, or need more tools than two versions of Ansible. Slowest first. */
const systemTests = [
  'test/examples/',
  'packages/vscode/test/',
  'test/ansible/carriers-play.system.test.ts',
  'test/ansible/hostile-text.system.test.ts',
  'test/import/import.system.test.ts',
  'test/report/page.system.test.ts',
  'test/pages.system.test.ts',
  'test/scripts/',
  'test/robustness.system.test.ts',
  'test/state/processes.system.test.ts',
  'test/state/s3.system.test.ts',
  'test/vault/plays.system.test.ts',
  'test/lsp/editors.system.test.ts',
  'test/lsp/registries.system.test.ts',
  'test/report/index-page.system.test.ts',
  'test/readme-pictures.system.test.ts',
];
const startsAnsible = /ansibleVersions|support\/import\b/;
const startsProgram =
  /child_process|\/scripts\/|\btoolPath\b|support\/(?:tool|terminal|language-client)\b/;

const options = process.argv.slice(2);
const remaining = new Set(
  ['test', 'packages']
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true }).map((name) => join(folder, name)),
    )
    .filter((path) => path.endsWith('.test.ts') && !path.includes('node_modules'))
    .sort(),
);
const system = systemTests.flatMap((prefix) => take((path) => path.startsWith(prefix)));
const [withAnsible, withProgram] = [startsAnsible, startsProgram].map((pattern) =>
  take((path) => pattern.test(readFileSync(join(root, path), 'utf8'))),
);
const quick = [...remaining];

// Slow files start first, so that none of them runs alone at the end.
if (options.includes('--quick')) runMocha(process.execPath, quick);
else if (options.includes('--all')) {
  await import('./tools/test-tools.mjs');
  runMocha(process.execPath, [...system, ...withAnsible, ...withProgram, ...quick]);
  for (const { version, path } of await findOtherNodes()) {
    console.log(`Node.js ${version}: repeating the tests that need no other tools`);
    runMocha(path, ['--reporter=dot', ...withProgram, ...quick]);
  }
} else {
  await findAnsibles();
  runMocha(process.execPath, [...withAnsible, ...withProgram, ...quick]);
  console.log(`\`npm test -- --all\` also runs ${system.length} files of slow system tests.`);
}

/** Removes the matching files from `remaining`, and returns them. */
function take(matches) {
  return [...remaining].filter((path) => matches(path) && remaining.delete(path));
}

function runMocha(node, args) {
  const { status } = spawnSync(
    node,
    [
      fileURLToPath(import.meta.resolve('mocha/bin/mocha.js')),
      '--parallel',
      // One job more than there are cores, because many tests wait for timers or other programs.
      `--jobs=${Math.min(availableParallelism() + 1, 8)}`,
      ...options.filter((option) => option !== '--quick' && option !== '--all'),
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
