/** `import`: converts an ordinary inventory to a typed one and verifies the result, or moves variables into typed ones. */
import { fileWord, shellWord } from '../../base/text/shell-word.js';
import { passPipes } from '../../formats/vault/pass-pipes.js';
import { defineCommand } from '../arguments/define-command.js';
import { Misuse } from '../arguments/misuse.js';
import { flags, formatFlag, printsByFormat, vaultArguments, vaultFlags } from '../flags.js';
import { startMove } from '../import/move-request.js';
import type { ImportOptions } from '../import/request.js';
import { runImport } from '../import/run-import.js';
import { isStandalone } from '../../base/platform/version.js';

export const importCommand = defineCommand({
  name: 'import',
  workload: 'conversion',
  summary:
    'convert an ordinary inventory to a typed one, and verify that every host keeps its groups and variables',
  operands: {},
  flags: {
    inventory: {
      kind: 'texts',
      short: 'i',
      value: 'SOURCE',
      description:
        "an Ansible inventory, as for ansible-inventory -i; defaults to Ansible's inventory setting",
      offers: 'files',
    },
    json: {
      kind: 'text',
      value: 'FILE',
      description: 'the --list output of another inventory script',
      offers: 'files',
    },
    'playbook-dir': {
      kind: 'text',
      value: 'DIR',
      description: 'the playbook folder: its group_vars and host_vars count too',
      offers: 'folders',
    },
    'vault-id': {
      kind: 'texts',
      value: 'ID',
      description: 'where to find a vault password, as for Ansible: LABEL@FILE',
    },
    'vault-password-file': {
      kind: 'texts',
      value: 'PATH',
      description: 'a file that contains a vault password, or a program that prints one',
      offers: 'files',
    },
    'ask-vault-pass': vaultFlags['ask-vault-pass'],
    output: {
      ...flags.output,
      description:
        'write the result to this new file, or print it with -; defaults to a file beside the sources, and with --all-variables to standard output',
    },
    switch: {
      kind: 'boolean',
      description:
        'also make the project use the result: edit ansible.cfg, and remove an old source that Ansible would go on reading',
    },
    recursive: {
      kind: 'boolean',
      short: 'r',
      description: 'convert each environment of the project',
    },
    shared: {
      kind: 'text',
      value: 'FILE',
      description:
        'move the definitions that all typed environments repeat into the defaults of this file, which each then includes',
      offers: 'files',
    },
    split: {
      kind: 'boolean',
      description:
        'write tags and hosts to tags/*.yaml and hosts/*.yaml next to the result; a name that is taken gets .d',
    },
    check: {
      kind: 'boolean',
      description:
        'compare the --output file (default: the result of an import) with the sources instead of writing it',
    },
    report: {
      kind: 'text',
      value: 'FILE',
      description: 'write a summary of the import to this new Markdown file',
      offers: 'files',
    },
    'drop-losing': { kind: 'boolean', description: 'omit group values that no host ends up using' },
    format: formatFlag('text', 'json'),
    force: {
      kind: 'boolean',
      description:
        'write the result even if it differs from the sources, and continue if Ansible skips files',
    },
    'rename-variables': {
      kind: 'boolean',
      description: 'rename variables whose names Ansible cannot use, such as my-var',
    },
    'all-variables': {
      kind: 'boolean',
      description:
        'copy the values of group_vars and host_vars into the inventory; implied by --json, --keep-encrypted, --drop-losing and --rename-variables',
    },
    variable: {
      kind: 'texts',
      value: 'NAME',
      description:
        'in a typed inventory, move every definition of this variable from defaults, group_vars and host_vars into vars',
    },
    'keep-files': {
      kind: 'boolean',
      description:
        'convert only the inventory sources, and leave all group_vars and host_vars in place; this is the default',
    },
    'keep-encrypted': {
      kind: 'boolean',
      description:
        'leave encrypted group_vars and host_vars in place, for ansible-vault edit and rekey, instead of copying their values',
    },
    'allow-decrypted': {
      kind: 'boolean',
      description: 'write numbers, booleans and templates from encrypted files as plain text',
    },
  },
  examples: [
    'inventory-script import --switch',
    'inventory-script import -r --switch',
    'inventory-script import --shared inventories/shared.yaml',
    'inventory-script import --all-variables -i hosts -o inventory.yaml',
    'inventory-script import --variable timezone --variable nginx',
    'inventory-script import --check -i hosts -o inventory.yaml',
  ],
  prints: [
    ...printsByFormat({ json: 'json' }),
    { flag: 'output', is: '-', kind: 'verbatim' },
    { flag: 'output', is: false, kind: 'verbatim' },
  ],
  isAboutInventory: false,
  run(context, options) {
    if (options.variable.length > 0 || options.shared !== undefined)
      return startMove(context, options);
    const { system, scriptPath, colour } = context;
    const impliesAll =
      options.json !== undefined ||
      (['keep-encrypted', 'drop-losing', 'rename-variables'] as const).some(
        (flag) => options[flag],
      );
    if (options['keep-files'] && options['all-variables'])
      throw new Misuse('--keep-files and --all-variables exclude each other; remove one of them');
    const keepFiles = options['keep-files'] || !(impliesAll || options['all-variables']);
    const named = options.output === '-' ? undefined : options.output;
    const output = named ?? (options.check && !keepFiles ? 'inventory.yaml' : undefined);
    const request: ImportOptions = {
      ...options,
      colour,
      sources: options.inventory,
      output,
      prints: options.output === '-' || (output === undefined && !keepFiles),
      typedFlags: [
        ...(options.recursive ? ['-r'] : []),
        ...options.inventory.flatMap((source) => ['-i', fileWord(source)]),
        ...(named === undefined ? [] : ['-o', fileWord(named)]),
        ...vaultArguments(options).map(shellWord),
      ],
      playbookDir: options['playbook-dir'],
      vault: vaultArguments(options),
      renameVariables: options['rename-variables'],
      allowDecrypted: options['allow-decrypted'],
      keepFiles,
      // With --keep-files, the encrypted files stay in place like all others.
      keepEncrypted: options['keep-encrypted'] && !options['keep-files'],
      dropLosing: options['drop-losing'],
      // The standalone binary does not have a script.
      program: isStandalone() ? [process.execPath] : [process.execPath, scriptPath],
    };
    const misuse = misuseOf(request) ?? findExclusion(request);
    if (misuse !== undefined) throw new Misuse(misuse);
    const piped = passPipes(system, request.vault);
    return runImport(piped.system, { ...request, vault: piped.flags });
  },
});

/** `--switch` and `-r` work only on the plain form. */
function findExclusion(options: ImportOptions): string | undefined {
  const { recursive, switch: switches } = options;
  const [unfit] = Object.entries({
    '--all-variables': !options.keepFiles,
    '--check': options.check && switches,
    '--force': options.force && switches,
    '--format json': options.format === 'json',
    '-o': options.prints || (recursive && options.output !== undefined),
    '-i': recursive && options.sources.length > 0,
    '--report': recursive && options.report !== undefined,
  }).find(([, isGiven]) => isGiven) ?? [undefined];
  if (unfit === undefined || !(switches || recursive)) return undefined;
  return `${switches ? '--switch' : '-r'} and ${unfit} exclude each other; remove one of them`;
}

function misuseOf(options: ImportOptions): string | undefined {
  const { sources, json, vault, output, report, split } = options;
  const names = [...sources, json, output, report, options.playbookDir, ...vault];
  if (names.includes('')) return 'expected a name, got an empty string';
  if (names.some((name) => name?.includes('\0'))) return 'a name cannot contain a NUL character';
  if (options.check && (split || options.dropLosing))
    return `--check does not write an inventory; remove ${split ? '--split' : '--drop-losing'}`;

  if (options.keepFiles && json !== undefined)
    return '--keep-files converts only static files, and not the output of a script; remove --json or --keep-files';
  if (options.keepFiles && options.renameVariables)
    return '--rename-variables cannot rename the variables in kept files; remove it or --keep-files';
  if (output !== undefined && output === report)
    return '--report and --output must be different files';
  if (!options.prints) return undefined;
  if (options.check) return '--check prints no inventory; remove -o -';
  if (options.keepEncrypted)
    return '--keep-encrypted requires --output FILE, because Ansible looks for the encrypted files beside it';
  if (split) return '--split requires --output FILE, because it writes several files';
  return options.format === 'json'
    ? '--format json requires --output FILE, because the report goes to standard output'
    : undefined;
}
