/** The inputs of `action.yml` and `templates/gitlab.yml`, which arrive as `INPUT_*` variables. */
import { isOrdinaryInventory, nodeSystem } from '../../dist/index.js';

export const input = (name) => (process.env[`INPUT_${name}`] ?? '').trim();

export const files = input('FILE')
  .split('\n')
  .map((line) => line.trim())
  .filter(Boolean);

/** True for an inventory in Ansible's own formats, which only Ansible can read. */
export const isOrdinary = isOrdinaryInventory(nodeSystem, files);
