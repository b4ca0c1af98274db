/**
 * `npm run trials -- MODE CHECKOUT CLONES [WORD …]`: repeats a trial of the gate with the program that is
 * built in CHECKOUT. The folder CLONES has a clone of each project, as `OWNER+NAME` or `OWNER+NAME/repo`.
 * MODE names a list beside this file, and words select its rows that contain one of them:
 *
 * - `fixes` reviews the revert of each fix. It is caught if the gate stops and names the variable.
 * - `ordinary` reviews each commit, which should pass.
 * - `quiet` reviews a made-up commit that adds all tasks and templates, and prints the findings about names.
 *
 * Exits with 2 if a review gave no verdict or no row was selected, and otherwise with 0.
 */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { isMode } from './modes.js';
import { runTrials } from './run-trials.js';

const [mode, checkout, clones, ...words] = process.argv.slice(2);
// npm starts a script in the folder of the package.
const cwd = process.env.INIT_CWD ?? '.';

if (!isMode(mode) || checkout === undefined || clones === undefined) {
  console.error('usage: npm run trials -- fixes|ordinary|quiet CHECKOUT CLONES [WORD …]');
  process.exitCode = 2;
} else {
  const list = readFileSync(new URL(`${mode}.txt`, import.meta.url), 'utf8');
  const program = resolve(cwd, checkout, 'bin/inventory-script');
  const trial = { mode, list, words, program, clones: resolve(cwd, clones) };
  process.exitCode = runTrials(trial, console.log) ? 0 : 2;
}
