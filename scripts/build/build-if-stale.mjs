/** Runs the build, unless none of its inputs has changed since the last build started. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { fromRoot } from './build-files.mjs';

const files = ['package.json', 'package-lock.json', 'tsconfig.json', 'tsconfig.build.json'];
const folders = [
  'src',
  'scripts',
  'packages/collection',
  'packages/driver',
  'packages/jinja/src',
  'packages/report-page/src',
];

const inputs = folders
  .flatMap((folder) =>
    readdirSync(fromRoot(folder), { recursive: true }).map((name) => fromRoot(folder, name)),
  )
  .filter((path) => !path.includes('.generated.'))
  .concat(files.map((file) => fromRoot(file)))
  .map((path) => statSync(path));
const buildTime = existsSync(fromRoot('dist/built'))
  ? Number(readFileSync(fromRoot('dist/built')))
  : 0;

if (inputs.some((input) => input.isFile() && input.ctimeMs >= buildTime))
  await import('./build.mjs');
