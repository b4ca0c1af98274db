/** `format`: formats the files of an inventory. The implementation is loaded late: `format/run-format.ts`. */
import { defineCommand } from '../arguments/define-command.js';
import { formatFlag, printsByFormat } from '../flags.js';
import { runFormat } from '../format/run-format.js';
import { filesOperand, targetFlags, targetsOf } from '../several/targets.js';

export const formatCommand = defineCommand({
  name: 'format',
  workload: 'copies',
  summary: 'format the inventory, its included files and its service files',
  operands: { FILE: filesOperand },
  flags: {
    check: {
      kind: 'boolean',
      description: 'write nothing, and exit with code 1 if a file is not formatted',
    },
    ...targetFlags,
    format: formatFlag('text', 'json', 'sarif', 'github'),
  },
  examples: ['inventory-script format --check --recursive'],
  prints: printsByFormat({ json: 'json', sarif: 'json', github: 'verbatim' }),
  run: (context, options) =>
    runFormat(context, {
      isCheck: options.check,
      format: options.format,
      targets: targetsOf(context, options),
    }),
});
