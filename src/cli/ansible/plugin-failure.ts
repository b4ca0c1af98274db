/**
 * Recognizes a call that follows a failure of the inventory plugin.
 * If the plugin cannot read an inventory, Ansible tries its other plugins, and so runs the file as a script.
 * That second attempt must neither hide the failure, nor repeat a slow fetch.
 */
import type { System } from '../../base/platform/system.js';
import type { CommandResult } from '../terminal/output.js';

/** The plugin sets this variable of the environment to the path of the inventory that it could not read. */
export const failureVariable = 'INVENTORY_SCRIPT_PLUGIN_FAILED';

export function hasPluginFailed(system: System, path: string): boolean {
  const failed = system.env[failureVariable];
  return failed !== undefined && system.realPath(failed) === system.realPath(path);
}

export const afterPluginFailure: CommandResult = {
  exitCode: 1,
  stdout: '',
  stderr:
    'inventory-script: the inventory plugin has just failed to read this inventory; its error shows the cause\n',
};
