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
        'the new or empty folder for hosts.yml, group_vars and host_vars, or with --keep-files the new file; required',
      offers: 'files',
    },
    'keep-files': {
      kind: 'boolean',
      description:
        'write only a YAML inventory, with the values of tags inline; group_vars and host_vars stay as they are',
    },
    ...playFlags,
    format: formatFlag('text', 'json'),
  },
  examples: [
    'inventory-script eject --keep-files --output hosts.yml',
    'inventory-script eject --output plain',
  ],
  prints: printsByFormat({ json: 'json' }),
  logsProgress: true,
  run(context, options) {
    const { output, format, 'keep-files': keepsFiles } = options;
    if (output === undefined || output === '')
      throw new Misuse(
        keepsFiles
          ? 'eject --keep-files requires --output FILE, such as hosts.yml beside the typed inventory'
          : 'eject requires --output DIR, the folder for the ordinary inventory',
      );
    if (output.includes('\0')) throw new Misuse('a name cannot contain a NUL character');
    const { playbookDir } = readPlayFlags(context.system, options);
    const { system, flags: vault } = passPipes(context.system, vaultArguments(options));
    return runEject(system, { ...context, output, keepsFiles, format, playbookDir, vault });
  },
});
