/** The inputs of `action.yml` and `templates/gitlab.yml`, which arrive as `INPUT_*` variables. */
import { findInventoryFormats, isOrdinaryInventory, nodeSystem } from '../../dist/index.js';

export const input = (name) => (process.env[`INPUT_${name}`] ?? '').trim();

export const files = input('FILE')
  .split('\n')
  .map((line) => line.trim())
  .filter(Boolean);

/** True if the inputs, or else `ansible.cfg`, name an ordinary inventory, and none is typed. */
export const isOrdinary = isOrdinaryInventory(nodeSystem, files);

export const findFormats = () => findInventoryFormats(nodeSystem, files);
