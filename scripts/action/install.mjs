/**
 * Builds this checkout for a CI job, in a folder that is named after a digest of the sources and
 * can therefore be cached. Changes nothing outside PARENT, not even npm's cache.
 *   install.mjs locate PARENT    prints `key=NAME` and `folder=PATH`
 *   install.mjs install PARENT   builds if necessary, and prints the path
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  cpSync,
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));
const sources = readdirSync(root)
  .filter((name) => /^(?:bin|examples|packages|scripts|src|.*\.json)$/.test(name))
  .flatMap(filesOf)
  .sort();
const [action, parent] = process.argv.slice(2);
const key = `inventory-script-${process.platform}-${process.arch}-${digestOf(sources)}`;
const folder = resolve(parent, key);

if (action === 'locate') console.log(`key=${key}\nfolder=${folder}`);
else {
  if (!existsSync(folder)) install();
  console.log(folder);
}

/** The files at a path relative to the checkout, without dependencies and build output. */
function filesOf(path) {
  if (/(?:^|\/)(?:node_modules|dist)$|\.generated\./.test(path)) return [];
  const stats = lstatSync(join(root, path));
  if (!stats.isDirectory()) return stats.isFile() ? [path] : [];
  return readdirSync(join(root, path)).flatMap((name) => filesOf(`${path}/${name}`));
}

function digestOf(paths) {
  const digest = createHash('sha256');
  for (const path of paths) digest.update(`\0${path}\0`).update(readFileSync(join(root, path)));
  return digest.digest('hex').slice(0, 20);
}

/** Builds in a draft folder and renames it at the end, so that a failed build is never reused. */
function install() {
  const draft = `${folder}.draft`;
  const cache = join(draft, '.npm');
  const npm = (...args) =>
    execFileSync('npm', [...args, '--no-audit', '--no-fund', '--cache', cache], {
      cwd: draft,
      stdio: ['ignore', process.stderr, process.stderr],
    });
  rmSync(draft, { recursive: true, force: true });
  for (const path of sources) cpSync(join(root, path), join(draft, path));
  npm('ci', '--include=dev', '--ignore-scripts');
  npm('run', 'build');
  npm('prune', '--omit=dev', '--ignore-scripts');
  rmSync(cache, { recursive: true, force: true });
  renameSync(draft, folder);
}
