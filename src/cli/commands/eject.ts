/** `eject`: writes a typed inventory as an ordinary one, after Ansible has verified the result. */
import { passPipes } from '../../formats/vault/pass-pipes.js';
import { defineCommand } from '../arguments/define-command.js';
import { Misuse } from '../arguments/misuse.js';
import { runEject } from '../eject/run-eject.js';
import { formatFlag, operands, printsByFormat, vaultArguments } from '../flags.js';
import { playFlags, readPlayFlags } from '../inventory/play-flags.js';

export const ejectCommand = defineCommand({
  name: 'eject',
  summary:
    'convert a typed inventory to an ordinary one, and verify that every host keeps its groups and variables',
  operands: { FILE: operands.file },
  flags: {
    output: {
      kind: 'text',
      short: 'o',
      value: 'PATH',
      description:
        'a new file that ends in .yml or .yaml, or a new or empty folder for hosts.yml, group_vars and host_vars; required',
      offers: 'files',
    },
    'keep-files': {
      kind: 'boolean',
      description:
        'write only a YAML inventory, with the values of tags inline; group_vars and host_vars stay as they are; the default if --output ends in .yml or .yaml',
    },
    ...playFlags,
    format: formatFlag('text', 'json'),
  },
  examples: ['inventory-script eject --output hosts.yml', 'inventory-script eject --output plain'],
  prints: printsByFormat({ json: 'json' }),
  logsProgress: true,
  run(context, options) {
    const { output, format } = options;
    if (output === undefined || output === '')
      throw new Misuse(
        'eject requires --output FILE, such as hosts.yml beside the typed inventory, or --output DIR for a new folder',
      );
    const keepsFiles = options['keep-files'] || /\.ya?ml$/.test(output);
    if (output.includes('\0')) throw new Misuse('a name cannot contain a NUL character');
    const { playbookDir } = readPlayFlags(context.system, options);
    const { system, flags: vault } = passPipes(context.system, vaultArguments(options));
    return runEject(system, { ...context, output, keepsFiles, format, playbookDir, vault });
  },
});
