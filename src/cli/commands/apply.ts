/**
 * `apply`: publishes the exports of an inventory. The implementation is loaded late:
 * `apply/run-apply.ts`.
 */
import { runApply } from '../apply/run-apply.js';
import { defineCommand } from '../arguments/define-command.js';
import { Misuse } from '../arguments/misuse.js';
import { formatFlag, operands, printsByFormat, stateFlags, vaultFlags } from '../flags.js';

export const applyCommand = defineCommand({
  name: 'apply',
  summary: 'publish the exports of the inventory so that other inventories can use them',
  operands: { FILE: operands.file },
  flags: {
    'dry-run': {
      kind: 'boolean',
      description: 'print what would change without writing anything',
    },
    set: {
      kind: 'texts',
      value: 'NAME=VALUE',
      description:
        'set an export whose value is not in the inventory: text, or JSON for numbers, lists and maps; NAME=- prompts for it or reads standard input',
    },
    'set-env': {
      kind: 'texts',
      value: 'NAME=VARIABLE',
      description: 'set an export to the value of an environment variable',
    },
    'set-file': {
      kind: 'texts',
      value: 'FILE',
      description:
        'read values from a JSON file, such as the output of `terraform output -json`; - is standard input',
      offers: 'files',
    },
    unset: {
      kind: 'names',
      value: 'NAME',
      description: 'remove the value that was set earlier for this export',
      offers: 'exports',
    },
    all: {
      kind: 'boolean',
      description: 'apply all upstreams first, in order; if one fails, its dependents are skipped',
    },
    consumers: {
      kind: 'names',
      value: 'DIR',
      description: 'a folder of inventories: show where they use the exports that change',
      offers: 'folders',
    },
    ...vaultFlags,
    rekey: {
      kind: 'boolean',
      description:
        're-encrypt the secrets in the state; choose the vault ID with --encrypt-vault-id',
    },
    'new-vault-id': {
      kind: 'text',
      value: 'LABEL@SOURCE',
      description: 'the vault ID to rekey to, which may reuse an old label; implies --rekey',
    },
    'allow-sensitive': stateFlags.allowSensitive,
    'lock-timeout': stateFlags.lockTimeout,
    format: formatFlag('text', 'json'),
  },
  examples: [
    'inventory-script apply --set vpc_id=vpc-0a1b --dry-run',
    'inventory-script apply --set token=- --vault-id prod@prompt',
  ],
  prints: printsByFormat({ json: 'json' }),
  run: (context, options) =>
    runApply(context.system, context, {
      sets: options.set,
      setEnvs: options['set-env'],
      setFiles: options['set-file'],
      unsets: options.unset,
      isDryRun: options['dry-run'],
      all: options.all,
      rekey: options.rekey || options['new-vault-id'] !== undefined,
      vault: {
        vaultIds: options['vault-id'],
        passwordFiles: options['vault-password-file'],
        askPassword: options['ask-vault-pass'],
        encryptVaultId: options['encrypt-vault-id'],
        newVaultId: options['new-vault-id'],
      },
      allowSensitive: options['allow-sensitive'],
      lockTimeout: secondsOf(options['lock-timeout'] ?? '10'),
      consumers: options.consumers,
      format: options.format,
    }),
});

/** The value of `--lock-timeout`. */
export function secondsOf(lockTimeout: string): number {
  if (!/^\d{1,5}$/.test(lockTimeout))
    throw new Misuse(
      `--lock-timeout expects a number of seconds, got ${JSON.stringify(lockTimeout)}`,
    );
  return Number(lockTimeout);
}
