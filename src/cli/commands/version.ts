/** `version`: the same line as `--version`, or its parts as JSON. */
import { defineCommand } from '../arguments/define-command.js';
import { flags, printsByJson } from '../flags.js';
import { versionJson, versionText } from '../../base/platform/version.js';

export const versionCommand = defineCommand({
  name: 'version',
  summary: 'print the versions of inventory-script and Node.js',
  operands: {},
  flags: { json: flags.json },
  examples: ['inventory-script version --json'],
  prints: printsByJson,
  isAboutInventory: false,
  isQuick: true,
  run: (_, { json }) => ({ exitCode: 0, stdout: json ? versionJson() : versionText(), stderr: '' }),
});
