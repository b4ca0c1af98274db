/**
 * `node --import ./scripts/typescript.mjs test/compatibility/freeze.ts FOLDER CHECKOUT`: lets the
 * built CHECKOUT of a release run `store.sh` in FOLDER, and writes its public names to `names.txt`.
 * `ansible-playbook` must be on the PATH.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { listPublicNames } from './public-names.js';

const [folder, checkout] = process.argv.slice(2).map((path) => resolve(path));
if (folder === undefined || checkout === undefined) throw new Error('expected FOLDER and CHECKOUT');
const list = join(folder, 'names.txt');
if (existsSync(list)) throw new Error(`${folder} is frozen; add a folder for a new release`);
execFileSync('sh', ['-e', 'store.sh'], {
  cwd: folder,
  env: { PATH: [join(checkout, 'bin'), process.env.PATH].join(delimiter) },
});
writeFileSync(list, `${(await listPublicNames(checkout, folder)).join('\n')}\n`);
