/**
 * The inputs of `action.yml` and `templates/gitlab.yml`, which arrive as `INPUT_*` variables. Importing this file moves
 * the process into the checkout, where Git can answer for it.
 */
import { relative, resolve } from 'node:path';
import { findInventoryFormats, isOrdinaryInventory, nodeSystem } from '../../dist/index.js';
import { findCheckoutBelow } from './checkout.mjs';

export const input = (name) => (process.env[`INPUT_${name}`] ?? '').trim();

export const linesOf = (name) =>
  input(name)
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);

const workspace = process.cwd();
const checkout = findCheckoutBelow(workspace, linesOf('FILE'));
if (checkout !== undefined) process.chdir(checkout);

/** The paths in inputs start at the workspace. The workspace itself stands for the checkout. */
export function pathOf(written) {
  if (checkout === undefined) return written;
  const path = resolve(workspace, written);
  return (path !== workspace && relative(checkout, path)) || '.';
}

export const files = linesOf('FILE').map(pathOf);

/** The paths of the files, or `auto`. */
export const requirements =
  input('REQUIREMENTS') === 'auto' ? 'auto' : linesOf('REQUIREMENTS').map(pathOf);

/** True if the inputs, or else `ansible.cfg`, name an ordinary inventory, and none is typed. */
export const isOrdinary = isOrdinaryInventory(nodeSystem, files);

export const findFormats = () => findInventoryFormats(nodeSystem, files);
