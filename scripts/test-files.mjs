/** The test files, and how they are divided: into tiers by what they need, and into the parts of a release. */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('..', import.meta.url));

const tiers = ['release', 'host', 'system', 'slow', 'ansible', 'program'];

export const testFiles = [
  'test',
  ...readdirSync(join(root, 'packages')).map((name) => `packages/${name}/test`),
]
  .filter((folder) => existsSync(join(root, folder)))
  .flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true }).map((name) => `${folder}/${name}`),
  )
  .filter((path) => path.endsWith('.test.ts'))
  .sort();

export function findTier(path) {
  return tiers.find((tier) => path.split('.').slice(1).includes(tier)) ?? 'quick';
}

/** Whether a file needs at most the built program, however slow it is. */
export function needsNoTools(path) {
  return !/\.(?:release|host|system|ansible)\./.test(path);
}

export function mentions(path, pattern) {
  return pattern.test(readFileSync(join(root, path), 'utf8'));
}

/** Each should take at most 45 minutes on two cores. A file belongs to the first part whose pattern it fits. */
export const releaseParts = [
  { name: 'host', files: /\.host\./, summary: 'services and `doctor` on a throw-away host' },
  {
    name: 'deployments',
    files: /^test\/ansible\/services\/.*\.release\./,
    summary: 'the long scenarios of services on a throw-away host',
  },
  {
    name: 'capacity',
    files: /^test\/capacity\.release\./,
    summary: 'each command at the limits of its heap',
  },
  {
    name: 'artefacts',
    files: /\.release\./,
    summary: 'binaries, wheels, packages, VS Code, NetBox, SOPS and the limits on size',
  },
  { name: 'system', files: /\.system\./, summary: 'the guides, and tests with other tools' },
  { name: 'diff-law', files: /^test\/diff\/law\./, summary: 'the law of `diff --tasks`' },
  {
    name: 'task-laws',
    files: /^test\/query\/\w+\/law\./,
    summary: 'the laws of `tasks` and `render`',
  },
  {
    name: 'play-laws',
    files: /\/(?:law|real-plays)\.slow\./,
    summary: 'the other laws, and values against real plays',
  },
  {
    name: 'slow-ansible',
    files: /^test\/(?:ansible|analysis)\/.*\.slow\./,
    summary: 'the other slow tests of what Ansible receives and runs',
  },
  { name: 'slow-rest', files: /\.slow\./, summary: 'the remaining slow tests' },
  { name: 'basic', files: /^/, summary: 'the linter, and the files of `npm test`' },
  { name: 'other-nodes', summary: 'the tests without other tools, on other versions of Node.js' },
];

export function findPart(path) {
  return releaseParts.find(({ files }) => files?.test(path)).name;
}
